package org.mesohub.retrieval;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;
import org.mesohub.query.StationPositions;
import org.mesohub.query.StationSummary;
import org.mesohub.query.StoredStations;
import org.mesohub.station.Change;
import org.mesohub.station.Description;
import org.mesohub.station.Edit;
import org.mesohub.station.Stamp;
import org.mesohub.store.StoreException;

/** The stations with recorded moves, and when these prevail over their rows. Thread-safe. */
final class MoveIndex {

  /** The moves of the stations that were requested since the rows last changed. */
  private record Resolved(
      StationDirectory.Origin origin,
      NetworkSpellings networks,
      Map<StationKey, List<Edit>> moves) {}

  private final DescribedStations described;
  private final List<StationKey> moved;
  private volatile @Nullable Resolved last;

  MoveIndex(DescribedStations described) {
    this.described = described;
    this.moved =
        described.keys().stream().filter(key -> described.history(key).hasMoved()).toList();
  }

  boolean isEmpty() {
    return moved.isEmpty();
  }

  /** As {@link org.mesohub.query.ListedStations#moves}. */
  List<Edit> moves(CatalogueState at, Selection selection, StoredStations stored) {
    if (moved.isEmpty()) {
      return List.of();
    }
    Resolved known = resolved(at);
    Selection named = selection.withAllIds(described.ledger().renames());
    List<StationKey> selected =
        moved.stream()
            .flatMap(
                key ->
                    Stream.concat(
                            Stream.of(key.network()),
                            described.matches(key.network(), known.networks).stream())
                        .map(network -> new StationKey(network, key.station())))
            .map(key -> described.ledger().renames().current(key))
            .filter(named::covers)
            .distinct()
            .toList();
    List<StationKey> missing =
        selected.stream().filter(key -> !known.moves.containsKey(key)).toList();
    if (!missing.isEmpty()) {
      Map<StationKey, StationSummary> rows =
          stored.byCurrentId(
              at,
              Selection.ALL.withStations(
                  missing.stream()
                      .map(id -> new StationSelector(id.network(), id.station()))
                      .toList()),
              described.ledger().renames(),
              (failure, days) -> {
                if (!StoreException.isDamage(failure)) {
                  throw failure;
                }
              });
      for (StationKey key : missing) {
        known.moves.put(key, resolve(key, rows.get(key)));
      }
    }
    return selected.stream()
        .flatMap(key -> known.moves.getOrDefault(key, List.of()).stream())
        .filter(move -> move.overlaps(selection.range()))
        .toList();
  }

  private Resolved resolved(CatalogueState at) {
    var origin = StationDirectory.Origin.of(at);
    Resolved known = last;
    if (known == null || !known.origin.equals(origin)) {
      last = known = new Resolved(origin, NetworkSpellings.ofRows(at), new ConcurrentHashMap<>());
    }
    return known;
  }

  /** Without rows, only a command at this cluster counts: it was meant for the rows of a peer. */
  private List<Edit> resolve(StationKey key, @Nullable StationSummary rows) {
    Stamp origin =
        described.entries(key).stream()
            .filter(
                edit ->
                    edit.change() instanceof Change.Describe fields
                        && !Description.NONE
                            .withPositionOf(fields.values())
                            .equals(Description.NONE)
                        && !edit.period().equals(TimeRange.ALL))
            .map(Edit::stamp)
            .reduce(Stamp.NONE, (earlier, later) -> later);
    if (rows == null
        ? origin.isOfList() || !origin.cluster().isEmpty()
        : rows.latitude().isEmpty() && rows.elevation().isEmpty()) {
      return List.of();
    }
    var moves = new ArrayList<Edit>();
    for (StationPositions.Stay stay :
        new StationPositions(described.history(key), rows == null ? List.of() : rows.places())
            .stays()) {
      Change.Describe move = stay.move();
      if (move != null) {
        long from = stay.range().fromMicros();
        int end = moves.size() - 1;
        if (end >= 0
            && moves.get(end).period().toMicros() == from
            && moves.get(end).change().equals(move)) {
          from = moves.remove(end).period().fromMicros();
        }
        moves.add(edit(key, new TimeRange(from, stay.range().toMicros()), move, origin.cluster()));
      }
    }
    return moves;
  }

  /** An edit whose id is the hash of its content. It is never stored. */
  private static Edit edit(StationKey key, TimeRange period, Change.Describe move, String cluster) {
    String content =
        List.of(key, period.fromMicros(), period.toMicros(), move.values().texts(), move.cleared())
            .toString();
    String id =
        UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8))
            .toString()
            .replace("-", "");
    return new Edit(key, period, move, "", new Stamp(id, cluster, 0, 1, "", ""), 0);
  }
}
