package org.mesohub.http.wire.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.observation.ValueKind;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;

/** Statistics as a table, with the same columns in every format and on the command line. */
public final class StatisticsTable {
  private final List<Field> fields = new ArrayList<>();

  /** A column of statistics. */
  public record Heading(String name, boolean isTime) {
    public static Heading of(Statistic statistic) {
      return new Heading(statistic.name(), statistic.measure().isTime());
    }
  }

  private record Field(TableColumn column, Function<StatisticsRow[], Cells> cells) {}

  /**
   * The text columns. A switch is inlined into the loop over the rows, unlike a function for each.
   */
  private enum Text {
    NETWORK,
    STATION,
    PERIOD,
    VARIABLE,
    UNIT,
    BASIS,
    ZONE;

    String of(StatisticsRow row) {
      return switch (this) {
        case NETWORK -> row.station().network();
        case STATION -> row.station().station();
        case PERIOD -> row.period();
        case VARIABLE -> row.variable();
        case UNIT -> row.unit();
        case BASIS -> row.basis();
        case ZONE -> row.zone();
      };
    }
  }

  private StatisticsTable() {
    text("network", Text.NETWORK);
    text("station", Text.STATION);
    text("period", Text.PERIOD);
  }

  /** The table of the indices if there are any, else of the statistics. */
  public static StatisticsTable of(List<Statistic> statistics, List<IndexColumn> indices) {
    return indices.isEmpty()
        ? new StatisticsTable(statistics.stream().map(Heading::of).toList())
        : ofIndices(indices);
  }

  /** The table of indices, which has a column for each. */
  public static StatisticsTable ofIndices(List<IndexColumn> indices) {
    var table = new StatisticsTable();
    for (int i = 0; i < indices.size(); i++) {
      int at = i;
      IndexColumn index = indices.get(i);
      if (index.kind() == IndexColumn.Kind.NUMBER) {
        table.number(index.name(), at);
      } else {
        table.add(
            index.name(),
            ValueKind.TEXT,
            rows -> Cells.texts(rows.length, row -> index.dateText(rows[row].values()[at])));
      }
    }
    table.addTrailing();
    return table;
  }

  public StatisticsTable(List<Heading> statistics) {
    this();
    text("variable", Text.VARIABLE);
    text("unit", Text.UNIT);
    for (int i = 0; i < statistics.size(); i++) {
      int at = i;
      if (statistics.get(i).isTime) {
        time(
            statistics.get(i).name,
            row -> Double.isNaN(row.values()[at]) ? Cells.Times.MISSING : (long) row.values()[at]);
      } else if (!Statistic.isExplanation(statistics.get(i).name)) {
        number(statistics.get(i).name, at);
      }
    }
    addTrailing();
    // Columns that come unasked are last, where they move no other.
    for (int i = 0; i < statistics.size(); i++) {
      int at = i;
      if (Statistic.isExplanation(statistics.get(i).name)) {
        number(statistics.get(i).name, at);
      }
    }
  }

  private void addTrailing() {
    add(
        "coverage",
        ValueKind.DECIMAL,
        rows -> Cells.numbers(rows.length, row -> rows[row].coverage()));
    text("basis", Text.BASIS);
    time("start", row -> row.range().fromMicros());
    time("end", row -> row.range().toMicros());
    text("zone", Text.ZONE);
  }

  public List<TableColumn> columns() {
    return fields.stream().map(Field::column).toList();
  }

  public Rows rows(List<StatisticsRow> rows) {
    StatisticsRow[] all = rows.toArray(StatisticsRow[]::new);
    return new Rows(rows.size(), fields.stream().map(field -> field.cells.apply(all)).toList());
  }

  private void add(String name, ValueKind kind, Function<StatisticsRow[], Cells> cells) {
    fields.add(new Field(TypedTable.column(name, kind), cells));
  }

  private void text(String name, Text text) {
    add(name, ValueKind.TEXT, rows -> Cells.texts(rows.length, row -> text.of(rows[row])));
  }

  private void number(String name, int at) {
    add(name, ValueKind.DECIMAL, rows -> Cells.numbers(rows.length, row -> rows[row].values()[at]));
  }

  private void time(String name, ToLongFunction<StatisticsRow> value) {
    fields.add(
        new Field(
            new TableColumn(name, TableColumn.Source.TIME, null, "UTC"),
            rows -> {
              var micros = new long[rows.length];
              for (int row = 0; row < rows.length; row++) {
                micros[row] = value.applyAsLong(rows[row]);
              }
              return new Cells.Times(micros);
            }));
  }
}
