package org.mesohub.weather.report;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A quantity of the report.
 *
 * @param index its definition, as {@code mesohub indices} takes it
 */
record Figure(String name, String index, Kind kind) {
  /** How the days give the value of a longer period. */
  enum Kind {
    MEAN,
    TOTAL,
    HIGHEST,
    LOWEST,
    COUNT
  }

  static final Figure MAXIMUM = new Figure("Mean maximum", "TX", Kind.MEAN);
  static final Figure MINIMUM = new Figure("Mean minimum", "TN", Kind.MEAN);
  static final Figure MEAN = new Figure("Mean temperature", "TM", Kind.MEAN);
  static final Figure HOTTEST = new Figure("Highest maximum", "TXx", Kind.HIGHEST);
  static final Figure COLDEST = new Figure("Lowest minimum", "TNn", Kind.LOWEST);
  static final Figure HEATING = new Figure("Heating degree days", "HDD", Kind.TOTAL);
  static final Figure COOLING = new Figure("Cooling degree days", "CDDcold", Kind.TOTAL);
  static final Figure PRECIPITATION = new Figure("Precipitation", "RR", Kind.TOTAL);
  static final Figure WETTEST = new Figure("Wettest day", "Rx1day", Kind.HIGHEST);
  static final Figure SNOW = new Figure("Snowfall", "thickness_of_snowfall_amount", Kind.TOTAL);
  static final Figure WIND = new Figure("Mean wind", "wind_speed", Kind.MEAN);
  static final Figure GUST = new Figure("Gust", "max(wind_speed_of_gust.max)", Kind.HIGHEST);
  static final Figure PEAK = new Figure("Peak wind", "max(peak_wind_speed.max)", Kind.HIGHEST);

  /** The figures that have no records and no ranks, with the variable that each is made of. */
  static final Map<Figure, String> UNRANKED =
      Map.of(
          SNOW,
          "thickness_of_snowfall_amount",
          WIND,
          "wind_speed",
          GUST,
          "wind_speed_of_gust",
          PEAK,
          "peak_wind_speed");

  static final List<Figure> METRIC =
      withCounts(
          count("Maximum ≥ 30 °C", "count(TX>=30)"),
          count("Maximum > 25 °C", "SU"),
          count("Maximum < 0 °C", "ID"),
          count("Minimum < 0 °C", "FD"),
          count("Precipitation ≥ 1 mm", "count(RR>=1)"),
          count("Precipitation ≥ 10 mm", "R10mm"),
          count("Precipitation ≥ 20 mm", "R20mm"));

  /** With the thresholds of NOAA's summaries. */
  static final List<Figure> ENGLISH =
      withCounts(
          count("Maximum ≥ 90 °F", "count(TX>=90)"),
          count("Maximum ≤ 32 °F", "count(TX<=32)"),
          count("Minimum ≤ 32 °F", "count(TN<=32)"),
          count("Minimum ≤ 0 °F", "count(TN<=0)"),
          count("Precipitation ≥ 0.01 in", "count(RR>=0.01)"),
          count("Precipitation ≥ 0.1 in", "count(RR>=0.1)"),
          count("Precipitation ≥ 1 in", "count(RR>=1)"));

  private static Figure count(String name, String index) {
    return new Figure(name, index, Kind.COUNT);
  }

  private static List<Figure> withCounts(Figure... counts) {
    return Stream.concat(
            Stream.of(
                MAXIMUM,
                MINIMUM,
                MEAN,
                HOTTEST,
                COLDEST,
                HEATING,
                COOLING,
                PRECIPITATION,
                WETTEST,
                SNOW,
                WIND,
                GUST,
                PEAK),
            Stream.of(counts))
        .toList();
  }

  boolean isExtreme() {
    return kind == Kind.HIGHEST || kind == Kind.LOWEST;
  }

  /** The extreme that has the same daily values; itself if there is none. */
  Figure extreme() {
    return Map.of(MAXIMUM, HOTTEST, MINIMUM, COLDEST, PRECIPITATION, WETTEST)
        .getOrDefault(this, this);
  }

  /** The variable of the statistics that shows its traces; empty if it has none. */
  String traceVariable() {
    if (equals(SNOW)) {
      return index;
    }
    return equals(PRECIPITATION) || equals(WETTEST) ? "precipitation" : "";
  }
}
