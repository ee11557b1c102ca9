package org.mesohub.input.ingest;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.scan.Selection;

/**
 * The configured defaults and aliases of networks.
 *
 * @param defaultNetwork network of rows that name none
 * @param aliases alias → network
 * @param licences network → licence of rows whose put names none
 * @param allAliases supplies {@code aliases} together with the former names of renamed networks
 */
public record NetworkRules(
    String defaultNetwork,
    Map<String, String> aliases,
    Map<String, String> licences,
    Supplier<Map<String, String>> allAliases) {
  public NetworkRules {
    aliases = Map.copyOf(aliases);
    licences = Map.copyOf(licences);
  }

  /** Creates rules without former names. */
  public NetworkRules(
      String defaultNetwork, Map<String, String> aliases, Map<String, String> licences) {
    this(defaultNetwork, aliases, licences, () -> aliases);
  }

  /** The licences by current network name. One that is configured under that name comes first. */
  Map<String, String> currentLicences() {
    var current = new HashMap<>(licences);
    licences.keySet().stream()
        .filter(name -> !aliases.containsKey(name))
        .sorted()
        .forEach(name -> current.putIfAbsent(network(name), licences.get(name)));
    return current;
  }

  /** Returns a snapshot with another default network, to which the empty name also resolves. */
  NetworkRules withDefaultNetwork(String network) {
    var extended = new HashMap<>(allAliases.get());
    extended.put("", extended.getOrDefault(network, network));
    return new NetworkRules(network, extended, licences);
  }

  /** Resolves an alias to its canonical network; other names are returned unchanged. */
  public String network(String name) {
    return allAliases.get().getOrDefault(name, name);
  }

  /** Returns the selection with its network aliases resolved, and its ids in each Unicode form. */
  public Selection canonical(Selection selection) {
    Selection all = selection.withUnicodeForms();
    return allAliases.get().isEmpty() ? all : all.mapNetworks(this::network);
  }

  /** Returns the rows with their network aliases resolved. */
  @Internal
  public ObservationBatch canonical(ObservationBatch batch) {
    return NetworkAliases.resolve(batch, allAliases.get());
  }

  /** The rules with the present former names, whatever is renamed later. */
  public NetworkRules fixed() {
    Map<String, String> now = allAliases.get();
    return new NetworkRules(defaultNetwork, aliases, licences, () -> now);
  }

  /** The rules for one request of another cluster, which has its own use for former names. */
  public NetworkRules forPeer() {
    Map<String, String> atStart = allAliases.get();
    return new NetworkRules(
        defaultNetwork,
        aliases,
        licences,
        () -> {
          // The caller's access was decided under the names at the start.
          if (!allAliases.get().equals(atStart)) {
            throw ApiException.unavailable("a network was renamed meanwhile; try again");
          }
          return aliases;
        });
  }

  /** Fails as UNAVAILABLE if a network was renamed after a request had resolved its name. */
  public static void requireCurrent(CatalogueState state, Set<String> networks) {
    String outdated = NameRegisters.outdated(state.registers(), networks);
    if (outdated != null) {
      throw ApiException.unavailable(outdated);
    }
  }
}
