package org.mesohub.storage.segment;

import static org.mesohub.storage.segment.ShownCells.NONE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.diff.Revision;

/**
 * Finds what a source stored and its new input lacks, in one pass over both in key order.
 *
 * <p>A row that only this source stored is to be deleted. In any other row, its cells are
 * {@linkplain WithdrawnCells withdrawn}, and what another source had there before is restored.
 */
public final class SourceRemoval {
  /** Receives every stored key and the keys of the input before it, in order. */
  public interface Keys {
    void accept(RowKey key, boolean deleted);
  }

  private record Cell(ColumnVector cells, int version, Origin origin) {
    long timeMicros() {
      return origin.originTimeMicros();
    }
  }

  private final String source;
  private final long lastCommit;
  private final VersionCursor input;
  private final VersionRank rank;
  private final Predicate<String> networks;

  /** The window of the input that later keys may be in; null at the end. */
  private @Nullable Revision window;

  private Set<StationKey> renamed = Set.of();
  private LongPredicate commits = commit -> true;
  private NeededCells needed = NeededCells.NONE;
  private int nextGroup;
  private long correctedRows;

  /** The same within some networks; rows of the source in others stay as they are. */
  public SourceRemoval(
      String source,
      long lastCommit,
      VersionCursor input,
      VersionRank rank,
      Predicate<String> networks) {
    this.networks = networks;
    this.source = source;
    this.lastCommit = lastCommit;
    this.input = input;
    this.rank = rank;
    nextWindow();
  }

  /**
   * Makes restored values under some ids rank like the cells that they replace, and not above later
   * puts under the station's other ids.
   */
  public SourceRemoval withRenamed(Set<StationKey> ids) {
    renamed = ids;
    return this;
  }

  /** Makes the source's versions of other commits count as another source's. */
  public SourceRemoval withCommits(LongPredicate replaced) {
    commits = replaced;
    return this;
  }

  /** Makes a row with one of some cells stay, without the values of the source. */
  public SourceRemoval withNeeded(NeededCells cells) {
    needed = cells;
    return this;
  }

  /** Whether versions of an origin are replaced. */
  public boolean isReplaced(Origin origin) {
    return origin.cluster().isEmpty()
        && origin.source().equals(source)
        && origin.commit() <= lastCommit
        && commits.test(origin.commit());
  }

  /** Number of rows that stay, and had cells corrected so far. */
  public long correctedRows() {
    return correctedRows;
  }

  /**
   * Examines the next stored versions.
   *
   * @param stored existing versions with all their columns; complete keys, after those before
   * @return the corrections to be written, in key order; null for none
   */
  public @Nullable VersionBatch next(VersionBatch stored, Keys keys) {
    VersionBatch left = WithdrawnCells.without(stored);
    var all = new ShownCells(stored, rank);
    ShownCells replaced = shown(left, true);
    ShownCells others = shown(left, false);
    var corrections = new Corrections();
    int nextOwn = 0;
    int nextOther = 0;
    for (int key = 0; key < all.keys(); key++) {
      RowKey rowKey = all.key(key);
      int own = has(replaced, nextOwn, rowKey) ? nextOwn++ : NONE;
      int other = has(others, nextOther, rowKey) ? nextOther++ : NONE;
      int group = inputGroup(rowKey, keys);
      boolean included = own != NONE && networks.test(rowKey.station().network());
      boolean isLeftEmpty = included && group < 0 && other == NONE;
      boolean deleted = isLeftEmpty && !isNeeded(stored.rows(), all, key);
      keys.accept(rowKey, deleted);
      if (included && !deleted) {
        correct(new Row(all, key, replaced, own, others, other, group), corrections);
      }
    }
    return corrections.build();
  }

  private boolean isNeeded(ObservationBatch stored, ShownCells all, int key) {
    for (int c = 0; c < all.columns().size(); c++) {
      int version = all.version(c, key);
      if (version != NONE && needed.has(stored, version, all.columns().get(c).column())) {
        return true;
      }
    }
    return false;
  }

  private ShownCells shown(VersionBatch versions, boolean replaced) {
    int[] rows =
        IntStream.range(0, versions.rows().rows())
            .filter(row -> isReplaced(versions.originAt(row)) == replaced)
            .toArray();
    return new ShownCells(Batches.gather(versions, rows, rows.length), rank);
  }

  private static boolean has(ShownCells versions, int position, RowKey key) {
    return position < versions.keys() && versions.key(position).equals(key);
  }

  /**
   * A key in four places.
   *
   * @param own its number among the replaced versions
   * @param other its number among the versions of other sources, or {@link ShownCells#NONE}
   * @param group its rows in the input window; negative for none
   */
  private record Row(
      ShownCells all,
      int key,
      ShownCells replaced,
      int own,
      ShownCells others,
      int other,
      int group) {}

  private void correct(Row row, Corrections corrections) {
    List<Cell> withdrawn = new ArrayList<>();
    List<Cell> shown = new ArrayList<>();
    for (int c = 0; c < row.replaced.columns().size(); c++) {
      ColumnVector cells = row.replaced.columns().get(c);
      int version = row.replaced.version(c, row.own);
      // In a row of the input, a missing mark may be what an earlier attempt has withdrawn.
      if (version == NONE
          || (row.group >= 0 && !cells.isPresent(version))
          || isInInput(row.group, cells.column())
          || followsInput(row, cells.column())
          || datesEmptyRow(row, cells.column())) {
        continue;
      }
      var cell = new Cell(cells, version, row.replaced.origin(version));
      int winner = row.all.version(row.all.position(cells.column()), row.key);
      if (winner != NONE && row.all.origin(winner).equals(cell.origin)) {
        shown.add(cell);
        withdrawn.add(cell);
      } else if (!wouldHide(cell, row)) {
        // Otherwise it would return when the cell above it is removed.
        withdrawn.add(cell);
      }
    }
    if (withdrawn.isEmpty()) {
      return;
    }
    correctedRows++;
    RowKey key = row.all.key(row.key);
    long time =
        renamed.contains(key.station())
            ? shown.stream().mapToLong(Cell::timeMicros).max().orElse(0)
            : 0;
    byOrigin(withdrawn, Cell::timeMicros)
        .forEach((origin, cells) -> corrections.add(key, origin, cells, false));
    byOrigin(restored(row, shown), cell -> time)
        .forEach((origin, cells) -> corrections.add(key, origin, cells, true));
  }

  /** Whether the mark for a hidden cell would outrank the shown one, as while a clock stands. */
  private static boolean wouldHide(Cell hidden, Row row) {
    for (int c = 0; c < row.all.columns().size(); c++) {
      int version = row.all.version(c, row.key);
      if (version != NONE
          && hides(hidden, row.all.columns().get(c).column())
          && row.all.origin(version).originTimeMicros() <= hidden.timeMicros()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a column is the date of a row that stays only for a needed cell. */
  private static boolean datesEmptyRow(Row row, Column column) {
    return row.group < 0 && row.other == NONE && column.equals(Day.TABLE_DATE);
  }

  private boolean isInInput(int group, Column column) {
    Revision rows = window;
    return rows != null
        && group >= 0
        && (column.kind() == ValueKind.TEXT ? rows.has(group, column) : rows.covers(group, column));
  }

  /** Whether a cell is one of {@link SummaryCells}, and the input still has its midnight value. */
  private boolean followsInput(Row row, Column column) {
    Revision rows = window;
    RowKey midnight = SummaryCells.minuteAfter(row.all.key(row.key));
    return rows != null
        && row.other != NONE
        && SummaryCells.isDaily(column)
        && SummaryCells.isMidnight(midnight.timeMicros())
        && isInInput(rows.group(midnight), column);
  }

  /** The values of other sources that stale cells hide; texts last, as values hide their flags. */
  private List<Cell> restored(Row row, List<Cell> stale) {
    List<Cell> restored = new ArrayList<>();
    for (int c = 0; row.other != NONE && c < row.others.columns().size(); c++) {
      ColumnVector cells = row.others.columns().get(c);
      int version = row.others.versionWithValue(c, row.other);
      Revision rows = window;
      if (version != NONE
          && stale.stream().anyMatch(cell -> hides(cell, cells.column()))
          && !(rows != null && row.group >= 0 && rows.covers(row.group, cells.column()))) {
        restored.add(new Cell(cells, version, row.others.origin(version)));
      }
    }
    restored.sort(Comparator.comparing(cell -> cell.cells.column().kind() == ValueKind.TEXT));
    return restored;
  }

  private static boolean hides(Cell later, Column column) {
    return later.cells.column().equals(column) || later.cells.column().supersedes(column);
  }

  /** Corrections keep the source and licence of the cells that they withdraw or restore. */
  private static Map<Origin, List<Cell>> byOrigin(
      List<Cell> cells, ToLongFunction<Cell> originTime) {
    Map<Origin, List<Cell>> byOrigin = new LinkedHashMap<>();
    for (Cell cell : cells) {
      Origin origin = cell.origin;
      long originTimeMicros = originTime.applyAsLong(cell);
      byOrigin
          .computeIfAbsent(origin.rewritten(originTimeMicros), o -> new ArrayList<>())
          .add(cell);
    }
    return byOrigin;
  }

  /** Advances the input to a key, passing on the keys before it, which are about to be stored. */
  private int inputGroup(RowKey key, Keys keys) {
    for (Revision rows = window; rows != null; rows = nextWindow()) {
      for (; nextGroup < rows.keys(); nextGroup++) {
        RowKey own = rows.key(nextGroup);
        int order = own.compareTo(key);
        if (order >= 0) {
          return order == 0 ? nextGroup++ : NONE;
        }
        keys.accept(own, false);
      }
    }
    return NONE;
  }

  private @Nullable Revision nextWindow() {
    VersionBatch batch = input.next();
    window = batch == null ? null : new Revision(batch.rows());
    nextGroup = 0;
    return window;
  }

  /** Collects new versions, in key order. */
  private static final class Corrections {
    private final BatchBuilder rows = new BatchBuilder(0);
    private final Map<Origin, Integer> origins = new LinkedHashMap<>();
    private final IntStream.Builder origin = IntStream.builder();

    void add(RowKey key, Origin of, List<Cell> cells, boolean withValues) {
      rows.addRow(rows.station(key.station()), key.timeMicros());
      origin.add(origins.computeIfAbsent(of, added -> origins.size()));
      for (Cell cell : cells) {
        if (withValues) {
          rows.copy(cell.cells, cell.version);
        } else {
          rows.missing(rows.column(cell.cells.column()));
        }
      }
    }

    @Nullable VersionBatch build() {
      if (rows.rows() == 0) {
        return null;
      }
      // The rows are in order already; this orders the stations and the columns.
      ObservationBatch ordered = Sorter.concat(List.of(rows.build()));
      return new VersionBatch(ordered, List.copyOf(origins.keySet()), origin.build().toArray());
    }
  }
}
