package org.mesohub.format.table.layout.mapped;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;

/**
 * Finds the columns that a mapping names by heading, position or pattern.
 *
 * <p>A heading prevails over a position, so {@code $02} names the second column where a heading is
 * literally {@code $2}. Several columns that match one pattern are successive sensors.
 */
public final class References {
  private static final Pattern POSITION = Pattern.compile("\\$0?([1-9][0-9]{0,3})");

  private References() {}

  static boolean isPosition(String reference) {
    return POSITION.matcher(reference).matches();
  }

  /** The first column that a reference names; -1 for none. */
  public static int find(Table table, String reference) {
    int exact = findExact(table, reference);
    return exact >= 0 ? exact : findAll(table, reference).stream().findFirst().orElse(-1);
  }

  /** The columns with this heading or position, or else those that match its patterns. */
  public static List<Integer> findAll(Table table, String reference) {
    int exact = findExact(table, reference);
    if (exact >= 0 && POSITION.matcher(reference).matches()) {
      return List.of(exact);
    }
    Set<Integer> found = new LinkedHashSet<>();
    for (String pattern : exact >= 0 ? List.of(table.name(exact)) : Glob.alternatives(reference)) {
      for (int i = 0; i < table.width(); i++) {
        if (exact >= 0 ? table.name(i).equals(pattern) : Glob.matches(pattern, table.name(i))) {
          found.add(i);
        }
      }
    }
    return List.copyOf(found);
  }

  static int findExact(Table table, String reference) {
    int named = table.indexOf(reference);
    Matcher position = POSITION.matcher(reference);
    if (named < 0 && position.matches()) {
      int index = Integer.parseInt(position.group(1)) - 1;
      return index < table.width() ? index : -1;
    }
    return named;
  }

  /** The conditions of the {@code require} lines, or else of the {@code where} lines. */
  public static Predicate<TableRow> filter(ColumnMapping mapping, Table of, boolean required) {
    Predicate<TableRow> all = row -> true;
    for (Map.Entry<String, List<String>> filter : mapping.filters().entrySet()) {
      if (mapping.required().contains(filter.getKey()) == required) {
        int index = find(of, filter.getKey());
        all = all.and(row -> filter.getValue().contains(row.cell(index)));
      }
    }
    return all;
  }

  static FormatException absent(String reference) {
    return new FormatException(
        "the table has no column '%s'; nothing was stored: correct the mapping"
            .formatted(reference));
  }
}
