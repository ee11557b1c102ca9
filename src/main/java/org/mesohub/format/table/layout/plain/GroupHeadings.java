package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.Synonyms;

/** Headings of two lines, such as "Indoor" and "Outdoor" above two columns "Temperature". */
final class GroupHeadings {
  private static final Pattern INDOOR = Pattern.compile("(?i)in(door|side)");
  private static final Pattern STATISTIC =
      Pattern.compile("(?i)avg|average|mean|max|min|sum|total|last");
  private static final int LOWER_LINES_MAX = 2;

  private GroupHeadings() {}

  /** The table with both lines as its names, if the lower one alone would mislead. */
  static Table joined(Table table) {
    return withStatistics(withGroups(table));
  }

  /** Takes in a lower line such as "Date, avg, max", which would otherwise begin a new table. */
  private static Table withStatistics(Table table) {
    Table longer = table.withUnitRowIfAny();
    for (int line = 0; line < LOWER_LINES_MAX; line++) {
      TableRow row = longer.next();
      if (row == null || row.hasValues()) {
        break;
      }
      longer = longer.skipRow();
      if (KeyHeadings.isOnlyTime(Heading.of(row.cell(0)))
          && 2 * row.cells().stream().filter(STATISTIC.asMatchPredicate()).count() >= row.count()) {
        List<String> names = new ArrayList<>(table.names());
        for (int i = 0; i < names.size(); i++) {
          if (names.get(i).isEmpty()
              || (Synonyms.namesExtreme(Heading.of(row.cell(i)))
                  && !Synonyms.namesExtreme(table.heading(i)))) {
            names.set(i, (row.cell(i) + " " + names.get(i)).strip());
          }
        }
        return longer.withNames(names);
      }
    }
    return table;
  }

  private static Table withGroups(Table table) {
    List<TableRow> above = table.preamble();
    if (above.isEmpty()) {
      return table;
    }
    TableRow groups = above.getLast();
    List<String> words = groups.cells().stream().filter(cell -> !cell.isEmpty()).toList();
    boolean misleads =
        new HashSet<>(table.names()).size() < table.width()
            || table.headings().stream()
                .anyMatch(one -> one.words().size() == 1 && Synonyms.namesExtreme(one))
            || words.stream().anyMatch(INDOOR.asMatchPredicate());
    if (!misleads
        || words.size() < 2
        || groups.isComment()
        || words.stream().anyMatch(CellKinds::isValue)) {
      return table;
    }
    List<String> names = new ArrayList<>();
    String group = "";
    for (int i = 0; i < table.width() || !groups.isEmptyFrom(i) && i < table.paddedWidth(); i++) {
      // A merged cell is written once, in its first column.
      group = groups.cell(i).isEmpty() ? group : groups.cell(i);
      String name = i < table.width() ? table.name(i) : "";
      names.add(KeyHeadings.isOnlyTime(Heading.of(name)) ? name : (group + " " + name).strip());
    }
    return table.withNames(names);
  }
}
