package org.mesohub.format.table.layout.providers;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.time.DateOrder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/**
 * CSV responses of Synoptic's API, which cover one station: its position in comments, a heading, a
 * row of units, and rows.
 */
public final class SynopticCsvLayout implements TableLayout {
  private static final String SOURCE = "synoptic";
  private static final String STATION = "Station_ID";
  private static final String TIME = "Date_Time";
  private static final Pattern FACT =
      Pattern.compile("(?s)#\\s*+(LATITUDE|LONGITUDE|ELEVATION)\\s*+(?:\\[([^\\]]*)])?\\s*+:(.*)");
  private static final Pattern SENSOR = Pattern.compile("(.+)_(?:set|value)_([0-9]{1,3})(d?)");
  private static final Set<String> ONLY_UNITS = Set.of("%", "deg");

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table ->
        table.hasAll(STATION, TIME)
            && (table.names().stream()
                    .anyMatch(name -> SENSOR.matcher(name.toLowerCase(Locale.ROOT)).matches())
                || hasUnitRow(table)
                || table.preamble().stream()
                    .anyMatch(row -> row.firstCell().startsWith("# STATION:"))));
  }

  private static boolean hasUnitRow(Table table) {
    TableRow next = table.next();
    return next != null
        && next.cell(table.indexOf(STATION)).isEmpty()
        && next.cell(table.indexOf(TIME)).isEmpty();
  }

  @Override
  public TableSection open(Table headed) {
    BatchFiller.checkColumns(headed.width() - 2);
    int station = headed.indexOf(STATION);
    int time = headed.indexOf(TIME);
    TableRow units = headed.next();
    if (units != null
        && (!units.cell(station).isEmpty()
            || units.cells().stream().anyMatch(cell -> cell.matches("(?s).*[\"\n].*")))) {
      throw new FormatException(
          "there is no intact line of units below the Synoptic CSV header; nothing was stored,"
              + " because values could be metric or English: restore that line");
    }
    Table table = headed.takeUnitRow();
    List<FieldReader> fields = position(table);
    List<FieldReader> measured = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      if (i != station && i != time && !table.name(i).isEmpty()) {
        Matcher name = SENSOR.matcher(table.name(i).toLowerCase(Locale.ROOT));
        boolean numbered = name.matches();
        FieldReader field =
            numbered
                ? field(table, i, name.group(1), Math.max(0, Integer.parseInt(name.group(2)) - 1))
                : field(table, i, table.name(i), 0);
        (numbered && !name.group(3).isEmpty() ? fields : measured).add(field);
      }
    }
    // Last, so that a measured value replaces the derived one of the same column.
    fields.addAll(measured);
    var known = new TimeField.Known("", null, DateOrder.MONTH_FIRST, true);
    return new TablePlan("synoptic-csv", table, new TimeField(table, known, time).orUtc())
        .rows(KeyField.station(table.context(), station), fields)
        .open();
  }

  private static List<FieldReader> position(Table table) {
    List<FieldReader> fields = new ArrayList<>();
    for (TableRow row : table.preamble()) {
      Matcher fact = FACT.matcher(row.firstCell());
      if (fact.matches() && CellKinds.isNumber(fact.group(3).strip())) {
        String name = fact.group(1).toLowerCase(Locale.ROOT);
        Column usual = VariableDictionary.named(SOURCE, name).orElseThrow().column();
        Optional<String> unit =
            fact.group(2) == null
                ? Optional.of(usual.unit())
                : UnitNames.code(fact.group(2), usual.unit());
        unit.ifPresent(code ->
            fields.add(
                Fields.constant(table.context(), name, usual.withUnit(code), fact.group(3))));
      }
    }
    return fields;
  }

  private static FieldReader field(Table table, int index, String name, int sensor) {
    String unit = table.unit(index);
    Column usual =
        VariableDictionary.named(SOURCE, name.toLowerCase(Locale.ROOT))
            .map(Named::column)
            .orElse(null);
    if (usual != null) {
      Optional<String> code =
          usual.unit().isEmpty() || (unit.isEmpty() && ONLY_UNITS.contains(usual.unit()))
              ? Optional.of(usual.unit())
              : UnitNames.code(unit, usual.unit());
      if (code.isPresent()) {
        return Fields.of(table, index, usual.withUnit(code.get()).withSensor(sensor));
      }
      table.warn(
          PutCode.UNKNOWN_UNIT_KEPT_APART.of(
              table.name(index), unit, new Argument.Variable(usual.variable())));
    }
    Column custom =
        (usual == null
                ? ColumnNames.custom(name, unit, ValueKind.DECIMAL)
                : ColumnGuess.unknown(Heading.of(name, unit)).column())
            .withSensor(sensor);
    return Fields.inferred(
        table,
        index,
        kind -> {
          boolean isText = unit.equalsIgnoreCase("text") || (unit.isEmpty() && usual == null);
          return Fields.of(
              table, index, ColumnGuess.ofKind(custom, isText ? ValueKind.TEXT : kind));
        });
  }
}
