package org.mesohub.weather.statistics.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.HeapWorkspace;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.Timing;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.Gauge;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

class AmountSeriesTest {
  private static final int ROWS = 2_500;
  private static final ZoneId ZONE = ZoneId.of("America/Denver");
  private static final long START = 18_310 * Micros.DAY; // 18 February 2020

  private final PeriodStore store = new PeriodStore(new SharedWorkspace(new HeapWorkspace(), 1));

  private static Column amount(int minutes) {
    return Column.decimal(PlainNames.PRECIPITATION, 60 * minutes, "mm");
  }

  /** Showers, traces and impossible values, with outages, special reports and shifted minutes. */
  private static ObservationBatch rows(Random random) {
    int step = new int[] {15, 60, 60, 60, 180, 1_440}[random.nextInt(6)];
    int calm = 20 + random.nextInt(400);
    var times = new long[ROWS];
    long due = START;
    for (int row = 0; row < ROWS; row++) {
      int event = random.nextInt(calm);
      if (event == 0 && row + 1 < ROWS) {
        times[row++] = due + (1 + random.nextInt(step - 1)) * Micros.MINUTE;
      }
      due +=
          (event == 1
                  ? 1 + random.nextInt(3 * step)
                  : event == 2 ? step * (2 + random.nextInt(50)) : step)
              * Micros.MINUTE;
      times[row] = due;
    }
    var kinds = new ArrayList<>(List.of(amount(random.nextInt(4) == 0 ? 0 : step)));
    if (random.nextInt(4) == 0) {
      kinds.add(
          random.nextBoolean() ? amount(360) : Column.decimal(PlainNames.SINCE_0000_UTC, 0, "mm"));
    }
    var vectors = new ArrayList<ColumnVector>();
    for (Column kind : kinds) {
      var cells = new ColumnBuilder(kind, ROWS);
      boolean wet = false;
      for (int row = random.nextInt(2) * random.nextInt(600); row < ROWS; row++) {
        wet ^= random.nextInt(wet ? 4 : 80) == 0;
        int event = random.nextInt(3 * calm);
        if (event > 0) {
          cells.decimal(
              row,
              event == 1 ? 1 : event == 2 ? 99_999 : wet ? random.nextInt(60) : 0,
              event == 1 ? 4 : 1);
        }
      }
      vectors.add(cells.vector(ROWS));
    }
    return new ObservationBatch(
        ROWS, List.of(new StationKey("n", "S")), new int[ROWS], times, vectors);
  }

  /** A cell of {@link GaugeRules#COLUMN}: flags and gains, of hours and of whole days. */
  private static String rules(Random random) {
    var lines = new StringJoiner("\n");
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      boolean isOfDays = random.nextBoolean();
      long step = isOfDays ? Micros.DAY : Micros.HOUR;
      long from = START + 7 * Micros.HOUR + random.nextLong(50 * Micros.DAY / step) * step;
      long to = from + (1 + random.nextInt(isOfDays ? 20 : 100)) * step;
      String effect = List.of("BAD", "BAD", "GOOD", "SUSPECT", "1.25").get(random.nextInt(5));
      lines.add(
          String.join(" ", PlainNames.PRECIPITATION, "" + from, "" + to, effect, "0")
              + (isOfDays ? " days" : ""));
    }
    return lines.toString();
  }

  private static ObservationBatch withRules(ObservationBatch rows, String rules) {
    var cells = new ColumnBuilder(GaugeRules.COLUMN, ROWS);
    cells.text(0, ROWS, rules);
    return rows.withColumns(
        Stream.concat(rows.columns().stream(), Stream.of(cells.vector(ROWS))).toList());
  }

  private final class Read {
    final AmountInput input;
    final Periods periods;
    Series series;

    Read(StatisticsOptions options, ObservationBatch rows) {
      input =
          new AmountInput(
              new StatisticsRequest(options, 0, false),
              new Subject("precipitation", Subject.Kind.AMOUNT, PlainNames.PRECIPITATION, 0),
              rows.columns().stream().map(ColumnVector::column).toList());
      input.read(rows);
      periods = Timing.of(options, 0).in(ZONE);
    }

    Read add(int from, int to, int atOnce) {
      for (int row = from; row < to; row += atOnce) {
        int end = Math.min(to, row + atOnce);
        input.select(row, end);
        series = series == null ? input.open(row, end, () -> periods, store) : series;
        if (series != null) {
          series.add(row, end);
        }
      }
      return this;
    }

    List<Object> results() {
      series.end();
      return List.of(
          series.unit(),
          input.removed(),
          ((AmountSeries) series).isTooCoarse(),
          Stream.generate(series.finish())
              .takeWhile(Objects::nonNull)
              .flatMap(part ->
                  IntStream.range(0, part.size())
                      .mapToObj(row ->
                          List.of(
                              part.period(row),
                              Arrays.stream(part.values(row, new double[part.width()]))
                                  .boxed()
                                  .toList(),
                              part.coverage(row),
                              part.basis(row))))
              .toList());
    }
  }

  @Test
  void runsAndStoredBlocksGiveTheTotalsOfSingleRows() {
    int stored = 0;
    for (int seed = 0; seed < 240; seed++) {
      var random = new Random(seed);
      ObservationBatch rows = rows(random);
      String rules = seed < 60 ? "" : rules(random);
      rows = rules.isEmpty() ? rows : withRules(rows, rules);
      var options = new StatisticsOptions();
      options.variables = List.of("precipitation");
      options.statistics =
          List.of("sum", "trace", "count", "max", "max_time", "first_time", "last_time");

      options.every = List.of("2h", "day", "day", "month", "all").get(seed % 5);
      options.dayStarts = random.nextBoolean() ? "" : "07:30";
      options.from = "2020-02-22";
      options.to = "2020-05-11";
      List<Object> expected = new Read(options, rows).add(0, ROWS, 1).results();

      assertThat(new Read(options, rows).add(0, ROWS, 50 + random.nextInt(ROWS)).results())
          .as("runs, seed %d", seed)
          .isEqualTo(expected);

      if (options.every.equals("2h")) {
        continue;
      }
      long from = START + random.nextInt(20) * Micros.DAY;
      var days = new TimeRange(from, from + (1 + random.nextInt(40)) * Micros.DAY);
      var read =
          new Read(options, rows)
              .add(0, rowAt(rows, from + DaySummaries.DAYS_AFTER * Micros.DAY), ROWS);
      DayBlock block = block(options.dayStarts, rows, days);
      if (block == null) {
        continue;
      }
      stored++;
      assertThat(read.input.accepts(read.series, block, days, read.periods)).isTrue();
      read.series =
          read.input.skip(read.series, block, read.periods.daysOf(days), read.periods, store);
      read.add(rowAt(rows, days.toMicros() - DaySummaries.DAYS_BEFORE * Micros.DAY), ROWS, ROWS);
      assertThat(read.results()).as("block, seed %d", seed).isEqualTo(expected);
    }
    assertThat(stored).isGreaterThan(150);
  }

  private static int rowAt(ObservationBatch rows, long time) {
    return RunBounds.after(rows.timeMicros(), 0, ROWS, time - 1);
  }

  /** Null if the rows of the days and their margins have no report. */
  private DayBlock block(String dayStarts, ObservationBatch rows, TimeRange days) {
    var options = new StatisticsOptions();
    options.variables = List.of("precipitation");
    options.dayStarts = dayStarts;
    var read = new Read(options, rows);
    int from = rowAt(rows, days.fromMicros() - DaySummaries.DAYS_BEFORE * Micros.DAY);
    int to = rowAt(rows, days.toMicros() + DaySummaries.DAYS_AFTER * Micros.DAY);
    read.input.select(from, to);
    Series series = read.input.record(from, to, () -> read.periods, days, store);
    if (series == null) {
      return null;
    }
    series.add(from, to);
    return StorableInput.block(series);
  }

  @Test
  void regularReportsAreDecodedAsRuns() {
    for (int interval : new int[] {0, 15, 60}) {
      var out =
          new Amounts() {
            int single;
            int inRuns;

            @Override
            public void add(long start, long end, double millimetres) {
              single++;
            }

            @Override
            public void addRun(RegularRun run) {
              inRuns += run.size();
            }
          };
      long step = Math.max(15, interval) * Micros.MINUTE;
      var gauge = new Gauge(amount(interval), ZONE, GaugeRecord.NONE, out);
      gauge.add(START, START, 0, "");

      gauge.addRun(new RegularRun(START + step, step, new double[ROWS], 1, ROWS));
      gauge.finish();

      assertThat(out.single).isLessThan(ROWS / 20).isEqualTo(ROWS - out.inRuns);
    }
  }
}
