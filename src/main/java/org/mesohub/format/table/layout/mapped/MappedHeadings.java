package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;

/** Joins headings that are spread over several lines. */
final class MappedHeadings {
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final int CONTINUATIONS_MAX = 3;

  private MappedHeadings() {}

  /** The table whose headings begin in the line above them. */
  static Table joined(Table lower) {
    List<TableRow> above = lower.preamble();
    if (above.isEmpty()) {
      return lower;
    }
    TableRow upper = above.getLast();
    TableRow first = lower.next();
    if (lower.sample().separator() == ' ' && first != null) {
      List<MatchResult> cells = words(first);
      if (cells.size() == first.count()) {
        return lower.withNames(aligned(cells, upper, lower.sample().rows().get(above.size())));
      }
    }
    return lower.withNames(
        IntStream.range(0, lower.width())
            .mapToObj(i -> (upper.cell(i) + " " + lower.name(i)).strip())
            .toList());
  }

  /** The table whose headings continue in the lines without values below them. */
  static Table continued(Table upper) {
    Table table = upper;
    for (int i = 0; i < CONTINUATIONS_MAX; i++) {
      TableRow line = table.next();
      if (line == null || line.hasValues()) {
        break;
      }
      List<String> names = new ArrayList<>();
      for (String name : table.names()) {
        names.add((name + " " + line.cell(names.size())).strip());
      }
      table = table.skipRow().withNames(names);
    }
    return table;
  }

  /** Between blanks, a word belongs to the first cell that ends to the right of its beginning. */
  private static List<String> aligned(List<MatchResult> cells, TableRow upper, TableRow lower) {
    List<String> names = new ArrayList<>(Collections.nCopies(cells.size(), ""));
    for (TableRow line : List.of(upper, lower)) {
      int cell = 0;
      for (MatchResult word : words(line)) {
        while (cell + 1 < cells.size() && cells.get(cell).end() <= word.start()) {
          cell++;
        }
        names.set(cell, (names.get(cell) + " " + word.group()).strip());
      }
    }
    return names;
  }

  private static List<MatchResult> words(TableRow row) {
    return WORD.matcher(row.text()).results().toList();
  }
}
