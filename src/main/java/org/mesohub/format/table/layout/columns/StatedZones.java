package org.mesohub.format.table.layout.columns;

import java.time.ZoneId;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;

/** What a table says about its time zone outside of its timestamps. */
public final class StatedZones {
  private static final List<String> HEADINGS =
      List.of("timezone", "tz", "tzcd", "zone", "utcoffset");
  private static final Pattern NAME = Pattern.compile("[A-Z][a-z]++/[A-Za-z_/]++");

  /** LST and MST, but not the summer times CEST, EEST, WEST and BST. */
  private static final Pattern STANDARD_TIME =
      Pattern.compile(".*(?:\\b(?![CEW]EST|BST)[A-Z]{1,2}ST\\b|(?i:standard.?time|_lst$)).*");

  private StatedZones() {}

  /** The position of a column of zones; -1 for none. */
  static int column(Table table) {
    return table.indexOfKey(HEADINGS);
  }

  /** Whether the heading of the time says that it ignores daylight saving time. */
  public static boolean isStandardTime(Table table, int... times) {
    return IntStream.of(times)
        .anyMatch(index -> STANDARD_TIME.matcher(table.heading(index).text()).matches());
  }

  /**
   * Warns if a title or a column names another zone than the sender. That is no error, because it
   * may be the station's zone rather than that of the times.
   */
  public static void check(Table table, int... times) {
    ZoneId given = table.context().settings().zone();
    if (given == null || TimeColumns.statedZone(table, times) != null) {
      return;
    }
    int column = column(table);
    Stream.concat(
            table.preamble().stream().map(TableRow::text),
            column < 0 ? Stream.empty() : table.values(column).stream().distinct())
        .map(NAME::matcher)
        .filter(Matcher::find)
        .map(Matcher::group)
        .filter(name -> ZoneId.getAvailableZoneIds().contains(name))
        .filter(name -> !ZoneId.of(name).getRules().equals(given.getRules()))
        .findFirst()
        .ifPresent(name ->
            table.warn(
                "the table mentions the zone %s, but its times were read in %s, as given"
                    .formatted(name, given)));
  }
}
