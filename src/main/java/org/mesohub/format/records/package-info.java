/** Reads rows from JSON, and passes parsed rows of any format to the table reader. */
@NullMarked
package org.mesohub.format.records;

import org.jspecify.annotations.NullMarked;
