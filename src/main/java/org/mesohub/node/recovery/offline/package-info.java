/** {@code mesohub recover}: makes a stopped node's data startable again. See {@link Recovery}. */
@NullMarked
package org.mesohub.node.recovery.offline;

import org.jspecify.annotations.NullMarked;
