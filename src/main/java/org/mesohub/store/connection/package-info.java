/** Connects to MongoDB: URI options, TLS, diagnosis, retries. See {@link MongoConnector}. */
@NullMarked
package org.mesohub.store.connection;

import org.jspecify.annotations.NullMarked;
