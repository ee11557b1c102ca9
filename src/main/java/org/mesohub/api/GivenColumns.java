package org.mesohub.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.format.ColumnText;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.storage.scan.VariableNames;

/** The options {@code column} and {@code units} of a put, which answer for every table. */
public final class GivenColumns {
  /** In the order in which they are joined. */
  private static final List<String> TIME_PARTS =
      List.of("year", "month", "day", "date", "time", "hour", "minute", "second");

  private static final List<String> KEYS = List.of("station", "network");

  private GivenColumns() {}

  /**
   * Adds them to a header that has its format. Throws {@link IllegalArgumentException}, with the
   * name of the option.
   *
   * @param columns each as HEADING=MEANING
   */
  public static PutHeader.Builder addTo(
      PutHeader.Builder header, List<String> columns, String units) {
    List<String> lines = new ArrayList<>();
    try {
      if (!units.isEmpty()) {
        lines.add(unitsLine(units));
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("units: " + e.getMessage(), e);
    }
    Map<String, String> parts = new HashMap<>();
    boolean namesDate =
        columns.stream()
            .anyMatch(column -> column.matches("(?is).*=\\s*(year|month|day|date)\\s*"));
    for (String column : columns) {
      try {
        Map.Entry<String, String> given = split(column);
        String heading = given.getKey();
        String role = given.getValue().toLowerCase(Locale.ROOT);
        // Without a date, hour, minute and second are units.
        if (TIME_PARTS.contains(role) && (namesDate || !ColumnText.isUnit(role))) {
          if (parts.put(role, heading) != null) {
            throw new IllegalArgumentException("another column is the " + role + "; name only one");
          }
          continue;
        }
        if (KEYS.contains(role)) {
          lines.add(role + " = " + heading);
          continue;
        }
        if (heading.equals(ColumnMapping.WILDCARD)) {
          lines.add("station = " + heading);
        }
        lines.add(
            ColumnText.isUnit(given.getValue())
                ? GivenUnits.KEY + " " + heading + " : " + given.getValue()
                : Target.lines(meaning(given.getValue(), ColumnText.own(heading)), heading));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("column '" + column + "': " + e.getMessage(), e);
      }
    }
    if (!parts.isEmpty()) {
      lines.add(
          TIME_PARTS.stream()
              .filter(parts::containsKey)
              .map(parts::get)
              .collect(Collectors.joining(" + ", "time = ", "")));
    }
    return lines.isEmpty()
        ? header
        : header.addAnswers(PutHeader.Answer.newBuilder().setLines(String.join("\n", lines)));
  }

  /** The line of a mapping for a list of units. Throws {@link IllegalArgumentException}. */
  public static String unitsLine(String units) {
    return GivenUnits.KEY + " : " + String.join(", ", GivenUnits.parse(units));
  }

  /** As {@link ColumnText#parse}, with the common words of requests. */
  public static SensorRecord meaning(String text, SensorRecord present) {
    return ColumnText.parse(text, present, VariableNames::common);
  }

  /** The heading and the meaning in HEADING=MEANING. Throws {@link IllegalArgumentException}. */
  public static Map.Entry<String, String> split(String text) {
    int cut = text.lastIndexOf('=');
    if (cut < 0 || text.substring(0, cut).isBlank() || text.substring(cut + 1).isBlank()) {
      throw new IllegalArgumentException(
          "expected HEADING=MEANING, where the meaning is " + ColumnText.EXPECTED);
    }
    return Map.entry(text.substring(0, cut).strip(), text.substring(cut + 1).strip());
  }
}
