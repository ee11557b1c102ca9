package org.mesohub.format.source.influx;

import java.util.List;
import java.util.regex.Pattern;
import org.mesohub.format.table.heading.Heading;

/** The lines of Home Assistant: a tag names the sensor, and by default the measurement its unit. */
final class HomeAssistant {
  private static final String ENTITY = "entity_id";

  /** Attributes that repeat in every line. */
  static final Pattern DESCRIPTION =
      Pattern.compile(
          "(?:friendly_name|icon|attribution|device_class|state_class|unit_of_measurement)(?:_str)?");

  private static final Pattern NO_UNIT = Pattern.compile("state|units|sensor|.*[._].*");

  private HomeAssistant() {}

  /** The entity with its unit; the name is empty for another sender's point. */
  static Heading entity(LinePoint point, List<String> stationTags) {
    String entity = point.tags().get(ENTITY);
    if (entity == null
        || stationTags.contains(ENTITY)
        || !(point.fields().containsKey("value") || point.fields().containsKey("state"))) {
      return Heading.of("");
    }
    String unit = NO_UNIT.matcher(point.measurement()).matches() ? "" : point.measurement();
    return Heading.of(entity, statedUnit(point).isEmpty() ? unit : statedUnit(point));
  }

  /** The unit in a field, which a line has if its measurement is something else; may be empty. */
  static String statedUnit(LinePoint point) {
    return point.text("unit_of_measurement_str");
  }
}
