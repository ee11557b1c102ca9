package org.mesohub.http.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.mesohub.api.FederationApi;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.PeerOutcome;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.query.context.PeerStations;

/** Marks the part of a catalogue that is held by clusters which have not responded. */
final class UnavailableDatasets {
  private UnavailableDatasets() {}

  static List<Dataset> mark(List<Dataset> listed, Exchange exchange, FederationApi federation) {
    List<String> failed = exchange.missing().stream().map(PeerOutcome::cluster).toList();
    var byNetwork = new TreeMap<String, Dataset>();
    listed.forEach(dataset -> byNetwork.put(dataset.network(), dataset));
    var holders = new HashMap<String, Set<String>>();
    holders.put(Dataset.ANY.network(), new TreeSet<>(failed));
    Predicate<String> visible = PeerStations.visible(exchange.view(), federation);
    for (KnownHoldings known : federation.holdings()) {
      if (known.networks() != null
          && (failed.contains(known.cluster()) || failed.contains(known.peer()))) {
        known.networks().stream()
            .filter(visible.or(byNetwork::containsKey))
            .forEach(network ->
                holders.computeIfAbsent(network, absent -> new TreeSet<>()).add(known.cluster()));
      }
    }
    holders.forEach((network, clusters) -> {
      Dataset dataset = byNetwork.getOrDefault(network, Dataset.ofNetwork(network));
      String warning =
          "%s: no response from cluster %s, whose stations, variables and times are missing here. %s"
              .formatted(
                  byNetwork.containsKey(network) ? "INCOMPLETE" : "UNAVAILABLE",
                  String.join(", ", clusters),
                  dataset.warning());
      byNetwork.put(network, dataset.withWarning(warning.strip()));
    });
    return List.copyOf(byNetwork.values());
  }
}
