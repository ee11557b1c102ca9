package org.mesohub.statistics;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Quality;
import org.mesohub.query.VariableNames;
import org.mesohub.statistics.series.SeriesInput;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/** The periods of each series that have values which {@link Quality#ADJUSTED} lists. */
final class AdjustedPeriods {
  private static final String WORD = "adjusted";

  private static final int SPAN_BYTES = 200;

  private record Use(int input, int intervalSeconds, boolean isDailyLow) {
    Use(int input, Column column, Subject subject) {
      this(
          input,
          column.intervalSeconds(),
          subject.kind() == Subject.Kind.DAILY_EXTREMES && IntervalExtremes.isDailyLow(column));
    }

    long anchor(long time, Periods periods) {
      return isDailyLow && periods.isZoneStated() && IntervalExtremes.mayBeReading(time)
          ? time - IntervalExtremes.COLDEST_HOUR * Micros.HOUR
          : PeriodAnchor.of(time, intervalSeconds);
    }
  }

  private record Key(StationKey station, int input) {}

  private final int position;
  private final Map<String, List<Use>> byLabel = new HashMap<>();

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

  /** The basis of such a period. */
  static String marked(String basis) {
    return (basis + " " + WORD).strip();
  }

  /** The inverse of {@link #marked}; any other basis is unchanged. */
  static String unmarked(String basis) {
    return basis.endsWith(WORD)
        ? basis.substring(0, basis.length() - WORD.length()).strip()
        : basis;
  }

  boolean isPossible() {
    return position >= 0;
  }

  /** Takes rows of one station. */
  void add(ObservationBatch batch, int from, int to, Periods periods) {
    var marks = (ColumnVector.Texts) batch.columns().get(position);
    List<Use> uses = List.of();
    TimeRange[] current = {};
    for (int row = from, code = -1; row < to; row++) {
      if (!marks.isPresent(row)) {
        continue;
      }
      if (marks.codes()[row] != code) {
        code = marks.codes()[row];
        uses =
            Arrays.stream(marks.dictionary()[code].split(" ", -1))
                .flatMap(label -> byLabel.getOrDefault(label, List.of()).stream())
                .toList();
        current = new TimeRange[uses.size()];
      }
      for (int i = 0; i < current.length; i++) {
        long anchor = uses.get(i).anchor(batch.timeMicros()[row], periods);
        if ((current[i] == null || !current[i].contains(anchor))
            && periods.range().contains(anchor)) {
          current[i] = periods.at(anchor);
          add(new Key(batch.stationAt(row), uses.get(i).input), current[i]);
        }
      }
    }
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
