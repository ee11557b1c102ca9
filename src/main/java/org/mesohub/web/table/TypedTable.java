package org.mesohub.web.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.table.OutputFormat.Trait;

/** Builds the columns and cells that a {@link TableWriter} takes. */
@Internal(shared = true)
public final class TypedTable {
  private static final int DIGITS_MAX = 18;

  private final RowStyle style;

  /** Only text can show an offset. Parquet holds instants, which its readers show in any zone. */
  private final boolean timesAsText;

  public TypedTable(OutputFormat format, RowStyle style) {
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
            exact.setScale(Math.max(0, Math.min(DIGITS_MAX, exact.scale())), RoundingMode.HALF_UP);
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
}
