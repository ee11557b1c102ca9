package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.diff.Revision;
import org.mesohub.storage.segment.diff.StatedCell;

/**
 * The cells of daily summaries that a put corrects through their midnight rows. A day's value can
 * be stored in a summary at 23:59 and in the row one minute later. Reads prefer the summary, so a
 * correction of the later row is written to both. For one thread.
 */
public final class SummaryCells {
  private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);

  /** Each vector has one cell. */
  private record Correction(Origin origin, List<ColumnVector> cells) {}

  private final NavigableMap<RowKey, Correction> corrections = new TreeMap<>();

  /** Whether a summary and its midnight row can share the values of a column. */
  public static boolean isDaily(Column column) {
    return IntervalExtremes.coversDay(column) && column.kind() != ValueKind.TEXT;
  }

  /** Whether a time is one minute after that of a summary. */
  public static boolean isMidnight(long timeMicros) {
    return Assignment.isLastMinute(timeMicros - MINUTE);
  }

  public static RowKey minuteBefore(RowKey key) {
    return new RowKey(key.station(), key.timeMicros() - MINUTE);
  }

  public static RowKey minuteAfter(RowKey key) {
    return new RowKey(key.station(), key.timeMicros() + MINUTE);
  }

  /** The cells of a row's daily columns. */
  public static List<ColumnVector> dailyCells(ObservationBatch rows, int row) {
    return rows.columns().stream()
        .filter(cells -> isDaily(cells.column()) && cells.states()[row] != CellState.ABSENT)
        .toList();
  }

  /** Whether a stored row has a value of a column, in any unit. */
  public static boolean hasValue(RowHistory row, Column column) {
    StatedCell shown = row.shown(column);
    return shown != null && !shown.isMissing();
  }

  /** Whether the summary of one of some changed midnight rows comes with another put. */
  public static boolean followOtherPut(
      ObservationBatch changed, List<Integer> midnights, ObservationBatch incoming, int[] putOf) {
    var stated = new Revision(incoming);
    for (int row : midnights) {
      RowKey key = RowKey.of(changed, row);
      int summary = stated.group(minuteBefore(key));
      if (summary >= 0
          && putOf[stated.firstRow(summary)] != putOf[stated.firstRow(stated.group(key))]
          && dailyCells(changed, row).stream()
              .anyMatch(daily -> stated.covers(summary, daily.column()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Notes the cells of some changed midnight rows that correct their summaries.
   *
   * @param incoming the put's rows, without the cells that it only withdraws
   * @param stored gives the history of such a row, and of those one and two minutes before it
   */
  public void examine(
      VersionBatch changed,
      List<Integer> midnights,
      ObservationBatch incoming,
      Function<RowKey, RowHistory> stored) {
    var stated = new Revision(incoming);
    midnights.forEach(row -> examineRow(changed, row, stated, stored));
  }

  private void examineRow(
      VersionBatch changed, int row, Revision incoming, Function<RowKey, RowHistory> stored) {
    RowKey key = RowKey.of(changed.rows(), row);
    RowKey summary = minuteBefore(key);
    Origin origin = changed.originAt(row);
    List<ColumnVector> cells = new ArrayList<>();
    for (ColumnVector daily : dailyCells(changed.rows(), row)) {
      Column column = daily.column();
      if (incoming.has(incoming.group(key), column)
          && corrects(new StatedCell(origin, daily, row, false), stored.apply(key).shown(column))
          && hasValue(stored.apply(summary), column)
          // A running total of 24 hours that is reported every minute has no summaries.
          && !hasValue(stored.apply(minuteBefore(summary)), column)) {
        cells.add(Batches.gather(daily, new int[] {row}));
      }
    }
    if (!cells.isEmpty()) {
      corrections.put(summary, new Correction(origin, cells));
    }
  }

  /** A first value corrects nothing, and neither does the same number with another meaning. */
  private static boolean corrects(StatedCell cell, @Nullable StatedCell shown) {
    return shown != null
        && !cell.hasValueOf(shown)
        && !cell.repeats(shown)
        && !cell.mayRepeat(shown);
  }

  public boolean isEmpty() {
    return corrections.isEmpty();
  }

  /** The summaries that are still to be written, up to the last of some sorted rows. */
  public SortedSet<RowKey> upTo(ObservationBatch rows) {
    return corrections.navigableKeySet().headSet(RowKey.of(rows, rows.rows() - 1), true);
  }

  /**
   * Moves the corrections {@link #upTo} some rows into their diff. A cell that the put states
   * itself stays as it is, so that a file with both rows of a day can be repeated.
   */
  public PutChanges moveInto(PutChanges diff, ObservationBatch incoming, Predicate<RowKey> isNew) {
    var stated = new Revision(incoming);
    SortedSet<RowKey> due = upTo(incoming);
    VersionBatch changed = diff.changed();
    var rowOf = new TreeMap<RowKey, Integer>();
    for (int row = 0; changed != null && row < changed.rows().rows(); row++) {
      rowOf.put(RowKey.of(changed.rows(), row), row);
    }
    due.forEach(key -> rowOf.putIfAbsent(key, ShownCells.NONE));

    var rows = new BatchBuilder(rowOf.size());
    Map<Origin, Integer> origins = new LinkedHashMap<>();
    IntStream.Builder origin = IntStream.builder();
    var created = new boolean[rowOf.size()];
    rowOf.forEach((key, row) -> {
      List<ColumnVector> cells = unstated(key, stated);
      boolean isChanged = row != ShownCells.NONE;
      if (!isChanged && cells.isEmpty()) {
        return;
      }
      created[rows.rows()] = isChanged ? diff.created()[row] : isNew.test(key);
      rows.addRow(rows.station(key.station()), key.timeMicros());
      Origin of;
      if (changed != null && isChanged) {
        changed.rows().columns().forEach(own -> rows.copy(own, row));
        of = changed.originAt(row);
      } else {
        of = Objects.requireNonNull(corrections.get(key)).origin;
      }
      cells.forEach(cell -> rows.copy(cell, 0));
      origin.add(origins.computeIfAbsent(of, added -> origins.size()));
    });
    due.clear();
    if (rows.rows() == 0) {
      return diff;
    }
    // The rows are in order already; this orders the stations and the columns.
    ObservationBatch ordered = Sorter.concat(List.of(rows.build()));
    return new PutChanges(
        new VersionBatch(ordered, List.copyOf(origins.keySet()), origin.build().toArray()),
        Arrays.copyOf(created, ordered.rows()),
        diff.counts());
  }

  private List<ColumnVector> unstated(RowKey key, Revision stated) {
    Correction correction = corrections.get(key);
    if (correction == null) {
      return List.of();
    }
    int group = stated.group(key);
    return correction.cells.stream()
        .filter(cell -> group < 0 || !stated.covers(group, cell.column()))
        .toList();
  }
}
