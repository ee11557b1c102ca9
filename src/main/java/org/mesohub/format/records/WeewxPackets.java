package org.mesohub.format.records;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.observation.Column;

/** Unpacks the loop packets and archive records of weewx. */
final class WeewxPackets {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";

  /** By {@code usUnits}, the units of the names without a suffix. */
  private static final Map<String, List<String>> SYSTEMS =
      Map.of(
          "1", List.of("F", "inHg", "mph", "in", "inch_per_hour", "Wpm2"),
          "16", List.of("C", "mbar", "kph", "cm", "cm_per_hour", "Wpm2"),
          "17", List.of("C", "mbar", "mps", "mm", "mm_per_hour", "Wpm2"));

  private WeewxPackets() {}

  static List<Reading> unpack(JsonRecord packet) {
    List<String> suffixes =
        SYSTEMS.getOrDefault(packet.cell("usUnits").replaceFirst("\\.0*$", ""), List.of());
    int interval = intervalSeconds(packet);
    var reading = new Reading(packet.cell(Sender.STATION), packet.cell("dateTime"));
    packet.values.forEach(
        (name, value) -> {
          if (!name.equals(Sender.STATION) && !SenderNames.isIgnored(SenderNames.WEEWX, name)) {
            Column column = column(name, suffixes);
            boolean isAmount =
                column != null && column.variable().equals(RAIN) && column.intervalSeconds() == 0;
            reading.put(
                name, value, column != null && isAmount ? column.withInterval(interval) : column);
          }
        });
    return List.of(reading);
  }

  /** That of an archive record; 0 for a loop packet. */
  private static int intervalSeconds(JsonRecord packet) {
    String minutes =
        packet.cell(packet.values.containsKey("interval") ? "interval" : "interval_minute");
    return minutes.matches("[0-9]{1,4}(\\.[0-9]{1,17})?")
        ? (int) Math.round(Double.parseDouble(minutes) * 60)
        : 0;
  }

  private static @Nullable Column column(String name, List<String> suffixes) {
    Column column = SenderNames.column(SenderNames.WEEWX, name).orElse(null);
    if (column == null || hasUnit(column)) {
      return column;
    }
    // A rain rate has the dimension of a speed.
    return suffixes.stream()
        .filter(suffix -> suffix.endsWith("_per_hour") == name.endsWith("Rate"))
        .flatMap(suffix -> SenderNames.column(SenderNames.WEEWX, name + "_" + suffix).stream())
        .filter(WeewxPackets::hasUnit)
        .findFirst()
        .orElse(column);
  }

  private static boolean hasUnit(Column column) {
    return !column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }
}
