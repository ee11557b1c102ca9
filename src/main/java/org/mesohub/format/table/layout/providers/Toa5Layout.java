package org.mesohub.format.table.layout.providers;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.mapping.ColumnMapping;

/**
 * TOA5 tables of Campbell Scientific loggers. Four header lines give the logger, and the names,
 * units and processing of the columns. Everything but samples carries the table's interval, which
 * keeps the tables of one logger apart.
 */
public final class Toa5Layout implements TableLayout {
  private static final String TIME = "TIMESTAMP";
  private static final String RECORD = "RECORD";

  /** Positions in the first line. */
  private static final int STATION = 1;

  private static final int MODEL = 2;
  private static final int SERIAL = 3;
  private static final int TABLE = 7;

  /** The name that a logger has until it is given one. */
  private static final Pattern DEFAULT_NAME =
      Pattern.compile("(?i)CR[0-9]{1,4}[A-Z]{0,2}[_ ]?(?:Series)?");

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table -> !logger(table).isEmpty() || hasTimeUnit(table));
  }

  /** The cells of the line that describes the logger; empty if somebody has removed it. */
  private static List<String> logger(Table table) {
    List<TableRow> above = table.preamble();
    return above.isEmpty() || !above.get(above.size() - 1).firstCell().equalsIgnoreCase("TOA5")
        ? List.of()
        : above.get(above.size() - 1).cells().stream().dropWhile(String::isEmpty).toList();
  }

  private static boolean hasTimeUnit(Table table) {
    TableRow units = table.next();
    return units != null && units.cell(table.indexOf(TIME)).equals("TS");
  }

  @Override
  public TableSection open(Table headed) {
    return open(headed, ColumnMapping.parse(""));
  }

  @Override
  public TableSection open(Table headed, ColumnMapping mapping) {
    int timeIndex = headed.indexOf(TIME);
    if (timeIndex < 0) {
      throw new FormatException(
          "the second line of the TOA5 table has no TIMESTAMP; export the table with time stamps");
    }
    BatchFiller.checkColumns(headed.width() - (headed.indexOf(RECORD) < 0 ? 1 : 2));
    Table table = isHeaderRow(headed.next(), timeIndex) ? headed.takeUnitRow() : headed;
    TableRow processing = isHeaderRow(table.next(), timeIndex) ? table.next() : null;
    table = processing == null ? table : table.skipRow();
    var time = new TimeField(table, TimeField.Known.NOTHING, timeIndex);
    if (time.needsZone() && time.formatQuestion().isEmpty()) {
      throw FormatException.asking(
          "a TOA5 table uses its logger's clock and does not state the time zone: pass"
              + " --zone=-07:00 or --zone=UTC; nothing was stored",
          Question.of(
              ReadOption.ZONE,
              "the table uses its logger's clock, which often ignores daylight saving time"));
    }
    List<String> logger = logger(table);
    KeyField station = station(table, logger);
    var columns = new Toa5Columns(table, processing, item(logger, TABLE), time.sampledClockTimes());
    return new TablePlan("toa5", table, time)
        .rows(station, columns.fields(timeIndex, new MappingOverrides(table, mapping)))
        .open();
  }

  private static boolean isHeaderRow(@Nullable TableRow row, int timeIndex) {
    return row != null
        && !CellKinds.isValue(row.cell(timeIndex))
        && !row.firstCell().equalsIgnoreCase("TOA5");
  }

  private static String item(List<String> logger, int position) {
    return position < logger.size() ? logger.get(position) : "";
  }

  private static KeyField station(Table table, List<String> logger) {
    if (!table.context().settings().station().isEmpty()) {
      return KeyField.station(table.context());
    }
    RowSink sink = table.context().sink();
    String name = item(logger, STATION);
    if (name.isEmpty()) {
      throw FormatException.asking(
          "the TOA5 table names no station; pass --station",
          Question.of(ReadOption.STATION, "the table names no station"));
    }
    boolean isDefault =
        DEFAULT_NAME.matcher(name).matches() || name.equalsIgnoreCase(item(logger, MODEL));
    String id =
        isDefault && !item(logger, SERIAL).isEmpty() ? name + "_" + item(logger, SERIAL) : name;
    if (isDefault) {
      sink.warn(
          "the logger has the default name %s, so its station is %s; pass --station to name it"
              .formatted(name, id));
    }
    int column = table.indexOfKey(KeyHeadings.STATION);
    if (column >= 0) {
      table.values(column).stream()
          .filter(
              value ->
                  !value.isEmpty() && !CellKinds.isNumber(value) && !value.equalsIgnoreCase(name))
          .findFirst()
          .ifPresent(
              value ->
                  sink.warn(
                      "the station is %s, the logger's name, although column '%s' says %s; pass --station to choose"
                          .formatted(id, table.name(column), value)));
    }
    return KeyField.station(table.context(), id);
  }
}
