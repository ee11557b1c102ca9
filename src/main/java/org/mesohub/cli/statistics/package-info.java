/** The command {@code stats}. */
@NullMarked
package org.mesohub.cli.statistics;

import org.jspecify.annotations.NullMarked;
