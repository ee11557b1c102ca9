package org.mesohub.format.records;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** Unpacks the events of rtl_433. */
final class RadioEvents {
  private static final List<String> IDENTITY = List.of("model", "id", "channel");

  /** Keys of thermostats, tanks and meters, whose temperatures are not the weather's. */
  private static final Pattern APPLIANCE_KEY =
      Pattern.compile("setpoint_.*|depth_cm|total_m3|volume_m3|pressure_(?:PSI|psi|bar)");

  /** Keys of weather sensors that may have no variable of the dictionary. */
  private static final Pattern WEATHER_KEY =
      Pattern.compile("moisture|uvi?|light_lux|strike_count|pm2_5_ug_m3");

  private static final Pattern GRILL = Pattern.compile("BBQ|Maverick|Thermopro-TP|Rubicson-48659");
  private static final Pattern POOL = Pattern.compile("Pool|Rubicson-48942|Inkbird-IBS");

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
    if (model.isEmpty()
        || event.cell("type").equals("TPMS")
        || GRILL.matcher(model).find()
        || names.stream().anyMatch(APPLIANCE_KEY.asMatchPredicate())) {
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
    String thermometer =
        POOL.matcher(model).find()
            ? "water_temperature"
            : names.contains("moisture") && !names.contains("humidity")
                ? "soil_temperature"
                : "air_temperature";
    event.values.forEach(
        (name, value) -> {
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
    event.values.forEach(
        (name, value) -> {
          String label = mapping.contains(name) ? name : COUNTERS.getOrDefault(name, name);
          row.put(label, value);
        });
    return row;
  }

  private static @Nullable Column column(String name, String thermometer) {
    return SenderNames.column(SenderNames.RTL_433, name)
        .map(
            column ->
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
