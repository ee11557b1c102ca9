package org.mesohub.format.table.layout.plain;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.PlainHeadings;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;

/**
 * Compares the readings of a plain table's headings with its sampled values. A reading that they
 * contradict, or cannot confirm where the heading has several meanings, is kept with a warning.
 */
final class ColumnDoubts {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}(?:[.,][0-9]{1,20})?");

  /** Pairs of variables of which the first cannot exceed the second. */
  private static final List<List<String>> ORDERED =
      List.of(
          List.of("air_temperature_minimum", "air_temperature_maximum"),
          List.of("dew_point_temperature", "air_temperature"),
          List.of("wind_speed", "wind_speed_of_gust"));

  /** Sea-level pressure is this low only in the core of a storm. */
  private static final double SEA_LEVEL_HPA_MIN = 950;

  /** How far weather moves the median pressure from that of the standard atmosphere. */
  private static final double WEATHER_HPA = 40;

  /** Below this, station and sea-level pressure differ by about 1 hPa. */
  private static final double NEGLIGIBLE_METRES = 10;

  private static final int PAIRS_MIN = 3;
  private static final int SERIES_MIN = 24;

  private final Table table;
  private final Map<Integer, Column> columns = new TreeMap<>();
  private final Map<String, Integer> primary = new HashMap<>();

  private ColumnDoubts(Table table, Map<Integer, ColumnGuess> guesses) {
    this.table = table;
    guesses.forEach(
        (index, guess) -> {
          Column column = guess.column();
          if (guess.basis() == Basis.NAME && !guess.lacksUnit()) {
            columns.put(index, column);
            if (column.sensor() == 0 && column.level().isEmpty()) {
              primary.put(column.variable(), index);
            }
          }
        });
  }

  /** By position, why the reading of a column may be wrong. */
  static Map<Integer, String> of(Table table, Map<Integer, ColumnGuess> guesses) {
    var witness = new ColumnDoubts(table, guesses);
    Map<Integer, String> doubts = new TreeMap<>();
    witness.columns.forEach(
        (index, column) -> {
          String doubt = witness.doubt(index, column);
          if (doubt != null) {
            doubts.put(index, doubt);
          }
        });
    ORDERED.forEach(pair -> witness.checkOrder(pair.get(0), pair.get(1), doubts));
    return doubts;
  }

  /** The warning for a doubt about a column. */
  static String warning(String name, Column column, String doubt) {
    return "column '%s' was read as %s, but %s; if that is wrong, put the file with --mapping and --replace"
        .formatted(name, ColumnNames.describe(column), doubt);
  }

  private @Nullable String doubt(int index, Column column) {
    return switch (column.variable()) {
      case "surface_air_pressure" -> stationPressure(index, column);
      case "air_pressure_at_mean_sea_level", "altimeter_setting" ->
          table.rows().size() >= PAIRS_MIN && isBelowSeaLevelPressure(median(index, "hPa") + 20)
              ? "its values are too low for sea level"
              : null;
      case "relative_humidity" ->
          column.unit().equals("%") && isWithin(index, "%", PAIRS_MIN, 1)
              ? "no value exceeds 1, as in a fraction"
              : null;
      case "wind_from_direction" ->
          !PlainHeadings.isScaled(table.heading(index)) && isWithin(index, "deg", SERIES_MIN, 36)
              ? "no value exceeds 36, as in tens of degrees or a code"
              : null;
      case "lwe_thickness_of_precipitation_amount" ->
          column.intervalSeconds() == 0 && accumulates(index)
              ? "its values hardly ever fall, as those of a running total, whose sum would be far too high"
              : null;
      case "air_temperature" ->
          table.name(index).equals("TA_F")
              ? "in FLUXNET's files, _F means gap-filled and the unit is °C"
              : tooHigh(index, "Cel", 45);
      case "wind_speed" -> tooHigh(index, "m/s", 25);
      case "wind_speed_of_gust" ->
          column.intervalSeconds() >= 86_400 && PlainHeadings.isMaximumWind(table.heading(index))
              ? "it may be the highest mean wind, wind_speed_maximum"
              : null;
      default -> null;
    };
  }

  private @Nullable String stationPressure(int index, Column column) {
    double hectopascals = median(index, "hPa");
    Integer elevation = primary.get("surface_altitude");
    double metres = elevation == null ? Double.NaN : median(elevation, "m");
    // The ICAO standard atmosphere.
    double expected = 1013.25 * Math.pow(1 - 2.25577e-5 * metres, 5.25588);
    if (hectopascals > expected + WEATHER_HPA) {
      return "at %.0f m that is about %.0f hPa, and its values of about %.0f hPa suggest sea-level pressure"
          .formatted(metres, expected, hectopascals);
    }
    boolean isSettled =
        Double.isNaN(hectopascals)
            || isBelowSeaLevelPressure(hectopascals)
            || Math.abs(metres) < NEGLIGIBLE_METRES
            || (expected < 1013.25 - WEATHER_HPA && hectopascals < expected + WEATHER_HPA / 4)
            || !PlainHeadings.isAnyPressure(table.heading(index), column);
    return isSettled
        ? null
        : "that is an assumption: its heading and values also fit air_pressure_at_mean_sea_level";
  }

  /** False for 1.013, which is 1013 with a thousands separator. */
  private static boolean isBelowSeaLevelPressure(double hectopascals) {
    return hectopascals > 300 && hectopascals < SEA_LEVEL_HPA_MIN;
  }

  private @Nullable String tooHigh(int index, String unit, int limit) {
    return table.rows().size() >= SERIES_MIN && median(index, unit) > limit
        ? "most of its values exceed %d %s, which suggests another unit".formatted(limit, unit)
        : null;
  }

  /** Whether enough values lie from 0 to a limit, and vary. */
  private boolean isWithin(int index, String unit, int countMin, double limit) {
    if (table.rows().size() < countMin) {
      return false;
    }
    double[] values = Arrays.stream(values(index, unit)).filter(value -> value > 0).toArray();
    return values.length >= countMin
        && Arrays.stream(values).allMatch(value -> value <= limit)
        && Arrays.stream(values).distinct().count() >= PAIRS_MIN;
  }

  private boolean accumulates(int index) {
    if (table.rows().size() < SERIES_MIN) {
      return false;
    }
    double[] values = Arrays.stream(values(index, "mm")).filter(value -> value >= 0).toArray();
    int wet = 0;
    int falls = 0;
    for (int i = 1; i < values.length; i++) {
      wet += values[i - 1] > 0 ? 1 : 0;
      falls += values[i] < values[i - 1] ? 1 : 0;
    }
    return wet >= SERIES_MIN / 2 && 10 * falls <= wet;
  }

  private void checkOrder(String lower, String upper, Map<Integer, String> doubts) {
    Integer low = primary.get(lower);
    Integer high = primary.get(upper);
    if (low == null || high == null || table.rows().size() < PAIRS_MIN) {
      return;
    }
    String unit = Objects.requireNonNull(columns.get(high)).unit();
    double[] lows = values(low, unit);
    double[] highs = values(high, unit);
    // Many stations report no gust as 0.
    long above =
        IntStream.range(0, lows.length)
            .filter(i -> highs[i] != 0 && lows[i] > highs[i] + 1)
            .count();
    if (above >= PAIRS_MIN && 2 * above > lows.length) {
      doubts.put(
          low,
          "most of its values exceed those of '%s', so one of the two has another unit or meaning"
              .formatted(table.name(high)));
    }
  }

  /** NaN without values. */
  private double median(int index, String unit) {
    double[] sorted =
        Arrays.stream(values(index, unit)).filter(value -> value > -500).sorted().toArray();
    return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
  }

  /** The sampled values by row; NaN for a cell that is no plain number. */
  private double[] values(int index, String unit) {
    String own = Objects.requireNonNull(columns.get(index)).unit();
    if (!Units.convertible(own, unit)) {
      return table.values(index).stream().mapToDouble(cell -> Double.NaN).toArray();
    }
    Units.Conversion conversion = Units.conversion(own, unit);
    double factor = PlainHeadings.factor(table.heading(index)).doubleValue();
    return table.values(index).stream()
        .map(cell -> cell.indexOf(' ') < 0 ? cell : cell.substring(0, cell.indexOf(' ')))
        .mapToDouble(
            cell ->
                NUMBER.matcher(cell).matches()
                    ? conversion.apply(factor * Double.parseDouble(cell.replace(',', '.')))
                    : Double.NaN)
        .toArray();
  }
}
