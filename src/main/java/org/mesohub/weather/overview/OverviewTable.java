package org.mesohub.weather.overview;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Day;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.SearchFold;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.overview.Overview.Heading;
import org.mesohub.weather.overview.Overview.Kind;

/** Defines the columns of an overview, and filters, sorts and limits its rows. */
public final class OverviewTable {
  private static final List<String> USUAL_VARIABLES =
      List.of(
          Today.TEMPERATURE,
          "dew_point_temperature",
          "relative_humidity",
          "wind_speed",
          "wind_speed_of_gust",
          "wind_from_direction",
          "air_pressure_at_mean_sea_level",
          "altimeter_setting",
          "surface_air_pressure");

  private static final List<State> URGENCY =
      List.of(
          State.SILENT, State.SUSPECT, State.LATE, State.MAINTENANCE, State.OK, State.UNAVAILABLE);

  /** The failed checks that notices name. All count as unchecked. */
  private static final int FAILURES_MAX = 10;

  private record Field(Heading heading, Function<StationStatus, @Nullable Object> cell) {}

  private record Keyed(StationStatus report, @Nullable Object key) {}

  private final OverviewRequest request;
  private final List<StationStatus> selected;
  private final long nowMicros;
  private final ColumnUnits units;
  private final List<Field> fields = new ArrayList<>();
  private final List<Notice> unitNotices = new ArrayList<>();

  /**
   * Throws {@link InvalidQueryException} for an unknown variable or column.
   *
   * @param selected the stations that pass {@link OverviewRequest#filter}, in key order
   * @param stored the variables that the caller may name beside those of the dictionary
   * @param cluster the name of this cluster
   */
  public static Overview of(
      OverviewRequest request,
      List<StationStatus> selected,
      Predicate<String> stored,
      String cluster,
      long nowMicros) {
    return new OverviewTable(request, selected, stored, cluster, nowMicros).overview(cluster);
  }

  private OverviewTable(
      OverviewRequest request,
      List<StationStatus> selected,
      Predicate<String> stored,
      String cluster,
      long nowMicros) {
    this.request = request;
    this.selected = selected;
    this.nowMicros = nowMicros;
    List<String> shown =
        (request.variables().isEmpty() ? USUAL_VARIABLES : request.variables())
            .stream().flatMap(name -> resolve(name.strip(), stored).stream()).toList();
    this.units = new ColumnUnits(request.units(), selected, shown);
    add("network", Kind.TEXT, "", row -> row.status().key().network());
    add("station", Kind.TEXT, "", row -> row.status().key().station());
    add("name", Kind.TEXT, "", row -> row.status().listing().name());
    if (request.federated()) {
      add("cluster", Kind.TEXT, "", row -> row.cluster().isEmpty() ? cluster : row.cluster());
    }
    add("state", Kind.TEXT, "", row -> row.state().toString());
    add("time", Kind.TIME, "", row -> row.status().hasRows() ? row.status().lastMicros() : null);
    number("age", "s", row -> row.status().hasRows() ? ageSeconds(row.status()) : Double.NaN);
    number(
        "interval", "s", row -> row.intervalMicros() > 0 ? row.intervalMicros() / 1e6 : Double.NaN);
    int values = fields.size();
    addToday();
    addBattery();
    add("findings", Kind.PHRASES, "", OverviewTable::findings);
    number("latitude", "deg", row -> row.status().latitude());
    number("longitude", "deg", row -> row.status().longitude());
    number("elevation", "m", row -> row.status().elevation());
    add(
        "maintenance_until",
        Kind.TIME,
        "",
        row -> row.state() == State.MAINTENANCE ? row.maintenanceEndMicros() : null);
    for (String name : shown) {
      if (field(name) == null) {
        fields.add(values++, current(name));
        noteOtherUnits(name);
      }
    }
  }

  /** An outdated check that found nothing must not look like a passed one. */
  private static @Nullable List<String> findings(StationStatus row) {
    return row.unchecked() && List.of().equals(row.findings()) ? null : row.findings();
  }

  /** Rows that are stamped ahead of the clock, as those of a daily table are, have no age yet. */
  private long ageSeconds(Status station) {
    return Math.max(0, nowMicros - station.lastMicros()) / 1_000_000;
  }

  private void add(
      String name, Kind kind, String unit, Function<StationStatus, @Nullable Object> cell) {
    fields.add(new Field(new Heading(name, kind, unit), cell));
  }

  private void number(String name, String unit, ToDoubleFunction<StationStatus> number) {
    add(name, Kind.NUMBER, unit, row -> known(number.applyAsDouble(row)));
  }

  private static @Nullable Double known(double number) {
    return Double.isNaN(number) ? null : number + 0.0;
  }

  private void addToday() {
    String degrees = units.of(Today.TEMPERATURE);
    String depth = units.of(PlainNames.PRECIPITATION);
    Trace trace = Trace.of(PlainNames.PRECIPITATION, depth);
    number("today_min", degrees, row -> extreme(row, Today.Figures::min, degrees));
    number("today_max", degrees, row -> extreme(row, Today.Figures::max, degrees));
    number(
        "today_rain",
        depth,
        row -> {
          Today.Figures today = row.status().today();
          return today.trace() && trace != null
              ? trace.code().toDouble()
              : figure(today.rain(), today.rainUnit(), depth);
        });
    add("zone", Kind.TEXT, "", row -> zoneName(row.status().today().zone()));
  }

  /** A spreadsheet takes a bare -07:00 for a formula. */
  private static String zoneName(ZoneId zone) {
    return (zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone).getId();
  }

  private static double extreme(
      StationStatus row, ToDoubleFunction<Today.Figures> which, String unit) {
    Today.Figures today = row.status().today();
    return figure(which.applyAsDouble(today), today.temperatureUnit(), unit);
  }

  /** To six decimal places, as statistics are. */
  private static double figure(double value, String stored, String unit) {
    if (!stored.equals(unit)) {
      value = Units.convertible(stored, unit) ? Units.convert(value, stored, unit) : Double.NaN;
    }
    return Math.rint(value * 1e6) / 1e6;
  }

  private void addBattery() {
    number(
        "battery", "", row -> battery(row).map(one -> one.number().toDouble()).orElse(Double.NaN));
    add(
        "battery_unit",
        Kind.TEXT,
        "",
        row ->
            battery(row)
                .map(one -> one.column().unit())
                .filter(unit -> !unit.isEmpty())
                .orElse(null));
  }

  private static Optional<Value> battery(StationStatus row) {
    return Optional.ofNullable(row.status().current().battery());
  }

  /** The names of the columns for a requested name. */
  private static List<String> resolve(String name, Predicate<String> stored) {
    if (VariableDictionary.variable(name).isEmpty() && stored.test(name)) {
      return List.of(name);
    }
    if (!VariableNames.common(name).isEmpty()) {
      return VariableNames.common(name);
    }
    Named named = VariableNames.find(name).orElse(null);
    if (named == null) {
      if (stored.test(CustomNames.of(name))) {
        return List.of(CustomNames.of(name));
      }
      throw new InvalidQueryException(Suggestions.unknownVariable(name, List.of()));
    }
    if (named.variable().kind() == ValueKind.TEXT) {
      throw new InvalidQueryException("var: " + name + " is text; choose a numeric variable");
    }
    return List.of(VariableNames.of(named.column()));
  }

  /**
   * @param name a variable, or one of its columns as tables name it
   */
  private Field current(String name) {
    String unit = units.of(name);
    return new Field(
        new Heading(name, Kind.NUMBER, unit),
        row -> {
          Value value = row.status().current().get(name);
          return value == null ? null : known(value.in(unit));
        });
  }

  private void noteOtherUnits(String name) {
    String unit = units.of(name);
    long others =
        selected.stream()
            .map(row -> row.status().current().get(name))
            .filter(value -> value != null && !Units.convertible(value.column().unit(), unit))
            .count();
    if (others > 0) {
      unitNotices.add(
          FindingCode.UNIT_NOT_CONVERTIBLE.of(
              new Argument.Variable(name), share(others), new Argument.Unit(unit)));
    }
  }

  private @Nullable Field field(String name) {
    return fields.stream().filter(one -> one.heading.name().equals(name)).findFirst().orElse(null);
  }

  private Overview overview(String cluster) {
    var counts = new EnumMap<State, Integer>(State.class);
    Stream.of(State.values())
        .filter(state -> state != State.UNAVAILABLE || request.federated())
        .forEach(state -> counts.put(state, 0));
    selected.forEach(row -> counts.merge(row.state(), 1, Integer::sum));
    int unchecked = (int) selected.stream().filter(StationStatus::unchecked).count();
    List<StationStatus> matching =
        sorted(
            selected.stream()
                .filter(
                    row -> request.states().isEmpty() || request.states().contains(row.state())));
    List<StationStatus> page =
        matching.stream()
            .skip(request.offset())
            .limit(request.limit() < 0 ? Long.MAX_VALUE : request.limit())
            .toList();
    return new Overview(
        nowMicros,
        fields.stream().map(Field::heading).toList(),
        rows(page),
        matching.size(),
        counts,
        unchecked,
        notices(unchecked),
        request.federated() ? cluster : "",
        List.of());
  }

  private List<Notice> notices(int unchecked) {
    var notices = new ArrayList<>(unitNotices);
    if (unchecked > 0) {
      notices.add(FindingCode.CHECKS_PENDING.of(share(unchecked)));
    }
    selected.stream()
        .filter(row -> row.checked() != null && row.checked().hasFailed())
        .limit(FAILURES_MAX)
        .forEach(row ->
            notices.add(
                FindingCode.CHECKS_FAILED.of(
                    row.status().key(), Objects.requireNonNull(row.checked()).failure())));
    long partial =
        selected.stream().filter(row -> row.checked() != null && row.checked().partial()).count();
    if (partial > 0) {
      notices.add(FindingCode.CHECKS_LACK_NEIGHBOURS.of(share(partial)));
    }
    selected.stream()
        .map(StationStatus::checked)
        .filter(Objects::nonNull)
        .mapToLong(one -> one.checkedMicros() - one.range().fromMicros())
        .filter(length -> length < Checked.RANGE_MICROS)
        .min()
        .ifPresent(length -> notices.add(FindingCode.CHECKS_SHORTENED.of(length / Day.MICROS)));
    long inUtc = selected.stream().filter(row -> row.status().assumesUtc()).count();
    if (inUtc > 0) {
      notices.add(FindingCode.TODAY_IN_UTC.of(share(inUtc)));
    }
    return notices;
  }

  private String share(long stations) {
    return String.format(Locale.ROOT, "%,d of %,d stations", stations, selected.size());
  }

  /** Cells are made on demand, so a response holds those of one page at a time. */
  private List<List<@Nullable Object>> rows(List<StationStatus> reports) {
    return new AbstractList<>() {
      @Override
      public List<@Nullable Object> get(int index) {
        var cells = new ArrayList<@Nullable Object>(fields.size());
        fields.forEach(field -> cells.add(field.cell.apply(reports.get(index))));
        return cells;
      }

      @Override
      public int size() {
        return reports.size();
      }
    };
  }

  /** Empty cells come last in either direction, and ties stay in key order. */
  private List<StationStatus> sorted(Stream<StationStatus> rows) {
    boolean descending = request.sort().startsWith("-");
    String name = request.sort().substring(descending ? 1 : 0).strip().replaceFirst("\\[.*", "");
    Function<StationStatus, @Nullable Object> key = sortKey(name.isEmpty() ? "state" : name);
    Comparator<Object> ascending = OverviewTable::compare;
    Comparator<@Nullable Object> order =
        Comparator.nullsLast(descending ? ascending.reversed() : ascending);
    return rows.map(row -> new Keyed(row, key.apply(row)))
        .sorted((a, b) -> order.compare(a.key, b.key))
        .map(Keyed::report)
        .toList();
  }

  private Function<StationStatus, @Nullable Object> sortKey(String name) {
    if (name.equals("state")) {
      return row -> row.status().hasRows() ? row : null;
    }
    Field field = field(name);
    if (field == null) {
      throw new InvalidQueryException(
          "sort: '%s' is not a column; use one of %s"
              .formatted(
                  name,
                  fields.stream()
                      .map(one -> one.heading.name())
                      .collect(Collectors.joining(", "))));
    }
    return row -> {
      Object cell = field.cell.apply(row);
      return cell instanceof String text ? (text.isEmpty() ? null : SearchFold.of(text)) : cell;
    };
  }

  private static int compare(Object a, Object b) {
    if (a instanceof StationStatus first && b instanceof StationStatus second) {
      int urgency = URGENCY.indexOf(first.state()) - URGENCY.indexOf(second.state());
      // A station that has just stopped needs attention before one that is long dead.
      return urgency != 0 || first.state() != State.SILENT
          ? urgency
          : Long.compare(second.status().lastMicros(), first.status().lastMicros());
    }
    if (a instanceof List<?> phrases) {
      return phrases.size() - ((List<?>) b).size();
    }
    return a instanceof String text
        ? text.compareTo((String) b)
        : Double.compare(((Number) a).doubleValue(), ((Number) b).doubleValue());
  }
}
