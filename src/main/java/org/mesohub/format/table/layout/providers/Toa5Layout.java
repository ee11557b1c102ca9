package org.mesohub.format.table.layout.providers;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.source.campbell.LoggerColumns;
import org.mesohub.format.source.campbell.TableInterval;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TableSettings;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.format.table.layout.mapped.MappedPlanner;
import org.mesohub.format.table.layout.mapped.References;
import org.mesohub.format.table.layout.plain.MappingDraft;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.observation.notice.PutCode;

/**
 * TOA5 tables of Campbell Scientific loggers. Four header lines give the logger, and the names,
 * units and processing of the columns. Everything but samples carries the table's interval, which
 * keeps the tables of one logger apart.
 */
public final class Toa5Layout implements TableLayout {
  private static final String TIME = "TIMESTAMP";
  static final String RECORD = "RECORD";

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
    return above.isEmpty() || !above.getLast().firstCell().equalsIgnoreCase("TOA5")
        ? List.of()
        : above.getLast().cells().stream().dropWhile(String::isEmpty).toList();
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
    var found = new FoundTable(table, ExportKind.NONE);
    found.station = station(table);
    if (mapping.describesColumns()) {
      checkInterval(table, timeIndex, processing, mapping);
      return MappedPlanner.open(mapping, found);
    }
    var draft = new MappingDraft(found, mapping);
    draft.layout("toa5");
    draft.resolved("ignore : " + RECORD);
    if (!Set.of(Role.TIME).containsAll(draft.corrections.mapping.roles().keySet())
        || draft.corrections.column(Role.TIME, timeIndex) != timeIndex) {
      throw new FormatException(PutCode.KEYS_ARE_FIXED.of(table.name(timeIndex)));
    }
    draft.role("time", timeIndex);
    if (!table.context().settings().station().isEmpty()) {
      found.station = table.context().settings().station();
      draft.option("station : " + found.station);
    } else if (found.station.isEmpty()) {
      draft.ask(Question.of(ReadOption.STATION, "the table names no station"));
      draft.openToOption(
          "the TOA5 table names no station; pass --station",
          "The id of the station.",
          "station : ?");
    }
    new Toa5Columns(
            found, draft, processing, item(table, TABLE), clockTimes(table, timeIndex, draft))
        .detect(timeIndex);
    if (draft.hasQuestions()) {
      draft.checkSample(null, new TimeField(table, TimeField.Known.NOTHING, timeIndex));
    }
    return draft.execute();
  }

  /** The tables of a logger often have equal headings, but a saved mapping suits only one. */
  private static void checkInterval(
      Table table, int timeIndex, @Nullable TableRow processing, ColumnMapping mapping) {
    List<Integer> mapped =
        mapping.targets().stream()
            .filter(one ->
                processing != null
                    && LoggerColumns.isAggregate(
                        processing.cell(References.find(table, one.reference()))))
            .map(one -> one.column().intervalSeconds())
            .toList();
    int seconds = table.context().options().hints().settings().intervalSeconds();
    table.context().sink().applied(ReadOption.INTERVAL);
    if (seconds == 0) {
      var time = new TimeField(table, TimeField.Known.NOTHING, timeIndex);
      time.orUtc();
      seconds =
          TableInterval.seconds(
              item(table, TABLE),
              time.formatQuestion().isEmpty() ? time.sampledClockTimes() : new long[0]);
    }
    if (seconds > 0 && !mapped.isEmpty() && !mapped.contains(seconds)) {
      throw new FormatException(PutCode.INTERVALS_DIFFER.of(seconds, mapped.get(0)));
    }
  }

  /** The sampled times, which need no zone; none while their pattern is open. */
  private static long[] clockTimes(Table table, int index, MappingDraft draft) {
    var time = new TimeField(table, TimeField.Known.NOTHING, index);
    TableSettings given = table.context().settings();
    if (time.needsZone()) {
      draft.ask(
          Question.of(
              ReadOption.ZONE,
              "the table uses its logger's clock, which often ignores daylight saving time"));
      draft.openToOption(
          "a TOA5 table uses its logger's clock and does not state the time zone: pass --zone=-07:00 or --zone=UTC",
          "The offset of the logger's clock.",
          "zone : ?");
      time.orUtc();
    } else if (given.zone() != null) {
      draft.option("zone : " + given.zone());
    }
    if (!given.timeFormat().isEmpty()) {
      draft.option("timeFormat : " + given.timeFormat());
    }
    if (time.formatQuestion().isEmpty()) {
      return time.sampledClockTimes();
    }
    time.questions().forEach(draft::ask);
    draft.openToOption(time.formatQuestion(), "The pattern of the times.", "timeFormat : ?");
    return new long[0];
  }

  private static boolean isHeaderRow(@Nullable TableRow row, int timeIndex) {
    return row != null
        && !CellKinds.isValue(row.cell(timeIndex))
        && !row.firstCell().equalsIgnoreCase("TOA5");
  }

  private static String item(Table table, int position) {
    List<String> logger = logger(table);
    return position < logger.size() ? logger.get(position) : "";
  }

  /**
   * The sender's station, or else the logger's; empty for none. A logger that still has its default
   * name gets its serial number too, as in {@code CR1000_1002}.
   */
  private static String station(Table table) {
    if (!table.context().settings().station().isEmpty()) {
      return table.context().settings().station();
    }
    String name = item(table, STATION);
    if (name.isEmpty()) {
      return "";
    }
    boolean isDefault =
        DEFAULT_NAME.matcher(name).matches() || name.equalsIgnoreCase(item(table, MODEL));
    String id =
        isDefault && !item(table, SERIAL).isEmpty() ? name + "_" + item(table, SERIAL) : name;
    if (isDefault) {
      table.warn(PutCode.LOGGER_HAS_DEFAULT_NAME.of(name, id));
    }
    int column = table.indexOfKey(KeyHeadings.STATION);
    if (column >= 0) {
      table.values(column).stream()
          .filter(value ->
              !value.isEmpty() && !CellKinds.isNumber(value) && !value.equalsIgnoreCase(name))
          .findFirst()
          .ifPresent(
              value -> table.warn(PutCode.STATION_IS_LOGGER.of(id, table.name(column), value)));
    }
    return id;
  }
}
