/** Users' descriptions of the columns of a table. See {@link ColumnMapping}. */
@NullMarked
package org.mesohub.format.table.mapping;

import org.jspecify.annotations.NullMarked;
