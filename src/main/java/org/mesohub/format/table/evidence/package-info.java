/** Compares the reading of a table with all its values and times, in bounded memory. */
@NullMarked
package org.mesohub.format.table.evidence;

import org.jspecify.annotations.NullMarked;
