package org.mesohub.observation;

import java.util.Map;
import java.util.Set;

/** The statistics over time (CF 7.3, appendix E) that the ids of variables imply. */
public final class CellMethods {
  /** What the id of a statistic of another variable ends in, by method. */
  public static final Map<String, String> SUFFIXES =
      Map.of(
          "maximum", "_maximum",
          "minimum", "_minimum",
          "mid_range", "_midrange",
          "standard_deviation", "_standard_deviation");

  public static final Set<String> AMOUNTS =
      Set.of(
          PlainNames.PRECIPITATION,
          "thickness_of_snowfall_amount",
          "thickness_of_ice_accretion",
          PlainNames.SUNSHINE,
          PlainNames.RADIATION_TOTAL);

  public static final Set<String> MAXIMA = Set.of("wind_speed_of_gust", "peak_wind_speed");

  private CellMethods() {}

  /** The method of a variable; empty if its id implies none. */
  public static String implied(String id) {
    return SUFFIXES.keySet().stream()
        .filter(method -> id.endsWith(SUFFIXES.get(method)))
        .findAny()
        .orElse(AMOUNTS.contains(id) ? "sum" : MAXIMA.contains(id) ? "maximum" : "");
  }
}
