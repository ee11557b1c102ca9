package org.mesohub.node.deletion;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;

/** Where the rows of the stations that a deletion names are stored. */
record StoredRows(CatalogueState state, Selection asked) {
  private Renames renames() {
    return state.edits().ledger().renames();
  }

  /** The ids of the renamed stations among them, as far as they reach into the range. */
  List<StoredId> ids() {
    return asked.stations().isEmpty()
        ? List.of()
        : asked.renamed(renames()).stream()
            .flatMap(station -> renames().storedIds(station).stream())
            .filter(stored -> !stored.period().intersect(asked.range()).isEmpty())
            .toList();
  }

  /** Selections of stored ids with disjoint ranges; exactly one unless an id has been released. */
  List<Selection> parts() {
    Selection all = asked.withStoredIds(renames());
    if (all.stations().isEmpty() || renames().released().stream().noneMatch(all::covers)) {
      return List.of(all);
    }
    List<StoredId> ids = new ArrayList<>(ids());
    asked.stations().stream()
        .flatMap(this::keys)
        .filter(key -> !renames().renamed().contains(key))
        .forEach(key -> ids.add(new StoredId(key, TimeRange.ALL)));
    var ends = new TreeSet<Long>();
    ids.forEach(one -> ends.addAll(List.of(one.period().fromMicros(), one.period().toMicros())));
    var parts = new ArrayList<Selection>();
    long from = TimeRange.TIME_MIN_MICROS;
    for (long to : ends) {
      TimeRange range = new TimeRange(from, to).intersect(asked.range());
      List<StationSelector> stations =
          ids.stream()
              .filter(one -> !one.period().intersect(range).isEmpty())
              .map(one -> new StationSelector(one.id().network(), one.id().station()))
              .toList();
      if (!stations.isEmpty()) {
        parts.add(new Selection(range, stations, asked.networks(), null, List.of()));
      }
      from = to;
    }
    return parts;
  }

  /** A released id without its network would also select the rows of its earlier station. */
  private Stream<StationKey> keys(StationSelector named) {
    boolean isReleased = renames().released().stream().anyMatch(named::matches);
    Stream<String> networks =
        isReleased && named.network().isEmpty()
            ? state.days().values().stream().flatMap(day -> day.networks().stream()).distinct()
            : Stream.of(named.network());
    return networks.map(network -> new StationKey(network, named.station()));
  }
}
