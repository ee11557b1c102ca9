package org.mesohub.format.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Applies {@link LineRules} to lines of UTF-8. Fixed-width fields are passed on with {@link
 * #SEPARATOR} between them.
 *
 * <p>A repeated group becomes a line of its own: the leading fields, the group's ordinal, and its
 * fields. The last leading field names the variable, and consecutive lines that agree in the others
 * are interleaved, so that the values of one time are adjacent.
 */
public final class LineCutter {
  public static final char SEPARATOR = '\t';

  private static final int BLOCK_LINES_MAX = 128;

  /** Receives the resulting lines. */
  public interface Output {
    void line(byte[] b, int from, int to, long number);
  }

  /** A line, and where each of its fields begins, followed by the end of the last. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Cut(byte[] bytes, int[] bounds, long number) {}

  private final LineRules rules;
  private final Output output;
  private final byte[][] prefixes;
  private final byte[][] only;
  private final byte[][] missing;
  private final int[] widths;
  private final int leading;
  private final List<Cut> block = new ArrayList<>();
  private byte[] joined = new byte[0];

  /**
   * @param missing a group whose first field is one of these is dropped
   */
  public LineCutter(LineRules rules, List<String> missing, Output output) {
    this.rules = rules;
    this.output = output;
    this.prefixes = bytes(rules.skippedPrefixes());
    this.only = bytes(rules.onlyPrefixes());
    this.missing = bytes(missing);
    this.leading = rules.widths().size();
    List<Integer> all = new ArrayList<>(rules.widths());
    Collections.nCopies(rules.repeats(), rules.groupWidths()).forEach(all::addAll);
    this.widths = all.stream().mapToInt(Integer::intValue).toArray();
  }

  private static byte[][] bytes(List<String> texts) {
    return texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
  }

  public void line(byte[] b, int from, int to, long number) {
    if (number <= rules.skippedFirst() || beginsWithAny(prefixes, b, from, to)) {
      return;
    }
    if (only.length == 0) {
      pass(b, from, to, number);
    } else if (beginsWithAny(only, b, from, to)) {
      pass(b, from < to && b[from] == '#' ? from + 1 : from, to, number);
    }
  }

  private static boolean beginsWithAny(byte[][] texts, byte[] b, int from, int to) {
    for (byte[] text : texts) {
      if (Arrays.equals(b, from, Math.min(to, from + text.length), text, 0, text.length)) {
        return true;
      }
    }
    return false;
  }

  private void pass(byte[] b, int from, int to, long number) {
    if (widths.length == 0) {
      output.line(b, from, to, number);
      return;
    }
    int end = to > from && b[to - 1] == '\r' ? to - 1 : to;
    Cut line = cut(Arrays.copyOfRange(b, from, end), number);
    if (rules.repeats() == 0) {
      output.line(joined, 0, append(line, 0, leading, 0) - 1, number);
      return;
    }
    if (!block.isEmpty() && (block.size() == BLOCK_LINES_MAX || !sharesKey(block.get(0), line))) {
      flush();
    }
    block.add(line);
  }

  private Cut cut(byte[] line, long number) {
    int[] bounds = new int[widths.length + 1];
    int at = 0;
    for (int field = 0; field < widths.length; field++) {
      for (int chars = 0; chars < widths[field] && at < line.length; chars++) {
        do {
          at++;
        } while (at < line.length && (line[at] & 0xC0) == 0x80);
      }
      bounds[field + 1] = at;
    }
    int room = line.length + widths.length + "999\t".length();
    if (joined.length < room) {
      joined = new byte[2 * room];
    }
    return new Cut(line, bounds, number);
  }

  private boolean sharesKey(Cut a, Cut b) {
    return Arrays.equals(a.bytes, 0, a.bounds[leading - 1], b.bytes, 0, b.bounds[leading - 1]);
  }

  /** Passes on the lines that are held back. */
  public void flush() {
    int size = rules.groupWidths().size();
    for (int group = 0; group < rules.repeats(); group++) {
      byte[] ordinal = (Integer.toString(group + 1) + SEPARATOR).getBytes(StandardCharsets.UTF_8);
      int first = leading + group * size;
      for (Cut line : block) {
        if (hasValue(line, first)) {
          int at = append(line, 0, leading, 0);
          System.arraycopy(ordinal, 0, joined, at, ordinal.length);
          at = append(line, first, first + size, at + ordinal.length);
          output.line(joined, 0, at - 1, line.number);
        }
      }
    }
    block.clear();
  }

  private boolean hasValue(Cut line, int field) {
    int from = line.bounds[field];
    int to = line.bounds[field + 1];
    while (from < to && line.bytes[from] == ' ') {
      from++;
    }
    for (byte[] code : missing) {
      if (Arrays.equals(line.bytes, from, to, code, 0, code.length)) {
        return false;
      }
    }
    return from < to;
  }

  /** Copies fields, each with a separator after it; returns where they end. */
  private int append(Cut line, int firstField, int endField, int start) {
    int at = start;
    for (int field = firstField; field < endField; field++) {
      for (int i = line.bounds[field]; i < line.bounds[field + 1]; i++) {
        joined[at++] = line.bytes[i] == SEPARATOR ? (byte) ' ' : line.bytes[i];
      }
      joined[at++] = SEPARATOR;
    }
    return at;
  }
}
