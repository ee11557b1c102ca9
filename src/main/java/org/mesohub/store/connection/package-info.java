/** Connecting to MongoDB: URI options, TLS, driver settings, diagnosis and start-up retries. */
@NullMarked
package org.mesohub.store.connection;

import org.jspecify.annotations.NullMarked;
