/** The {@link ChunkStore} port and its adapter for MongoDB, embedded or external. */
@NullMarked
package org.mesohub.store;

import org.jspecify.annotations.NullMarked;
