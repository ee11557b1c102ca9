package org.mesohub.node.service;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;

/** Leaves the archived copies out of the reads that do not name them. Thread-safe. */
final class UnnamedNetworks {
  private record Stored(Object days, Set<String> networks) {}

  private final Supplier<CatalogueState> state;
  private volatile Stored stored = new Stored(Map.of(), Set.of());

  UnnamedNetworks(Supplier<CatalogueState> state) {
    this.state = state;
  }

  private Set<String> hidden(Selection selection) {
    return selection.networks().isEmpty()
        ? ArchivedCopy.hidden(
            state.get().registers(),
            selection.stations().stream().map(StationSelector::network).toList())
        : Set.of();
  }

  /** The selection with all other networks that have rows, if it would include an archived copy. */
  Selection narrow(Selection selection) {
    Set<String> hidden = hidden(selection);
    if (hidden.isEmpty() || !selection.namedNetworks().isEmpty()) {
      return selection;
    }
    var others = new HashSet<>(stored());
    others.removeAll(hidden);
    return selection.withNetworks(others.isEmpty() ? Set.of(NetworkAccess.NO_NETWORK) : others);
  }

  /** A list of the selection's stations without those that it must not have. */
  List<StationInfo> filter(Selection selection, List<StationInfo> stations) {
    Set<String> hidden = hidden(selection);
    return hidden.isEmpty()
        ? stations
        : stations.stream().filter(one -> !hidden.contains(one.key().network())).toList();
  }

  @SuppressWarnings("ReferenceEquality") // the days are immutable
  private Set<String> stored() {
    CatalogueState now = state.get();
    Stored last = stored;
    if (last.days != now.days()) {
      var networks = new HashSet<String>();
      now.days().values().forEach(day -> networks.addAll(day.networks()));
      last = new Stored(now.days(), networks);
      stored = last;
    }
    return last.networks;
  }
}
