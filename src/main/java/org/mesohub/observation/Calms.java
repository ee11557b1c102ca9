package org.mesohub.observation;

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
}
