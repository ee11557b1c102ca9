package org.mesohub.http.wire.table;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.CsvText;

/** Values separated by commas or tabs, with units in a line of their own, in brackets, or not. */
public final class SeparatedWriter implements TableWriter {
  private final List<TableColumn> columns;
  private final char separator;
  private final Heading heading;
  private final Function<String, byte[]> encoder;
  private @Nullable NumberTexts numbers;
  private boolean writesNaN = true;

  /** What stands above the rows. */
  public enum Heading {
    NONE,
    /** {@code air_temperature (degree_C)}. */
    UNITS_IN_BRACKETS,
    /** A line of names, and one of units. */
    TWO_LINES,
    NAMES
  }

  /**
   * @param escape applied to every text, headings included, before it is quoted
   */
  public SeparatedWriter(
      List<TableColumn> columns, char separator, Heading heading, UnaryOperator<String> escape) {
    this.encoder = text -> CsvText.field(escape.apply(text));
    this.columns = columns;
    this.separator = separator;
    this.heading = heading;
  }

  /** Leaves missing numbers empty, as lists of observations do. */
  public SeparatedWriter withoutNaN() {
    writesNaN = false;
    return this;
  }

  @Override
  public String mediaType() {
    return (separator == ',' ? "text/csv" : "text/tab-separated-values") + ";charset=UTF-8";
  }

  @Override
  public void head(ByteBuilder out) {
    if (heading == Heading.NONE) {
      return;
    }
    for (int i = 0; i < columns.size(); i++) {
      TableColumn column = columns.get(i);
      String units = units(column);
      boolean brackets = heading == Heading.UNITS_IN_BRACKETS && !units.isEmpty();
      out.append(encoder.apply(brackets ? column.name() + " (" + units + ")" : column.name()));
      out.append(end(i));
    }
    if (heading == Heading.TWO_LINES) {
      for (int i = 0; i < columns.size(); i++) {
        out.append(encoder.apply(units(columns.get(i))));
        out.append(end(i));
      }
    }
  }

  static String units(TableColumn column) {
    return column.type() == TableColumn.Type.TIME ? "UTC" : column.units();
  }

  private char end(int column) {
    return column == columns.size() - 1 ? '\n' : separator;
  }

  /** Numbers and times go straight into the array, as most cells are such. */
  @Override
  public void rows(Rows rows, ByteBuilder out) {
    Cells[] cells = rows.cells().toArray(Cells[]::new);
    int roomForAll = cells.length * (CellText.BYTES_MAX + 1);
    if (numbers == null && rows.count() >= NumberTexts.ROWS_MIN) {
      numbers = new NumberTexts();
    }
    NumberTexts remembered = numbers;
    for (int row = 0; row < rows.count(); row++) {
      byte[] to = out.reserve(roomForAll);
      int at = out.size();
      for (Cells column : cells) {
        if (column instanceof Cells.Texts texts) {
          if (texts.has(row)) {
            byte[] text = texts.encoded(row, encoder);
            if (text.length > CellText.BYTES_MAX) {
              out.advance(at);
              to = out.reserve(text.length + roomForAll);
            }
            System.arraycopy(text, 0, to, at, text.length);
            at += text.length;
          }
        } else if (remembered != null
            && column instanceof Cells.Numbers number
            && number.has(row)) {
          at = remembered.write(number.unscaled()[row], number.states()[row], to, at);
        } else if (writesNaN || !(column instanceof Cells.Numbers empty) || empty.has(row)) {
          at = CellText.write(column, row, to, at);
        }
        to[at++] = (byte) separator;
      }
      to[at - 1] = '\n';
      out.advance(at);
    }
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {}
}
