/**
 * The checks that find faulty sensors; {@link org.mesohub.quality.check.CheckSuite} runs them.
 * Pure.
 */
@NullMarked
package org.mesohub.quality.check;

import org.jspecify.annotations.NullMarked;
