package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The texts of a column of rows that are held, by number. Those of replaced rows go in time. */
final class HeldTexts {
  /** What a text takes beside its letters, bytes. */
  private static final int TEXT_BYTES = 100;

  /** Texts that are not worth looking for those that are needed no more. */
  private static final int FEW = 64;

  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> texts = new ArrayList<>();
  private long bytes;

  /** The number that was returned last: rows come station by station. */
  private int last;

  /**
   * The number of a text.
   *
   * @param cells numbers that rows have, below 0 for none; they change when others go
   * @param rows how many
   */
  int number(String text, long[] cells, int rows) {
    if (last < texts.size() && texts.get(last).equals(text)) {
      return last;
    }
    Integer known = numbers.get(text);
    if (known == null && texts.size() >= FEW + 2 * rows) {
      forget(cells, rows);
    }
    last = known == null ? add(text) : known;
    return last;
  }

  private int add(String text) {
    int number = texts.size();
    numbers.put(text, number);
    texts.add(text);
    bytes += TEXT_BYTES + text.length();
    return number;
  }

  /** Leaves the texts that rows have. */
  private void forget(long[] cells, int rows) {
    var before = List.copyOf(texts);
    numbers.clear();
    texts.clear();
    bytes = 0;
    for (int row = 0; row < rows; row++) {
      if (cells[row] >= 0) {
        String text = before.get((int) cells[row]);
        Integer known = numbers.get(text);
        cells[row] = known == null ? add(text) : known;
      }
    }
  }

  String text(long number) {
    return number < 0 ? "" : texts.get((int) number);
  }

  String[] all() {
    return texts.toArray(String[]::new);
  }

  long bytes() {
    return bytes;
  }
}
