package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntFunction;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;

/** Builds a text column whose cells are lists of words, joining each distinct list only once. */
final class RowLabels {
  private static final int MARKS = 32;

  /** The first is that of rows without words. */
  private final List<String> texts = new ArrayList<>(List.of(""));

  private final int[] codes;

  RowLabels(int rows) {
    this.codes = new int[rows];
  }

  /**
   * Appends a word to some rows.
   *
   * @param marks per row 1 to 31 for a word, or 0 for none
   */
  void append(byte[] marks, IntFunction<String> words) {
    var next = new HashMap<Integer, Integer>();
    for (int row = 0, step = 0, code = 0; row < codes.length; row++) {
      if (marks[row] != 0) {
        if (step != codes[row] * MARKS + marks[row]) {
          step = codes[row] * MARKS + marks[row];
          code = next.computeIfAbsent(step, one -> add(one / MARKS, words.apply(one % MARKS)));
        }
        codes[row] = code;
      }
    }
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
