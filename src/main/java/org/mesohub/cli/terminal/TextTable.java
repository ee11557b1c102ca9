package org.mesohub.cli.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.format.ControlCodes;

/** Rows of texts in columns that line up, for terminals. */
public final class TextTable {
  static final String GAP = "  ";

  private static final Pattern NUMBER = Pattern.compile("-?[0-9][0-9,.]*");

  private final boolean numbersRight;
  private final List<String[]> rows = new ArrayList<>();
  private List<String> preferred = List.of();

  /**
   * @param numbersRight whether a cell that looks like a number goes to the right of its column
   */
  public TextTable(boolean numbersRight) {
    this.numbersRight = numbersRight;
  }

  /** Adds a row, with its control codes escaped. */
  public void row(String... cells) {
    rows.add(Arrays.stream(cells).map(ControlCodes::inLine).toArray(String[]::new));
  }

  /** Names the headings of the columns that a narrow terminal keeps before the others, in order. */
  public void prefer(List<String> headings) {
    preferred = headings;
  }

  /**
   * Renders a table whose first row is its headings, within the width of a terminal.
   *
   * @param width see {@link TerminalWidth}
   */
  public String render(int width) {
    String plain = render();
    return plain.lines().allMatch(line -> line.length() <= width)
        ? plain
        : new NarrowTable(rows, preferred, numbersRight, width).render();
  }

  static boolean isNumber(String cell) {
    return NUMBER.matcher(cell).matches();
  }

  /** Renders every row as one line. */
  public String render() {
    int[] widths = new int[rows.stream().mapToInt(row -> row.length).max().orElse(0)];
    for (String[] row : rows) {
      for (int i = 0; i < row.length; i++) {
        widths[i] = Math.max(widths[i], row[i].length());
      }
    }
    var out = new StringBuilder();
    for (String[] row : rows) {
      var line = new StringBuilder();
      for (int i = 0; i < row.length; i++) {
        String padding = " ".repeat(widths[i] - row[i].length());
        boolean right = numbersRight && isNumber(row[i]);
        line.append(i == 0 ? "" : GAP).append(right ? padding + row[i] : row[i] + padding);
      }
      out.append(line.toString().stripTrailing()).append('\n');
    }
    return out.toString();
  }
}
