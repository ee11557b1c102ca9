package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.ValueMark;

/** Builds a text column whose cells are lists of words, joining each distinct list only once. */
final class RowLabels {
  /**
   * The marks of one column.
   *
   * @param rows per row a mark, or 0 for none
   * @param suffix what follows the label in a row with a mark
   * @param values by row, the {@link ValueMark#value}; null if no row has one
   */
  record Marks(byte[] rows, IntFunction<String> suffix, @Nullable IntToDoubleFunction values) {}

  /** A word after the text with some code. */
  private record Step(int before, int mark, double value) {}

  /** The first is that of rows without words. */
  private final List<String> texts = new ArrayList<>(List.of(""));

  private final int[] codes;

  RowLabels(int rows) {
    this.codes = new int[rows];
  }

  /** Appends a word to the rows with a mark. */
  void append(String label, Marks marks) {
    var next = new HashMap<Step, Integer>();
    byte[] rows = marks.rows;
    IntToDoubleFunction values = marks.values;
    var step = new Step(0, 0, Double.NaN);
    for (int row = 0, code = 0; row < codes.length; row++) {
      if (rows[row] != 0) {
        if (values != null || step.before != codes[row] || step.mark != rows[row]) {
          step =
              new Step(
                  codes[row], rows[row], values == null ? Double.NaN : values.applyAsDouble(row));
          code = next.computeIfAbsent(step, one -> add(one.before, label + suffix(marks, one)));
        }
        codes[row] = code;
      }
    }
  }

  private static String suffix(Marks marks, Step step) {
    String words = marks.suffix.apply(step.mark);
    return Double.isNaN(step.value) ? words : words + "," + ValueMark.VALUE + step.value;
  }

  private int add(int before, String word) {
    texts.add(before == 0 ? word : texts.get(before) + " " + word);
    return texts.size() - 1;
  }

  /** The cells, absent in rows without words. Ends the build. */
  ColumnVector vector(Column column) {
    var states = new byte[codes.length];
    var dictionary = new LinkedHashMap<String, Integer>();
    var positions = new int[texts.size()];
    Arrays.fill(positions, -1);
    for (int row = 0; row < codes.length; row++) {
      int code = codes[row];
      if (code == 0) {
        states[row] = CellState.ABSENT;
      } else {
        if (positions[code] < 0) {
          positions[code] = dictionary.computeIfAbsent(texts.get(code), text -> dictionary.size());
        }
        codes[row] = positions[code];
      }
    }
    return new ColumnVector.Texts(
        column, codes.length, states, codes, dictionary.keySet().toArray(String[]::new));
  }
}
