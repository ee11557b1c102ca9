/** Chunks, rejects and the node's identity as MongoDB documents. See {@link MongoChunkStore}. */
@NullMarked
package org.mesohub.storage.store.mongo;

import org.jspecify.annotations.NullMarked;
