package org.mesohub.api;

import java.util.Set;
import org.mesohub.Internal;
import org.mesohub.routing.Grant;
import org.mesohub.station.NetworkDescription;

/**
 * A network that this cluster may read at a peer.
 *
 * @param network its name in this cluster
 * @param peer the peer that announces it, which may be a hub
 */
@Internal(shared = true)
public record AnnouncedNetwork(
    String network, String peer, Set<Grant> grants, NetworkDescription description) {}
