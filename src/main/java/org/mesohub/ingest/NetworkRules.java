package org.mesohub.ingest;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationSelector;
import org.mesohub.query.Selection;

/**
 * The configured defaults and aliases of networks.
 *
 * @param defaultNetwork network of rows that name none
 * @param aliases alias → network
 * @param licences network → licence of rows whose put names none
 */
public record NetworkRules(
    String defaultNetwork, Map<String, String> aliases, Map<String, String> licences) {
  public NetworkRules {
    aliases = Map.copyOf(aliases);
    licences = Map.copyOf(licences);
  }

  /** Returns these rules with another default network, to which the empty name also resolves. */
  NetworkRules withDefaultNetwork(String network) {
    var extended = new HashMap<>(aliases);
    extended.put("", network(network));
    return new NetworkRules(network, extended, licences);
  }

  /** Resolves an alias to its canonical network; other names are returned unchanged. */
  public String network(String name) {
    return aliases.getOrDefault(name, name);
  }

  /** Returns the selection with its network aliases resolved. */
  public Selection canonical(Selection selection) {
    if (aliases.isEmpty()) {
      return selection;
    }
    return new Selection(
        selection.range(),
        selection.stations().stream()
            .map(s -> new StationSelector(network(s.network()), s.station()))
            .toList(),
        selection.networks().stream().map(this::network).collect(Collectors.toUnmodifiableSet()),
        selection.bbox(),
        selection.where());
  }

  /** Returns the rows with their network aliases resolved. */
  @Internal
  public ObservationBatch canonical(ObservationBatch batch) {
    return NetworkAliases.resolve(batch, aliases);
  }
}
