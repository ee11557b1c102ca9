import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Stream;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Observations;

/**
 * Measures the comparison of two sensors in hourly CSV or TOA5 files, each of which is one station
 * without neighbours. Arguments: a {@link Kind}, the headings of the two sensors, and the files.
 * Prints the events of the unaltered files, and how many seeded faults were found.
 */
public record PairSkill(Kind kind, NavigableMap<Long, double[]> rows) implements Observations {
  private static final StationKey STATION = new StationKey("pairs", "S");

  /** A seeded fault maps a value and the elapsed share of its days to a wrong value. */
  enum Kind {
    TEMPERATURE("air_temperature", 0, "Cel", 7, (value, share) -> value + 2),
    DRIFT("air_temperature", 0, "Cel", 90, (value, share) -> value + 2 * share),
    HUMIDITY("relative_humidity", 0, "%", 7, (value, share) -> Math.max(1, value - 20)),
    WIND("wind_speed", 0, "m/s", 7, (value, share) -> value / 2),
    RAIN("lwe_thickness_of_precipitation_amount", 3_600, "mm", 14, (value, share) -> 0);

    final Column column;
    final long micros;
    final DoubleBinaryOperator fault;

    Kind(String variable, int seconds, String unit, int days, DoubleBinaryOperator fault) {
      column = Column.decimal(variable, seconds, unit);
      micros = days * Day.MICROS;
      this.fault = fault;
    }
  }

  private static NavigableMap<Long, double[]> load(Path file, String first, String second)
      throws IOException {
    var rows = new TreeMap<Long, double[]>();
    int[] at = null;
    for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
      List<String> cells = List.of(line.toLowerCase(Locale.ROOT).replace("\"", "").split(",", -1));
      if (cells.contains("timestamp")) {
        at =
            Stream.of("timestamp", first, second)
                .mapToInt(name -> cells.indexOf(name.toLowerCase(Locale.ROOT)))
                .toArray();
      } else if (at != null && at[1] >= 0 && at[2] >= 0 && cells.size() > Math.max(at[1], at[2])) {
        String time = cells.get(at[0]);
        List<String> values = List.of(cells.get(at[1]), cells.get(at[2]));
        if (time.matches("20.{17}") && values.stream().allMatch(one -> one.matches("-?[0-9.]+"))) {
          rows.put(
              LocalDateTime.parse(time.replace(' ', 'T')).toEpochSecond(ZoneOffset.UTC) * 1_000_000,
              values.stream().mapToDouble(Double::parseDouble).toArray());
        }
      }
    }
    return rows;
  }

  private List<Finding> check(TimeRange range) {
    var stored = new TimeRange(rows.firstKey(), rows.lastKey() + 1);
    Set<String> variables = Set.of(kind.column.variable());
    double unknown = Double.NaN;
    var site =
        new CheckedSite(STATION, TimeRange.ALL, stored, unknown, unknown, unknown, variables, 24);
    var found = new ArrayList<Finding>();
    new CheckSuite(this, List.of(site), List.of()).run(any -> true, variables, range, found::add);
    return found;
  }

  private static boolean isOfPair(Finding one) {
    return one.check() == Check.OFFSET || one.check() == Check.DRY_GAUGE;
  }

  /** Whether a fault from a time on is found at its end; null if the period is unsuitable. */
  private Boolean finds(long from, int sensor) {
    var period = new TimeRange(from, from + kind.micros);
    var own = rows.subMap(from, period.toMicros());
    if (own.size() < 0.9 * 24 * kind.micros / Day.MICROS
        || (kind == Kind.RAIN && own.values().stream().mapToDouble(two -> two[sensor]).sum() < 20)
        || check(period).stream().anyMatch(one -> one.rows() >= 24)) {
      return null;
    }
    var altered = new TreeMap<>(rows.subMap(from - 121 * Day.MICROS, period.toMicros()));
    own.forEach((time, two) -> {
      double[] wrong = two.clone();
      wrong[sensor] = kind.fault.applyAsDouble(two[sensor], (time - from) / (double) kind.micros);
      altered.put(time, wrong);
    });
    return new PairSkill(kind, altered).check(period).stream().anyMatch(PairSkill::isOfPair);
  }

  @Override
  public void read(
      Set<StationKey> stations, Set<String> variables, TimeRange range, Consumer<ObservationBatch> to) {
    var some = rows.subMap(range.fromMicros(), range.toMicros());
    var batch = new BatchBuilder(some.size());
    some.forEach((time, two) -> {
      batch.addRow(batch.station(STATION), time);
      for (int sensor = 0; sensor < 2; sensor++) {
        batch.decimal(batch.column(kind.column.withSensor(sensor)), Math.round(two[sensor] * 1e3), 3);
      }
    });
    to.accept(batch.build());
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {}

  public static void main(String[] args) throws IOException {
    Kind kind = Kind.valueOf(args[0].toUpperCase(Locale.ROOT));
    double weeks = 0;
    int all = 0;
    int ofPairs = 0;
    var seeded = new ArrayList<Boolean>();
    for (String file : List.of(args).subList(3, args.length)) {
      var station = new PairSkill(kind, load(Path.of(file), args[1], args[2]));
      if (station.rows.isEmpty()) {
        continue;
      }
      weeks += station.rows.size() / 168.0;
      long last = station.rows.lastKey();
      var context = new Event.Context(ZoneOffset.UTC, Set.of(), last, TimeRange.ALL);
      for (Event event : Event.group(station.check(TimeRange.ALL), context, network -> true)) {
        all++;
        if (isOfPair(event.cause())) {
          ofPairs++;
          System.err.println(Path.of(file).getFileName() + ": " + event.text());
        }
      }
      long step = Math.max(14 * Day.MICROS, kind.micros);
      for (long from = station.rows.firstKey() + 30 * Day.MICROS; from < last; from += step) {
        seeded.add(station.finds(from, seeded.size() % 2));
      }
    }
    seeded.removeIf(found -> found == null);
    System.out.printf(
        Locale.ROOT,
        "%s: %,.0f station-weeks, %d events, of which %d are of the pair, or %.2f per ten"
            + " station-weeks; %d of %d seeded faults found%n",
        args[0], weeks, all, ofPairs, 10 * ofPairs / weeks,
        seeded.stream().filter(found -> found).count(), seeded.size());
  }
}
