package org.mesohub.weather.check;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;

/** An invented network on a grid of 20 km, whose values tests can alter. It starts on 1 March. */
final class Network implements Observations, CheckSuite.Outcomes {
  static final long HOUR = CheckedSeries.HOUR;
  static final long START = LocalDate.of(2024, 3, 1).toEpochDay() * Day.MICROS;
  static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");

  final List<CheckedSite> sites = new ArrayList<>();
  final List<Edit> flags = new ArrayList<>();
  final List<Finding> findings = new ArrayList<>();
  final List<Unchecked> unchecked = new ArrayList<>();
  final List<DailyTotal> totals = new ArrayList<>();
  long groupHoursMax = ReadPlan.GROUP_HOURS_MAX;

  private final Map<StationKey, Map<Column, TreeMap<Long, Double>>> values = new TreeMap<>();

  /** Every third station reports in °F at minute 53, and the fourth every ten minutes. */
  static Network withTemperatures(int stations, int days) {
    var network = new Network();
    var random = new Random(stations);
    for (int i = 0; i < stations; i++) {
      double elevation = random.nextInt(600);
      double bias = random.nextGaussian() / 2;
      network.place(i, elevation, days);
      long step = i == 4 ? HOUR / 6 : HOUR;
      for (long time = i % 3 == 2 ? 53 * HOUR / 60 : 0; time < days * Day.MICROS; time += step) {
        double day = time / (double) Day.MICROS;
        double value =
            (15 + bias - 0.0065 * elevation + 4 * Math.sin(day) + day / 10)
                + (4 + i % 3) * Math.sin(2 * Math.PI * day)
                + 0.3 * random.nextGaussian();
        if (i % 3 == 2) {
          network.put(i, Column.decimal("air_temperature", 0, "[degF]"), time, value * 1.8 + 32);
        } else {
          network.put(i, TEMPERATURE, time, value);
        }
      }
    }
    return network;
  }

  static StationKey key(int station) {
    return new StationKey("n" + station % 2, "S" + station);
  }

  /** Adds a station, or replaces its elevation. */
  void place(int station, double elevation, int days) {
    int row = station / 5;
    sites.removeIf(site -> site.station().equals(key(station)));
    sites.add(
        new CheckedSite(
            key(station),
            TimeRange.ALL,
            new TimeRange(START, START + days * Day.MICROS),
            45 + 0.18 * row,
            10 + 0.25 * (station % 5),
            elevation,
            Set.copyOf(CheckSuite.variables()),
            24));
  }

  void put(int station, Column column, long sinceStart, double value) {
    values
        .computeIfAbsent(key(station), absent -> new TreeMap<>())
        .computeIfAbsent(column, absent -> new TreeMap<>())
        .put(START + sinceStart, value);
  }

  /** Adds to the values of the hours {@code from} to {@code to - 1}, in the station's unit. */
  void shift(int station, double from, double to, double amount) {
    for (TreeMap<Long, Double> series : values.get(key(station)).values()) {
      series.subMap(at(from), at(to)).replaceAll((time, value) -> value + amount);
    }
  }

  static long at(double hour) {
    return START + Math.round(hour * HOUR);
  }

  void flag(Edit flag) {
    flags.add(flag.stamped(new Stamp("b" + flags.size(), "", 1, flags.size(), "", ""), 0));
  }

  List<Finding> check() {
    return check(station -> true, TimeRange.ALL);
  }

  List<Finding> check(Predicate<StationKey> stations, TimeRange range) {
    findings.clear();
    unchecked.clear();
    new CheckSuite(this, sites, flags, new CheckSuite.Budget(groupHoursMax, Long.MAX_VALUE, true))
        .run(stations, Set.copyOf(CheckSuite.variables()), range, this);
    return findings.stream().sorted(Finding.ORDER).toList();
  }

  @Override
  public void found(Finding finding) {
    findings.add(finding);
  }

  @Override
  public void unchecked(Unchecked some) {
    unchecked.add(some);
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    for (StationKey station : stations) {
      Map<Column, TreeMap<Long, Double>> own = values.getOrDefault(station, Map.of());
      var times = new TreeSet<Long>();
      own.values().forEach(series -> times.addAll(series.keySet()));
      var batch = new BatchBuilder(times.size());
      for (long time : times.subSet(range.fromMicros(), range.toMicros())) {
        batch.addRow(batch.station(station), time);
        own.forEach((column, series) -> {
          if (series.containsKey(time)) {
            batch.decimal(batch.column(column), Math.round(series.get(time) * 10), 1);
          }
        });
      }
      rows.accept(batch.build());
    }
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> into) {
    totals.stream()
        .filter(total ->
            flags.stream()
                .noneMatch(flag ->
                    flag.station().equals(total.station())
                        && ((Change.Flag) flag.change()).grade() == Grade.BAD
                        && flag.period().contains(total.day().startMicros())))
        .forEach(into);
  }

  @Override
  public void readRawTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> into) {
    totals.forEach(into);
  }
}
