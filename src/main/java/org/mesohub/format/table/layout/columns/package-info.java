/** What all layouts share: recognizes variables, times and flags, and reports their use. */
@NullMarked
package org.mesohub.format.table.layout.columns;

import org.jspecify.annotations.NullMarked;
