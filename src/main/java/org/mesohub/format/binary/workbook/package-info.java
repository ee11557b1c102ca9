/** Reads the sheets of an Excel {@link Workbook} as delimited text. */
@NullMarked
package org.mesohub.format.binary.workbook;

import org.jspecify.annotations.NullMarked;
