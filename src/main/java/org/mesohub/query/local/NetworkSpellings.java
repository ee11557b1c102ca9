package org.mesohub.query.local;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.storage.catalog.CatalogueState;

/** Network names, grouped where they differ only by letter case. Immutable. */
public final class NetworkSpellings {
  private final Map<String, List<String>> byFolded;

  public NetworkSpellings(Collection<String> networks) {
    this.byFolded =
        networks.stream()
            .distinct()
            .sorted()
            .collect(
                Collectors.groupingBy(
                    NetworkSpellings::fold, HashMap::new, Collectors.toUnmodifiableList()));
  }

  /** Those of the stored rows. Visits every day of the catalogue. */
  public static NetworkSpellings ofRows(CatalogueState state) {
    var networks = new HashSet<String>();
    state.days().values().forEach(day -> networks.addAll(day.present()));
    return new NetworkSpellings(networks);
  }

  private static String fold(String network) {
    return network.toLowerCase(Locale.ROOT);
  }

  /** The names that equal one in any case, ascending. */
  public List<String> of(String network) {
    return byFolded.getOrDefault(fold(network), List.of());
  }

  /** Whether exactly this spelling is among them. */
  public boolean contains(String network) {
    return of(network).contains(network);
  }
}
