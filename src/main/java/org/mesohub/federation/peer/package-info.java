/** One peer's state ({@link PeerTracker}), client, health probes and sharing policies. */
@NullMarked
package org.mesohub.federation.peer;

import org.jspecify.annotations.NullMarked;
