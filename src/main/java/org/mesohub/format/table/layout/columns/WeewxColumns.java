package org.mesohub.format.table.layout.columns;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.observation.Column;

/** The columns of weewx's names, for its messages and its archive alike. */
@Internal
public final class WeewxColumns {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final List<String> SYSTEMS = List.of("1", "16", "17");

  private record UnitGroup(Pattern names, List<String> units) {}

  private static final List<UnitGroup> GROUPS =
      Resources.lines(WeewxColumns.class, "weewx-units.tsv")
          .map(line -> List.of(line.split("\t", -1)))
          .map(cells -> new UnitGroup(Pattern.compile(cells.get(3)), cells.subList(0, 3)))
          .toList();

  private WeewxColumns() {}

  /** The position of a unit system among US, METRIC and METRICWX; -1 if it is unknown. */
  public static int system(String usUnits) {
    return SYSTEMS.indexOf(usUnits.replaceFirst("\\.0*$", ""));
  }

  /** The column of a name, possibly with an unknown unit; null for an unknown name. */
  public static @Nullable Column column(String name, int system) {
    Column named = SenderNames.column(SenderNames.WEEWX, name).orElse(null);
    if (system < 0 || (named != null && !named.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))) {
      return named;
    }
    for (UnitGroup group : GROUPS) {
      if (group.names.matcher(name).matches()) {
        Column column = named == null ? LoneHeading.of(name).own() : named;
        return column.withUnit(group.units.get(system));
      }
    }
    return named;
  }

  /** Gives rain the interval of its archive record. A loop packet has none. */
  public static Column over(Column column, String minutes) {
    return column.variable().equals(RAIN) && minutes.matches("[0-9]{1,4}(\\.[0-9]{1,17})?")
        ? column.withInterval((int) Math.round(Double.parseDouble(minutes) * 60))
        : column;
  }
}
