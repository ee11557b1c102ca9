package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.result.IdProvenance;
import org.mesohub.storage.scan.result.StationSubset;

/**
 * The renamed stations that a selection covers by any of their ids, resolved to the ids and periods
 * under which their rows are stored. Immutable.
 */
public final class RenamedIds {
  private final Renames renames;
  private final Selection selection;
  private final List<StationKey> stations;
  private final Query query;

  private RenamedIds(Renames renames, Selection selection, List<StationKey> stations, Query query) {
    this.renames = renames;
    this.selection = selection;
    this.stations = stations;
    this.query = query;
  }

  /** Some of the selected stations. The scope may be narrower than the selection. */
  public record Part(Selection selection, KeyScope scope) {
    private static Part of(Selection selection) {
      return new Part(selection, KeyScope.of(selection));
    }
  }

  /** As of the query's commit. A version read keeps the stored ids, which deletions name. */
  public static RenamedIds of(CatalogueState at, Query query) {
    return of(query.versions() == null ? renames(at, query.asOfCommit()) : Renames.NONE, query);
  }

  private static Renames renames(CatalogueState at, long asOfCommit) {
    return at.edits().ledgerAsOf(asOfCommit == 0 ? at.commit() : asOfCommit).renames();
  }

  /** Takes the ids of a selection as they are stored. */
  public static RenamedIds literal(Selection selection) {
    return of(Renames.NONE, Query.of(selection));
  }

  private static RenamedIds of(Renames renames, Query query) {
    Selection selection = query.selection();
    List<StationKey> stations = selection.renamed(renames);
    return new RenamedIds(
        renames,
        stations.isEmpty() ? selection : selection.withStoredIds(renames),
        stations,
        query);
  }

  private static boolean namesNetworks(List<StationSelector> named) {
    return !named.isEmpty() && named.stream().noneMatch(one -> one.network().isEmpty());
  }

  private static List<StationSelector> selectors(List<StationKey> ids) {
    return ids.stream().map(id -> new StationSelector(id.network(), id.station())).toList();
  }

  /** The selection, naming all stored ids of the stations. */
  public Selection selection() {
    return selection;
  }

  /** The current ids of the stations, ascending. */
  public List<StationKey> stations() {
    return stations;
  }

  /** The query whose flags decide between the values of two ids. */
  public Query query() {
    return query;
  }

  /** Where the rows of any station are stored, under its current id first. */
  public List<StoredId> storedIds(StationKey station) {
    return renames.storedIds(station);
  }

  /** The current id of the station whose rows a stored id has. */
  public StationKey station(StoredId stored) {
    return renames.current(stored.id(), stored.period().fromMicros());
  }

  /** Whether it matters for one of the stations under which id a value was measured. */
  public boolean needsProvenance() {
    return stations.stream().anyMatch(renames::isMixed);
  }

  /** As {@link IdProvenance#ofRows}. */
  public ObservationBatch withProvenance(ObservationBatch stored) {
    return IdProvenance.ofRows(stored, renames);
  }

  public boolean isEmpty() {
    return stations.isEmpty();
  }

  /** Only some of the stations, for a search among them: {@link #others} is then undefined. */
  public RenamedIds only(Predicate<StationKey> wanted) {
    return new RenamedIds(renames, selection, stations.stream().filter(wanted).toList(), query);
  }

  private List<StationKey> storedIds() {
    return stations.stream()
        .flatMap(station -> renames.storedIds(station).stream())
        .map(StoredId::id)
        .distinct()
        .toList();
  }

  /** The rows under any of the ids. Requires a station. */
  public Part all() {
    return part(storedIds());
  }

  /** The rows of one of the {@link #chains}. */
  public Part chain(List<StoredId> chain) {
    Part part = part(chain.stream().map(StoredId::id).toList());
    return new Part(part.selection, part.scope.within(chain.get(0).period()));
  }

  private Part part(List<StationKey> ids) {
    return Part.of(selection.withStations(selectors(ids)));
  }

  /** The selected stations that are not renamed; empty if there can be none. */
  public List<Part> others() {
    return without(selection.stations(), selectors(storedIds()));
  }

  /** Those of the {@link #others} that have, in another network, one of the current ids. */
  public List<Part> namesakes() {
    Set<String> names = stations.stream().map(StationKey::station).collect(Collectors.toSet());
    List<StationSelector> named =
        selection.stations().isEmpty()
            ? inAnyNetwork()
            : selection.stations().stream().filter(one -> names.contains(one.station())).toList();
    return without(named, selectors(storedIds()));
  }

  /** The {@link #others} without the {@link #namesakes}. */
  public List<Part> unrelated() {
    var excluded = new ArrayList<>(selectors(storedIds()));
    excluded.addAll(inAnyNetwork());
    return without(selection.stations(), excluded);
  }

  private List<StationSelector> inAnyNetwork() {
    return stations.stream().map(id -> new StationSelector("", id.station())).distinct().toList();
  }

  private List<Part> without(List<StationSelector> named, List<StationSelector> excluded) {
    if (excluded.isEmpty()) {
      return List.of(Part.of(selection));
    }
    StationMatcher matcher = StationMatcher.selected(excluded);
    List<StationSelector> left =
        named.stream()
            .filter(one -> !matcher.matches(new StationKey(one.network(), one.station())))
            .toList();
    Selection rest = selection.withStations(left);
    KeyScope scope = KeyScope.of(rest);
    return left.isEmpty() && !named.isEmpty()
        ? List.of()
        : List.of(new Part(rest, namesNetworks(left) ? scope : scope.excluding(excluded)));
  }

  /**
   * Partitions the ids into few lists of one period in which the stored and the current ids both
   * ascend, so that the rows of each stay in key order when they are relabelled. A station's
   * current id is in the last list, and its former ids are in the same order whatever else is
   * selected.
   */
  public List<List<StoredId>> chains() {
    var chains = new ArrayList<List<StoredId>>();
    int layers = stations.stream().mapToInt(id -> renames.storedIds(id).size()).max().orElse(0);
    for (int layer = layers - 1; layer >= 0; layer--) {
      int first = chains.size();
      for (StationKey station : stations) {
        List<StoredId> ids = renames.storedIds(station);
        if (layer < ids.size()) {
          append(ids.get(layer), chains.subList(first, chains.size()));
        }
      }
    }
    return chains;
  }

  private static void append(StoredId next, List<List<StoredId>> chains) {
    for (List<StoredId> chain : chains) {
      StoredId last = chain.getLast();
      if (last.period().equals(next.period()) && last.id().compareTo(next.id()) < 0) {
        chain.add(next);
        return;
      }
    }
    chains.add(new ArrayList<>(List.of(next)));
  }

  /** Rows of one of the {@link #chains}, under the current ids. */
  public ObservationBatch relabelled(ObservationBatch stored) {
    ObservationBatch rows = StationSubset.reduced(stored);
    long time = rows.rows() == 0 ? 0 : rows.timeMicros()[0];
    return new ObservationBatch(
        rows.rows(),
        rows.stations().stream().map(id -> renames.current(id, time)).toList(),
        rows.station(),
        rows.timeMicros(),
        rows.columns());
  }
}
