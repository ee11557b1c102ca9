/** Connects to MongoDB: URI options, TLS, diagnosis, retries. See {@link MongoConnector}. */
@NullMarked
package org.mesohub.storage.store.connection;

import org.jspecify.annotations.NullMarked;
