package org.mesohub.format.table.layout.providers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.LoneHeading;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.format.table.layout.plain.PlainTables;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.Column;

/** The archive table of weewx, in which each row states its unit system and its interval. */
@Internal
public final class WeewxLayout implements TableLayout {
  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(1, table -> table.hasAll("usUnits", "dateTime", "interval"));
  }

  @Override
  public TableSection open(Table table) {
    int station = table.indexOfKey(KeyHeadings.STATION);
    if (station < 0 && table.context().settings().station().isEmpty()) {
      throw ArchiveStations.noStation(SenderNames.WEEWX, "names no station");
    }
    int[] stations = station < 0 ? new int[0] : new int[] {station};
    int time = table.indexOf("dateTime");
    return new TablePlan(
            SenderNames.WEEWX, table, new TimeField(table, TimeField.Known.NOTHING, time))
        .rows(
            KeyField.station(table.context(), stations), List.of(new Values(table, station, time)))
        .open();
  }

  @Override
  public TableSection open(Table table, ColumnMapping corrections) {
    table.warn(
        "with a mapping, weewx's usUnits and interval are not applied; omit it to apply them");
    return PlainTables.open(table, corrections);
  }

  /** Adds a column at its first value, because most columns of the schema are always NULL. */
  private static final class Values implements FieldReader {
    private record Source(int index, Column column, boolean isKnown) {}

    private final Table table;
    private final int unitsIndex;
    private final int intervalIndex;
    private final int[] indexes;
    private final Map<Integer, List<Source>> bySystem = new HashMap<>();
    private final Map<Source, FieldReader> fields = new LinkedHashMap<>();

    Values(Table table, int station, int time) {
      this.table = table;
      this.unitsIndex = table.indexOf("usUnits");
      this.intervalIndex = table.indexOf("interval");
      List<Integer> keys = List.of(station, time, unitsIndex, intervalIndex);
      this.indexes =
          IntStream.range(0, table.width())
              .filter(i -> !keys.contains(i) && !table.name(i).isEmpty())
              .toArray();
    }

    @Override
    public void read(TableRow row, CellWriter out) {
      int system = WeewxColumns.system(row.cell(unitsIndex));
      if (system < 0) {
        out.reject("usUnits is not 1, 16 or 17, so the units are unknown; correct the row");
        return;
      }
      String minutes = row.cell(intervalIndex);
      for (Source source : bySystem.computeIfAbsent(system, this::sources)) {
        if (!row.fields().isEmpty(source.index) && !isNull(row.cell(source.index))) {
          var timed =
              new Source(source.index, WeewxColumns.over(source.column, minutes), source.isKnown);
          fields.computeIfAbsent(timed, this::field).read(row, out);
        }
      }
    }

    private static boolean isNull(String cell) {
      return cell.equals("NULL") || cell.equals("\\N") || cell.equals("None");
    }

    private List<Source> sources(int system) {
      var sensors = new SensorNumbers();
      List<Source> sources = new ArrayList<>();
      for (int index : indexes) {
        Column known = WeewxColumns.column(table.name(index), system);
        Column column = known == null ? LoneHeading.of(table.name(index)).own() : known;
        sources.add(new Source(index, sensors.distinct(column), known != null));
      }
      return sources;
    }

    private FieldReader field(Source source) {
      int index = source.index;
      return source.isKnown
          ? NumberField.of(table, index, source.column)
          : Fields.inferred(
              table,
              index,
              kind -> Fields.of(table, index, ColumnGuess.ofKind(source.column, kind)));
    }

    @Override
    public void finish() {
      fields.values().forEach(FieldReader::finish);
    }
  }
}
