package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Finds the {@link DownloadSigns} of held values: a put adds to a stored row the value that reads
 * fill in there. It reads stored rows only where a put changes rows of a sender of changes. Blocks.
 */
final class HeldValueSearch {
  private record Cell(ColumnVector cells, int row) {}

  private final StoredVersions store;
  private final ObservationBatch rows;
  private final boolean[] created;

  private HeldValueSearch(StoredVersions store, ObservationBatch rows, boolean[] created) {
    this.store = store;
    this.rows = rows;
    this.created = created;
  }

  /**
   * Adds the signs in the changes of some rows to the tallies of their puts.
   *
   * @param putOf per incoming row, the index of its tally
   * @param held by station, the columns that are sent only when they change
   */
  static void count(
      StoredVersions store,
      ObservationBatch incoming,
      PutChanges diff,
      int[] putOf,
      PutTally[] tallies,
      Map<StationKey, Set<Column>> held) {
    VersionBatch changed = diff.changed();
    if (changed == null || changed.rows().stations().stream().noneMatch(held::containsKey)) {
      return;
    }
    var puts = new HashMap<RowKey, Integer>();
    for (int row = 0; row < incoming.rows(); row++) {
      if (held.containsKey(incoming.stationAt(row))) {
        puts.put(RowKey.of(incoming, row), putOf[row]);
      }
    }
    ObservationBatch rows = changed.rows();
    var search = new HeldValueSearch(store, rows, diff.created());
    for (int from = 0, to; from < rows.rows(); from = to) {
      StationKey station = rows.stationAt(from);
      for (to = from + 1; to < rows.rows() && rows.stationAt(to).equals(station); ) {
        to++;
      }
      if (held.containsKey(station)) {
        search.compare(
            held.get(station),
            from,
            to,
            (sign, row) -> {
              int put = Objects.requireNonNull(puts.get(RowKey.of(rows, row)));
              tallies[put] = tallies[put].plus(sign);
            });
      }
    }
  }

  /** Compares some rows of one station, whose times ascend. */
  private void compare(Set<Column> held, int from, int to, ObjIntConsumer<DownloadSigns> signs) {
    boolean hasStored = false;
    for (int row = from; row < to; row++) {
      hasStored |= !created[row];
    }
    List<ColumnVector> incoming =
        rows.columns().stream()
            .filter(cells -> held.stream().anyMatch(cells.column()::supersedes))
            .toList();
    Map<Column, NavigableMap<Long, Cell>> sent = hasStored ? sent(incoming, from, to) : Map.of();
    for (ColumnVector cells : incoming) {
      NavigableMap<Long, Cell> values = sent.getOrDefault(cells.column(), new TreeMap<>());
      for (int row = from; row < to; row++) {
        if (cells.isPresent(row)) {
          signs.accept(sign(cells, row, values), row);
        }
      }
    }
  }

  private DownloadSigns sign(ColumnVector cells, int row, NavigableMap<Long, Cell> sent) {
    long time = rows.timeMicros()[row];
    if (created[row] || sent.containsKey(time)) {
      return DownloadSigns.OTHER;
    }
    Map.Entry<Long, Cell> last = sent.lowerEntry(time + HeldValues.REPORT_MICROS);
    // Without a recent value, one may hold from before the rows that were read.
    return last == null || shows(cells, row, last.getValue())
        ? DownloadSigns.ofHeld(DownloadSigns.example(rows, cells, row))
        : DownloadSigns.OTHER;
  }

  private static boolean shows(ColumnVector cells, int row, Cell stored) {
    double value = stored.cells.doubleAt(stored.row);
    return DownloadSigns.shows(
        cells, row, Units.convert(value, stored.cells.column().unit(), cells.column().unit()));
  }

  /** By incoming column and time, the stored values of the rows' station from a day before them. */
  private Map<Column, NavigableMap<Long, Cell>> sent(
      List<ColumnVector> incoming, int from, int to) {
    long[] times = rows.timeMicros();
    TimeRange range =
        new TimeRange(times[from] - Day.MICROS, times[to - 1] + HeldValues.REPORT_MICROS)
            .intersect(TimeRange.ALL);
    var sent = new HashMap<Column, NavigableMap<Long, Cell>>();
    var fold = new Fold(Long.MAX_VALUE, List.of(), store.rank());
    try (VersionCursor versions = store.of(rows.stationAt(from), range)) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        ObservationBatch stored = fold.fold(batch).rows();
        for (ColumnVector given : incoming) {
          NavigableMap<Long, Cell> values =
              sent.computeIfAbsent(given.column(), absent -> new TreeMap<>());
          stored.columns().stream()
              .filter(cells -> cells.column().supersedes(given.column()))
              .forEach(cells -> add(stored, cells, values));
        }
      }
    }
    return sent;
  }

  private static void add(ObservationBatch stored, ColumnVector cells, Map<Long, Cell> values) {
    for (int row = 0; row < stored.rows(); row++) {
      if (cells.isPresent(row)) {
        values.put(stored.timeMicros()[row], new Cell(cells, row));
      }
    }
  }
}
