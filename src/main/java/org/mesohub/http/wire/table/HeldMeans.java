package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Compass;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.storage.scan.derived.HeldValues;

/**
 * Prepares rows for {@code orderByMean}, so that a held value counts for the time that it held, as
 * in statistics. It takes such values out of their rows. When a station leaves a period, it returns
 * its weighted mean in each group, once for each value taken. A group of several stations therefore
 * still counts each by its reports. Used by one thread at a time.
 */
public final class HeldMeans {
  private final List<TableColumn> columns;
  private final TimeRange range;
  private final List<Grouping.Key> timeKeys;
  private final List<Grouping.Key> valueKeys;
  private final Map<StationKey, Period> open = new LinkedHashMap<>();

  /** The rows of one station within one value of the {@link #timeKeys}. */
  private static final class Period {
    /** Empty if it precedes the range. */
    final TimeRange times;

    final List<Double> starts;

    /** The positions of the columns that hold. */
    final int[] held;

    /** By the values of the {@link #valueKeys}. */
    final Map<List<Object>, Group> groups = new LinkedHashMap<>();

    @Nullable Group last;

    Period(TimeRange times, List<Double> starts, int[] held) {
      this.times = times;
      this.starts = starts;
      this.held = held;
    }
  }

  /** Its means and counts are parallel to {@link Period#held}. */
  private static final class Group {
    final List<Object> key;
    final List<HeldMean> means;
    final int[] counts;

    /** One of its rows, which has its keys. */
    @Nullable Rows sample;

    Group(List<Object> key, Stream<HeldMean> means) {
      this.key = key;
      this.means = means.toList();
      this.counts = new int[this.means.size()];
    }

    void end(long time) {
      means.forEach(mean -> mean.add(time, Double.NaN));
    }
  }

  /**
   * @param arguments those of the function
   * @param range the requested times
   */
  public HeldMeans(List<TableColumn> columns, List<String> arguments, TimeRange range) {
    List<Grouping.Key> keys = RowFunctions.keys("orderByMean", columns, arguments);
    this.columns = columns;
    this.range = range;
    this.timeKeys =
        keys.stream()
            .filter(key -> columns.get(key.index()).source() == TableColumn.Source.TIME)
            .toList();
    this.valueKeys =
        keys.stream()
            .filter(key -> columns.get(key.index()).source() == TableColumn.Source.VALUE)
            .toList();
  }

  /**
   * Passes on the rows of the range without their held values, and the means of the periods that
   * have ended.
   *
   * @param batch with {@link HeldValues#COLUMN}
   * @param rows those of its rows that meet the constraints
   * @param source the position in the batch of each of them
   */
  public void add(ObservationBatch batch, Rows rows, IntUnaryOperator source, Consumer<Rows> out) {
    ColumnVector reports = batch.columns().get(batch.indexOf(HeldValues.COLUMN).orElseThrow());
    var times = new Cells.Times(batch.timeMicros());
    Map<Integer, byte[]> states = new HashMap<>();
    for (int at = 0, next = 0; at < batch.rows(); at++) {
      int row = next < rows.count() && source.applyAsInt(next) == at ? next++ : -1;
      if (!reports.isPresent(at)) {
        continue;
      }
      Period period = period(batch, times, at, out);
      long time = batch.timeMicros()[at];
      long end = HeldValues.endMicros(batch, at);
      Group group =
          row < 0 && !valueKeys.isEmpty()
              ? null
              : period.groups.computeIfAbsent(
                  groupOf(rows, row),
                  key ->
                      new Group(
                          key,
                          Stream.generate(() -> new HeldMean(period.times, end))
                              .limit(period.held.length)));
      if (period.last != null && !period.last.equals(group)) {
        period.last.end(time);
      }
      period.last = group;
      if (group != null && row < 0) {
        group.end(time);
      } else if (group != null) {
        boolean counts = range.contains(time);
        if (counts && group.sample == null) {
          group.sample = rows.slice(row, row + 1);
        }
        for (int i = 0; i < period.held.length; i++) {
          var values = (Cells.Numbers) rows.cells().get(period.held[i]);
          group.means.get(i).add(time, values.number(row));
          group.counts[i] += counts && values.has(row) ? 1 : 0;
          states.computeIfAbsent(period.held[i], absent -> values.states().clone())[row] =
              CellState.MISSING;
        }
      }
    }
    var cells = new ArrayList<>(rows.cells());
    states.forEach((column, left) ->
        cells.set(column, new Cells.Numbers(left, ((Cells.Numbers) cells.get(column)).unscaled())));
    int[] inRange =
        IntStream.range(0, rows.count())
            .filter(row -> range.contains(batch.timeMicros()[source.applyAsInt(row)]))
            .toArray();
    var rest = new Rows(rows.count(), cells, rows.credits());
    out.accept(inRange.length == rows.count() ? rest : rest.gather(inRange, inRange.length));
  }

  private Period period(ObservationBatch batch, Cells times, int at, Consumer<Rows> out) {
    List<Double> starts = timeKeys.stream().map(key -> Grouping.value(key, times, at)).toList();
    Period before = open.get(batch.stationAt(at));
    if (before != null && before.starts.equals(starts)) {
      return before;
    }
    var period =
        new Period(
            bounds(batch.timeMicros()[at]),
            starts,
            IntStream.range(0, columns.size())
                .filter(column -> isHeld(column, batch, at))
                .toArray());
    if (before != null) {
      close(before, out);
      Group last = before.last;
      if (last != null) {
        var next = new Group(last.key, last.means.stream().map(mean -> mean.next(period.times)));
        period.groups.put(next.key, next);
        period.last = next;
      }
    }
    open.put(batch.stationAt(at), period);
    return period;
  }

  /** The times of the range that have the same {@link #timeKeys} as a time. */
  private TimeRange bounds(long micros) {
    TimeRange bounds = range;
    double seconds = (double) micros / 1e6;
    for (Grouping.Key key : timeKeys) {
      Rounding rounding = key.rounding();
      bounds =
          bounds.intersect(
              rounding == null
                  ? new TimeRange(micros, micros + 1)
                  : new TimeRange(
                      Math.round(rounding.floor().applyAsDouble(seconds) * 1e6),
                      Math.round(rounding.next(seconds) * 1e6)));
    }
    return bounds;
  }

  /** Directions are averaged as vectors, by report. */
  private boolean isHeld(int column, ObservationBatch batch, int at) {
    Column quantity = columns.get(column).quantity();
    return quantity != null
        && quantity.kind() != ValueKind.TEXT
        && !isKey(column)
        && !Compass.isDirection(quantity)
        && HeldValues.holds(batch, at, quantity);
  }

  private boolean isKey(int column) {
    return Stream.concat(timeKeys.stream(), valueKeys.stream())
        .anyMatch(key -> key.index() == column);
  }

  private List<Object> groupOf(Rows rows, int row) {
    var values = new ArrayList<Object>();
    for (Grouping.Key key : valueKeys) {
      Cells cells = rows.cells().get(key.index());
      values.add(
          cells instanceof Cells.Texts
              ? cells.text(row)
              : (Object) Grouping.value(key, cells, row));
    }
    return values;
  }

  /** Passes on the means of the open periods, after the last row. */
  public void finish(Consumer<Rows> out) {
    open.values().forEach(period -> close(period, out));
    open.clear();
  }

  private void close(Period period, Consumer<Rows> out) {
    int step = Rows.pieceRows(columns.size());
    for (Group group : period.groups.values()) {
      int count = IntStream.of(group.counts).max().orElse(0);
      for (int from = 0; from < count; from += step) {
        out.accept(means(period, group, from, Math.min(step, count - from)));
      }
    }
  }

  /** Rows that have a group's keys and means, and add nothing to its other means. */
  private Rows means(Period period, Group group, int from, int count) {
    Rows copies = Objects.requireNonNull(group.sample).gather(new int[count], count);
    var cells = new ArrayList<>(copies.cells());
    for (int column = 0; column < cells.size(); column++) {
      if (!isKey(column) && cells.get(column) instanceof Cells.Times times) {
        Arrays.fill(times.micros(), Cells.Times.MISSING);
      } else if (!isKey(column) && cells.get(column) instanceof Cells.Numbers numbers) {
        Arrays.fill(numbers.states(), CellState.MISSING);
      }
    }
    for (int i = 0; i < period.held.length; i++) {
      double mean = group.means.get(i).mean();
      int left = group.counts[i] - from;
      cells.set(period.held[i], Cells.numbers(count, row -> row < left ? mean : Double.NaN));
    }
    return new Rows(count, cells, copies.credits());
  }

  /** As {@link RowFunction#cells}. */
  public long cells() {
    return open.values().stream()
        .mapToLong(period -> 4L * columns.size() * period.groups.size())
        .sum();
  }
}
