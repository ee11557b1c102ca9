/** The command {@code report}. */
@NullMarked
package org.mesohub.cli.report;

import org.jspecify.annotations.NullMarked;
