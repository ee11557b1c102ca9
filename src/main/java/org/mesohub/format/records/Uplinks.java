package org.mesohub.format.records;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * Unpacks the messages of The Things Stack. Only the payloads and the device's registered location
 * are read, so that nothing of a gateway is taken for the station's.
 */
final class Uplinks {
  private static final String DEVICE = "end_device_ids.device_id";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";

  /** By name in the schema of normalized payloads, which defines the units. */
  private static final Map<String, Column> NORMALIZED =
      Map.ofEntries(
          name("air.temperature", "air_temperature", "Cel"),
          name("air.relativeHumidity", "relative_humidity", "%"),
          name("air.pressure", "surface_air_pressure", "hPa"),
          name("wind.speed", "wind_speed", "m/s"),
          name("wind.direction", "wind_from_direction", "deg"),
          name("soil.temperature", "soil_temperature", "Cel"),
          name("soil.moisture", "volume_fraction_of_water_in_soil", "%"),
          name("water.temperature.current", "water_temperature", "Cel"),
          name("position.latitude", "latitude", "deg"),
          name("position.longitude", "longitude", "deg"),
          name("battery", "battery_voltage", "V"));

  private static final Map<String, Column> INDOOR =
      Map.ofEntries(
          name("air.temperature", "indoor_temperature", "Cel"),
          name("air.relativeHumidity", "indoor_humidity", "%"));

  private static final List<Map.Entry<String, Column>> LOCATION =
      List.of(
          name("locations.user.latitude", "latitude", "deg"),
          name("locations.user.longitude", "longitude", "deg"),
          name("locations.user.altitude", "surface_altitude", "m"));

  private Uplinks() {}

  private static Map.Entry<String, Column> name(String name, String variable, String unit) {
    return Map.entry(name, Column.decimal(variable, 0, unit));
  }

  /** What encloses a message: nothing, the storage API's member or the console's; null if none. */
  static @Nullable String prefix(JsonRecord row) {
    return Stream.of("", "result.", "data.")
        .filter(prefix -> row.values.containsKey(prefix + DEVICE))
        .findFirst()
        .orElse(null);
  }

  /** The readings of a message; none for joins, downlinks and uplinks without a payload. */
  static List<Reading> unpack(JsonRecord row, FieldRules rules, RowSink sink) {
    String prefix = prefix(row);
    if (prefix == null) {
      return List.of();
    }
    JsonRecord message = row.below(prefix);
    JsonRecord uplink = message.below("uplink_message.");
    JsonRecord decoded = uplink.below("decoded_payload.");
    ArrayFields.expand(decoded, rules::names, sink);
    List<JsonRecord> measurements = objects(uplink.cell("normalized_payload"));
    measurements.add(message.below("uplink_normalized.normalized_payload."));
    measurements.removeIf(measurement -> measurement.values.isEmpty());
    if (measurements.isEmpty()
        && decoded.values.isEmpty()
        && !uplink.cell("frm_payload").isEmpty()) {
      String reason = "the uplink is not decoded; set a payload formatter in The Things Stack";
      new RejectReporter(sink).add(row.line, reason, message.cell(DEVICE));
    }
    String station = message.cell(DEVICE);
    String received = firstOf(message.cell("received_at"), uplink.cell("received_at"));
    List<Reading> readings = new ArrayList<>();
    Set<String> normalized = new HashSet<>();
    for (JsonRecord measurement : measurements) {
      var reading = new Reading(station, firstOf(measurement.cell(Sender.TIME), received));
      addNormalized(measurement, reading, normalized);
      readings.add(reading);
    }
    var rest = new Reading(station, received);
    addDecoded(decoded, rest, normalized, sink);
    if (!rest.cells().isEmpty()) {
      readings.add(rest);
    }
    JsonRecord located = uplink.values.isEmpty() ? message.below("uplink_normalized.") : uplink;
    if (readings.stream().noneMatch(Uplinks::hasPosition)) {
      readings.forEach(reading -> addLocation(located, reading));
    }
    return readings;
  }

  private static String firstOf(String text, String otherwise) {
    return text.isEmpty() ? otherwise : text;
  }

  private static List<JsonRecord> objects(String array) {
    List<JsonRecord> objects = new ArrayList<>();
    byte[] b = array.getBytes(StandardCharsets.UTF_8);
    if (array.startsWith("[")) {
      JsonParts.sequence(
              (name, json) -> {
                json.enter('[');
                while (json.element()) {
                  var object = new JsonRecord(0);
                  object.addMembers(json);
                  objects.add(object);
                }
              })
          .feed(b, 0, b.length);
    }
    return objects;
  }

  /** Adds the variables that the measurement speaks of to {@code variables}. */
  private static void addNormalized(JsonRecord measurement, Reading to, Set<String> variables) {
    boolean isIndoor = measurement.cell("air.location").equals("indoor");
    String depthCm = measurement.cell("soil.depth");
    measurement.values.forEach((name, value) -> {
      Column column = NORMALIZED.get(name);
      if (column != null) {
        variables.add(column.variable());
        column = isIndoor ? INDOOR.getOrDefault(name, column) : column;
        column = name.startsWith("soil.") ? atDepth(column, depthCm) : column;
      } else if (name.startsWith("rain.")) {
        variables.add(RAIN);
      }
      if (!Set.of(Sender.TIME, "air.location", "soil.depth").contains(name)) {
        to.put(name, value, column);
      }
    });
  }

  private static Column atDepth(Column column, String cm) {
    if (!cm.matches("[0-9]{1,5}(\\.[0-9]{1,3})?") || new BigDecimal(cm).signum() == 0) {
      return column;
    }
    String level =
        new BigDecimal(cm).movePointLeft(2).negate().stripTrailingZeros().toPlainString();
    return new Column(column.variable(), level, 0, 0, column.unit(), ValueKind.DECIMAL);
  }

  private static void addDecoded(
      JsonRecord decoded, Reading to, Set<String> normalized, RowSink sink) {
    decoded.values.forEach((name, value) -> {
      Heading heading = Heading.of(name);
      Column column =
          ColumnNames.dictionary(heading).or(() -> HeadingVocabulary.column(heading)).orElse(null);
      if (KeyHeadings.isOnlyTime(heading) && !value.isBoolean()) {
        if (normalized.isEmpty()) {
          sink.warn(
              "rows have the time of reception, not the decoded payload's %s; to use that, normalize the payload"
                  .formatted(FieldText.quote(name)));
        }
      } else if (column == null || !normalized.contains(column.variable())) {
        to.put(name, value, column);
      }
    });
  }

  private static boolean hasPosition(Reading reading) {
    return reading.cells().values().stream()
        .anyMatch(cell -> cell.column() != null && cell.column().variable().equals("latitude"));
  }

  private static void addLocation(JsonRecord uplink, Reading to) {
    for (Map.Entry<String, Column> part : LOCATION) {
      JsonRecord.Value value = uplink.values.get(part.getKey());
      if (value != null) {
        to.put(part.getKey(), value, part.getValue());
      }
    }
  }
}
