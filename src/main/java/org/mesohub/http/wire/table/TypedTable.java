package org.mesohub.http.wire.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.InvalidQueryException;

/** Builds the columns and cells that a {@link TableWriter} takes. */
public final class TypedTable {
  private static final int DIGITS_MAX = 18;

  private final OutputFormat format;
  private final RowStyle style;

  /** Only text can show an offset. Parquet holds instants, which its readers show in any zone. */
  private final boolean timesAsText;

  public TypedTable(OutputFormat format, RowStyle style) {
    this.format = format;
    this.style = style;
    this.timesAsText = !style.isUtc() && !format.has(Trait.SCHEMA);
  }

  public static TableColumn column(String name, ValueKind kind) {
    return new TableColumn(
        name, TableColumn.Source.VALUE, new Column(name, "", 0, 0, "", kind), "");
  }

  public TableColumn timeColumn(String name) {
    return timesAsText
        ? column(name, ValueKind.TEXT)
        : new TableColumn(name, TableColumn.Source.TIME, null, "UTC");
  }

  public Cells times(int rows, long[] micros) {
    return timesAsText
        ? texts(rows, row -> micros[row] == Cells.Times.MISSING ? "" : style.time(micros[row]))
        : new Cells.Times(micros);
  }

  public static Cells texts(int rows, IntFunction<String> text) {
    return new Cells.Texts(
        IntStream.range(0, rows).toArray(),
        IntStream.range(0, rows).mapToObj(text).toArray(String[]::new));
  }

  /**
   * @param spelling of each row's number; null where there is none
   */
  public static Cells numbers(int rows, IntFunction<@Nullable String> spelling) {
    var states = new byte[rows];
    var unscaled = new long[rows];
    Arrays.fill(states, CellState.ABSENT);
    for (int row = 0; row < rows; row++) {
      String text = spelling.apply(row);
      if (text != null) {
        var exact = new BigDecimal(text);
        BigDecimal value =
            exact.setScale(Math.clamp(exact.scale(), 0, DIGITS_MAX), RoundingMode.HALF_UP);
        if (value.precision() > DIGITS_MAX) {
          throw new InvalidQueryException(
              "the value %s has more than %d digits; use --format csv".formatted(text, DIGITS_MAX));
        }
        states[row] = (byte) value.scale();
        unscaled[row] = value.unscaledValue().longValue();
      }
    }
    return new Cells.Numbers(states, unscaled);
  }

  /**
   * Writes a whole table of spelled cells, of which empty ones are missing.
   *
   * @param heading the columns, as in {@code id,rows:number,first:time}
   */
  public ByteBuilder write(
      String heading, List<String[]> rows, FormulaGuard guard, Map<String, String> attributes) {
    var columns = new ArrayList<TableColumn>();
    var cells = new ArrayList<Cells>();
    for (String column : heading.split(",", -1)) {
      String name = column.split(":", -1)[0];
      List<String> texts = rows.stream().map(row -> row[cells.size()]).toList();
      if (column.endsWith(":time")) {
        columns.add(timeColumn(name));
        cells.add(times(rows.size(), texts.stream().mapToLong(TypedTable::micros).toArray()));
      } else if (column.endsWith(":number")) {
        columns.add(column(name, ValueKind.DECIMAL));
        cells.add(numbers(rows.size(), row -> texts.get(row).isEmpty() ? null : texts.get(row)));
      } else {
        columns.add(column(name, ValueKind.TEXT));
        cells.add(texts(rows.size(), texts::get));
      }
    }
    TableWriter writer = format.writer(columns, guard);
    var out = new ByteBuilder(1 << 12);
    writer.head(out);
    if (!rows.isEmpty()) {
      writer.rows(new Rows(rows.size(), cells), out);
    }
    writer.tail(out, attributes);
    return out;
  }

  private static long micros(String time) {
    if (time.isEmpty()) {
      return Cells.Times.MISSING;
    }
    Instant instant = Instant.parse(time);
    return instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
  }
}
