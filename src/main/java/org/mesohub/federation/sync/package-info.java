/** Replicates rows and deletions between clusters: {@link PeerPush} and {@link PeerPull}. */
@NullMarked
package org.mesohub.federation.sync;

import org.jspecify.annotations.NullMarked;
