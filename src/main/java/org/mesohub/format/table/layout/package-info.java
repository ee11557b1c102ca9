/** The known {@link TableLayouts}: each turns a table's header into a plan for its rows. */
@NullMarked
package org.mesohub.format.table.layout;

import org.jspecify.annotations.NullMarked;
