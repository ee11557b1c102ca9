package org.mesohub.access;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.Internal;
import org.mesohub.station.NetworkDescription;

/** The configured descriptions of networks, which can be read only through a caller's view. */
@Internal(shared = true)
public final class NetworkDescriptions {
  public static final NetworkDescriptions NONE = new NetworkDescriptions(Map.of());

  private final Map<String, NetworkDescription> byNetwork;

  public NetworkDescriptions(Map<String, NetworkDescription> byNetwork) {
    this.byNetwork = Map.copyOf(byNetwork);
  }

  /** {@link NetworkDescription#NONE} if the network is hidden or not described. */
  public NetworkDescription of(String network, NetworkView view) {
    return view.shows(network)
        ? byNetwork.getOrDefault(network, NetworkDescription.NONE)
        : NetworkDescription.NONE;
  }

  /** The described networks that a view shows, by id. */
  public SortedMap<String, NetworkDescription> shownTo(NetworkView view) {
    var shown = new TreeMap<>(byNetwork);
    shown.keySet().removeIf(network -> !view.shows(network));
    return shown;
  }
}
