/** Derives a column's variable, unit and role from its {@link Heading}. */
@NullMarked
package org.mesohub.format.table.heading;

import org.jspecify.annotations.NullMarked;
