package org.mesohub.input.feed.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a line looks like, without knowledge of its format.
 *
 * @param cells in lower case, without quotes
 * @param delimited whether something other than blanks separates the cells
 */
record LineShape(List<String> cells, boolean delimited) {
  /** A time of day anywhere, or a cell that starts with a date. */
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "\\d:\\d\\d|(?<![^,;\\t|\" ])"
              + "(?:\\d{1,4}[-/.](?:\\d{1,2}|[A-Za-z]{3})[-/.]\\d|\\d{8}|\\d{6}[Z/])");

  private static final Pattern NUMBER = Pattern.compile("[-+]?(?:\\d+[.,]?\\d*|[.,]\\d+)");
  private static final Pattern BLANKS = Pattern.compile(" +");
  private static final Pattern LETTER = Pattern.compile("[a-z]");

  static LineShape of(String line) {
    String lower = line.toLowerCase(Locale.ROOT);
    List<String> best = List.of();
    for (int i = 0; i < Lines.DELIMITERS.length(); i++) {
      List<String> cells = split(lower, Lines.DELIMITERS.charAt(i));
      // Later delimiters win ties, because commas may be decimal marks.
      best = cells.size() >= best.size() ? cells : best;
    }
    return best.size() > 1
        ? new LineShape(best, true)
        : new LineShape(List.of(BLANKS.split(lower)), false);
  }

  private static List<String> split(String line, char delimiter) {
    var cells = new ArrayList<String>();
    var cell = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"') {
        quoted = !quoted;
      } else if (c == delimiter && !quoted) {
        cells.add(cell.toString().strip());
        cell.setLength(0);
      } else {
        cell.append(c);
      }
    }
    cells.add(cell.toString().strip());
    return cells;
  }

  /** Whether a line has a timestamp or consists mostly of numbers, and is no comment or title. */
  static boolean isRow(String line) {
    // A logger's title line has serial numbers and program names, which can look like dates.
    boolean title = line.startsWith("#") || line.startsWith("\"TOA5\"");
    return !title && (TIMESTAMP.matcher(line).find() || of(line).isNumeric(2));
  }

  private boolean isNumeric(int numbersMin) {
    long numbers = numbers();
    return numbers >= numbersMin && 2 * numbers >= cells.size();
  }

  private long numbers() {
    return cells.stream().filter(cell -> NUMBER.matcher(cell).matches()).count();
  }

  /** Whether a row has columns, unlike a coded report. */
  boolean isTabular() {
    return delimited || isNumeric(3);
  }

  /** Whether this line could name the columns of a row. */
  boolean fits(LineShape row) {
    return row.isTabular()
        && delimited == row.delimited
        && words().size() >= 2
        && Math.abs(cells.size() - row.cells.size()) <= 1;
  }

  /** Whether the line consists of distinct names alone. */
  boolean isNames() {
    return delimited && words().size() == cells.size();
  }

  /** Whether both lines start with the same word, or half of this one's words are in the other. */
  boolean resembles(LineShape other) {
    Set<String> words = words();
    long shared = other.words().stream().filter(words::contains).count();
    boolean sameStart = words.contains(cells.get(0)) && cells.get(0).equals(other.cells.get(0));
    return sameStart || (shared > 0 && 2 * shared >= words.size());
  }

  private Set<String> words() {
    return cells.stream().filter(cell -> LETTER.matcher(cell).find()).collect(Collectors.toSet());
  }
}
