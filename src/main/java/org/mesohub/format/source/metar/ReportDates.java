package org.mesohub.format.source.metar;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadOption;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.PutCode;

/**
 * Infers the month and year of reports, which state only the day and the time. Reports are dated
 * together, a block at a time:
 *
 * <ul>
 *   <li>A report with a full time beside it is dated by that.
 *   <li>If nearly all are within days of each other, each gets the nearest month.
 *   <li>Otherwise their order shows where the month changes, and the whole sequence is placed at
 *       the {@link DateHint}. Where stations follow each other, each has a sequence of its own.
 * </ul>
 */
final class ReportDates {
  private static final long NEAR = 2 * Day.MICROS;

  /** Placements this much farther from the hint than the nearest one are still considered. */
  private static final long TOLERANCE = 7 * Day.MICROS;

  private static final long MONTH = 32 * Day.MICROS;
  private static final int STATIONS_MAX = 100_000;

  /** A sequence is not placed further than this from the hint, which bounds the work. */
  private static final int MONTHS_SEARCHED_MAX = 36;

  private final SourceHints hints;
  private final DateHint hint;
  private final RowSink sink;

  /** No report is later than this: live reports are not from the future. */
  private final long limit;

  /** The times inferred so far. */
  private final LongSummaryStatistics inferred = new LongSummaryStatistics();

  /** The last report of each station in earlier blocks, and its time. */
  private final Map<String, Dated> lastOfStation = new HashMap<>();

  /** The time that the previous block ended near. */
  private long position = Timestamps.INVALID;

  private boolean unordered;

  private record Dated(CodedReport report, long time) {}

  ReportDates(SourceHints hints, RowSink sink) {
    this.hints = hints;
    this.hint = DateHint.of(hints);
    this.sink = sink;
    this.limit =
        hint.basis() == DateHint.Basis.ARRIVAL ? hint.center() + Day.MICROS : Long.MAX_VALUE;
  }

  /**
   * The times of the next reports of the input; {@link Timestamps#INVALID} for one whose month
   * lacks its day.
   */
  long[] times(List<CodedReport> block) {
    // A repeated report is the same report, wherever it stands.
    var distinct = new LinkedHashMap<String, CodedReport>();
    for (CodedReport report : block) {
      if (report.stamp() == Timestamps.INVALID) {
        distinct.putIfAbsent(report.text(), report);
      }
    }
    Map<String, Long> byText =
        distinct.isEmpty() ? Map.of() : infer(List.copyOf(distinct.values()));
    var times = new long[block.size()];
    Long about = hints.aboutMicros();
    boolean applied = !distinct.isEmpty();
    for (int i = 0; i < times.length; i++) {
      CodedReport report = block.get(i);
      if (report.stamp() == Timestamps.INVALID) {
        times[i] = byText.getOrDefault(report.text(), Timestamps.INVALID);
      } else {
        times[i] = Months.nearest(report, report.stamp(), Long.MAX_VALUE);
        applied |= about != null && Math.abs(report.stamp() - about) <= MONTH;
      }
    }
    if (applied) {
      sink.applied(ReadOption.DATE);
    }
    return times;
  }

  private Map<String, Long> infer(List<CodedReport> reports) {
    if (hint.basis() == DateHint.Basis.ARRIVAL && !hints.isArrivalKnown()) {
      throw new FormatException(
          "the reports state no month, and the clock of the node is wrong: give --date, or set that clock");
    }
    CodedReport middle = middleOfCluster(reports);
    long[] times;
    if (hints.settings().contextBytes() > 0 && hint.basis() == DateHint.Basis.ARRIVAL) {
      // The lines between the context and the new ones are not there to show the order.
      times = nearest(reports, hint.center());
    } else if (middle != null && isWithinReach(middle)) {
      times = nearest(reports, Months.nearest(middle, expected(middle), limit));
    } else {
      times = inSequence(reports);
    }
    if (lastOfStation.size() > STATIONS_MAX) {
      lastOfStation.clear();
    }
    var byText = new HashMap<String, Long>();
    for (int i = 0; i < times.length; i++) {
      byText.put(reports.get(i).text(), times[i]);
      if (times[i] != Timestamps.INVALID) {
        inferred.accept(times[i]);
        lastOfStation.put(reports.get(i).station(), new Dated(reports.get(i), times[i]));
        position = times[i];
      }
    }
    if (middle != null) {
      position = byText.getOrDefault(middle.text(), position);
    }
    return byText;
  }

  /** False for a day that the month at the hint's near side lacks: the 31st, given July 1. */
  private boolean isWithinReach(CodedReport middle) {
    long expected = expected(middle);
    return position != Timestamps.INVALID
        || hint.basis() == DateHint.Basis.ARRIVAL
        || Math.abs(Months.nearest(middle, expected, limit) - expected) <= MONTH / 2;
  }

  /** The instant that a cluster of reports is expected near. */
  private long expected(CodedReport middle) {
    if (position != Timestamps.INVALID) {
      return position;
    }
    // A long period has the day more than once, and the input begins with the first.
    for (int month = Months.of(hint.from());
        hint.isPeriod() && month <= Months.of(hint.to());
        month++) {
      long time = Months.time(month, middle);
      if (time >= hint.from() && time <= hint.to()) {
        return time;
      }
    }
    return hint.center();
  }

  private long[] nearest(List<CodedReport> reports, long micros) {
    return reports.stream().mapToLong(report -> Months.nearest(report, micros, limit)).toArray();
  }

  /** A report of the commonest day if nine tenths of all are within two days of it, else null. */
  private static @Nullable CodedReport middleOfCluster(List<CodedReport> reports) {
    var counts = new int[32];
    CodedReport middle = reports.get(0);
    for (CodedReport report : reports) {
      if (++counts[report.day()] >= counts[middle.day()]) {
        middle = report;
      }
    }
    int near = 0;
    for (int day = 1; day <= 31; day++) {
      int apart = Math.abs(day - middle.day());
      near += apart <= 2 || apart >= 29 ? counts[day] : 0;
    }
    return near * 10L >= reports.size() * 9L ? middle : null;
  }

  private long[] inSequence(List<CodedReport> reports) {
    var whole = new ReportSequence(reports);
    if (position == Timestamps.INVALID && whole.isOrdered() && whole.monthsCrossed() <= 1) {
      long[] times = placeAtHint(whole);
      LongSummaryStatistics span = valid(times).summaryStatistics();
      if (span.getCount() > 0 && span.getMax() - span.getMin() < MONTH - Day.MICROS) {
        return times;
      }
    }
    var positions = new LinkedHashMap<String, List<Integer>>();
    for (int i = 0; i < reports.size(); i++) {
      positions.computeIfAbsent(reports.get(i).station(), station -> new ArrayList<>()).add(i);
    }
    var times = new long[reports.size()];
    Arrays.fill(times, Timestamps.INVALID);
    var known = new LongSummaryStatistics();
    known.combine(inferred);
    // The station with the most days shows the period; the others are fitted into it.
    List<List<Integer>> stations = new ArrayList<>(positions.values());
    List<Integer> longest =
        stations.stream()
            .max(
                Comparator.comparingLong(
                    own -> own.stream().map(i -> reports.get(i).day()).distinct().count()))
            .orElseThrow();
    stations.remove(longest);
    stations.add(0, longest);
    for (List<Integer> own : stations) {
      int before = own.get(0) - 1;
      long[] dated =
          ofStation(
              own.stream().map(reports::get).toList(),
              known,
              before < 0 ? position : times[before]);
      for (int i = 0; i < dated.length; i++) {
        times[own.get(i)] = dated[i];
      }
      valid(dated).forEach(known);
    }
    return times;
  }

  /**
   * @param known the times of other stations and earlier blocks
   * @param neighbour the time of the report before the station's first, if known
   */
  private long[] ofStation(List<CodedReport> own, LongSummaryStatistics known, long neighbour) {
    Dated last = lastOfStation.get(own.get(0).station());
    var all = new ArrayList<CodedReport>(own);
    if (last != null) {
      all.add(0, last.report());
    }
    var sequence = new ReportSequence(all);
    if (!sequence.isOrdered()) {
      unordered = true;
      return inOneMonth(own);
    }
    if (last != null) {
      return Arrays.copyOfRange(sequence.times(Months.of(last.time())), 1, all.size());
    }
    if (known.getCount() == 0) {
      return placeAtHint(sequence);
    }
    long from = known.getMin() - Day.MICROS;
    long to = known.getMax() + Day.MICROS;
    // In an input that is sorted by station, the neighbour is at the far end of the period.
    long start = neighbour == Timestamps.INVALID ? from : neighbour;
    return placements(sequence, from, to).stream()
        .min(
            Comparator.comparingLong(ReportDates::invalid)
                .thenComparingLong(t -> valid(t).map(time -> outside(time, from, to)).sum())
                .thenComparingLong(t -> valid(t).filter(time -> !isInCore(time, known)).count())
                .thenComparingLong(t -> Math.abs(valid(t).findFirst().orElse(start) - start)))
        .orElseGet(() -> nearest(own, hint.center()));
  }

  private static boolean isInCore(long time, LongSummaryStatistics known) {
    return Day.epochDayOf(known.getMin()) <= Day.epochDayOf(time)
        && Day.epochDayOf(time) <= Day.epochDayOf(known.getMax());
  }

  private long[] inOneMonth(List<CodedReport> reports) {
    if (hint.isPeriod() || hint.basis() == DateHint.Basis.ARRIVAL) {
      return nearest(reports, hint.center());
    }
    return reports.stream().mapToLong(r -> Months.time(Months.of(hint.center()), r)).toArray();
  }

  private long[] placeAtHint(ReportSequence sequence) {
    List<long[]> placements = placements(sequence, hint.from(), hint.to());
    if (placements.isEmpty()) {
      return sequence.times(Months.of(hint.center()) - sequence.monthsCrossed() - 1);
    }
    // A few reports with a day that their month lacks are mistyped; more mean another month.
    long allowed = placements.get(0).length / 100;
    long fewest = placements.stream().mapToLong(ReportDates::invalid).min().orElse(0);
    placements.removeIf(times -> invalid(times) > Math.max(allowed, fewest));
    long nearest = placements.stream().mapToLong(this::distance).min().orElse(0);
    if (nearest > MONTH / 2 && hint.basis() != DateHint.Basis.ARRIVAL) {
      long[] inHintMonth = sequence.timesInOneMonth(Months.of(hint.center()));
      if (invalid(inHintMonth) == 0) {
        return inHintMonth;
      }
    }
    placements.removeIf(times -> distance(times) > (nearest == 0 ? 0 : nearest + TOLERANCE));
    int month = Months.of(hint.center());
    long from = hint.isPeriod() ? hint.from() : Months.start(month);
    long to = hint.isPeriod() ? hint.to() : Months.start(month + 1) - 1;
    Comparator<long[]> preferred =
        hint.basis() == DateHint.Basis.ARRIVAL
            ? Comparator.comparingLong(this::distance)
            : Comparator.<long[]>comparingLong(
                    t -> valid(t).filter(time -> time < from || time > to).count())
                .thenComparingLong(this::distanceOfEnds);
    return placements.stream().min(preferred).orElseThrow();
  }

  /** The ways to date a sequence in and around a period. */
  private List<long[]> placements(ReportSequence sequence, long from, long to) {
    int margin = Math.min(sequence.monthsCrossed(), MONTHS_SEARCHED_MAX) + 2;
    int first = Months.of(from);
    int last = Math.min(Months.of(to), first + MONTHS_SEARCHED_MAX);
    var placements = new ArrayList<long[]>();
    for (int month = first - margin; month <= last + margin; month++) {
      long[] times = sequence.times(month);
      if (valid(times).findAny().isPresent() && valid(times).allMatch(time -> time <= limit)) {
        placements.add(times);
      }
    }
    return placements;
  }

  /** How far the period of some times is from the hint; 0 if they overlap. */
  private long distance(long[] times) {
    LongSummaryStatistics span = valid(times).summaryStatistics();
    return Math.max(0, Math.max(span.getMin() - hint.to(), hint.from() - span.getMax()));
  }

  /** How far the nearer end of some times is from the same end of the hint. */
  private long distanceOfEnds(long[] times) {
    LongSummaryStatistics span = valid(times).summaryStatistics();
    return Math.min(Math.abs(span.getMin() - hint.from()), Math.abs(span.getMax() - hint.to()));
  }

  private static long outside(long time, long from, long to) {
    return Math.max(0, Math.max(from - time, time - to)) / Months.MINUTE_MICROS;
  }

  private static LongStream valid(long[] times) {
    return LongStream.of(times).filter(time -> time != Timestamps.INVALID);
  }

  private static long invalid(long[] times) {
    return times.length - valid(times).count();
  }

  /** Reports what was inferred, as a warning if another reading is plausible. */
  void finish() {
    if (inferred.getCount() == 0) {
      return;
    }
    long min = inferred.getMin();
    long max = inferred.getMax();
    String days = Day.of(min) + (Day.of(min).equals(Day.of(max)) ? "" : " to " + Day.of(max));
    String dated =
        "the reports state no month; by %s they are of %s".formatted(hint.basis().label, days);
    if (unordered) {
      sink.warn(dated + ", assuming one month, because they are not in order of time");
    } else if (isDoubtful(min, max)) {
      sink.warn(PutCode.REPORT_DATES_ASSUMED.of(dated));
    } else if (hint.basis() != DateHint.Basis.ARRIVAL && max - min > NEAR) {
      sink.note(dated);
    }
  }

  private boolean isDoubtful(long min, long max) {
    if (hint.isPeriod()) {
      return min < hint.from() - NEAR || max > hint.to() + NEAR;
    }
    if (hint.basis() == DateHint.Basis.ARRIVAL) {
      return min < hint.from() - NEAR && hints.settings().contextBytes() == 0;
    }
    boolean otherMonth = Months.of(min + (max - min) / 2) != Months.of(hint.center());
    return max - min > MONTH + NEAR
        || min > hint.to() + NEAR
        || max < hint.from() - NEAR
        || (otherMonth && max - min > TOLERANCE);
  }
}
