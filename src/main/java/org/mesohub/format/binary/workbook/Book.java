package org.mesohub.format.binary.workbook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/** The sheets and cells of a workbook as they are stored, in either file format. */
abstract class Book {
  private static final int SHEETS_MAX = 4_096;

  /** Heap of a shared string, a style or a merged range besides its text, bytes. */
  static final int ITEM_BYTES = 64;

  /** Memory is reserved in steps of this size, bytes. */
  static final int STEP_BYTES = 64 << 10;

  /**
   * @param index its position in {@link #sheets}
   */
  record Sheet(int index, String name, boolean hidden) {
    Sheet {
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
  final String format;

  final List<Sheet> sheets = new ArrayList<>();
  final List<String> strings = new ArrayList<>();
  private final List<Style> styles = new ArrayList<>();
  boolean date1904;

  Book(String format) {
    this.format = format;
  }

  /** Whether the results of the formulas that were read so far may be placeholders. */
  abstract boolean calculatesOnLoad();

  abstract Rows rows(Sheet sheet);

  /** The merged cells of a sheet, in any order, in a new list. */
  abstract List<Range> merges(Sheet sheet);

  /** Adds a style for each id of a number format; built-in formats have no code. */
  final void addStyles(List<Integer> ids, Map<Integer, String> codes) {
    Map<Integer, Style> byId = new HashMap<>();
    ids.forEach(id -> styles.add(byId.computeIfAbsent(id, any -> Style.of(id, codes.get(id)))));
  }

  final Style style(int index) {
    return index >= 0 && index < styles.size() ? styles.get(index) : Style.PLAIN;
  }

  final String string(int index) {
    if (index < 0 || index >= strings.size()) {
      throw Workbook.DECODING.damaged("a cell refers to a text that is missing");
    }
    return strings.get(index);
  }
}
