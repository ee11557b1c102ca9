package org.mesohub.format.binary.workbook;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mesohub.format.binary.workbook.Book.Cell;
import org.mesohub.format.binary.workbook.Book.Style;
import org.mesohub.format.binary.workbook.Book.Type;
import org.mesohub.format.read.LongValues;

/** The rows of a sheet of an .xlsx file (ECMA-376, 18.3.1). The text of formulas is skipped. */
final class SheetRows implements Book.Rows {
  private static final int ROWS_MAX = 1 << 20;
  private static final int COLUMNS_MAX = 1 << 14;
  private static final int LETTERS = 26;

  private final BookParts book;
  private final XmlPart xml;
  private final List<Cell> cells = new ArrayList<>();

  /** By column, the last row of its latest array formula, whose other cells have no mark. */
  private int[] arrayEnds = new int[0];

  private int number;
  private int column;
  private int rowChars;
  private boolean inData;
  private boolean ended;

  SheetRows(BookParts book, XmlPart xml) {
    this.book = book;
    this.xml = xml;
  }

  @Override
  public boolean next() {
    return !ended && Workbook.DECODING.call(this::advance);
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public List<Cell> cells() {
    return cells;
  }

  @Override
  public void close() {
    xml.close();
  }

  private boolean advance() throws IOException {
    while (xml.nextIn(XmlPart.ROOT)) {
      if (xml.depth() == XmlPart.ROOT + 1) {
        inData = xml.name().equals("sheetData");
      } else if (inData && xml.name().equals("row")) {
        readRow();
        return true;
      }
    }
    if (!xml.name().endsWith("sheet")) {
      throw xml.invalid("it is not a sheet");
    }
    ended = true;
    xml.verify();
    return false;
  }

  private void readRow() throws IOException {
    String stated = xml.attribute("r");
    int row = stated.isEmpty() ? 0 : Integer.parseInt(stated);
    if (row > ROWS_MAX) {
      throw xml.invalid("it has a row " + row);
    }
    number = Math.max(number + 1, row);
    cells.clear();
    column = -1;
    rowChars = 0;
    for (int depth = xml.depth(); xml.nextIn(depth); ) {
      if (xml.name().equals("c")) {
        readCell();
      }
    }
  }

  private void readCell() throws IOException {
    String reference = xml.attribute("r");
    column = reference.isEmpty() ? column + 1 : column(xml, reference);
    if (column >= COLUMNS_MAX || cells.size() == COLUMNS_MAX) {
      throw xml.invalid("row %d has more than %d columns".formatted(number, COLUMNS_MAX));
    }
    String stored = xml.attribute("t");
    String styleIndex = xml.attribute("s");
    String value = "";
    boolean formula = false;
    for (int depth = xml.depth(); xml.nextIn(depth); ) {
      switch (xml.name()) {
        case "v" -> value = value(stored, xml.text());
        case "is" -> value = CellTexts.richText(xml);
        case "f" -> {
          formula = true;
          if (xml.attribute("t").equals("array")) {
            markArray(xml.attribute("ref"));
          }
        }
        default -> {}
      }
    }
    if (!formula && value.isEmpty()) {
      return;
    }
    rowChars += value.length();
    if (rowChars > XmlPart.TOKEN_BYTES_MAX) {
      throw XmlPart.tooLong();
    }
    formula |= column < arrayEnds.length && number <= arrayEnds[column];
    Style style = styleIndex.isEmpty() ? Style.PLAIN : book.style(Integer.parseInt(styleIndex));
    cells.add(new Cell(column, type(stored), value, style, formula));
  }

  private String value(String type, String text) {
    if (type.equals("s") && !text.isEmpty()) {
      return book.string(Integer.parseInt(text));
    }
    return type.equals("str") ? CellTexts.unescape(text) : LongValues.truncate(text);
  }

  private Type type(String stored) throws IOException {
    return switch (stored) {
      case "", "n" -> Type.NUMBER;
      case "s", "inlineStr" -> Type.TEXT;
      case "str" -> Type.RESULT;
      case "b" -> Type.BOOLEAN;
      case "e" -> Type.ERROR;
      case "d" -> throw XmlPart.unsupported("stores dates in the ISO 8601 variant");
      default -> throw xml.invalid("a cell has the type " + stored);
    };
  }

  private void markArray(String range) throws IOException {
    int colon = range.indexOf(':');
    if (colon < 0) {
      return;
    }
    String last = range.substring(colon + 1).replace("$", "");
    int end = Math.max(column, column(xml, last)) + 1;
    if (arrayEnds.length == 0) {
      arrayEnds = new int[COLUMNS_MAX];
    }
    Arrays.fill(arrayEnds, column, end, Integer.parseInt(last.replaceFirst("^[A-Z]++", "")));
  }

  /** The column of a reference such as {@code AB12}, counted from 0. */
  static int column(XmlPart xml, String reference) throws IOException {
    int value = 0;
    for (int i = 0; i < reference.length() && value <= COLUMNS_MAX; i++) {
      char c = reference.charAt(i);
      if (c >= '0' && c <= '9' && i > 0) {
        return value - 1;
      }
      if (c < 'A' || c > 'Z') {
        break;
      }
      value = value * LETTERS + (c - 'A' + 1);
    }
    throw xml.invalid("it has an invalid cell reference");
  }
}
