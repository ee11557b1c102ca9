package org.mesohub.http.wire.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.observation.ValueKind;
import org.mesohub.weather.statistics.SeriesResults;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;

/** Statistics as a table, with the same columns in every format and on the command line. */
public final class StatisticsTable {
  private static final int COVERAGE = -1;

  private final List<Field> fields = new ArrayList<>();

  /** A column of statistics. */
  public record Heading(String name, boolean isTime) {
    public static Heading of(Statistic statistic) {
      return new Heading(statistic.name(), statistic.measure().isTime());
    }
  }

  private record Field(TableColumn column, Function<Page, Cells> cells) {}

  /** Some rows, whose columns are joined from those of their series. */
  private record Page(List<SeriesResults> parts, int size) {
    /** A text that all rows of a series share. */
    Cells texts(Function<SeriesResults, String> text) {
      var all = new String[size];
      int at = 0;
      for (SeriesResults part : parts) {
        Arrays.fill(all, at, at + part.size(), text.apply(part));
        at += part.size();
      }
      return Cells.texts(size, row -> all[row]);
    }

    /** The label of each period, or else its basis. */
    Cells periodTexts(boolean isLabel) {
      var all = new String[size];
      int at = 0;
      for (SeriesResults part : parts) {
        for (int row = part.from(); row < part.to(); row++) {
          all[at++] = isLabel ? part.periods().label(row) : part.periods().basis(row);
        }
      }
      return Cells.texts(size, row -> all[row]);
    }

    /** The values of a statistic, or with {@link #COVERAGE} the coverages. */
    double[] values(int statistic) {
      var all = new double[size];
      int at = 0;
      for (SeriesResults part : parts) {
        if (statistic == COVERAGE) {
          part.periods().copyCoverages(part.from(), part.to(), all, at);
        } else {
          part.periods().copyValues(statistic, part.from(), part.to(), all, at);
        }
        at += part.size();
      }
      return all;
    }

    /** The values of a statistic that is a time. */
    long[] times(int statistic) {
      double[] values = values(statistic);
      var micros = new long[size];
      for (int row = 0; row < size; row++) {
        micros[row] = Double.isNaN(values[row]) ? Cells.Times.MISSING : (long) values[row];
      }
      return micros;
    }

    /** The start of each period, or else its end. */
    long[] bounds(boolean isStart) {
      var micros = new long[size];
      int at = 0;
      for (SeriesResults part : parts) {
        for (int row = part.from(); row < part.to(); row++) {
          micros[at++] = isStart ? part.periods().from(row) : part.periods().to(row);
        }
      }
      return micros;
    }
  }

  private StatisticsTable() {
    text("network", rows -> rows.station().network());
    text("station", rows -> rows.station().station());
    add("period", ValueKind.TEXT, page -> page.periodTexts(true));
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
            page -> {
              double[] dates = page.values(at);
              return Cells.texts(page.size, row -> index.dateText(dates[row]));
            });
      }
    }
    table.addTrailing();
    return table;
  }

  public StatisticsTable(List<Heading> statistics) {
    this();
    text("variable", SeriesResults::variable);
    text("unit", SeriesResults::unit);
    for (int i = 0; i < statistics.size(); i++) {
      int at = i;
      if (statistics.get(i).isTime) {
        time(statistics.get(i).name, page -> page.times(at));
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
    number("coverage", COVERAGE);
    add("basis", ValueKind.TEXT, page -> page.periodTexts(false));
    time("start", page -> page.bounds(true));
    time("end", page -> page.bounds(false));
    text("zone", SeriesResults::zone);
  }

  public List<TableColumn> columns() {
    return fields.stream().map(Field::column).toList();
  }

  public Rows rows(List<StatisticsRow> rows) {
    var all = new Page(SeriesResults.of(rows), rows.size());
    return new Rows(rows.size(), fields.stream().map(field -> field.cells.apply(all)).toList());
  }

  private void add(String name, ValueKind kind, Function<Page, Cells> cells) {
    fields.add(new Field(TypedTable.column(name, kind), cells));
  }

  private void text(String name, Function<SeriesResults, String> text) {
    add(name, ValueKind.TEXT, page -> page.texts(text));
  }

  private void number(String name, int at) {
    add(
        name,
        ValueKind.DECIMAL,
        page -> {
          double[] values = page.values(at);
          return Cells.numbers(page.size, row -> values[row]);
        });
  }

  private void time(String name, Function<Page, long[]> micros) {
    fields.add(
        new Field(
            new TableColumn(name, TableColumn.Source.TIME, null, "UTC"),
            page -> new Cells.Times(micros.apply(page))));
  }
}
