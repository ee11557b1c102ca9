package org.mesohub.weather.statistics;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The periods of each series that have adjusted or estimated values. */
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

  /**
   * @param word one of {@link BasisWords#OF_CHANGES}
   */
  private record Key(StationKey station, int input, String word) {}

  private record Mark(Use use, String word) {}

  private static final String ESTIMATE_SUFFIX = ":" + ValueMark.ESTIMATED;

  private final List<Column> header;
  private final List<SeriesInput> inputs;
  private @Nullable ObservationBatch lastBatch;
  private ColumnVector.@Nullable Texts lastMarks;
  private final Map<String, List<Use>> byLabel = new HashMap<>();
  private final Map<String, List<Mark>> byCell = new HashMap<>();

  /** The end of each span of consecutive periods, by its start. */
  private final Map<Key, NavigableMap<Long, Long>> spans = new HashMap<>();

  private long count;

  AdjustedPeriods(List<Column> header, List<SeriesInput> inputs) {
    this.header = header;
    this.inputs = inputs;
  }

  private void findUses() {
    for (Column column : header) {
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

  boolean isEmpty() {
    return spans.isEmpty();
  }

  /** The {@link #marks} of a batch, which are found once for all its stations. */
  @SuppressWarnings("ReferenceEquality")
  ColumnVector.@Nullable Texts marksOf(ObservationBatch batch) {
    if (batch != lastBatch) {
      lastBatch = batch;
      lastMarks = marks(batch);
    }
    return lastMarks;
  }

  /**
   * The cells of {@link Quality#ADJUSTED}, with the estimates of sources, which only {@link
   * Quality#FAILED_CHECKS} has. Null if the rows have neither.
   */
  static ColumnVector.@Nullable Texts marks(ObservationBatch batch) {
    ColumnVector.Texts adjusted = texts(batch, Quality.ADJUSTED);
    ColumnVector.Texts checked = texts(batch, Quality.FAILED_CHECKS);
    if (checked == null
        || Stream.of(checked.dictionary()).noneMatch(cell -> cell.contains(ValueMark.ESTIMATED))) {
      return adjusted;
    }
    List<String> estimates =
        Stream.of(checked.dictionary()).map(AdjustedPeriods::estimates).toList();
    var all = new ColumnBuilder(Quality.ADJUSTED, batch.rows());
    for (int row = 0; row < batch.rows(); row++) {
      String cell =
          (adjusted != null && adjusted.isPresent(row)
                  ? adjusted.dictionary()[adjusted.codes()[row]]
                  : "")
              + (checked.isPresent(row) ? estimates.get(checked.codes()[row]) : "");
      if (!cell.isEmpty()) {
        all.text(row, cell.strip());
      }
    }
    return (ColumnVector.Texts) all.vector(batch.rows());
  }

  static ColumnVector.@Nullable Texts texts(ObservationBatch batch, Column column) {
    int position = batch.indexOf(column).orElse(-1);
    return position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
  }

  /** The entries for the estimates in a cell of failed checks, each after a blank. */
  private static String estimates(String cell) {
    return ValueMark.parse(cell).stream()
        .filter(mark -> mark.has(ValueMark.ESTIMATED) && !mark.isFailed())
        .map(mark -> " " + mark.label() + ESTIMATE_SUFFIX)
        .collect(Collectors.joining());
  }

  /** Takes rows of one station, given the {@link #marks} of their batch. */
  void add(ObservationBatch batch, ColumnVector.Texts marks, int from, int to, Periods periods) {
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
   * Takes rows of one station that have the same cell of {@link #marks}.
   *
   * @param dates their cells of the dates of a daily table; null for none
   */
  void add(
      StationKey station, String cell, Times rows, @Nullable ColumnVector dates, Periods periods) {
    ColumnVector stated = periods.usualMicros() < 23 * Micros.HOUR ? null : dates;
    for (Mark mark : byCell.computeIfAbsent(cell, this::parse)) {
      Use use = mark.use;
      // Where all anchors are equally far from their rows, one row of each period is enough.
      boolean isUniform = stated == null && !use.isDailyLow;
      for (int row = rows.from; row < rows.to; ) {
        long time = rows.ofRow.applyAsLong(row);
        long anchor = use.anchor(time, Assignment.tableDate(stated, row), periods);
        long next = anchor;
        if (periods.range().contains(anchor)) {
          TimeRange period = periods.at(anchor);
          add(new Key(station, use.input, mark.word), period);
          next = period.toMicros();
        }
        row = isUniform && next > anchor ? rows.rowAt(time + (next - anchor)) : row + 1;
      }
    }
  }

  private List<Mark> parse(String cell) {
    if (byLabel.isEmpty()) {
      findUses();
    }
    var marks = new ArrayList<Mark>();
    for (String entry : cell.split(" ", -1)) {
      boolean isEstimate = entry.endsWith(ESTIMATE_SUFFIX);
      for (Use use :
          byLabel.getOrDefault(isEstimate ? ValueMark.labelOf(entry) : entry, List.of())) {
        marks.add(new Mark(use, isEstimate ? BasisWords.ESTIMATED : BasisWords.ADJUSTED));
      }
    }
    return marks;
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

  /** Whether one of some inputs has values in a period for which a word of the basis stands. */
  boolean has(StationKey station, int[] fed, String word, TimeRange period) {
    for (int input : fed) {
      NavigableMap<Long, Long> own = spans.get(new Key(station, input, word));
      Map.Entry<Long, Long> span = own == null ? null : own.lowerEntry(period.toMicros());
      if (span != null && span.getValue() > period.fromMicros()) {
        return true;
      }
    }
    return false;
  }
}
