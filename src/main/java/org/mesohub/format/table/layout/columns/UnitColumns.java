package org.mesohub.format.table.layout.columns;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.format.table.Table;

/** Finds columns such as {@code rain_unit}, which state the unit of another one in each row. */
@Internal
public final class UnitColumns {
  private static final Pattern UNIT = Pattern.compile("(?i)(.{1,200}?)[ _.]?units?");
  private static final Pattern VALUE = Pattern.compile("(?i)[ _.]?value$");

  private UnitColumns() {}

  /** By the position of a column, that of its unit. */
  public static Map<Integer, Integer> of(Table table) {
    Map<Integer, Integer> units = new HashMap<>();
    for (int index = 0; index < table.width(); index++) {
      Matcher name = UNIT.matcher(table.name(index));
      if (name.matches()) {
        String stem = name.group(1);
        int values =
            table.indexWhere(
                i -> VALUE.matcher(table.name(i)).replaceFirst("").equalsIgnoreCase(stem));
        if (values >= 0 && table.heading(values).unit().isEmpty()) {
          units.put(values, index);
        }
      }
    }
    return units;
  }
}
