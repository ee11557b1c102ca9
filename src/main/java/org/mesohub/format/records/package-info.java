/** Reads JSON rows ({@link JsonReaders}), and feeds parsed rows to the table reader. */
@NullMarked
package org.mesohub.format.records;

import org.jspecify.annotations.NullMarked;
