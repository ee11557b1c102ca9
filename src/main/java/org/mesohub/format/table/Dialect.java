package org.mesohub.format.table;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.LineSplitter;

/**
 * How the lines of a table are split, detected from its first lines: the separator is the one that
 * leaves the most numbers and timestamps intact.
 *
 * @param separator a character, or {@link CsvFields#BLANKS}
 * @param width the most frequent number of fields
 * @param joinsClock whether blanks also separate the date from the time of day in one column
 */
record Dialect(char separator, int width, boolean joinsClock) {
  static final int LINES_MAX = 150;
  private static final int CELLS_MAX = 40;
  private static final int CELL_LINES_MAX = 6;

  /** In the order of preference: the later ones are more likely to occur inside cells. */
  private static final char[] SEPARATORS = {'\t', ';', '|', ','};

  /** The line that declares the separator to Excel. */
  private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([ -~\t])\"?\\s*");

  private static final Pattern CUT_ROW = Pattern.compile("[0-9][\\s;|]|[\\s;|]-?[0-9]");

  /**
   * The result of splitting at one separator.
   *
   * @param values cells that are numbers or timestamps
   * @param lines how many lines have the most frequent width
   * @param fitsHeading whether there are values, and a line without any has that width
   */
  private record Trial(char separator, int values, int width, int lines, boolean fitsHeading) {
    /**
     * @param margin the factor by which its values must exceed the other's
     */
    boolean beats(Trial other, int margin) {
      if (other.values == 0) {
        return values > 0 || width > other.width;
      }
      if (fitsHeading != other.fitsHeading) {
        return fitsHeading && margin * values >= other.values;
      }
      return values > margin * other.values && lines >= other.lines;
    }
  }

  /**
   * @param given the separator if it is known
   */
  static Dialect detect(List<byte[]> allLines, @Nullable Character given) {
    List<byte[]> lines = records(allLines.subList(0, Math.min(LINES_MAX, allLines.size())));
    Character known = given != null || lines.isEmpty() ? given : declared(lines.get(0));
    Trial best = known == null ? best(lines) : trial(lines, known, /* countsValues= */ false);
    return best.separator == CsvFields.BLANKS && hasJoinedClock(lines, best.width)
        ? new Dialect(best.separator, best.width - 1, true)
        : new Dialect(best.separator, best.width, false);
  }

  /** Joins the lines of quoted cells; a quote that stays open for long is left alone. */
  private static List<byte[]> records(List<byte[]> lines) {
    List<byte[]> records = new ArrayList<>();
    for (int first = 0; first < lines.size(); first++) {
      int last = first;
      if (hasOddQuotes(lines.get(first))) {
        int end = Math.min(lines.size(), first + CELL_LINES_MAX);
        last =
            IntStream.range(first + 1, end)
                .filter(i -> hasOddQuotes(lines.get(i)))
                .findFirst()
                .orElse(first);
      }
      var joined = new ByteArrayOutputStream();
      lines.subList(first, last + 1).forEach(joined::writeBytes);
      records.add(joined.toByteArray());
      first = last;
    }
    return records;
  }

  private static boolean hasOddQuotes(byte[] line) {
    boolean odd = false;
    for (byte b : line) {
      odd ^= b == '"';
    }
    return odd;
  }

  private static @Nullable Character declared(byte[] line) {
    Matcher declared = DECLARATION.matcher(new String(line, StandardCharsets.UTF_8));
    return declared.matches() ? declared.group(1).charAt(0) : null;
  }

  private static Trial best(List<byte[]> lines) {
    Trial best = new Trial(',', 0, 1, 0, false);
    for (char separator : SEPARATORS) {
      Trial trial = trial(lines, separator, /* countsValues= */ true);
      if (trial.width > 1 && (best.width == 1 || trial.beats(best, 1))) {
        best = trial;
      }
    }
    // Blanks also cut timestamps into two values, and a tab is a blank too.
    Trial blanks = trial(lines, CsvFields.BLANKS, /* countsValues= */ true);
    boolean tabsFit = best.separator == '\t' && best.fitsHeading;
    return blanks.width > 1
            && (best.width == 1 || (!tabsFit && blanks.values > 0 && blanks.beats(best, 2)))
        ? blanks
        : best;
  }

  private static Trial trial(List<byte[]> lines, char separator, boolean countsValues) {
    var fields = new CsvFields(separator);
    Map<Integer, Integer> widths = new HashMap<>();
    Set<Integer> headingWidths = new HashSet<>();
    int values = 0;
    int width = 1;
    for (byte[] line : lines) {
      boolean blanks = separator == CsvFields.BLANKS;
      if ((!blanks && LineSplitter.indexOf(line, 0, line.length, (byte) separator) < 0)
          || fields.split(line, 0, line.length) < 2) {
        continue;
      }
      if (blanks) {
        joinBrackets(fields);
      }
      int count = fields.count();
      if (countsValues) {
        int before = values;
        for (int i = 0; i < Math.min(count, CELLS_MAX); i++) {
          values += CellKinds.isValue(fields.string(i)) ? 1 : 0;
        }
        if (values == before && fields.strings().stream().filter(Dialect::isName).count() > 1) {
          headingWidths.add(count);
        }
      }
      int frequency = widths.merge(count, 1, Integer::sum);
      if (frequency >= widths.getOrDefault(width, 0)) {
        width = count;
      }
    }
    boolean fitsHeading =
        headingWidths.contains(width)
            || (separator == CsvFields.BLANKS && headingWidths.contains(width - 1));
    return new Trial(
        separator, values, width, widths.getOrDefault(width, 0), values > 0 && fitsHeading);
  }

  /** Whether a cell may be a heading: not a piece of a row that was cut at the wrong separator. */
  private static boolean isName(String cell) {
    return !cell.isEmpty() && !Character.isDigit(cell.charAt(0)) && !CUT_ROW.matcher(cell).find();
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
