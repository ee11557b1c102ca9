/** The commands {@code stats} and {@code indices}. See {@link StatsRead}. */
@NullMarked
package org.mesohub.cli.statistics;

import org.jspecify.annotations.NullMarked;
