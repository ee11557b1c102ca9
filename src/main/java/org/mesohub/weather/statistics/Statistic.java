package org.mesohub.weather.statistics;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * One column of statistics.
 *
 * @param argument the percentage of a percentile, or the cell of a wind rose
 */
public record Statistic(String name, Measure measure, double argument) {
  /** The suffix of the column with the cap of degree days. */
  @Internal public static final String CAP = "_cap";

  static final String BASE = "_base";

  private static final Pattern PERCENTILE = Pattern.compile("p(100|[0-9]{1,2}(\\.[0-9]{1,4})?)");
  private static final Map<String, String> ALIASES =
      Map.of(
          "avg",
          "mean",
          "average",
          "mean",
          "minimum",
          "min",
          "maximum",
          "max",
          "total",
          "sum",
          "stddev",
          "std",
          "stdev",
          "std",
          "sd",
          "std",
          "weighted_mean",
          "time_weighted_mean",
          "time_mean",
          "time_weighted_mean");

  /** Whether it is the base or the cap of degree days, and not their number. */
  @Internal
  public boolean isParameter() {
    return measure.isDegreeDays() && isExplanation(name);
  }

  /** Whether a column comes unasked, to explain another. */
  public static boolean isExplanation(String name) {
    return name.endsWith(BASE) || name.endsWith(CAP) || name.equals(Measure.MAX_HOURS.word());
  }

  static Statistic of(Measure measure) {
    return new Statistic(measure.word(), measure, 0);
  }

  /** The columns that a word stands for. Throws {@link InvalidQueryException}. */
  static List<Statistic> parse(String text, WindRose rose) {
    String word = text.strip().toLowerCase(Locale.ROOT).replace('-', '_');
    String name = ALIASES.getOrDefault(word, word);
    if (name.equals("median") || PERCENTILE.matcher(name).matches()) {
      double percent = name.equals("median") ? 50 : Double.parseDouble(name.substring(1));
      return List.of(new Statistic(name, Measure.PERCENTILE, percent));
    }
    if (name.equals("rose")) {
      return Stream.concat(
              Stream.of(of(Measure.CALMS)),
              IntStream.range(0, rose.cells())
                  .mapToObj(cell -> new Statistic(rose.name(cell), Measure.ROSE, cell)))
          .toList();
    }
    for (Measure measure : Measure.values()) {
      if (measure != Measure.PERCENTILE && measure.word().equals(name)) {
        return List.of(of(measure));
      }
    }
    throw new InvalidQueryException(
        "stat: '%s' is not a statistic; use %s".formatted(text, Measure.NAMES));
  }

  /** The values of some statistics in a period without data. */
  public static double[] ofNothing(List<Statistic> statistics) {
    var values = new double[statistics.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = statistics.get(i).measure == Measure.COUNT ? 0 : Double.NaN;
    }
    return values;
  }
}
