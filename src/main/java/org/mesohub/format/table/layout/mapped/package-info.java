/** Tables whose columns are named by a mapping or a producer's profile. */
@NullMarked
package org.mesohub.format.table.layout.mapped;

import org.jspecify.annotations.NullMarked;
