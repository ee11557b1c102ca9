/** Detects and parses the notations of timestamps. See {@link TimeSyntax}. */
@NullMarked
package org.mesohub.format.table.time;

import org.jspecify.annotations.NullMarked;
