package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.CsvFields;

/**
 * How the lines of a table are split, detected from its first lines: the separator is the one that
 * leaves the most numbers and timestamps intact.
 *
 * @param separator a character, or {@link CsvFields#BLANKS}
 * @param width the most frequent number of fields
 * @param joinsClock whether blanks also separate the date from the time of day in one column
 */
record Dialect(char separator, int width, boolean joinsClock) {
  private static final int LINES_MAX = 150;
  private static final int CELLS_MAX = 40;

  /** In the order of preference: the later ones are more likely to occur inside cells. */
  private static final char[] SEPARATORS = {'\t', ';', '|', ','};

  /** The line with which Excel is told the separator. */
  private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([ -~\t])\"?\\s*");

  private record Trial(char separator, int values, int width, int lines) {}

  /**
   * @param given the separator if it is known
   */
  static Dialect detect(List<byte[]> allLines, @Nullable Character given) {
    List<byte[]> lines = allLines.subList(0, Math.min(LINES_MAX, allLines.size()));
    Character known = given != null || lines.isEmpty() ? given : declared(lines.get(0));
    Trial best = known == null ? best(lines) : trial(lines, known);
    return best.separator == CsvFields.BLANKS && hasJoinedClock(lines, best.width)
        ? new Dialect(best.separator, best.width - 1, true)
        : new Dialect(best.separator, best.width, false);
  }

  private static @Nullable Character declared(byte[] line) {
    Matcher declared = DECLARATION.matcher(new String(line, StandardCharsets.UTF_8));
    return declared.matches() ? declared.group(1).charAt(0) : null;
  }

  private static Trial best(List<byte[]> lines) {
    Trial best = new Trial(',', 0, 1, 0);
    for (char separator : SEPARATORS) {
      Trial trial = trial(lines, separator);
      // Commas also cut decimal commas into numbers, so they must win clearly.
      boolean inAllLines = best.values > 0 && best.lines > trial.lines;
      if (trial.width > 1
          && !inAllLines
          && (trial.values > best.values || (best.values == 0 && trial.width > best.width))) {
        best = trial;
      }
    }
    Trial blanks = trial(lines, CsvFields.BLANKS);
    boolean blanksWin =
        best.width == 1
            || (best.separator == ','
                && blanks.values > 2 * best.values
                && blanks.lines >= best.lines);
    return blanksWin && blanks.width > 1 ? blanks : best;
  }

  private static Trial trial(List<byte[]> lines, char separator) {
    var fields = new CsvFields(separator);
    Map<Integer, Integer> widths = new HashMap<>();
    int values = 0;
    int width = 1;
    for (byte[] line : lines) {
      if (indexOf(line, separator) < 0 && separator != CsvFields.BLANKS) {
        continue;
      }
      int count = fields.split(line, 0, line.length);
      if (count < 2) {
        continue;
      }
      for (int i = 0; i < Math.min(count, CELLS_MAX); i++) {
        values += CellKinds.isValue(fields.string(i)) ? 1 : 0;
      }
      int frequency = widths.merge(count, 1, Integer::sum);
      if (frequency >= widths.getOrDefault(width, 0)) {
        width = count;
      }
    }
    return new Trial(separator, values, width, widths.getOrDefault(width, 0));
  }

  private static int indexOf(byte[] line, char c) {
    for (int i = 0; i < line.length; i++) {
      if (line[i] == c) {
        return i;
      }
    }
    return -1;
  }

  /** Whether the heading has one field fewer than the rows, and no line without values as many. */
  private static boolean hasJoinedClock(List<byte[]> lines, int width) {
    var fields = new CsvFields(CsvFields.BLANKS);
    List<Integer> headingWidths = new ArrayList<>();
    boolean joinable = false;
    for (byte[] line : lines) {
      if (fields.split(line, 0, line.length) > 0) {
        joinBrackets(fields);
        if (fields.strings().stream().noneMatch(CellKinds::isValue)) {
          headingWidths.add(fields.count());
        } else {
          joinable |= joinClock(fields);
        }
      }
    }
    return joinable && headingWidths.contains(width - 1) && !headingWidths.contains(width);
  }

  /** Rejoins the cells that blanks have cut. */
  void rejoin(CsvFields fields) {
    if (separator == CsvFields.BLANKS) {
      joinBrackets(fields);
      if (joinsClock) {
        joinClock(fields);
      }
    }
  }

  /** Joins {@code Temp} and {@code (°C)} in a heading. */
  private static void joinBrackets(CsvFields fields) {
    byte[] b = fields.bytes();
    for (int i = fields.count() - 1; i > 0; i--) {
      boolean opens =
          !fields.isEmpty(i) && (b[fields.start(i)] == '(' || b[fields.start(i)] == '[');
      if (opens && !fields.isEmpty(i - 1) && Character.isLetter(b[fields.end(i - 1) - 1])) {
        fields.joinWithNext(i - 1);
      }
    }
  }

  private static boolean joinClock(CsvFields fields) {
    byte[] b = fields.bytes();
    for (int i = 1; i < fields.count(); i++) {
      int at = fields.start(i);
      if (fields.end(i) - at >= 4
          && Character.isDigit(b[at])
          && (b[at + 1] == ':' || b[at + 2] == ':')) {
        fields.joinWithNext(i - 1);
        return true;
      }
    }
    return false;
  }
}
