package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import org.mesohub.observation.Bisection;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.precipitation.Doubt;

/**
 * The doubtful steps of a station's gauges. They mark a period only if its total is mostly made of
 * their kind of report.
 */
final class PeriodDoubts {
  private static final int DOUBT_BYTES = 80;

  private record OfKind(int kind, Doubt doubt) {}

  private final List<OfKind> doubts = new ArrayList<>(0);

  /** A step with several causes counts once. */
  void add(int kind, Doubt doubt) {
    OfKind last = doubts.isEmpty() ? null : doubts.get(doubts.size() - 1);
    if (last == null || last.kind != kind || last.doubt.end() != doubt.end()) {
      doubts.add(new OfKind(kind, doubt));
    }
  }

  /** After the last {@link #add}. */
  void end() {
    doubts.sort(Comparator.comparingLong(one -> one.doubt.instant()));
  }

  /** Those that pass a test, which also takes their kind. */
  List<Doubt> all(BiPredicate<Integer, Doubt> test) {
    return doubts.stream()
        .filter(one -> test.test(one.kind, one.doubt))
        .map(OfKind::doubt)
        .toList();
  }

  List<Doubt> of(int kind, TimeRange period) {
    if (doubts.isEmpty()) {
      return List.of();
    }
    int from =
        Bisection.first(
            0, doubts.size(), at -> doubts.get(at).doubt.instant() >= period.fromMicros());
    return doubts.subList(from, doubts.size()).stream()
        .takeWhile(one -> period.contains(one.doubt.instant()))
        .filter(one -> one.kind == kind)
        .map(OfKind::doubt)
        .toList();
  }

  /** A statistic with {@link Measure.Trait#DOUBT}; NaN for a period without any. */
  static double value(Measure measure, List<Doubt> some, Units.Conversion conversion) {
    if (some.isEmpty()) {
      return Double.NaN;
    }
    return switch (measure) {
      case DOUBT_FIRST -> (double) some.get(0).end();
      case DOUBT_LAST -> (double) some.get(some.size() - 1).end();
      default ->
          Digits.round(conversion.apply(some.stream().mapToDouble(Doubt::millimetres).sum()));
    };
  }

  /** What they add to the basis of their period. */
  static String words(List<Doubt> some) {
    if (some.isEmpty()) {
      return "";
    }
    boolean returns = some.stream().anyMatch(one -> one.cause() == Doubt.Cause.RETURN);
    return (returns ? " " + BasisWords.POSSIBLE_OUTAGE : "") + " " + BasisWords.DOUBTFUL;
  }

  long bytes() {
    return (long) DOUBT_BYTES * doubts.size();
  }
}
