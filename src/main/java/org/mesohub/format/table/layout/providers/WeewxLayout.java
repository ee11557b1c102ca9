package org.mesohub.format.table.layout.providers;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.table.CellWriter;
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
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.mapped.VariedField;
import org.mesohub.format.table.layout.plain.PlainTables;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.text.CsvFields;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** The archive table of weewx, in which each row states its unit system and its interval. */
@Internal
public final class WeewxLayout implements TableLayout {
  /** The settings that can be combined with usUnits. */
  private static final Pattern SETTING =
      Pattern.compile("columns|units|station|network|zone|missing|separator|decimal|encoding");

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(WeewxColumns::isArchive);
  }

  @Override
  public TableSection open(Table table) {
    return open(table, ColumnMapping.parse(""));
  }

  @Override
  public TableSection open(Table table, ColumnMapping given) {
    var corrections = new MappingOverrides(table, given, SenderNames.WEEWX, "");
    if (!corrections.mapping.roles().isEmpty()
        || !corrections.mapping.written().stream()
            .allMatch(line -> line.assigns() || SETTING.matcher(line.key()).matches())) {
      table.warn(
          "weewx's usUnits and interval are not applied, because the mapping does more than name or ignore variables; remove its other lines to apply them");
      return PlainTables.open(table, given);
    }
    corrections.requireColumns();
    corrections.mapping.warnings().forEach(table::warn);
    int[] station = corrections.role(Role.STATION, table.indexOfKey(KeyHeadings.STATION));
    if (station.length == 0 && table.context().settings().station().isEmpty()) {
      throw ArchiveStations.noStation(SenderNames.WEEWX, "names no station");
    }
    int[] network = corrections.role(Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK));
    List<Integer> keys =
        IntStream.concat(IntStream.of(station), IntStream.of(network)).boxed().toList();
    var time = new TimeField(table, TimeField.Known.NOTHING, table.indexOf("dateTime"));
    return new TablePlan(SenderNames.WEEWX, table, time)
        .network(KeyField.network(table.context(), network))
        .rows(
            KeyField.station(table.context(), station),
            List.of(new Values(table, corrections, keys)))
        .open();
  }

  /** Adds a column at its first value, because most columns of the schema are always NULL. */
  private static final class Values implements FieldReader {
    private static final List<String> NULLS = List.of("NULL", "\\N", "None");

    private record Source(int index, Column column) {}

    private final Table table;
    private final MappingOverrides corrections;
    private final int unitsIndex;
    private final int intervalIndex;
    private final int[] indexes;
    private final Map<Source, FieldReader> fields = new LinkedHashMap<>();
    private final Map<Integer, Column[]> bySystem = new HashMap<>();

    /** By position, the fields for the last row's unit system and interval. */
    private final @Nullable FieldReader[] current;

    private String units = "";
    private String minutes = "";
    private int system = -1;

    Values(Table table, MappingOverrides corrections, List<Integer> keys) {
      this.table = table;
      this.corrections = corrections;
      this.unitsIndex = table.indexOf("usUnits");
      this.intervalIndex = table.indexOf("interval");
      this.current = new FieldReader[table.width()];
      List<Integer> bookkeeping = List.of(table.indexOf("dateTime"), unitsIndex, intervalIndex);
      this.indexes =
          IntStream.range(0, table.width())
              .filter(
                  i -> !keys.contains(i) && !table.name(i).isEmpty() && !corrections.isIgnored(i))
              .filter(i -> !bookkeeping.contains(i) || corrections.target(i) != null)
              .toArray();
    }

    @Override
    public void read(TableRow row, CellWriter out) {
      if (!row.cell(unitsIndex).equals(units) || !row.cell(intervalIndex).equals(minutes)) {
        units = row.cell(unitsIndex);
        minutes = row.cell(intervalIndex);
        system = WeewxColumns.system(units);
        Arrays.fill(current, null);
      }
      if (system < 0) {
        out.reject("usUnits is not 1, 16 or 17, so the units are unknown; correct the row");
        return;
      }
      for (int index : indexes) {
        if (!isNull(row, index)) {
          FieldReader field = current[index];
          if (field == null) {
            field = field(index);
            current[index] = field;
          }
          field.read(row, out);
        }
      }
    }

    private static boolean isNull(TableRow row, int index) {
      CsvFields cells = row.fields();
      return cells.isEmpty(index)
          || (cells.bytes()[cells.start(index)] > '9' && NULLS.contains(row.cell(index)));
    }

    private FieldReader field(int index) {
      Column column = bySystem.computeIfAbsent(system, absent -> columns())[index];
      boolean isStated = column.intervalSeconds() > 0 || isMapped(index);
      return fields.computeIfAbsent(
          new Source(index, isStated ? column : WeewxColumns.over(column, minutes)),
          this::newField);
    }

    private boolean isMapped(int index) {
      return corrections.target(index) != null && !corrections.isAnswered(index);
    }

    /** By position, the columns in the current unit system. */
    private Column[] columns() {
      var sensors = new SensorNumbers();
      corrections.mapping.values().values().forEach(sensors::distinct);
      var columns = new Column[table.width()];
      for (int index : indexes) {
        String name = table.name(index);
        Column known = WeewxColumns.column(name, system);
        Column target = corrections.target(index);
        if (target == null) {
          columns[index] = sensors.distinct(detected(name, known));
        } else {
          columns[index] =
              corrections.isAnswered(index) ? WeewxColumns.answered(target, known) : target;
          WeewxColumns.checkUnit(name, columns[index], null, known, table.context().sink());
        }
      }
      return columns;
    }

    private Column detected(String name, @Nullable Column known) {
      Column named = ColumnGuess.ofName(name).column();
      Column plain =
          named.unit().equals(HeadingVocabulary.UNKNOWN_UNIT) ? ColumnGuess.own(name) : named;
      if (known == null) {
        return plain;
      }
      Column inArchive =
          SenderNames.column("weewx-archive", name)
              .map(one -> one.withUnit(known.unit()))
              .orElse(known);
      Column former =
          !inArchive.equals(known) && corrections.proposals.isStored(known) ? known : plain;
      return corrections.proposals.orRunning(name, inArchive, former);
    }

    private FieldReader newField(Source source) {
      int index = source.index;
      Column column = source.column;
      FieldReader usual =
          column.unit().isEmpty() && column.kind() == ValueKind.DECIMAL
              ? Fields.inferred(
                  table, index, kind -> Fields.of(table, index, ColumnGuess.ofKind(column, kind)))
              : Fields.of(table, index, column);
      return isMapped(index) ? usual : VariedField.of(table, index, column, usual);
    }

    @Override
    public void finish() {
      fields.values().forEach(FieldReader::finish);
    }
  }
}
