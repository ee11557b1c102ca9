package org.mesohub.observation;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A calm has no direction, although sources report one, usually 0. */
public final class Calms {
  private static final Map<String, String> SPEEDS =
      Map.of(
          "wind_from_direction", "wind_speed",
          "wind_gust_from_direction", "wind_speed_of_gust",
          "peak_wind_from_direction", "peak_wind_speed");

  private Calms() {}

  /** The variable whose zero makes a direction meaningless; empty for other variables. */
  public static String speedOf(String direction) {
    return SPEEDS.getOrDefault(direction, "");
  }

  /**
   * The columns whose zero makes the values of a column meaningless: the speeds of the same level
   * and sensor. The first that has a value in a row decides. The nearest interval comes first,
   * because loggers sample the direction but average the speed.
   */
  public static List<Column> speedsOf(Column direction, Collection<Column> columns) {
    if (!SPEEDS.containsKey(direction.variable())) {
      return List.of();
    }
    return columns.stream()
        .filter(other ->
            other.variable().equals(speedOf(direction.variable()))
                && other.kind() != ValueKind.TEXT
                && other.level().equals(direction.level())
                && other.sensor() == direction.sensor())
        .sorted(
            Comparator.comparingInt(
                other -> Math.abs(other.intervalSeconds() - direction.intervalSeconds())))
        .toList();
  }

  /** The {@link #speedsOf} the directions among some columns. */
  public static List<Column> speedsOfAll(Collection<Column> some, Collection<Column> columns) {
    return some.stream()
        .flatMap(direction -> speedsOf(direction, columns).stream())
        .distinct()
        .toList();
  }
}
