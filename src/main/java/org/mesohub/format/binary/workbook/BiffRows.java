package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.format.binary.workbook.Book.Cell;
import org.mesohub.format.binary.workbook.Book.Style;
import org.mesohub.format.binary.workbook.Book.Type;

/** The rows of a sheet of an .xls workbook. Of two records for a cell, the later prevails. */
final class BiffRows implements Book.Rows {
  static final int FORMULA = 0x06;

  /** A flag of a formula. */
  static final int CALCULATE_ON_LOAD = 2;

  private static final int MUL_RK = 0xBD;
  private static final int RICH_LABEL = 0xD6;
  private static final int LABEL_SST = 0xFD;
  private static final int NUMBER = 0x203;
  private static final int LABEL = 0x204;
  private static final int BOOL_ERR = 0x205;
  private static final int STRING = 0x207;
  private static final int RK = 0x27E;

  /** The kinds of a formula's result that is no number. */
  private static final int TEXT_RESULT = 0;

  private static final int BOOLEAN_RESULT = 1;
  private static final int EMPTY_RESULT = 3;

  private static final int COLUMNS_MAX = 256;
  private static final int STYLED_RK_BYTES = 6;

  private final BiffBook book;
  private final BiffRecords in;
  private final long[] keys;
  private final Map<Integer, Cell> cells = new TreeMap<>();
  private int next;
  private int row;

  /**
   * @param keys the {@link #key} of each record of cells, ascending
   */
  BiffRows(BiffBook book, BiffRecords in, long[] keys) {
    this.book = book;
    this.in = in;
    this.keys = keys;
  }

  static boolean isCell(int type) {
    return switch (type) {
      case FORMULA, MUL_RK, RICH_LABEL, LABEL_SST, NUMBER, LABEL, BOOL_ERR, RK -> true;
      default -> false;
    };
  }

  static long key(int offset, int row) {
    return (long) row << Integer.SIZE | offset;
  }

  /** Whether a result is the empty text, which some programs store for every formula. */
  static boolean isEmptyResult(long result) {
    return !isNumber(result) && (byte) result == EMPTY_RESULT;
  }

  private static boolean isNumber(long result) {
    return result >>> 48 != 0xFFFF;
  }

  @Override
  public boolean next() {
    if (next == keys.length) {
      return false;
    }
    cells.clear();
    row = (int) (keys[next] >> Integer.SIZE);
    for (; next < keys.length && keys[next] >> Integer.SIZE == row; next++) {
      in.seek((int) keys[next]);
      read(in.next());
    }
    return true;
  }

  @Override
  public int number() {
    return row + 1;
  }

  @Override
  public List<Cell> cells() {
    return List.copyOf(cells.values());
  }

  private void read(int type) {
    in.skip(2);
    int column = in.u16();
    do {
      if (column >= COLUMNS_MAX) {
        throw DECODING.damaged("row %d has more than %d columns".formatted(row + 1, COLUMNS_MAX));
      }
      cells.put(column, cell(type, column, book.style(in.u16())));
      column++;
    } while (type == MUL_RK && in.remaining() >= STYLED_RK_BYTES);
  }

  private Cell cell(int type, int column, Style style) {
    return switch (type) {
      case RK, MUL_RK -> new Cell(column, Type.NUMBER, digits(unpack(in.i32())), style, false);
      case NUMBER ->
          new Cell(column, Type.NUMBER, digits(Double.longBitsToDouble(in.i64())), style, false);
      case LABEL_SST -> new Cell(column, Type.TEXT, book.string(in.i32()), style, false);
      case BOOL_ERR -> {
        String value = String.valueOf(in.u8());
        yield new Cell(column, in.u8() == 0 ? Type.BOOLEAN : Type.ERROR, value, style, false);
      }
      case FORMULA -> formula(column, style, in.i64());
      default -> new Cell(column, Type.TEXT, book.text(in, in.u16()), style, false);
    };
  }

  private Cell formula(int column, Style style, long result) {
    if (isNumber(result)) {
      return new Cell(column, Type.NUMBER, digits(Double.longBitsToDouble(result)), style, true);
    }
    return switch ((byte) result) {
      case TEXT_RESULT -> new Cell(column, Type.RESULT, textResult(), style, true);
      case BOOLEAN_RESULT ->
          new Cell(column, Type.BOOLEAN, String.valueOf(result >> 16 & 1), style, true);
      case EMPTY_RESULT -> new Cell(column, Type.RESULT, "", style, true);
      default -> new Cell(column, Type.ERROR, "#N/A", style, true);
    };
  }

  /** The text follows its formula, after the definition of a shared or array formula. */
  private String textResult() {
    for (int type = in.next(); !isCell(type) && type != BiffRecords.EOF; type = in.next()) {
      if (type == STRING) {
        return book.text(in, in.u16());
      }
    }
    return "";
  }

  /** An RK number: 30 bits of an integer or of a double's upper end, optionally in hundredths. */
  private static double unpack(int rk) {
    double value = (rk & 2) != 0 ? rk >> 2 : Double.longBitsToDouble((long) (rk & ~3) << 32);
    return (rk & 1) != 0 ? value / 100 : value;
  }

  private static String digits(double value) {
    return value == 0 ? "0" : Double.toString(value);
  }
}
