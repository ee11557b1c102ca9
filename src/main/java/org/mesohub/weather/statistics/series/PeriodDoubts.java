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
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.precipitation.Doubt;

/**
 * The doubtful steps of a station's gauges. They mark a period only if its total is mostly made of
 * their kind of report.
 */
final class PeriodDoubts {
  private static final int DOUBT_BYTES = 80;

  /** The numbers of one doubt in {@link DayColumn#DOUBTS}. */
  private static final int WIDTH = 7;

  /**
   * @param isNoticed false if a preferred kind of report has its day
   */
  private record OfKind(int kind, Doubt doubt, boolean isNoticed) {}

  private final List<OfKind> doubts = new ArrayList<>(0);

  /** A step with several causes counts once. */
  void add(int kind, Doubt doubt) {
    OfKind last = doubts.isEmpty() ? null : doubts.getLast();
    if (last == null || last.kind != kind || last.doubt.end() != doubt.end()) {
      doubts.add(new OfKind(kind, doubt, true));
    }
  }

  /**
   * Adds the doubts of some days.
   *
   * @param isNoticed also takes their kind
   */
  void addAll(PeriodDoubts other, TimeRange days, BiPredicate<Integer, Doubt> isNoticed) {
    other.doubts.stream()
        .filter(one -> days.contains(one.doubt.instant()))
        .forEach(one ->
            doubts.add(new OfKind(one.kind, one.doubt, isNoticed.test(one.kind, one.doubt))));
  }

  /**
   * Adds what {@link #writeTo} has written, for some days.
   *
   * @param kinds by a kind of the table, its position here
   */
  void addAll(DayTable table, TimeRange days, int[] kinds) {
    long[] all = table.list(DayColumn.DOUBTS);
    for (int at = 0; at < all.length; at += WIDTH) {
      var doubt =
          new Doubt(
              all[at + 1],
              all[at + 2],
              DayTable.number(all[at + 3]),
              Doubt.Cause.values()[(int) all[at + 4]],
              all[at + 5] == 1);
      if (days.contains(doubt.instant())) {
        doubts.add(new OfKind(kinds[(int) all[at]], doubt, all[at + 6] == 1));
      }
    }
  }

  @SuppressWarnings("EnumOrdinal") // each release builds its own tables
  void writeTo(DayTable table) {
    for (OfKind one : doubts) {
      Doubt doubt = one.doubt;
      table.append(
          DayColumn.DOUBTS,
          one.kind,
          doubt.start(),
          doubt.end(),
          DayTable.cell(doubt.millimetres()),
          doubt.cause().ordinal(),
          doubt.isCounted() ? 1 : 0,
          one.isNoticed ? 1 : 0);
    }
  }

  /** Those whose days no preferred kind of report has. */
  List<Doubt> noticed() {
    return doubts.stream().filter(OfKind::isNoticed).map(OfKind::doubt).toList();
  }

  /** After the last {@link #add}. */
  void end() {
    doubts.sort(Comparator.comparingLong(one -> one.doubt.instant()));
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
      case DOUBT_LAST -> (double) some.getLast().end();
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
