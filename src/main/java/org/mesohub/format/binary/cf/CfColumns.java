package org.mesohub.format.binary.cf;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * Decides what the variables of a CF file are. The standard name prevails over the variable's name,
 * which can only narrow it. A variable keeps its heading if that gives the same column, so
 * Mesohub's own files are read like its other tables; any other gets its column's label.
 */
public final class CfColumns {
  private static final BigDecimal HALF_TURN = BigDecimal.valueOf(180);
  private static final BigDecimal TURN = BigDecimal.valueOf(360);
  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");
  private static final Set<String> BELOW_SURFACE =
      Set.of("soil_temperature", "water_temperature", "volume_fraction_of_water_in_soil");

  /**
   * A variable with the values of its vertical coordinate.
   *
   * @param levels distinct; empty if it has no such coordinate
   * @param hasLevelAxis whether the coordinate is one of its dimensions
   */
  public record Located(CfVariable variable, List<String> levels, boolean hasLevelAxis) {}

  /**
   * The time coordinate.
   *
   * @param seconds the distinct lengths of its bounds; empty if it has none
   * @param isAssumed whether the file has no bounds, but one time per day at 00 UTC
   */
  public record Time(String name, List<Integer> seconds, boolean isAssumed) {}

  private final Time time;
  private final RowSink sink;
  private final boolean isMapped;
  private final Set<String> names = new HashSet<>();

  /** The first variable of each column, which is without its unit here. */
  private final Map<Column, String> taken = new HashMap<>();

  private CfColumns(Time time, boolean isMapped, RowSink sink) {
    this.time = time;
    this.isMapped = isMapped;
    this.sink = sink;
  }

  /**
   * The column of each variable.
   *
   * @param mapping if it describes columns, a variable keeps its name and values unless the mapping
   *     uses its label, as a drafted one does
   */
  public static List<CfColumn> of(
      List<Located> variables, Time time, ColumnMapping mapping, RowSink sink) {
    var columns = new CfColumns(time, mapping.describesColumns(), sink);
    variables.forEach(one -> columns.names.add(one.variable.name()));
    var all = new ArrayList<>(variables.stream().map(columns::column).toList());
    // Sensor numbers do not depend on the order of the variables.
    IntStream.range(0, all.size())
        .boxed()
        .sorted(
            Comparator.<Integer, Boolean>comparing(i -> all.get(i).column() != null)
                .thenComparing(i -> named(variables.get(i).variable).isEmpty())
                .thenComparing(i -> variables.get(i).variable.name()))
        .toList()
        .forEach(i -> all.set(i, columns.distinct(variables.get(i), all.get(i))));
    for (int i = 0; i < all.size(); i++) {
      Located located = variables.get(i);
      CfColumn column = all.get(i);
      List<String> labels =
          columns.stored(located, column).stream().map(ColumnNames::describe).toList();
      if (labels.isEmpty()) {
        continue;
      }
      if (!columns.isMapped) {
        sink.note(
            "the variable %s is read as %s"
                .formatted(quoted(located.variable), String.join(", ", labels)));
      } else if (!located.hasLevelAxis
          && labels.stream().noneMatch(mapping.values()::containsKey)) {
        all.set(i, CfColumn.UNCHANGED);
      }
    }
    return all;
  }

  /** The columns of quality flags that accompany some columns. */
  public static List<CfFlags> flags(
      List<CfVariable> variables, List<CfColumn> columns, ColumnMapping mapping) {
    return CfFlags.of(
        variables.stream().map(CfVariable::source).toList(),
        mapping.describesColumns(),
        position -> columns.get(position).column() != null);
  }

  private CfColumn column(Located located) {
    CfVariable variable = located.variable;
    if (!variable.isNumber() || variable.source().isFlags()) {
      return located.hasLevelAxis
          ? new CfColumn(custom(variable.name(), variable), null, true, false)
          : CfColumn.UNCHANGED;
    }
    CellMethod method = CellMethod.of(variable, time.name);
    Column named = named(variable).orElse(null);
    Column quantity = quantity(variable, named);
    String id = quantity == null ? null : method.applyTo(quantity.variable());
    Udunits.Scaled unit = id == null ? null : unit(variable, id, named);
    if (quantity == null || id == null || unit == null) {
      return own(located, method, named != null);
    }
    int seconds = quantity.intervalSeconds() == 0 ? method.seconds() : quantity.intervalSeconds();
    var column =
        new Column(
            id, quantity.level(), quantity.sensor(), seconds, unit.code(), ValueKind.DECIMAL);
    boolean spans = !POSITION.contains(id) && spansBounds(variable, method, id, seconds);
    if (method.isStatistic()
        && !spans
        && seconds == 0
        && !variable.text("cell_methods").isEmpty()) {
      warn(variable, "is a %s without time bounds, so it has no interval".formatted(method.name()));
    }
    boolean hasLevel =
        located.hasLevelAxis || (column.level().isEmpty() && hasLevel(id, located.levels));
    UnaryOperator<BigDecimal> conversion = conversion(variable, id, unit);
    boolean isAsNamed =
        column.equals(named)
            && !spans
            && !hasLevel
            && (conversion == null || POSITION.contains(id));
    // Without a unit, the table reader asks for one.
    return isAsNamed || unit.code().equals(HeadingVocabulary.UNKNOWN_UNIT)
        ? new CfColumn(null, conversion, false, false)
        : new CfColumn(column, conversion, hasLevel, spans);
  }

  /** What the table reader makes of a variable's heading. */
  private static Optional<Column> named(CfVariable variable) {
    return named(variable.name(), variable.units());
  }

  private static Optional<Column> named(String name, String units) {
    Heading heading = Heading.of(name, units);
    return ColumnNames.dictionary(heading)
        .or(() -> HeadingVocabulary.column(heading))
        .or(() ->
            ColumnNames.code(name)
                .filter(code -> ColumnNames.isDistinctCode(name))
                .flatMap(code ->
                    units.isEmpty()
                        ? Optional.of(code)
                        : UnitNames.code(units, code.unit()).map(code::withUnit)));
  }

  /** The dictionary's column before method, unit and coordinates apply; null if there is none. */
  private static @Nullable Column quantity(CfVariable variable, @Nullable Column named) {
    if (variable.isVertical()) {
      return null;
    }
    String standard = variable.text("standard_name");
    Column byName = named == null ? named(variable.name(), "").orElse(null) : named;
    if (standard.isEmpty() && byName != null) {
      return byName;
    }
    String id = StandardNames.id(standard.isEmpty() ? variable.name() : standard);
    if (id == null) {
      // Words outside CF's table, such as "Temperature" or gps_latitude, may confirm the name.
      boolean agrees =
          named != null
              && !standard.equals(VariableDictionary.CLOUD_BASE)
              && named(standard.replace("gps_", ""), variable.units())
                  .filter(other -> other.variable().equals(named.variable()))
                  .isPresent();
      return agrees ? named : null;
    }
    // The altitude of a vertical axis is that of the instruments, unless it is named as the
    // station's.
    if (standard.equals("altitude") && byName == null && variable.text("axis").equals("Z")) {
      return null;
    }
    if (id.equals("air_temperature")
        && variable.text("long_name").toLowerCase(Locale.ROOT).startsWith("grass")) {
      return null;
    }
    return byName != null && StandardNames.includes(standard, byName.variable())
        ? byName
        : Column.decimal(id, 0, "");
  }

  /** Null if the variable's units do not fit. */
  private Udunits.@Nullable Scaled unit(CfVariable variable, String id, @Nullable Column named) {
    String like = VariableDictionary.variable(id).map(known -> known.unit()).orElse("");
    if (named != null && named.variable().equals(id)) {
      return new Udunits.Scaled(named.unit(), 1, 1);
    }
    Udunits.Scaled unit =
        variable.units().isEmpty() && like.equals("deg")
            ? new Udunits.Scaled(like, 1, 1)
            : VariableDictionary.variable(id)
                .flatMap(known -> Udunits.of(variable.units(), known))
                .orElse(null);
    if (unit == null && !variable.text("standard_name").isEmpty()) {
      warn(
          variable,
          PutCode.NETCDF_UNITS_UNFIT.of(
              FieldText.quote(variable.units()), new Argument.Variable(id)));
    }
    return unit;
  }

  private static @Nullable UnaryOperator<BigDecimal> conversion(
      CfVariable variable, String id, Udunits.Scaled unit) {
    String standard = variable.text("standard_name");
    if ((standard.isEmpty() ? variable.name() : standard).equals(StandardNames.WIND_TO)) {
      // An undeclared missing code stays impossible, so that the range check reports it.
      return to ->
          to.abs().compareTo(TURN) > 0 || to.doubleValue() == -99 || to.doubleValue() == -99.9
              ? to
              : to.compareTo(HALF_TURN) > 0 ? to.subtract(HALF_TURN) : to.add(HALF_TURN);
    }
    if (id.equals("longitude")) {
      return east ->
          east.compareTo(HALF_TURN) > 0 && east.compareTo(TURN) <= 0 ? east.subtract(TURN) : east;
    }
    return unit.isIdentity() ? null : unit::apply;
  }

  private boolean spansBounds(CfVariable variable, CellMethod method, String id, int seconds) {
    if (time.seconds.isEmpty() || seconds != 0 || !method.spansBounds(id)) {
      return false;
    }
    boolean isStated = !variable.text("cell_methods").isEmpty() && method.isStatistic();
    if (time.isAssumed && isStated) {
      warn(
          variable, "has no time bounds; each value is taken for the UTC day that its time begins");
    }
    return !time.isAssumed || isStated;
  }

  /** A coordinate that all variables share is no level of pressure, nor a height one of soil. */
  private static boolean hasLevel(String id, List<String> levels) {
    String usual = VariableDictionary.usualLevel(id);
    return levels.stream()
        .filter(level -> !level.isEmpty() && !level.equals("0") && !level.equals(usual))
        .anyMatch(level -> level.startsWith("-") ? BELOW_SURFACE.contains(id) : !usual.isEmpty());
  }

  /**
   * A variable that the dictionary lacks.
   *
   * @param isMisleading whether its heading would be read as one that the dictionary has
   */
  private CfColumn own(Located located, CellMethod method, boolean isMisleading) {
    CfVariable variable = located.variable;
    String name = variable.name();
    boolean spans = spansBounds(variable, method, "", method.seconds());
    if (!isMisleading && !spans && !located.hasLevelAxis) {
      return CfColumn.UNCHANGED;
    }
    if (isMisleading || isReserved(name)) {
      String standard = variable.text("standard_name");
      String suffix = method.isStatistic() ? "_" + method.name() : "";
      String preferred =
          custom((standard.isEmpty() ? name : standard) + suffix, variable).variable();
      boolean isFree =
          !isReserved(preferred)
              && named(preferred, variable.units()).isEmpty()
              && names.add(preferred);
      name = isFree ? preferred : name + "_column";
    }
    return new CfColumn(custom(name, variable), null, located.hasLevelAxis, spans);
  }

  private static boolean isReserved(String name) {
    return OwnNames.NOT_STORED.contains(name) || VariableDictionary.variable(name).isPresent();
  }

  private static Column custom(String name, CfVariable variable) {
    return ColumnNames.custom(
        name, variable.units(), variable.isNumber() ? ValueKind.DECIMAL : ValueKind.TEXT);
  }

  /** The columns in which a variable with a label is stored. */
  private List<Column> stored(Located located, CfColumn column) {
    Column base = column.column();
    List<String> levels = column.hasLevel() ? located.levels : List.of("");
    List<Integer> lengths = column.spansBounds() ? time.seconds : List.of(0);
    return base == null
        ? List.of()
        : levels.stream()
            .flatMap(level -> lengths.stream().map(seconds -> column.at(base, level, seconds)))
            .distinct()
            .toList();
  }

  /** Makes a second variable of the same column a further sensor. */
  private CfColumn distinct(Located located, CfColumn column) {
    CfVariable variable = located.variable;
    Column base = column.column();
    List<Column> stored =
        base == null ? named(variable).stream().toList() : stored(located, column);
    String first = null;
    for (int step = 0; ; step++) {
      int shift = step;
      List<Column> keys =
          stored.stream()
              .map(one -> one.withSensor(one.sensor() + shift))
              .map(one -> one.withUnit(""))
              .toList();
      String rival = keys.stream().map(taken::get).filter(Objects::nonNull).findAny().orElse(null);
      if (rival == null) {
        keys.forEach(key -> taken.put(key, variable.name()));
        if (base == null || first == null) {
          return column;
        }
        warn(variable, PutCode.NETCDF_FURTHER_SENSOR.of(FieldText.quote(first)));
        return new CfColumn(
            base.withSensor(base.sensor() + shift),
            column.conversion(),
            column.hasLevel(),
            column.spansBounds());
      }
      first = first == null ? rival : first;
      sink.checkpoint(0);
    }
  }

  private void warn(CfVariable variable, String predicate) {
    warn(variable, Notice.warning(predicate));
  }

  private void warn(CfVariable variable, Notice predicate) {
    if (!isMapped) {
      sink.warn(PutCode.NETCDF_VARIABLE.of(quoted(variable), predicate));
    }
  }

  private static String quoted(CfVariable variable) {
    return FieldText.quote(variable.name());
  }
}
