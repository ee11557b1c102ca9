/** Redirects puts to a peer while this cluster is full. See {@link PeerOverflow}. */
@NullMarked
package org.mesohub.federation.overflow;

import org.jspecify.annotations.NullMarked;
