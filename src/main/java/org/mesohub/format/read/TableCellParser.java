package org.mesohub.format.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.CorrectionNumber;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.MadisAmounts;
import org.mesohub.observation.Named;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Parses the cells of text tables: exact decimals, the words and numbers that mark a missing value,
 * and texts. Blank cells are absent.
 */
public final class TableCellParser {
  /** Longest text value, in bytes. */
  public static final int TEXT_BYTES_MAX = 1_024;

  /** Longest name of a column in messages, characters. */
  private static final int SHOWN_CHARS_MAX = 128;

  private static final Pattern NO_NAME = Pattern.compile("[^A-Za-z0-9_]+");
  private static final int NAME_CHARS_MAX = 64;
  private static final int UNIT_CHARS_MAX = 32;

  /** What loggers, spreadsheets and archives write for no value. */
  private static final List<byte[]> NO_VALUE =
      Stream.of(
              "M", "NAN", "NaN", "nan", "None", "NULL", "null", "NA", "N/A", "#N/A", "-", "--", "/")
          .map(word -> word.getBytes(StandardCharsets.UTF_8))
          .toList();

  /** A column of a table. */
  public static final class Cell {
    public final String name;
    public final Column column;
    private final Sentinels sentinels;
    private final int index;

    private Cell(String name, Column column, int index) {
      this.name = name.substring(0, Math.min(name.length(), SHOWN_CHARS_MAX));
      this.column = column;
      this.sentinels = Sentinels.of(column);
      this.index = index;
    }
  }

  private final BatchFiller filler;
  private final DecimalParser number = new DecimalParser();
  private final Map<Column, Cell> byColumn = new HashMap<>();

  public TableCellParser(BatchFiller filler) {
    this.filler = filler;
  }

  /** The cell of a column, made once. */
  public Cell cell(String name, Column column) {
    Cell known = byColumn.get(column);
    if (known == null) {

      known = new Cell(name, column, filler.column(column));
      byColumn.put(column, known);
    }
    return known;
  }

  /**
   * The column of a name of a source, in the unit that the file tells where it is one of the same
   * quantity. A name that the dictionary does not know keeps its own.
   *
   * @param unit as the file says; empty when it does not
   * @param otherKind kind of the values of unknown names
   */
  public static Column column(String source, String name, String unit, ValueKind otherKind) {
    Optional<Named> named = VariableDictionary.named(source, name);
    String code = Units.code(unit).orElse("");
    if (named.isPresent()) {
      Column usual = named.get().column();
      boolean told = !code.isEmpty() && Units.convertible(usual.unit(), code);
      return told ? usual.withUnit(code) : usual;
    }
    String id = NO_NAME.matcher(name.strip()).replaceAll("_");
    String other = unit.strip();
    // Stored own columns have durations as their files spell them.
    boolean asWritten = code.isEmpty() || Units.convertible(code, "s");
    return new Column(
        id.isEmpty() ? "_" : id.substring(0, Math.min(id.length(), NAME_CHARS_MAX)),
        "",
        0,
        0,
        otherKind == ValueKind.TEXT
            ? ""
            : asWritten ? other.substring(0, Math.min(other.length(), UNIT_CHARS_MAX)) : code,
        otherKind);
  }

  /** Puts a value into the current row; gives what is wrong with it, if anything. */
  public @Nullable String put(Cell cell, byte[] b, int from, int to) {
    if (from == to) {
      return null;
    }
    if (isNoValue(b, from, to)) {
      filler.missing(cell.index);
      return null;
    }
    if (cell.column.kind() == ValueKind.TEXT) {
      if (to - from > TEXT_BYTES_MAX) {
        return cell.name + " is longer than " + TEXT_BYTES_MAX + " bytes";
      }
      var text = new String(b, from, to - from, StandardCharsets.UTF_8);
      filler.text(cell.index, MadisAmounts.stored(cell.name, cell.column, text));
      return null;
    }
    int state = number.parse(b, from, to);
    if (state < 0) {
      return FieldText.number(cell.name, state, b, from, to);
    }
    if (cell.sentinels.isMissing(Decimal.toDouble(number.unscaled, state))) {
      filler.missing(cell.index);
    } else {
      filler.decimal(cell.index, number.unscaled, state);
    }
    return null;
  }

  /** Says that there is no value. */
  public void missing(Cell cell) {
    filler.missing(cell.index);
  }

  /** Marks the current row as a correction of its report. */
  public void putCorrectionNumber(int number) {
    byte[] text = Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    put(cell(CorrectionNumber.COLUMN.variable(), CorrectionNumber.COLUMN), text, 0, text.length);
  }

  private boolean isNoValue(byte[] b, int from, int to) {
    for (byte[] word : NO_VALUE) {
      if (word.length == to - from && Arrays.equals(b, from, to, word, 0, word.length)) {
        return true;
      }
    }
    return false;
  }
}
