package org.mesohub.api.access;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.routing.Grant;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.support.hash.Sha256;

/**
 * The descriptions of networks, which can be read only through a caller's view. Configured ones
 * take precedence over those that peers announce. Thread-safe.
 */
public final class NetworkDescriptions {
  public static final NetworkDescriptions NONE = new NetworkDescriptions(Map::of, List::of);

  private record Merged(
      List<?> sources,
      Map<String, NetworkDescription> all,
      Map<String, NetworkDescription> anonymous,
      String key) {}

  private final Supplier<Map<String, NetworkDescription>> configured;
  private final Supplier<List<AnnouncedNetwork>> announced;
  private Merged merged = new Merged(List.of(), Map.of(), Map.of(), "");

  public NetworkDescriptions(
      Supplier<Map<String, NetworkDescription>> configured,
      Supplier<List<AnnouncedNetwork>> announced) {
    this.configured = configured;
    this.announced = announced;
  }

  /** {@link NetworkDescription#NONE} if the network is hidden or not described. */
  public NetworkDescription of(String network, NetworkView view) {
    return view.shows(network)
        ? described(view).getOrDefault(network, NetworkDescription.NONE)
        : NetworkDescription.NONE;
  }

  /** The described networks that a view shows, by id. */
  public SortedMap<String, NetworkDescription> shownTo(NetworkView view) {
    var shown = new TreeMap<>(described(view));
    shown.keySet().removeIf(network -> !view.shows(network));
    return shown;
  }

  /** Whether this cluster has its own description of a network with a qualified name. */
  public boolean describesForeign() {
    return configured.get().keySet().stream().anyMatch(QualifiedName::isQualified);
  }

  /** A short text for cache keys, which changes with any description. */
  public String key() {
    return merged().key;
  }

  private Map<String, NetworkDescription> described(NetworkView view) {
    return view.scope().publicOnly() ? merged().anonymous : merged().all;
  }

  private synchronized Merged merged() {
    Map<String, NetworkDescription> own = configured.get();
    List<AnnouncedNetwork> others = announced.get();
    if (!merged.sources.equals(List.of(own, others))) {
      var all = merge(own, others.stream());
      var open = merge(own, others.stream().filter(one -> one.grants().contains(Grant.ANONYMOUS)));
      byte[] hash = Sha256.newDigest().digest((all + " " + open).getBytes(StandardCharsets.UTF_8));
      merged = new Merged(List.of(own, others), all, open, HexFormat.of().formatHex(hash, 0, 16));
    }
    return merged;
  }

  /** A network that peers describe differently has no description, as any would credit wrongly. */
  private static Map<String, NetworkDescription> merge(
      Map<String, NetworkDescription> own, Stream<AnnouncedNetwork> others) {
    var all = new TreeMap<>(own);
    var described = others.filter(one -> !one.description().equals(NetworkDescription.NONE));
    for (var same : described.collect(Collectors.groupingBy(AnnouncedNetwork::network)).values()) {
      AnnouncedNetwork first = same.get(0);
      String owner = QualifiedName.owner(first.network());
      if (same.stream().allMatch(one -> one.description().equals(first.description()))) {
        all.putIfAbsent(
            first.network(), first.description().from(owner.isEmpty() ? first.peer() : owner));
      }
    }
    return all;
  }
}
