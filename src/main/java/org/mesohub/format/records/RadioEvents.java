package org.mesohub.format.records;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.RadioDevices;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** Unpacks the events of rtl_433. */
final class RadioEvents {
  private static final List<String> IDENTITY = List.of("model", "id", "channel");

  /** Keys of weather sensors that may have no variable of the dictionary. */
  private static final Pattern WEATHER_KEY =
      Pattern.compile("moisture|uvi?|light_lux|strike_count|pm2_5_ug_m3");

  private static final Map<String, String> COUNTERS =
      Stream.of("rain_mm", "rain_in")
          .collect(
              Collectors.toUnmodifiableMap(
                  name -> name,
                  name ->
                      ColumnNames.describe(
                          SenderNames.column(SenderNames.RTL_433, name).orElseThrow())));

  private RadioEvents() {}

  /** The reading of an event; none if the device is no weather sensor. */
  static List<Reading> unpack(JsonRecord event) {
    String model = event.cell("model");
    Set<String> names = event.values.keySet();
    if (model.isEmpty() || RadioDevices.isAppliance(model, event.cell("type"), names)) {
      return List.of();
    }
    String station =
        IDENTITY.stream()
            .map(name -> event.cell(name).replaceFirst("^([0-9]+)\\.0$", "$1"))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("-"))
            .replace(' ', '_');
    String time = event.cell(Sender.TIME);
    var reading = new Reading(station, time);
    boolean isPool = RadioDevices.isPool(model, event.cell("sensor_type"));
    String thermometer = (isPool ? "water" : RadioDevices.medium(model, names)) + "_temperature";
    event.values.forEach((name, value) -> {
      if (!IDENTITY.contains(name)
          && !name.equals(Sender.TIME)
          && !SenderNames.isIgnored(SenderNames.RTL_433, name)) {
        reading.put(name, value, column(name, thermometer));
      }
    });
    boolean isWeather =
        names.stream().anyMatch(WEATHER_KEY.asMatchPredicate())
            || reading.cells().values().stream()
                .flatMap(cell -> Stream.ofNullable(cell.column()))
                .anyMatch(column -> VariableDictionary.variable(column.variable()).isPresent());
    return isWeather ? List.of(reading) : List.of();
  }

  /**
   * An event as a row of a plain table, where {@code rain_mm} would be an amount: its rain counter
   * has a label, unless the mapping names it.
   */
  static JsonRecord withLabelledCounter(JsonRecord event, String mapping) {
    var row = new JsonRecord(event.line);
    event.values.forEach((name, value) -> {
      String label = mapping.contains(name) ? name : COUNTERS.getOrDefault(name, name);
      row.put(label, value);
    });
    return row;
  }

  private static @Nullable Column column(String name, String thermometer) {
    return SenderNames.column(SenderNames.RTL_433, name)
        .map(column ->
            column.variable().equals("air_temperature") && column.sensor() == 0
                ? Column.decimal(thermometer, 0, column.unit())
                : column)
        .orElse(null);
  }

  /** Whether a mapping refers to a counter by its label, as a printed or offered one does. */
  static boolean namesLabelledCounter(String mapping) {
    return COUNTERS.values().stream().anyMatch(label -> mapping.contains("= " + label));
  }
}
