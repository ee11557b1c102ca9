/** Deletes rows by committing tombstones, for clients and for peers. See {@link Deletion}. */
@NullMarked
package org.mesohub.node.deletion;

import org.jspecify.annotations.NullMarked;
