package org.mesohub.weather.statistics;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The periods of each series that have values which {@link Quality#ADJUSTED} lists. */
final class AdjustedPeriods {

  private static final int SPAN_BYTES = 200;

  private record Use(int input, Column column, boolean isAmount, boolean isDailyLow) {
    Use(int input, Column column, Subject subject) {
      this(
          input,
          column,
          subject.kind() == Subject.Kind.AMOUNT,
          subject.kind() == Subject.Kind.DAILY_EXTREMES && IntervalExtremes.isDailyLow(column));
    }

    long anchor(long time, @Nullable LocalDate tableDate, Periods periods) {
      if (isAmount || (tableDate != null && IntervalExtremes.coversDay(column))) {
        return Assignment.of(column, time, tableDate, periods.zone());
      }
      return isDailyLow && periods.isZoneStated() && IntervalExtremes.mayBeReading(time)
          ? time - IntervalExtremes.COLDEST_HOUR * Micros.HOUR
          : PeriodAnchor.of(time, column.intervalSeconds());
    }
  }

  /** The ascending times of the rows {@code from} to {@code to - 1}. */
  record Times(IntToLongFunction ofRow, int from, int to) {
    Times within(TimeRange range) {
      return new Times(ofRow, rowAt(range.fromMicros()), rowAt(range.toMicros()));
    }

    /** The first row at or after a time; {@code to} if there is none. */
    int rowAt(long time) {
      int low = from;
      for (int high = to; low < high; ) {
        int middle = (low + high) >>> 1;
        if (ofRow.applyAsLong(middle) < time) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }
  }

  private record Key(StationKey station, int input) {}

  private final int position;
  private final Map<String, List<Use>> byLabel = new HashMap<>();
  private final Map<String, List<Use>> byCell = new HashMap<>();

  /** The end of each span of consecutive periods, by its start. */
  private final Map<Key, NavigableMap<Long, Long>> spans = new HashMap<>();

  private long count;

  AdjustedPeriods(List<Column> header, List<SeriesInput> inputs) {
    this.position = header.indexOf(Quality.ADJUSTED);
    for (Column column : position < 0 ? List.<Column>of() : header) {
      byLabel.put(
          VariableDictionary.label(column),
          IntStream.range(0, inputs.size())
              .filter(input -> feeds(column, inputs.get(input)))
              .mapToObj(input -> new Use(input, column, inputs.get(input).subject()))
              .toList());
    }
  }

  private static boolean feeds(Column column, SeriesInput input) {
    Subject subject = input.subject();
    return switch (subject.kind()) {
      case AMOUNT -> subject.reads(column);
      default ->
          input.name().equals(VariableNames.of(subject.meaning(column)))
              || input.readsExtreme(column);
    };
  }

  boolean isPossible() {
    return position >= 0;
  }

  /** Takes rows of one station. */
  void add(ObservationBatch batch, int from, int to, Periods periods) {
    var marks = (ColumnVector.Texts) batch.columns().get(position);
    ColumnVector dates = Assignment.tableDates(batch);
    long[] times = batch.timeMicros();
    for (int row = from, end; row < to; row = end) {
      end = RunBounds.end(marks, row, to);
      if (marks.isPresent(row)) {
        String cell = marks.dictionary()[marks.codes()[row]];
        add(batch.stationAt(row), cell, new Times(at -> times[at], row, end), dates, periods);
      }
    }
  }

  /**
   * Takes rows of one station that have the same cell of {@link Quality#ADJUSTED}.
   *
   * @param dates their cells of the dates of a daily table; null for none
   */
  void add(
      StationKey station, String cell, Times rows, @Nullable ColumnVector dates, Periods periods) {
    ColumnVector stated = periods.usualMicros() < 23 * Micros.HOUR ? null : dates;
    for (Use use : byCell.computeIfAbsent(cell, this::uses)) {
      // Where all anchors are equally far from their rows, one row of each period is enough.
      boolean isUniform = stated == null && !use.isDailyLow;
      for (int row = rows.from; row < rows.to; ) {
        long time = rows.ofRow.applyAsLong(row);
        long anchor = use.anchor(time, Assignment.tableDate(stated, row), periods);
        long next = anchor;
        if (periods.range().contains(anchor)) {
          TimeRange period = periods.at(anchor);
          add(new Key(station, use.input), period);
          next = period.toMicros();
        }
        row = isUniform && next > anchor ? rows.rowAt(time + (next - anchor)) : row + 1;
      }
    }
  }

  private List<Use> uses(String cell) {
    return Arrays.stream(cell.split(" ", -1))
        .flatMap(label -> byLabel.getOrDefault(label, List.of()).stream())
        .toList();
  }

  private void add(Key key, TimeRange period) {
    NavigableMap<Long, Long> own = spans.computeIfAbsent(key, absent -> new TreeMap<>());
    Map.Entry<Long, Long> before = own.floorEntry(period.fromMicros());
    if (before != null && before.getValue() >= period.fromMicros()) {
      own.merge(before.getKey(), period.toMicros(), Math::max);
    } else {
      own.put(period.fromMicros(), period.toMicros());
      count++;
    }
  }

  long bytes() {
    return count * SPAN_BYTES;
  }

  boolean has(StationKey station, int input, TimeRange period) {
    NavigableMap<Long, Long> own = isPossible() ? spans.get(new Key(station, input)) : null;
    Map.Entry<Long, Long> span = own == null ? null : own.lowerEntry(period.toMicros());
    return span != null && span.getValue() > period.fromMicros();
  }
}
