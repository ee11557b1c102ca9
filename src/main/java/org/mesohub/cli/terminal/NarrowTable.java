package org.mesohub.cli.terminal;

import static org.mesohub.cli.terminal.TextTable.GAP;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out a table that is wider than the terminal. Empty columns are dropped, and constant ones
 * are printed once, above it. Headings and long texts fold. The columns that still do not fit are
 * named below it. No word or number is ever divided.
 */
final class NarrowTable {
  /** Cells up to this length stay on one line, as a time or a number with its unit must. */
  private static final int UNFOLDED_CHARS_MAX = 24;

  /** A long text asks for the width at which it takes this many lines, up to half the screen. */
  private static final int FOLDED_LINES = 3;

  /** Of the further lines of a text, which must not look like further rows. */
  private static final String INDENT = "  ";

  private static final Pattern TEXT_BREAK = Pattern.compile("(?<= )");
  private static final Pattern HEADING_BREAK = Pattern.compile("(?<=[ _])");

  private static final class TextColumn {
    final String heading;
    final List<String> cells;
    final int longestCell;
    int width;

    TextColumn(String heading, List<String> cells) {
      this.heading = heading;
      this.cells = cells;
      this.longestCell = cells.stream().mapToInt(String::length).max().orElse(0);
    }

    boolean isConstant() {
      return cells.stream().allMatch(cell -> cell.equals(cells.get(0)));
    }
  }

  private final List<TextColumn> columns;
  private final int rows;
  private final List<String> preferred;
  private final boolean numbersRight;
  private final int width;
  private final StringBuilder out = new StringBuilder();

  /**
   * @param table the headings and the rows, all of one length
   * @param preferred see {@link TextTable#prefer}
   */
  NarrowTable(List<String[]> table, List<String> preferred, boolean numbersRight, int width) {
    String[] headings = table.get(0);
    this.rows = table.size() - 1;
    this.columns =
        IntStream.range(0, headings.length)
            .mapToObj(at ->
                new TextColumn(headings[at], table.stream().skip(1).map(row -> row[at]).toList()))
            .toList();
    this.preferred = preferred;
    this.numbersRight = numbersRight;
    this.width = width;
  }

  String render() {
    if (rows == 0) {
      paragraph(columns.stream().map(one -> one.heading).collect(Collectors.joining(GAP)));
      return out.toString();
    }
    List<TextColumn> filled = columns.stream().filter(one -> one.longestCell > 0).toList();
    // Equal rows stay a table, which shows how many there are.
    boolean hasEqualRows = rows > 1 && filled.stream().allMatch(TextColumn::isConstant);
    var varying = new ArrayList<TextColumn>();
    for (TextColumn column : filled) {
      if (column.isConstant() && !hasEqualRows) {
        paragraph(column.heading + ": " + column.cells.get(0));
      } else {
        varying.add(column);
      }
    }
    if (!varying.isEmpty()) {
      out.append(out.isEmpty() ? "" : "\n");
      table(varying);
    }
    return out.toString();
  }

  private void table(List<TextColumn> varying) {
    int free = choose(varying);
    List<TextColumn> shown = varying.stream().filter(one -> one.width > 0).toList();
    free = widen(shown, free, one -> one.longestCell);
    widen(shown, free, one -> one.heading.length());
    lines(
        shown, shown.stream().map(one -> fold(one.heading, HEADING_BREAK, one.width, "")).toList());
    for (int row = 0; row < rows; row++) {
      int at = row;
      lines(
          shown,
          shown.stream()
              .map(one -> fold(one.cells.get(at), TEXT_BREAK, one.width, INDENT))
              .toList());
    }
    List<String> omitted =
        varying.stream().filter(one -> one.width == 0).map(one -> one.heading).toList();
    if (!omitted.isEmpty()) {
      out.append('\n');
      paragraph("Not shown: " + String.join("; ", omitted));
      paragraph("To see all columns, use: -f table | less -S");
    }
  }

  /** Gives the columns that fit, and at least one, their least width. Returns the room left. */
  private int choose(List<TextColumn> varying) {
    int free = width + GAP.length();
    boolean isFirst = true;
    for (TextColumn column :
        varying.stream().sorted(Comparator.comparingInt(this::rank)).toList()) {
      int least = leastWidth(column);
      if (isFirst || least + GAP.length() <= free) {
        column.width = least;
        free -= least + GAP.length();
      }
      isFirst = false;
    }
    return Math.max(0, free);
  }

  private int rank(TextColumn column) {
    int rank = preferred.indexOf(column.heading);
    return rank < 0 ? preferred.size() : rank;
  }

  private int leastWidth(TextColumn column) {
    int cells = column.longestCell;
    if (cells > UNFOLDED_CHARS_MAX) {
      int word =
          column.cells.stream().mapToInt(cell -> longestPart(cell, TEXT_BREAK)).max().orElse(0);
      int folded = Math.min(cells / FOLDED_LINES, width / 2);
      cells =
          Math.min(cells, Math.max(INDENT.length() + word, Math.max(UNFOLDED_CHARS_MAX, folded)));
    }
    return Math.max(cells, longestPart(column.heading, HEADING_BREAK));
  }

  /** Widens columns, from the left, while there is room. Returns the room left. */
  private static int widen(List<TextColumn> shown, int room, ToIntFunction<TextColumn> wanted) {
    int free = room;
    for (TextColumn column : shown) {
      int more = Math.min(free, Math.max(0, wanted.applyAsInt(column) - column.width));
      column.width += more;
      free -= more;
    }
    return free;
  }

  /** Writes one row, of which each cell has been folded into lines. */
  private void lines(List<TextColumn> shown, List<List<String>> cells) {
    int height = cells.stream().mapToInt(List::size).max().orElse(0);
    for (int at = 0; at < height; at++) {
      var line = new StringBuilder();
      for (int column = 0; column < shown.size(); column++) {
        List<String> cell = cells.get(column);
        String text = at < cell.size() ? cell.get(at) : "";
        String padding = " ".repeat(shown.get(column).width - text.length());
        boolean right = numbersRight && cell.size() == 1 && TextTable.isNumber(text);
        line.append(right ? padding + text : text + padding).append(GAP);
      }
      out.append(line.toString().stripTrailing()).append('\n');
    }
  }

  private void paragraph(String text) {
    fold(text, TEXT_BREAK, width, INDENT).forEach(line -> out.append(line).append('\n'));
  }

  private static int longestPart(String text, Pattern breaks) {
    return Stream.of(breaks.split(text, -1))
        .mapToInt(part -> part.stripTrailing().length())
        .max()
        .orElse(0);
  }

  /** A line is longer than the width only if it has no break. */
  private static List<String> fold(String text, Pattern breaks, int width, String indent) {
    if (text.length() <= width) {
      return List.of(text);
    }
    var lines = new ArrayList<String>();
    var line = new StringBuilder();
    for (String part : breaks.split(text, -1)) {
      if (!line.isEmpty()
          && !part.isBlank()
          && line.length() + part.stripTrailing().length() > width) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder(indent);
      }
      line.append(part);
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }
}
