/**
 * The checks that find faulty sensors; {@link org.mesohub.weather.check.CheckSuite} runs them.
 * Pure.
 */
@NullMarked
package org.mesohub.weather.check;

import org.jspecify.annotations.NullMarked;
