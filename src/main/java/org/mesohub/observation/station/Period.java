package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change.Describe;
import org.mesohub.observation.station.Change.Sensor;

/** What is known of a station during a period in which nothing about it changed. */
public record Period(
    TimeRange range,
    Description description,
    Map<String, String> identifiers,
    Map<String, String> attributes,
    List<Sensor> sensors)
    implements Located {
  /** The attribute that says how often a station reports. */
  private static final String INTERVAL = "interval";

  /** All times, with nothing but a description. */
  public static Period always(Description description) {
    return new Period(TimeRange.ALL, description, Map.of(), Map.of(), List.of());
  }

  /** The attribute {@code interval}, such as {@code 10min}; 0 unless it is a duration. */
  public long intervalMicros() {
    String text = attributes.get(INTERVAL);
    long seconds = text == null ? 0 : TimeExpression.seconds(text).orElse(0);
    return TimeUnit.SECONDS.toMicros(Math.min(seconds, 366 * 86_400));
  }

  /** Whether nothing is known. */
  public boolean isBlank() {
    return hasFactsOf(always(Description.NONE));
  }

  boolean hasFactsOf(Period other) {
    return equals(other.during(range));
  }

  Period during(TimeRange other) {
    return new Period(other, description, identifiers, attributes, sensors);
  }

  Period with(Describe change) {
    Description updated = description.updatedBy(change.values());
    return new Period(
        range,
        change.cleared().isEmpty()
            ? updated
            : Description.from(field -> change.cleared().contains(field) ? "" : updated.get(field)),
        updated(identifiers, change.identifiers()),
        updated(attributes, change.attributes()),
        sensors);
  }

  Period with(Sensor sensor) {
    return new Period(range, description, identifiers, attributes, installed(sensors, sensor));
  }

  /** The sensors after one more is installed or removed, by variable and height. */
  static List<Sensor> installed(List<Sensor> sensors, Sensor sensor) {
    if (sensors.contains(sensor)) {
      return sensors;
    }
    var installed = new ArrayList<>(sensors);
    installed.removeIf(sensor::replaces);
    if (!sensor.isRemoval()) {
      installed.add(sensor);
    }
    installed.sort(Comparator.comparing(Sensor::variable).thenComparing(Sensor::height));
    return List.copyOf(installed);
  }

  private static Map<String, String> updated(Map<String, String> old, Map<String, String> update) {
    if (update.isEmpty()) {
      return old;
    }
    var all = new HashMap<>(old);
    all.putAll(update);
    all.values().removeIf(String::isEmpty);
    return all.equals(update) ? update : Map.copyOf(all);
  }

  /** Whether an attribute says how to read the station's values. */
  public static boolean isOfReading(String attribute) {
    return attribute.equals(INTERVAL) || GaugeKind.isAttribute(attribute);
  }
}
