package org.mesohub.format.table.layout.providers;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.RowSink;
import org.mesohub.format.source.campbell.LoggerColumns;
import org.mesohub.format.source.campbell.TableInterval;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.NumberSyntax;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;

/** Plans the columns of one TOA5 table. */
final class Toa5Columns {
  private static final String RECORD = "RECORD";

  /** The overflow of two-byte numbers; the negative ones are missing in every table. */
  private static final List<String> OVERFLOW = List.of("7999", "6999");

  private final Table table;
  private final RowSink sink;
  private final @Nullable TableRow processing;
  private final ColumnReport report;
  private final SensorNumbers sensors = new SensorNumbers();
  private final Set<Column> formerColumns = new HashSet<>();
  private final int intervalSeconds;

  /** Stands before the names of aggregates that nothing else keeps apart from another table. */
  private final String prefix;

  Toa5Columns(Table table, @Nullable TableRow processing, String name, long[] clockMicros) {
    this.table = table;
    this.sink = table.context().sink();
    this.processing = processing;
    this.report = new ColumnReport(table);
    int given = table.context().options().hints().settings().intervalSeconds();
    this.intervalSeconds = given == 0 ? TableInterval.seconds(name, clockMicros) : given;
    sink.applied(ReadOption.INTERVAL);
    boolean lacksInterval =
        intervalSeconds == 0
            && clockMicros.length > 0
            && IntStream.range(0, table.width())
                .anyMatch(i -> LoggerColumns.isAggregate(processing(i)));
    boolean mayBeDaily = lacksInterval && Math.floorMod(clockMicros[0], Day.MICROS) == 0;
    this.prefix = mayBeDaily ? name + "_" : "";
    if (lacksInterval) {
      sink.warn(
          "neither the name of table '%s' nor its one record shows its interval, so its averages and totals %s; pass --table-interval"
              .formatted(
                  name,
                  mayBeDaily
                      ? "are stored as " + prefix + "NAME, because they may cover a day"
                      : "have none, and may replace those of another table"));
    }
  }

  private String processing(int index) {
    return processing == null ? "" : processing.cell(index);
  }

  List<FieldReader> fields(int timeIndex, MappingOverrides corrections) {
    corrections.requireColumns();
    corrections.requireOnlyTime(timeIndex);
    report.uses.setting(ColumnUses.DETECTED);
    report.uses.role("time", timeIndex);
    List<Integer> indexes =
        IntStream.range(0, table.width())
            .filter(
                i ->
                    i != timeIndex
                        && !corrections.isIgnored(i)
                        && (!table.name(i).equalsIgnoreCase(RECORD)
                            || corrections.target(i) != null)
                        && !table.name(i).isEmpty())
            .boxed()
            .toList();
    List<FieldReader> fields = new ArrayList<>();
    List<Integer> unusual = new ArrayList<>();
    for (int index : indexes) {
      Column former = former(index);
      Optional<Column> usual = usual(index);
      Column corrected = corrections.target(index);
      if (corrected != null) {
        fields.add(field(index, corrected, null));
      } else if (usual.isPresent()) {
        fields.add(field(index, atHeight(index, usual.get(), indexes), former));
      } else {
        // The kind of an empty column is decided later, or never.
        report.uses.of(index).target = own(index, ValueKind.DECIMAL, former);
        fields.add(
            Fields.inferred(table, index, kind -> field(index, own(index, kind, former), former)));
        unusual.add(index);
      }
    }
    // An everyday name keeps its own column too, which is where queries have always found it.
    for (int index : unusual) {
      if (!isPrefixed(index)) {
        LoggerColumns.everyday(table.name(index), table.unit(index), processing(index))
            .filter(column -> isPlausible(index, column))
            .ifPresent(column -> fields.add(field(index, column, null)));
      }
    }
    report.send();
    return fields;
  }

  private Optional<Column> usual(int index) {
    return isPrefixed(index)
        ? Optional.empty()
        : LoggerColumns.usual(
            table.name(index), table.unit(index), processing(index), table.names());
  }

  /** On a tower that has a variable at several heights, the unusual heights become levels. */
  private Column atHeight(int index, Column column, List<Integer> indexes) {
    String usualLevel = VariableDictionary.usualLevel(column.variable());
    String height = LoggerColumns.height(table.name(index)).orElse(usualLevel);
    if (usualLevel.isEmpty() || height.equals(usualLevel)) {
      return column;
    }
    boolean hasOtherHeight =
        indexes.stream()
            .filter(
                i -> LoggerColumns.height(table.name(i)).filter(h -> !h.equals(height)).isPresent())
            .flatMap(i -> usual(i).stream())
            .anyMatch(other -> other.variable().equals(column.variable()));
    return hasOtherHeight
        ? new Column(column.variable(), height, 0, 0, column.unit(), column.kind())
        : column;
  }

  /** Whether the sample has no numbers or a possible one: loggers' units can be wrong. */
  private boolean isPlausible(int index, Column column) {
    ValueRange possible = VariableDictionary.range(column).orElse(null);
    NumberSyntax numbers = table.context().numbers();
    boolean any = false;
    for (String cell : table.values(index)) {
      int state = numbers.parse(cell, possible);
      if (state >= 0
          && (possible == null || possible.contains(Decimal.toDouble(numbers.unscaled, state)))) {
        return true;
      }
      any |= state >= 0;
    }
    return !any;
  }

  private boolean isPrefixed(int index) {
    return !prefix.isEmpty() && LoggerColumns.isAggregate(processing(index));
  }

  private Column own(int index, ValueKind kind, Column former) {
    return LoggerColumns.own(
        (isPrefixed(index) ? prefix : "") + table.name(index),
        table.unit(index),
        processing(index),
        former.kind() == ValueKind.TEXT ? ValueKind.TEXT : kind);
  }

  private Column former(int index) {
    Column former = LoggerColumns.former(table.name(index), table.unit(index));
    while (!formerColumns.add(former)) {
      former = former.withSensor(former.sensor() + 1);
    }
    return former;
  }

  private FieldReader field(int index, Column meant, @Nullable Column former) {
    boolean takesInterval =
        LoggerColumns.isAggregate(processing(index)) && meant.intervalSeconds() == 0;
    Column column = sensors.distinct(takesInterval ? meant.withInterval(intervalSeconds) : meant);
    report.column(index, column);
    if (column.variable().equals("wind_from_direction")
        && processing(index).equalsIgnoreCase("Avg")) {
      sink.warn(
          "column '%s' is an arithmetic mean of directions, which is wrong for winds around north; use WindVector in the logger"
              .formatted(table.name(index)));
    }
    if (former != null && !former.equals(column)) {
      sink.moved(former, column);
    }
    FieldReader field = Fields.of(table, index, column);
    boolean cannotReachOverflow =
        List.of("K", "%", "m/s", "deg", "V", "W/m2").stream()
            .anyMatch(unit -> Units.convertible(column.unit(), unit));
    return field instanceof NumberField numbers && cannotReachOverflow
        ? numbers.alsoMissing(OVERFLOW)
        : field;
  }
}
