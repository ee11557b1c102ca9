/** Tables of an unknown producer, whose columns are detected from headings and values. */
@NullMarked
package org.mesohub.format.table.layout.plain;

import org.jspecify.annotations.NullMarked;
