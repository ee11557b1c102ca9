package org.mesohub.weather.statistics;

import static org.mesohub.weather.statistics.StatisticsRequest.NAMES_MAX;

import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.time.Bound;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.ZoneChoice;

/** Parses single options. Every method throws {@link InvalidQueryException}. */
final class OptionParser {

  /** A gap makes a mean uncertain, but a sum too small. */
  private static final double SUMS_COVERAGE = 0.95;

  private static final double NORMALS_COVERAGE = 0.8;

  private OptionParser() {}

  static Timing timing(StatisticsOptions options, long nowMicros) {
    boolean isDailyCycle = options.every.replace('_', '-').equalsIgnoreCase("hour-of-day");

    var timing =
        new Timing(
            options.from.isEmpty() ? Bound.EARLIEST : Bound.parse("from", options.from, nowMicros),
            options.to.isEmpty() ? Bound.LATEST : Bound.parse("to", options.to, nowMicros),
            options.selection.range().intersect(TimeRange.ALL),
            options.every.isEmpty() ? Every.DAY : Every.parse(isDailyCycle ? "all" : options.every),
            ZoneChoice.parse(options.zone),
            dayStart(options.dayStarts),
            options.fromStart,
            isDailyCycle,
            Long.MAX_VALUE);
    if (timing.isEmpty()) {
      throw new InvalidQueryException("to: the end is exclusive and must be later than from");
    }
    return timing;
  }

  private static LocalTime dayStart(String text) {
    if (text.isEmpty()) {
      return LocalTime.MIDNIGHT;
    }
    if (!text.matches("([01]?[0-9]|2[0-3]):[0-5][0-9]")) {
      throw new InvalidQueryException(
          "day-starts: '" + text + "' is not a time of day such as 07:00");
    }
    return LocalTime.parse(text.length() == 4 ? "0" + text : text);
  }

  static List<Subject> subjects(List<String> names, List<Statistic> statistics, boolean filtered) {
    if (names.isEmpty() || names.size() > NAMES_MAX) {
      throw new InvalidQueryException(
          "var: name 1 to "
              + NAMES_MAX
              + " variables, such as air_temperature, precipitation or wind");
    }
    boolean totals =
        statistics.isEmpty()
            || statistics.stream()
                .anyMatch(one -> one.measure() == Measure.SUM || one.measure() == Measure.TRACE)
            || (!filtered
                && statistics.stream().anyMatch(one -> one.measure() == Measure.DAYS)
                && statistics.stream()
                    .allMatch(one -> one.measure().appliesTo(Subject.Kind.AMOUNT)));
    return names.stream()
        .flatMap(name -> withTotals(Subject.parse(name.strip(), totals), statistics))
        .distinct()
        .toList();
  }

  /** The plain values remain beside the totals for the statistics that totals do not have. */
  private static Stream<Subject> withTotals(Subject plain, List<Statistic> statistics) {
    Subject summed = plain.summed().orElse(null);
    if (summed == null || !statistics.contains(Statistic.of(Measure.SUM))) {
      return Stream.of(plain);
    }
    return statistics.stream()
            .map(Statistic::measure)
            .anyMatch(one -> one.appliesTo(plain.kind()) && !one.appliesTo(summed.kind()))
        ? Stream.of(summed, plain)
        : Stream.of(summed);
  }

  static List<Statistic> statistics(List<String> names, WindRose rose) {
    if (names.size() > NAMES_MAX) {
      throw new InvalidQueryException("stat: name at most " + NAMES_MAX + " statistics");
    }
    return names.stream().flatMap(name -> Statistic.parse(name, rose).stream()).distinct().toList();
  }

  static double minCoverage(String text, boolean normals, boolean sums) {
    if (text.isEmpty()) {
      double needed = sums ? SUMS_COVERAGE : NORMALS_COVERAGE;
      return normals ? needed : 0;
    }
    if (text.matches("[0-9]{0,3}\\.?[0-9]{1,20}%?")) {
      double share = Double.parseDouble(text.replace("%", "e-2"));
      if (share <= 1) {
        return share;
      }
    }
    throw new InvalidQueryException(
        "min-coverage: '" + text + "' is not a share such as 0.8 or 80%");
  }

  /** Microseconds; 0 for an empty text. */
  static long cadence(String text) {
    long seconds = TimeExpression.seconds(text).orElse(0);
    if (!text.isEmpty() && (seconds == 0 || seconds > 366 * 86_400)) {
      throw new InvalidQueryException(
          "cadence: '" + text + "' is not a duration such as 5min or 1h");
    }
    return seconds * Micros.SECOND;
  }
}
