/** Reads delimited tables: quoting, headers, cells and times. See {@link DelimitedReader}. */
@NullMarked
package org.mesohub.format.table;

import org.jspecify.annotations.NullMarked;
