package org.mesohub.format.binary.workbook;

import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/**
 * Joins a heading of several rows into its lowest: {@code Wind (m/s)}, merged above {@code Mean}
 * and {@code Gust}, gives {@code Wind Mean (m/s)} and {@code Wind Gust (m/s)}. Merged cells above a
 * row that is a complete heading by itself are a title, and stay.
 */
final class MergedHeadings {
  /** A label that does not say what was measured. */
  private static final Pattern QUALIFIER =
      Pattern.compile(
          "(?iu)(m[aá]x(im\\p{L}+)?|m[ií]n(im\\p{L}+)?|mean|avg|average|high|low|total|sum|speed"
              + "|dir(ection)?|gusts?|°?[cf]|-?[0-9.]+ ?c?m?)\\.?( ?[(\\[].*)?");

  private static final Pattern UNIT = Pattern.compile("[(\\[][^()\\[\\]]{1,40}[)\\]]$");

  private MergedHeadings() {}

  /**
   * @param lines the rows above a table's first observation; joined ones are left empty
   * @param first the table's first column
   */
  static void join(List<Line> lines, int first) {
    int low = lines.size() - 1;
    boolean joined = false;
    for (int row = low - 1; row >= 0; row--) {
      Line upper = lines.get(row);
      Line lower = lines.get(low);
      boolean completes = joined && lower.cell(first).isEmpty() && upper.values() > 1;
      if (upper.number() + 1 != lines.get(row + 1).number()
          || !(completes || groups(upper, lower, first))) {
        low = row;
        joined = false;
        continue;
      }
      join(upper, lower, first);
      joined = true;
      if (low + 1 < lines.size() && lower.cell(first).isEmpty()) {
        takeIndexName(lower, lines.get(low + 1), first);
      }
    }
  }

  /** pandas names the index in a row of its own, below the headings. */
  private static void takeIndexName(Line heading, Line below, int first) {
    if (below.values() == 1 && below.first() == first) {
      heading.set(first, below.cell(first));
      below.cells().clear();
    }
  }

  private static boolean groups(Line upper, Line lower, int first) {
    List<String> labels = lower.cells().stream().filter(text -> !text.isEmpty()).toList();
    boolean incomplete =
        lower.cell(first).isEmpty() || new HashSet<>(labels).size() < labels.size();
    for (Range range : upper.merges()) {
      int end = Math.min(range.right() + 1, lower.cells().size());
      if (range.left() > first && end - range.left() > 1 && !upper.cell(range.left()).isEmpty()) {
        List<String> below = lower.cells().subList(range.left(), end);
        if (below.stream().filter(text -> !text.isEmpty()).count() > 1
            && (incomplete || below.stream().allMatch(QUALIFIER.asMatchPredicate()))) {
          return true;
        }
      }
    }
    return false;
  }

  private static void join(Line upper, Line lower, int first) {
    for (Range range : upper.merges()) {
      String group = upper.cell(range.left());
      // A group over the first column, such as Date over Year, Month and Day, adds nothing.
      boolean isKeys = range.left() <= first && !lower.cell(first).isEmpty();
      int end = Math.min(range.right() + 1, lower.cells().size());
      for (int column = range.left(); column < end; column++) {
        if (!lower.cell(column).isEmpty()) {
          upper.set(column, isKeys ? "" : group);
        }
      }
    }
    for (int column = 0; column < upper.cells().size(); column++) {
      lower.set(column, name(upper.cell(column).strip(), lower.cell(column).strip()));
    }
    upper.cells().clear();
  }

  private static String name(String group, String label) {
    if (group.isEmpty() || label.isEmpty() || group.equals(label)) {
      return label.isEmpty() ? group : label;
    }
    Matcher unit = UNIT.matcher(group);
    return unit.find() && !UNIT.matcher(label).find()
        ? (group.substring(0, unit.start()).strip() + " " + label + " " + unit.group()).strip()
        : group + " " + label;
  }
}
