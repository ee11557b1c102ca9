package org.mesohub.storage.scan.aggregate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Groups by a dictionary-encoded text, such as the station. A missing text is the empty one. */
public final class TextKey extends GroupKey {
  /** Heap of an entry beside its characters. */
  private static final int ENTRY_BYTES = 100;

  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> texts = new ArrayList<>();
  private long bytes;
  private int[] codes = {};
  private String[] dictionary = {};

  /** Rows known to have one code: a station's run is asked for once per time bucket in it. */
  private int runFrom;

  private int runTo;

  private @Nullable String lastText;
  private int lastNumber;

  /**
   * Sets the column of the current batch.
   *
   * @param codes per row an index into the dictionary; negative for a missing text
   */
  public void read(int[] codes, String[] dictionary) {
    this.codes = codes;
    this.dictionary = dictionary;
    runTo = 0;
  }

  @Override
  int runEnd(int from, int to) {
    int[] column = codes;
    int code = column[from];
    int row = from >= runFrom && from < runTo ? Math.min(runTo, to) : from + 1;
    while (row < to && column[row] == code) {
      row++;
    }
    runFrom = from;
    runTo = row;
    return row;
  }

  @Override
  int number(int row) {
    String text = codes[row] < 0 ? "" : dictionary[codes[row]];
    if (!text.equals(lastText)) {
      lastNumber = numberOf(text);
      lastText = text;
    }
    return lastNumber;
  }

  private int numberOf(String text) {
    Integer known = numbers.get(text);
    if (known != null) {
      return known;
    }
    numbers.put(text, texts.size());
    texts.add(text);
    bytes += ENTRY_BYTES + text.length();
    return texts.size() - 1;
  }

  @Override
  int[] ranks() {
    List<String> sorted = texts.stream().sorted().toList();
    var ranks = new int[sorted.size()];
    for (int rank = 0; rank < ranks.length; rank++) {
      ranks[numberOf(sorted.get(rank))] = rank;
    }
    return ranks;
  }

  @Override
  long bytes() {
    return bytes;
  }
}
