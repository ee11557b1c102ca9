package org.mesohub.format.binary.workbook;

import static org.mesohub.format.binary.workbook.Workbook.DECODING;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.poi.hssf.record.BlankRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MulRKRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RKRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.StringRecord;
import org.mesohub.format.binary.workbook.Book.Cell;
import org.mesohub.format.binary.workbook.Book.Type;

/** The rows of a sheet of an .xls workbook. Of two records for a cell, the later prevails. */
final class XlsRows implements Book.Rows {
  /** A label that is followed by formatting runs. POI has no class for it. */
  private static final int RICH_LABEL = 0xD6;

  private static final int COLUMNS_MAX = 256;

  /** The length of each cell of a {@link MulRKRecord}, and of its other fields together. */
  private static final int RK_BYTES = 6;

  private final XlsBook book;
  private final long[] keys;
  private final Map<Integer, Cell> cells = new TreeMap<>();
  private int next;
  private int row;

  /**
   * @param keys the {@link #key} of each record of cells, ascending
   */
  XlsRows(XlsBook book, long[] keys) {
    this.book = book;
    this.keys = keys;
  }

  static boolean isCell(int type) {
    return switch (type) {
      case NumberRecord.sid, RKRecord.sid, MulRKRecord.sid, FormulaRecord.sid -> true;
      case LabelRecord.sid, LabelSSTRecord.sid, RICH_LABEL, BoolErrRecord.sid -> true;
      default -> false;
    };
  }

  static long key(int offset, int row) {
    return (long) row << Integer.SIZE | offset;
  }

  @Override
  public boolean next() {
    if (next == keys.length) {
      return false;
    }
    cells.clear();
    row = (int) (keys[next] >> Integer.SIZE);
    for (; next < keys.length && keys[next] >> Integer.SIZE == row; next++) {
      int record = (int) keys[next];
      for (Cell cell : book.decode(record, in -> read(record, in))) {
        if (cell.column() < 0 || cell.column() >= COLUMNS_MAX) {
          throw DECODING.damaged("row %d has more than %d columns".formatted(row + 1, COLUMNS_MAX));
        }
        cells.put(cell.column(), cell);
      }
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

  private List<Cell> read(int record, RecordInputStream in) {
    if (in.getSid() != MulRKRecord.sid) {
      return List.of(single(record, in));
    }
    var numbers = new Cell[in.remaining() / RK_BYTES - 1];
    var run = new MulRKRecord(in);
    for (int i = 0; i < numbers.length; i++) {
      var style = book.style(Short.toUnsignedInt(run.getXFAt(i)));
      numbers[i] =
          new Cell(
              run.getFirstColumn() + i, Type.NUMBER, digits(run.getRKNumberAt(i)), style, false);
    }
    return List.of(numbers);
  }

  private Cell single(int record, RecordInputStream in) {
    CellValueRecordInterface stored =
        switch (in.getSid()) {
          case NumberRecord.sid -> new NumberRecord(in);
          case RKRecord.sid -> new RKRecord(in);
          case LabelSSTRecord.sid -> new LabelSSTRecord(in);
          case BoolErrRecord.sid -> new BoolErrRecord(in);
          case FormulaRecord.sid -> new FormulaRecord(in);
          // A label is a blank cell followed by a text, whose layout depends on the version.
          default -> new BlankRecord(in);
        };
    return switch (stored) {
      case NumberRecord number -> cell(stored, Type.NUMBER, digits(number.getValue()));
      case RKRecord number -> cell(stored, Type.NUMBER, digits(number.getRKNumber()));
      case LabelSSTRecord label -> cell(stored, Type.TEXT, book.string(label.getSSTIndex()));
      case BoolErrRecord flag ->
          cell(
              stored,
              flag.isError() ? Type.ERROR : Type.BOOLEAN,
              flag.getBooleanValue() ? "1" : "0");
      case FormulaRecord formula ->
          switch (formula.getCachedResultType()) {
            case NUMERIC -> cell(stored, Type.NUMBER, digits(formula.getValue()));
            case STRING ->
                cell(
                    stored, Type.RESULT, formula.hasCachedResultString() ? textResult(record) : "");
            case BOOLEAN -> cell(stored, Type.BOOLEAN, formula.getCachedBooleanValue() ? "1" : "0");
            default -> cell(stored, Type.ERROR, "#N/A");
          };
      default -> cell(stored, Type.TEXT, book.text(in));
    };
  }

  private Cell cell(CellValueRecordInterface stored, Type type, String value) {
    var style = book.style(Short.toUnsignedInt(stored.getXFIndex()));
    return new Cell(stored.getColumn(), type, value, style, stored instanceof FormulaRecord);
  }

  /** The text follows its formula, after the definition of a shared or array formula. */
  private String textResult(int formula) {
    int at = book.next(formula);
    for (; !isCell(book.type(at)) && book.type(at) != EOFRecord.sid; at = book.next(at)) {
      if (book.type(at) == StringRecord.sid) {
        return book.decode(at, book::text);
      }
    }
    return "";
  }

  private static String digits(double value) {
    return value == 0 ? "0" : Double.toString(value);
  }
}
