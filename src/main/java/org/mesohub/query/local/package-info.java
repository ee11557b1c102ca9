/** The read path: pinned snapshots, chunk and tile caches, streams. See {@link Retrieval}. */
@NullMarked
package org.mesohub.query.local;

import org.jspecify.annotations.NullMarked;
