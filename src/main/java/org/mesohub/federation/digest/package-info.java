/**
 * Publishes, receives and confirms digests: Bloom filters of the days and networks that a cluster
 * holds. See {@link DigestPublisher} and {@link DigestSubscription}.
 */
@NullMarked
package org.mesohub.federation.digest;

import org.jspecify.annotations.NullMarked;
