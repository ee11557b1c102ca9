/** {@code mesohub recover}: inspects the data of a stopped node, and makes it start again. */
@NullMarked
package org.mesohub.recovery.offline;

import org.jspecify.annotations.NullMarked;
