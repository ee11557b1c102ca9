/** Excel workbooks, whose sheets are read as delimited text. */
@NullMarked
package org.mesohub.format.workbook;

import org.jspecify.annotations.NullMarked;
