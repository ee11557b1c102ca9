package org.mesohub.api;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Grant;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.NetworkDescription;

/**
 * A network that this cluster may read at a peer.
 *
 * @param network its name in this cluster
 * @param peer the peer that announces it, which may be a hub
 * @param former the names that it had before its owner renamed it
 * @param disclosure what every reader outside the organisation gets; null if the peer has not said
 * @param ruled contains the days for which the peer, or a cluster behind it, has flags or
 *     adjustments but no rows; null for none
 */
public record AnnouncedNetwork(
    String network,
    String peer,
    Set<Grant> grants,
    NetworkDescription description,
    List<String> former,
    @Nullable Disclosure disclosure,
    @Nullable TimeRange ruled) {
  public AnnouncedNetwork {
    // The stored announcements of 0.4.0 have none.
    former = Objects.requireNonNullElse(former, List.of());
  }
}
