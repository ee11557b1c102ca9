package org.mesohub.query.result;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Quality;

/**
 * Quality control of single values: a range check against the variable dictionary, and the quality
 * flags of their source.
 */
public final class ValueChecks {
  /** Letters by which MADIS says that a value failed some stage of its checks. */
  private static final String REFUSED = "XQkB";

  private static final int OUT_OF_RANGE = 1;
  private static final int REFUSED_BY_SOURCE = 2;
  private static final String[] WORDS = {"", "range", "source", "range,source"};

  private ValueChecks() {}

  /** Per row what a value failed, as bits; null when none did. */
  private static byte @Nullable [] failures(
      Function<Column, @Nullable ColumnVector> others, ColumnVector cells, int rows) {
    Column column = cells.column();
    var failures = new byte[rows];
    boolean any = false;
    ValueRange range = VariableDictionary.range(column).orElse(null);
    if (range != null) {
      for (int row = 0; row < rows; row++) {
        if (cells.isPresent(row) && !range.contains(value(cells, row))) {
          failures[row] = OUT_OF_RANGE;
          any = true;
        }
      }
    }
    if (others.apply(VariableDictionary.flags(column)) instanceof ColumnVector.Texts flags) {
      var refused = new boolean[flags.dictionary().length];
      for (int i = 0; i < refused.length; i++) {
        refused[i] = isRefused(flags.dictionary()[i]);
      }
      for (int row = 0; row < rows; row++) {
        if (flags.isPresent(row) && cells.isPresent(row) && refused[flags.codes()[row]]) {
          failures[row] |= REFUSED_BY_SOURCE;
          any = true;
        }
      }
    }
    return any ? failures : null;
  }

  /**
   * Whether a flag says that a value failed: a letter of MADIS, numbers of Synoptic's checks, or
   * the verdict on a code of NOAA's archives.
   */
  static boolean isRefused(String flag) {
    return !flag.isEmpty()
        && ((flag.length() == 1 && REFUSED.indexOf(flag.charAt(0)) >= 0)
            || flag.startsWith("failed:")
            || (flag.charAt(0) >= '0' && flag.charAt(0) <= '9'));
  }

  private static double value(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Decimals decimals
        ? Decimal.toDouble(decimals.unscaled()[row], decimals.states()[row])
        : ((ColumnVector.Floats) cells).values()[row];
  }

  /**
   * The cells, those that failed missing.
   *
   * @param others the other columns of the same rows
   */
  public static ColumnVector removed(
      Function<Column, @Nullable ColumnVector> others, ColumnVector cells, int rows) {
    byte[] failures = cells instanceof ColumnVector.Texts ? null : failures(others, cells, rows);
    if (failures == null) {
      return cells;
    }
    byte[] states = Arrays.copyOf(cells.states(), rows);
    for (int row = 0; row < rows; row++) {
      if (failures[row] != 0) {
        states[row] = CellState.MISSING;
      }
    }
    return cells instanceof ColumnVector.Decimals decimals
        ? new ColumnVector.Decimals(cells.column(), rows, states, decimals.unscaled())
        : new ColumnVector.Floats(
            cells.column(), rows, states, ((ColumnVector.Floats) cells).values());
  }

  /**
   * The cells of {@link Quality#FAILED_CHECKS}; null when nothing failed.
   *
   * @param columns of the answer, whose labels are told
   * @param sources stored columns of each
   */
  static @Nullable ColumnVector marks(
      Hits hits, List<Column> columns, List<List<Column>> sources, int rows) {
    String[] texts = new String[rows];
    boolean any = false;
    for (int i = 0; i < columns.size(); i++) {
      for (Column source : sources.get(i)) {
        ColumnVector cells = source.kind() == ValueKind.TEXT ? null : hits.picked(source);
        byte[] failures = cells == null ? null : failures(hits::picked, cells, rows);
        if (failures != null) {
          any = true;
          String label = VariableDictionary.label(columns.get(i));
          for (int row = 0; row < rows; row++) {
            if (failures[row] != 0) {
              String text = label + ":" + WORDS[failures[row]];
              texts[row] = texts[row] == null ? text : texts[row] + " " + text;
            }
          }
        }
      }
    }
    return any ? vector(texts, rows) : null;
  }

  private static ColumnVector vector(String[] texts, int rows) {
    var states = new byte[rows];
    var codes = new int[rows];
    Map<String, Integer> dictionary = new HashMap<>();
    for (int row = 0; row < rows; row++) {
      if (texts[row] == null) {
        states[row] = CellState.ABSENT;
      } else {
        codes[row] = dictionary.computeIfAbsent(texts[row], text -> dictionary.size());
      }
    }
    var words = new String[dictionary.size()];
    dictionary.forEach((text, code) -> words[code] = text);
    return new ColumnVector.Texts(Quality.FAILED_CHECKS, rows, states, codes, words);
  }
}
