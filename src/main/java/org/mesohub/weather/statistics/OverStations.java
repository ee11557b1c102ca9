package org.mesohub.weather.statistics;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Every;

/** Pools the statistics of the stations of each network or group, or of all, and counts them. */
public final class OverStations implements Stage {
  /** The last column of the result. */
  public static final Statistic STATIONS = new Statistic("stations", Measure.COUNT, 0);

  private static final int GROUP_BYTES = 300;
  private static final int COLUMN_BYTES = 24;

  private final List<Statistic> pooled;
  private final boolean onlyCounts;
  private final UnaryOperator<StationKey> poolOf;
  private final boolean byInstant;
  private final Comparator<Group> order;
  private final Map<Series, Map<Object, Group>> series = new LinkedHashMap<>();
  private long groups;

  private record Series(StationKey pool, String variable, String unit) {}

  private final class Group {
    final Pool pool;
    final String period;
    String zone;
    long from;
    long to;
    String basis;
    double coverage;
    int stations;

    /** The group of the next period of the last series that had this one. */
    @Nullable Group next;

    Group(SeriesResults first, int row) {
      boolean isDirection =
          first.variable().contains("_from_direction")
              || Compass.isDirection(Column.decimal(first.variable(), 0, first.unit()));
      pool = new Pool(pooled, false, isDirection);
      period = first.periods().label(row);
      zone = first.zone();
      from = first.periods().from(row);
      to = first.periods().to(row);
      basis = first.periods().basis(row);
    }

    void add(SeriesResults rows, int row, double[] values) {
      PeriodResults periods = rows.periods();
      pool.add(values);
      if (!zone.equals(rows.zone())) {
        zone = "";
      }
      from = Math.min(from, periods.from(row));
      to = Math.max(to, periods.to(row));
      String own = periods.basis(row);
      if (!own.isEmpty() && !basis.equals(own)) {
        String[] words = (basis + " " + own).strip().split(" ", -1);
        basis = String.join(" ", Stream.of(words).distinct().toList());
      }
      coverage += periods.coverage(row);
      stations++;
    }

    StatisticsRow row(Series of) {
      double[] values = Arrays.copyOf(pool.result(), pooled.size() + 1);
      values[pooled.size()] = stations;
      return new StatisticsRow(
          of.pool,
          period,
          zone,
          new TimeRange(from, to),
          of.variable,
          of.unit,
          values,
          Digits.share(coverage / stations),
          basis);
    }
  }

  /** Throws {@link InvalidQueryException} for a request that cannot be pooled. */
  public OverStations(StatisticsRequest request, String by) {
    this(request, station -> new StationKey(by.equals("network") ? station.network() : "", ""));
    StatisticsRequest.refuse(isByAttribute(by), "by: '" + by + "' is not station, network or all");
  }

  /**
   * @param poolOf gives the key of the rows into which a station is pooled
   */
  public OverStations(StatisticsRequest request, UnaryOperator<StationKey> poolOf) {
    this.pooled = request.columns();
    this.onlyCounts = pooled.stream().allMatch(one -> one.measure() == Measure.COUNT);
    this.poolOf = poolOf;
    this.byInstant = request.timing().every().unit() == Every.Unit.SECONDS;
    this.order =
        request.isNormals() || request.timing().isDailyCycle()
            ? Comparator.comparing(group -> group.period, Normals.LABEL_ORDER)
            : Comparator.comparingLong(group -> group.from);
    StatisticsRequest.refuse(
        request.listsEmpty(), "empty: does not apply with by; the column stations shows gaps");
    Predicate<Measure> single = one -> one.pooling == Measure.Pooling.NONE;
    StatisticsRequest.refuse(
        request.has(single),
        "stat: " + Measure.list(single) + " describe one station; leave them out, or leave out by");
    StatisticsRequest.requireExtremes(pooled, "by");
  }

  /** The option {@code units} of a pooled result: stations can be pooled only in one unit. */
  public static String units(String requested) {
    return requested.isEmpty() ? "metric" : requested;
  }

  /** Whether an option {@code by} asks for this stage. */
  public static boolean isRequested(String by) {
    return !by.isEmpty() && !by.equals("station");
  }

  public static boolean isByAttribute(String by) {
    return isRequested(by) && !by.equals("network") && !by.equals("all");
  }

  /**
   * The pool of each station: it has no network, and its group for a station id. Throws {@link
   * InvalidQueryException} if there are stations, but none with the attribute.
   *
   * @param attributes the {@link Groups#attributes} of each station
   */
  public static Map<StationKey, StationKey> pools(
      String by, Map<StationKey, Map<String, String>> attributes) {
    String name = Groups.fold(by);
    var spelled = new HashMap<String, StationKey>();
    var pools = new TreeMap<StationKey, StationKey>();
    attributes.forEach((station, all) -> {
      String value = all.getOrDefault(name, "");
      pools.put(
          station,
          spelled.computeIfAbsent(
              Groups.fold(value), first -> new StationKey("", name + "=" + value)));
    });
    StatisticsRequest.refuse(
        spelled.keySet().equals(Set.of("")),
        "by: '" + by + "' is not station, network, all or an attribute of a selected station");
    return pools;
  }

  public List<Statistic> columns() {
    return Stream.concat(pooled.stream(), Stream.of(STATIONS)).toList();
  }

  @Override
  public Iterator<StatisticsRow> add(List<StatisticsRow> rows) {
    SeriesResults.of(rows).forEach(this::addSeries);
    return rows.isEmpty() ? result() : Collections.emptyIterator();
  }

  private void addSeries(SeriesResults rows) {
    var key = new Series(poolOf.apply(rows.station()), rows.variable(), rows.unit());
    PeriodResults periods = rows.periods();
    var values = new double[periods.width()];
    Group before = null;
    for (int row = rows.from(); row < rows.to(); row++) {
      if (!hasValue(periods.values(row, values))) {
        continue;
      }
      Group group = before == null || byInstant ? null : before.next;
      if (group == null || !group.period.equals(periods.label(row))) {
        group = group(key, rows, row);
        if (before != null) {
          before.next = group;
        }
      }
      group.add(rows, row, values);
      before = group;
    }
  }

  private Group group(Series key, SeriesResults rows, int row) {
    PeriodResults periods = rows.periods();
    // Stations in different zones share their hours, but have days of their own.
    Object period =
        byInstant ? new TimeRange(periods.from(row), periods.to(row)) : periods.label(row);
    return series
        .computeIfAbsent(key, absent -> new HashMap<>())
        .computeIfAbsent(
            period,
            absent -> {
              groups++;
              return new Group(rows, row);
            });
  }

  private boolean hasValue(double[] values) {
    for (int i = 0; i < pooled.size(); i++) {
      if (!Double.isNaN(values[i]) && (onlyCounts || pooled.get(i).measure() != Measure.COUNT)) {
        return true;
      }
    }
    return false;
  }

  private Iterator<StatisticsRow> result() {
    return series.keySet().stream()
        .sorted(Comparator.comparing(Series::pool))
        .flatMap(key ->
            series.getOrDefault(key, Map.of()).values().stream()
                .sorted(order)
                .map(group -> group.row(key)))
        .iterator();
  }

  @Override
  public long bytes() {
    return groups * (GROUP_BYTES + (long) COLUMN_BYTES * pooled.size());
  }
}
