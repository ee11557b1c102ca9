/** The command {@code stats}. See {@link StatsCommand}. */
@NullMarked
package org.mesohub.cli.statistics;

import org.jspecify.annotations.NullMarked;
