/** The {@link ChunkStore} port and its adapter for MongoDB, embedded or external. */
@NullMarked
package org.mesohub.storage.store;

import org.jspecify.annotations.NullMarked;
