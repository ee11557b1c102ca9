/** The reader of delimited tables: separators, quoting, headers, cells and times. */
@NullMarked
package org.mesohub.format.table;

import org.jspecify.annotations.NullMarked;
