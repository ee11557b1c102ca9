package org.mesohub.format.binary.workbook;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/** The sheets and cells of a workbook as they are stored, in either file format. */
interface Book {
  int SHEETS_MAX = 4_096;

  /** Heap of a shared string, a style or a merged range besides its text, bytes. */
  int ITEM_BYTES = 64;

  /** Memory is reserved in steps of this size, bytes. */
  int STEP_BYTES = 64 << 10;

  /**
   * @param index its position in {@link #sheets}
   */
  record Sheet(int index, String name, boolean hidden) {
    public Sheet {
      if (index >= SHEETS_MAX) {
        throw new FormatException(
            "the workbook has more than %d sheets; put it in parts".formatted(SHEETS_MAX));
      }
    }
  }

  /**
   * @param digits the width to which {@link NumberFormat#PADDED} pads
   */
  record Style(NumberFormat format, int digits) {
    static final Style PLAIN = new Style(NumberFormat.PLAIN, 0);

    /** See {@link NumberFormat#of}. */
    static Style of(int id, @Nullable String code) {
      return new Style(NumberFormat.of(id, code), code == null ? 0 : code.length());
    }
  }

  enum Type {
    NUMBER,
    TEXT,
    /** The result of a formula, which may spell an error. */
    RESULT,
    BOOLEAN,
    ERROR
  }

  /**
   * A cell with a value or a formula.
   *
   * @param column counted from 0
   * @param value as .xlsx stores it; for a formula, its cached result
   */
  record Cell(int column, Type type, String value, Style style, boolean formula) {
    /** Whether it proves that formulas were calculated: other programs store 0 or nothing. */
    boolean hasResult() {
      return formula && !value.isEmpty() && !value.equals("0");
    }
  }

  /** A cursor over the rows of a sheet, in ascending order. */
  interface Rows extends AutoCloseable {
    /** Advances to the next row; false after the last, when the sheet has been verified. */
    boolean next();

    /** The number of the current row, counted from 1. */
    int number();

    /** Valid until {@link #next}. */
    List<Cell> cells();

    @Override
    default void close() {}
  }

  /** The name of the file format. */
  String format();

  List<Sheet> sheets();

  boolean date1904();

  /** Whether the results of the formulas that were read so far may be placeholders. */
  boolean calculatesOnLoad();

  Rows rows(Sheet sheet);

  /** The merged cells of a sheet, in any order, in a new list. */
  List<Range> merges(Sheet sheet);
}
