package org.mesohub.web.statistics;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.statistics.index.IndexColumn;
import org.mesohub.web.table.Cells;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;

/** Statistics as a table, with the same columns in every format and on the command line. */
public final class StatisticsTable {
  private final List<Field> fields = new ArrayList<>();

  /** A column of statistics. */
  public record Heading(String name, boolean isTime) {
    public static Heading of(Statistic statistic) {
      return new Heading(statistic.name(), statistic.measure().isTime());
    }
  }

  private record Field(TableColumn column, Function<List<StatisticsRow>, Cells> cells) {}

  private StatisticsTable() {
    text("network", row -> row.station().network());
    text("station", row -> row.station().station());
    text("period", StatisticsRow::period);
  }

  /** The table of the indices if there are any, else of the statistics. */
  @Internal(shared = true)
  public static StatisticsTable of(List<Statistic> statistics, List<IndexColumn> indices) {
    return indices.isEmpty()
        ? new StatisticsTable(statistics.stream().map(Heading::of).toList())
        : ofIndices(indices);
  }

  /** The table of indices, which has a column for each. */
  @Internal(shared = true)
  public static StatisticsTable ofIndices(List<IndexColumn> indices) {
    var table = new StatisticsTable();
    for (int i = 0; i < indices.size(); i++) {
      int at = i;
      IndexColumn index = indices.get(i);
      if (index.kind() == IndexColumn.Kind.NUMBER) {
        table.number(index.name(), row -> row.values()[at]);
      } else {
        table.text(index.name(), row -> index.dateText(row.values()[at]));
      }
    }
    table.addTrailing();
    return table;
  }

  public StatisticsTable(List<Heading> statistics) {
    this();
    text("variable", StatisticsRow::variable);
    text("unit", StatisticsRow::unit);
    for (int i = 0; i < statistics.size(); i++) {
      int at = i;
      if (statistics.get(i).isTime) {
        time(
            statistics.get(i).name,
            row -> Double.isNaN(row.values()[at]) ? Cells.Times.MISSING : (long) row.values()[at]);
      } else if (!Statistic.isExplanation(statistics.get(i).name)) {
        number(statistics.get(i).name, row -> row.values()[at]);
      }
    }
    addTrailing();
    // Columns that come unasked are last, where they move no other.
    for (int i = 0; i < statistics.size(); i++) {
      int at = i;
      if (Statistic.isExplanation(statistics.get(i).name)) {
        number(statistics.get(i).name, row -> row.values()[at]);
      }
    }
  }

  private void addTrailing() {
    number("coverage", StatisticsRow::coverage);
    text("basis", StatisticsRow::basis);
    time("start", row -> row.range().fromMicros());
    time("end", row -> row.range().toMicros());
    text("zone", StatisticsRow::zone);
  }

  public List<TableColumn> columns() {
    return fields.stream().map(Field::column).toList();
  }

  public Rows rows(List<StatisticsRow> rows) {
    return new Rows(rows.size(), fields.stream().map(field -> field.cells.apply(rows)).toList());
  }

  private static TableColumn column(String name, ValueKind kind) {
    return new TableColumn(
        name, TableColumn.Source.VALUE, new Column(name, "", 0, 0, "", kind), "");
  }

  private void text(String name, Function<StatisticsRow, String> value) {
    fields.add(
        new Field(
            column(name, ValueKind.TEXT),
            rows -> Cells.texts(rows.size(), row -> value.apply(rows.get(row)))));
  }

  private void number(String name, ToDoubleFunction<StatisticsRow> value) {
    fields.add(
        new Field(
            column(name, ValueKind.DECIMAL),
            rows -> Cells.numbers(rows.size(), row -> value.applyAsDouble(rows.get(row)))));
  }

  private void time(String name, ToLongFunction<StatisticsRow> value) {
    fields.add(
        new Field(
            new TableColumn(name, TableColumn.Source.TIME, null, "UTC"),
            rows -> new Cells.Times(rows.stream().mapToLong(value).toArray())));
  }
}
