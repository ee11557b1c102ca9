package org.mesohub.format.source.influx;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.MappingLine;

/**
 * The tags that name a point's station. Alternatives are separated by {@code |}, and the values of
 * tags with a {@code +} between them are joined by a hyphen: {@code station | id + channel}.
 */
final class StationTags {
  /** Stands for the measurement, which is the model in the lines of rtl_433. */
  private static final String MEASUREMENT = "measurement";

  private static final Pattern MAPPING = Pattern.compile("(?m)^\\h*+station\\h*+=(.+)");

  /** The other lines of the mapping. */
  final String fieldLines;

  private final String text;
  private final List<List<String>> alternatives;

  /**
   * @param mapping may have {@code station = TAGS}; the default is the tag {@code station}
   */
  StationTags(String mapping) {
    Matcher line = MAPPING.matcher(mapping);
    text = line.find() ? line.group(1).strip() : "station";
    fieldLines = line.replaceFirst("").replaceAll("(?m)^columns *: *detected", "");
    if (!fieldLines.isBlank()) {
      ColumnMapping rest = ColumnTable.parse(fieldLines);
      for (MappingLine other : rest.written()) {
        if (!other.key().matches("columns|ignore|scale .*")
            && !(other.assigns()
                && rest.values().containsKey(String.join(" | ", other.columns())))) {
          throw new FormatException(
              "'%s' does not apply to InfluxDB lines: write 'station = TAGS', 'VARIABLE[UNIT] = FIELD', 'scale FIELD : FACTOR' or 'ignore : FIELD'"
                  .formatted(other.text()));
        }
      }
    }
    alternatives =
        Stream.of(text.split("\\|", -1))
            .map(tags -> Stream.of(tags.split("\\+", -1)).map(String::strip).toList())
            .toList();
  }

  /** The first alternative whose first tag a point has, without absent tags; empty for none. */
  List<String> in(LinePoint point) {
    for (List<String> names : alternatives) {
      if (names.stream()
          .filter(name -> !name.equals(MEASUREMENT))
          .limit(1)
          .allMatch(point.tags()::containsKey)) {
        return names.stream()
            .filter(name -> name.equals(MEASUREMENT) || point.tags().containsKey(name))
            .toList();
      }
    }
    return List.of();
  }

  /** The station that some names of {@link #in} give. */
  static String station(LinePoint point, List<String> names) {
    return names.stream()
        .map(name -> point.tags().getOrDefault(name, point.measurement()))
        .collect(Collectors.joining("-"))
        .strip()
        .replace(' ', '_');
  }

  @Override
  public String toString() {
    return text;
  }
}
