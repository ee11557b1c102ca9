package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.api.PutExtent;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Finds the {@link DownloadSigns} of adjusted values, since most tables cannot mark them. It reads
 * stored rows only where a put corrects rows that an adjustment covers, or names a renamed station
 * with one. Blocks.
 */
final class AdjustedValueSearch {
  /** Keys that are looked up at once. */
  private static final int KEYS_MAX = 1 << 14;

  /** The age of the oldest row of a feed that sends the previous day. */
  private static final long FEED_DELAY_MICROS = 2 * Day.MICROS;

  /**
   * An incoming column, and per row whether an adjustment covers it, whether it equals the stored
   * value, and whether it equals that after some of its adjustments.
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Incoming(
      ColumnVector cells, boolean[] covered, boolean[] raw, boolean[] adjusted) {
    boolean has(int row) {
      return covered[row] && cells.isPresent(row);
    }
  }

  private final StoredVersions store;
  private final Rules rules;
  private final ObservationBatch rows;
  private final List<Incoming> incoming = new ArrayList<>();

  private AdjustedValueSearch(StoredVersions store, ObservationBatch rows) {
    this.store = store;
    this.rules = store.at().edits().rules().adjustments();
    this.rows = rows;
    RuleCoverage coverage = rules.coverStored(rows);
    for (ColumnVector cells : rows.columns()) {
      boolean[] covered = coverage.adjusted(cells.column());
      if (covered != null) {
        incoming.add(
            new Incoming(cells, covered, new boolean[rows.rows()], new boolean[rows.rows()]));
      }
    }
  }

  /**
   * Adds the evidence of some compared rows to the tallies of their puts.
   *
   * @param putOf per row, the index of its tally
   */
  static void count(
      StoredVersions store,
      ObservationBatch rows,
      PutChanges diff,
      int[] putOf,
      PutTally[] tallies,
      long nowMicros) {
    VersionBatch changed = diff.changed();
    if (changed == null || store.at().edits().isEmpty()) {
      return;
    }

    Renames renames = store.at().edits().ledger().renames();
    PutTally.warnOfOtherStations(renames, rows, putOf, tallies);
    if (Stream.of(tallies).anyMatch(tally -> tally.download().caution() == null)) {
      Map<RowKey, Edit> covered =
          coveredOldRows(store.at().edits().rules(), changed.rows(), nowMicros);
      for (int row = 0; !covered.isEmpty() && row < rows.rows(); row++) {
        Edit edit = covered.get(RowKey.of(rows, row));
        if (edit != null && tallies[putOf[row]].download().caution() == null) {
          tallies[putOf[row]] =
              tallies[putOf[row]].plus(DownloadSigns.ofCaution(Overlaps.putWarning(edit)));
        }
      }
    }
    // A download has the current id, so its rows count as new if they are stored under a former id.
    if (diff.counts().stream().anyMatch(put -> put.corrected() > 0)
        || (!renames.isEmpty() && rows.stations().stream().anyMatch(renames.renamed()::contains))) {
      var search = new AdjustedValueSearch(store, rows);
      search.compare(renames);
      search.incoming.forEach(column -> search.tally(column, putOf, tallies));
    }
  }

  /**
   * Maps each row that is too old to come from a live feed to an adjustment of its values, or else
   * to a join of its counter.
   */
  private static Map<RowKey, Edit> coveredOldRows(
      Rules rules, ObservationBatch rows, long nowMicros) {
    if (Arrays.stream(rows.timeMicros(), 0, rows.rows())
        .allMatch(time -> time >= nowMicros - PutExtent.FRESH_MICROS)) {
      return Map.of();
    }
    var found = new HashMap<RowKey, Edit>();
    RuleCoverage coverage = rules.coverStored(rows);
    for (ColumnVector cells : rows.columns()) {
      coverage.forEachChange(
          cells,
          (edit, row) -> {
            if (rows.timeMicros()[row]
                < Math.max(
                    edit.stamp().timeMicros() - PutExtent.FRESH_MICROS,
                    nowMicros - FEED_DELAY_MICROS)) {
              found.merge(
                  RowKey.of(rows, row),
                  edit,
                  (first, next) -> first.change() instanceof Change.Adjust ? first : next);
            }
          });
    }
    return found;
  }

  private void compare(Renames renames) {
    NavigableMap<RowKey, List<Integer>> byKey = new TreeMap<>();
    for (int row = 0; !incoming.isEmpty() && row < rows.rows(); row++) {
      if (isCovered(row)) {
        for (StationKey id : renames.idsAt(rows.stationAt(row), rows.timeMicros()[row])) {
          byKey
              .computeIfAbsent(new RowKey(id, rows.timeMicros()[row]), absent -> new ArrayList<>(1))
              .add(row);
        }
      }
      if (byKey.size() >= KEYS_MAX || (row == rows.rows() - 1 && !byKey.isEmpty())) {
        compare(byKey);
        byKey.clear();
      }
    }
  }

  private boolean isCovered(int row) {
    return incoming.stream().anyMatch(column -> column.has(row));
  }

  private void compare(NavigableMap<RowKey, List<Integer>> byKey) {
    var fold = new Fold(Long.MAX_VALUE, List.of(), store.rank());
    try (VersionCursor versions = store.of(byKey.navigableKeySet())) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        ObservationBatch stored = fold.fold(batch).rows();
        RuleCoverage coverage = rules.coverStored(stored);
        List<List<Integer>> matches =
            IntStream.range(0, stored.rows())
                .mapToObj(row -> byKey.getOrDefault(RowKey.of(stored, row), List.of()))
                .toList();
        for (Incoming column : incoming) {
          for (ColumnVector cells : stored.columns()) {
            if (mayShow(column.cells.column(), cells.column())) {
              marker(column.cells, matches, column.raw).accept(cells, 0, stored.rows());
              coverage.adjustOrMissing(cells, marker(column.cells, matches, column.adjusted));
            }
          }
        }
      }
    }
  }

  /** Whether an incoming column may be a stored one, of which tables omit the level or interval. */
  private boolean mayShow(Column shown, Column stored) {
    return stored.kind() != ValueKind.TEXT
        && (shown.supersedes(stored)
            || (PlainNames.selects(shown.variable(), stored.variable())
                && Units.convertible(stored.unit(), shown.unit())
                && (shown.intervalSeconds() == 0
                    || shown.intervalSeconds() == stored.intervalSeconds())
                && (shown.level().equals(stored.level())
                    ? shown.sensor() == stored.sensor()
                    : shown.level().isEmpty())
                && rows.columns().stream().noneMatch(other -> other.column().supersedes(stored))));
  }

  /**
   * Marks the incoming values that equal other cells, as far as their digits show.
   *
   * @param matches per row of the other cells, the incoming rows with its key
   */
  private static RuleCoverage.Step marker(
      ColumnVector given, List<List<Integer>> matches, boolean[] equal) {
    return (cells, from, to) -> {
      Units.Conversion conversion = Units.conversion(cells.column().unit(), given.column().unit());
      for (int at = from; at < to; at++) {
        for (int row : matches.get(at)) {
          if (cells.isPresent(at) && given.isPresent(row)) {
            equal[row] |= DownloadSigns.shows(given, row, conversion.apply(cells.doubleAt(at)));
          }
        }
      }
    };
  }

  /**
   * Counts a column's evidence by put. A value that no adjustment changes, such as a dry hour, is
   * no evidence.
   */
  private void tally(Incoming column, int[] putOf, PutTally[] tallies) {
    for (int row = 0; row < rows.rows(); row++) {
      PutTally tally = tallies[putOf[row]];
      if (column.has(row) && !column.adjusted[row]) {
        tallies[putOf[row]] = tally.plus(DownloadSigns.OTHER);
      } else if (column.has(row) && !column.raw[row]) {
        String example =
            tally.download().equal() == 0 ? DownloadSigns.example(rows, column.cells, row) : "";
        tallies[putOf[row]] = tally.plus(DownloadSigns.ofAdjusted(example));
      }
    }
  }
}
