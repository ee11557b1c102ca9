package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Defines the low, high and mean of one sensor's days, as
 * docs/reference/statistics.md#the-daily-summary describes them. Each depends only on the values of
 * its day and of the two days beside it.
 *
 * <p>An extreme without a stated period counts at its row's time. If it is reported more rarely
 * than the samples, as in older ISD files, it counts only within an hour of a day's end.
 */
final class DailySummary {
  /** Sparser samples miss the extremes of a day by too much. */
  private static final long CADENCE_MAX = 4 * Micros.HOUR;

  /** Of sources that cover this share of a day, the preferred one is used. */
  private static final double AMPLE = 0.8;

  /** The bit of {@link Value#sources} for a midrange of samples too sparse for the extremes. */
  static final long SPARSE = 1L << SummaryDays.SOURCES_MAX;

  private static final int SPARSE_SAMPLES_MIN = 3;

  private static final int TALLY_BYTES = 700;
  private static final int REPORT_BYTES = 48;

  /**
   * A column of the sensor.
   *
   * @param sign 1 for reported maxima, -1 for minima, 0 for samples and means
   * @param interval the time that each value stands for
   * @param distance from the usual height
   */
  record Source(int sign, long interval, double distance) {
    boolean isDaily() {
      return interval >= 23 * Micros.HOUR;
    }

    boolean lacksPeriod() {
      return sign != 0 && interval == 0;
    }

    boolean isLongExtreme() {
      return sign != 0 && interval > Micros.HOUR;
    }
  }

  /** An element of a day; {@code sources} has a bit for the position of each that it is from. */
  record Value(double number, long time, double coverage, long sources) {
    static final Value NONE = new Value(Double.NaN, 0, 0, 0);

    boolean isKnown() {
      return !Double.isNaN(number);
    }

    /** The value of two separate parts of a day; their mean for the sign 0. */
    Value joined(Value other, int sign) {
      Value best = with(other, sign);
      double sum = coverage + other.coverage;
      double both =
          sign == 0 ? (number * coverage + other.number * other.coverage) / sum : best.number;
      return other.coverage > 0
          ? new Value(both, best.time, Digits.share(sum), sources | other.sources)
          : best;
    }

    /** The more extreme number, with the higher coverage. */
    Value with(Value other, int sign) {
      Value best = !isKnown() || sign * other.number > sign * number ? other : this;
      return new Value(best.number, best.time, Math.max(coverage, other.coverage), best.sources);
    }
  }

  /** What a row says about its date. */
  enum RowDate {
    NONE,
    /** Its time or its columns are those of a day's summary. */
    IMPLIED,
    /** It is a row of a daily table, with a date. */
    STATED
  }

  /** An extreme of more than an hour, which may reach into the day before its end. */
  private record Report(int source, long start, long end, double number, long occurred) {}

  private final List<Source> sources;
  private final Subject subject;
  private final Periods periods;
  private final long requestedCadence;

  /** Otherwise an extreme that is read once a day stands for a day of the calendar. */
  private final boolean choosesDays;

  private final boolean isTemperature;
  private final boolean needsHours;
  private final boolean needsFrequentSamples;
  private final NavigableMap<Long, LocalDay> days = new TreeMap<>();

  /** By source, the mean of the last report's day; null unless its values hold. */
  private final @Nullable HeldMean[] held;

  private final BadValues bad = new BadValues();
  private @Nullable LocalDay recent;
  private long finishedUntil = Long.MIN_VALUE;

  /**
   * @param sources in order of preference: by distance, then the longest interval first
   */
  DailySummary(List<Source> sources, Subject subject, Periods periods, StatisticsRequest request) {
    this.requestedCadence = request.cadence();
    this.choosesDays = request.choosesDays();
    this.sources = sources;
    this.held = new HeldMean[sources.size()];
    this.subject = subject;
    this.isTemperature = subject.variable().endsWith("_temperature");
    this.periods = periods;
    this.needsHours = sources.stream().anyMatch(one -> one.isLongExtreme() && !one.isDaily());
    this.needsFrequentSamples =
        !subject.isGust()
            && (subject.variables().size() > 1 || subject.element().equals("midrange"));
  }

  /**
   * Adds a value; those of a source come in time order.
   *
   * @param tableTime from {@link TableDates#times}
   * @param row what its row says about its date
   * @param occurred the reported time of an extreme, or {@link ExtremeTimes#NONE}
   * @return the day that holds it
   */
  LocalDay add(int position, long time, long tableTime, RowDate row, double number, long occurred) {
    Source source = sources.get(position);
    boolean isSummary = row != RowDate.NONE;
    long start = time - source.interval;
    long instant = continuesGusts(position, time) ? time - 1 : Micros.anchor(start, time);
    LocalDay day = day(instant);
    long misfit = Math.abs(time - day.range.toMicros());
    if (source.sign != 0
        && !source.isDaily()
        && !bad.isEmpty()
        && bad.explain(source, time, number, occurred, Double.NaN)) {
      bad.add(source, time, number);
    } else if (source.isDaily() && (source.sign == 0 || isSummary || misfit <= Micros.LAG)) {
      // A day of the calendar may be an hour off, as on summer time.
      boolean fits =
          periods.startsAtMidnight()
              ? row == RowDate.STATED || misfit <= Micros.LAG
              : row != RowDate.STATED && misfit <= Evidence.EDGE;
      day.addDaily(position, time, number, occurred, fits);
    } else if (source.isLongExtreme()) {
      day(start); // either day may get it
      day(time - 1).reports.add(new Report(position, start, time, number, occurred));
    } else if (day.part.contains(instant) || (source.interval == 0 && row == RowDate.STATED)) {
      DayTally tally = day.tally(day.timed, position, needsHours);
      tally.add(time, number, occurred == ExtremeTimes.NONE ? time : occurred);
      if (source.lacksPeriod() && !subject.isGust()) {
        LocalDay ending = day(time - Micros.LAG);
        if (time >= ending.range.toMicros() - Micros.LAG) {
          ending.tally(ending.closing, position, false).add(time, number);
        }
      }
      if (source.interval > 0 || tableTime % Micros.DAY != 0) {
        tally.hasClockTimes = true;
      } else {
        LocalDay date = day(periods.dayOfDate(tableTime).fromMicros());
        date.tally(date.dated, position, false).add(date.range.fromMicros(), number);
        date.isStated |= isSummary;
        day.isStated |= isSummary;
      }
    }
    return day;
  }

  /**
   * Takes a value that a review has removed or replaced, before the others of its time.
   *
   * @param estimate NaN for none
   */
  void addRemoved(int position, long time, double number, double estimate) {
    Source source = sources.get(position);
    if (source.sign == 0 && subject.isGust()) {
      return; // the wind speed beside a gust is no value of it
    }
    if (Double.isNaN(estimate)) {
      bad.add(source, time, number);
    } else {
      bad.addEstimate(source, time, estimate, number);
    }
  }

  /**
   * Takes each report of a source whose values hold, after {@link #add} if it has a value.
   *
   * @param number NaN for none
   * @param endMicros as {@link HeldMean} takes it
   */
  void hold(int position, long time, double number, long endMicros) {
    TimeRange range = periods.partOfDay(time);
    HeldMean mean = held[position];
    if (mean == null) {
      mean = new HeldMean(range, endMicros);
    } else if (!mean.period().equals(range)) {
      mean = mean.next(range);
    }
    mean.add(time, number);
    held[position] = mean;
    LocalDay day = days.get(periods.day(time).fromMicros());
    DayTally tally = day == null || !day.part.equals(range) ? null : day.timed[position];
    if (tally != null) {
      tally.held = mean;
    }
  }

  /** A gust precedes its row, except in a table with one row at the start of each day. */
  private boolean continuesGusts(int source, long time) {
    DayTally before =
        subject.isGust() && sources.get(source).lacksPeriod() ? day(time - 1).timed[source] : null;
    return before != null && time - before.last < 23 * Micros.HOUR;
  }

  private LocalDay day(long time) {
    if (recent == null || !recent.range.contains(time)) {
      TimeRange range = periods.day(time);
      recent = days.computeIfAbsent(range.fromMicros(), start -> new LocalDay(range));
    }
    return recent;
  }

  /** Passes on the days that no row after a time can change, each once and in order. */
  void finish(long time, Consumer<LocalDay> finished) {
    for (LocalDay day : days.tailMap(finishedUntil, true).values()) {
      if (day.range.toMicros() + StatisticsRequest.DAY_MARGIN > time) {
        break;
      }
      long before = day.range.fromMicros() - Micros.DAY - Micros.LAG;
      day.window = List.copyOf(days.subMap(before, day.range.toMicros() + 1).values());
      finished.accept(day);
      day.window = List.of();
      finishedUntil = day.range.toMicros();
    }
    days.values().removeIf(day -> day.range.toMicros() < finishedUntil);
    if (!bad.isEmpty()) {
      bad.forgetBefore(time - StatisticsRequest.DAY_MARGIN - 3 * Micros.DAY);
    }
  }

  long bytes() {
    return bad.bytes()
        + days.values().stream()
            .mapToLong(day -> day.bytes + (long) REPORT_BYTES * day.reports.size())
            .sum();
  }

  /** The values of one day. Its elements are available while {@link #finish} passes it on. */
  final class LocalDay {
    final TimeRange range;

    /** The part of it that is requested; all of a day outside the range. */
    final TimeRange part;

    boolean isDerived;

    /** By source, the values at times of this day, and those that may stand for its date. */
    private final @Nullable DayTally[] timed = new DayTally[sources.size()];

    private final @Nullable DayTally[] dated = new DayTally[sources.size()];

    /** By source, the extremes without a period that were reported at the end of this day. */
    private final @Nullable DayTally[] closing = new DayTally[sources.size()];

    private final List<Report> reports = new ArrayList<>();
    private List<LocalDay> window = List.of();
    private boolean isStated;
    private long bytes;

    private LocalDay(TimeRange range) {
      TimeRange requested = range.intersect(periods.range());
      this.range = range;
      this.part = requested.isEmpty() ? range : requested;
    }

    private boolean isCut() {
      return !part.equals(range);
    }

    /** The share of the day that is requested. */
    private double share() {
      return (double) Micros.length(part) / (double) Micros.length(range);
    }

    /**
     * The tally that is all that {@link DailySummary#add} changes for further values strictly
     * within this day, unless their table time is 00 UTC; null if it does more.
     */
    @Nullable DayTally plainTally(int position) {
      Source source = sources.get(position);
      DayTally tally = timed[position];
      boolean isPlain =
          source.interval <= Micros.HOUR && (!source.lacksPeriod() || subject.isGust());
      return isPlain && !isCut() && bad.isEmpty() && tally != null && tally.hasClockTimes
          ? tally
          : null;
    }

    private DayTally tally(@Nullable DayTally[] all, int source, boolean byHour) {
      DayTally tally = all[source];
      if (tally == null) {
        tally = new DayTally(range.fromMicros(), byHour);
        all[source] = tally;
        bytes += byHour ? TALLY_BYTES : TALLY_BYTES / 2;
      }
      return tally;
    }

    private void addDaily(int source, long time, double number, long occurred, boolean fits) {
      DayTally earlier = dated[source];
      if (earlier != null
          && (sources.get(source).sign != 0
              || Assignment.isLastMinute(time) != Assignment.isLastMinute(earlier.last))) {
        if (misfit(time) > misfit(earlier.last)) {
          return;
        }
        dated[source] = new DayTally(range.fromMicros(), false);
      }
      DayTally tally = tally(dated, source, false);
      tally.add(time, number);
      // The logger's time is that of the extreme which an estimate has replaced.
      tally.occurred = bad.isEstimate(sources.get(source), time) ? ExtremeTimes.NONE : occurred;
      tally.isOfOtherHours = !fits;
    }

    /**
     * Ranks extremes of 24 hours: a summary of 23:59 first, then by distance from the day's end.
     */
    private long misfit(long end) {
      return Math.abs(end - range.toMicros()) + (Assignment.isLastMinute(end) ? 0 : Micros.DAY);
    }

    /** The high for the sign 1, and the low for -1. */
    Value extreme(int sign) {
      List<Integer> reporting = nearest(sign);
      Value finer = finerExtreme(reporting, sign);
      for (int source : reporting) {
        Value whole = ofDate(source, sign);
        if (whole.isKnown()) {
          Evidence evidence = weighDate(source, whole, finer);
          if (evidence != Evidence.YIELDS) {
            return timed(source, whole, finer);
          }
        } else if (sources.get(source).isDaily()) {
          Value crossing = ofReports(source, sign, finer.number);
          if (Evidence.of(false, rulesOutOtherHours(finer), false) == Evidence.STANDS_IN) {
            finer = crossing.with(finer, sign);
          }
        }
      }
      return finer.isKnown() ? finer : Value.NONE;
    }

    /** Weighs the extreme of a whole day against that of the finer values. */
    private Evidence weighDate(int source, Value whole, Value finer) {
      DayTally tally = Objects.requireNonNull(dated[source]);
      boolean isElsewhere =
          tally.occurred != ExtremeTimes.NONE
              && !part.contains(Math.min(tally.occurred, tally.last - 1));
      return Evidence.of(
          !isCut() && !tally.isOfOtherHours && !isElsewhere,
          rulesOutOtherHours(finer) || (isCut() && isElsewhere),
          bad.explain(sources.get(source), tally.last, whole.number, tally.occurred, finer.number));
    }

    /**
     * Whether finer values leave no room for an extreme of other hours. Where the request chooses
     * the day's bounds, any do. Otherwise they must be at least hourly.
     */
    private boolean rulesOutOtherHours(Value finer) {
      if (!finer.isKnown() || isCut() || choosesDays) {
        return finer.isKnown();
      }
      return Arrays.stream(timed)
          .anyMatch(
              one -> one != null && one.gaps().estimate(2, Micros.DAY, Micros.DAY) <= Micros.HOUR);
    }

    /** The extreme of a whole day at its reported time, else at that of the finer values. */
    private Value timed(int source, Value whole, Value finer) {
      long reported = Objects.requireNonNull(dated[source]).occurred;
      long time =
          reported != ExtremeTimes.NONE
              ? reported
              : finer.coverage >= AMPLE ? finer.time : whole.time;
      return new Value(
          whole.number,
          Math.min(time, part.toMicros() - Micros.MINUTE),
          whole.coverage,
          whole.sources);
    }

    /** The extreme of all values over less than a day. */
    private Value finerExtreme(List<Integer> reporting, int sign) {
      Value best = Value.NONE;
      for (int source : reporting) {
        if (sources.get(source).isDaily()) {
          continue;
        }
        Value parts = ofTimes(source, sign);
        DayTally tally = timed[source];
        if (tally != null
            && parts.coverage == 1
            && tally.count * sources.get(source).interval >= Micros.length(range)) {
          return parts;
        }
        best = best.with(parts, sign).with(ofReports(source, sign, Double.NaN), sign);
      }
      for (int source : nearest(0)) {
        Value sampled = ofTimes(source, sign);
        if (subject.isGust()) {
          // A report of the wind without a gust says that there was none.
          sampled = new Value(Double.NaN, 0, sampled.coverage, 0);
        } else if (!needsFrequentSamples) {
          sampled = sampled.with(ofDate(source, sign), sign);
        }
        best = best.with(sampled, sign);
      }
      return best.isKnown() ? best : Value.NONE;
    }

    Value mean() {
      Value best = Value.NONE;
      Value ofOtherHours = Value.NONE;
      for (int source : nearest(0)) {
        Value one = ofDate(source, 0).with(ofTimes(source, 0), 0);
        DayTally whole = dated[source];
        if (whole != null && sources.get(source).isDaily() && (isCut() || whole.isOfOtherHours)) {
          ofOtherHours = one;
        } else {
          best = best.coverage < Math.min(AMPLE, one.coverage) ? one : best;
        }
      }
      return ofOtherHours.isKnown() && !rulesOutOtherHours(best) ? ofOtherHours : best;
    }

    /**
     * A reported daily mean stands in where an extreme is missing or incomplete. One sample gives
     * none.
     */
    Value midrange(Value low, Value high) {
      double coverage = Math.min(low.coverage, high.coverage);
      long used = low.sources | high.sources;
      for (int source : coverage < AMPLE ? nearest(0) : List.<Integer>of()) {
        if (ofDate(source, 0).isKnown()) {
          return ofDate(source, 0);
        }
        // Sparse samples miss both extremes, and the two errors largely cancel.
        DayTally samples = timed[source];
        double spanned = ofTimes(source, 0).coverage;
        if (samples != null && samples.count >= SPARSE_SAMPLES_MIN && spanned >= AMPLE) {
          coverage = spanned;
          used |= SPARSE;
        }
      }
      DayTally shared =
          Long.bitCount(low.sources) == 1 && low.sources == high.sources
              ? timed[Long.numberOfTrailingZeros(low.sources)]
              : null;
      return low.isKnown() && high.isKnown() && (shared == null || shared.count > 1)
          ? new Value((low.number + high.number) / 2, high.time, coverage, used)
          : Value.NONE;
    }

    /** The sources of a sign that have values, at the height nearest to the usual one. */
    private List<Integer> nearest(int sign) {
      var found = new ArrayList<Integer>();
      for (int i = 0; i < sources.size(); i++) {
        Source source = sources.get(i);
        if (source.sign == sign
            && (found.isEmpty() || sources.get(found.get(0)).distance == source.distance)
            && (timed[i] != null || dated[i] != null || ofReports(i, sign, Double.NaN).isKnown())) {
          found.add(i);
        }
      }
      return found;
    }

    private List<DayTally> around(int source) {
      var tallies = new ArrayList<DayTally>();
      for (LocalDay day : window) {
        if (day.timed[source] != null) {
          tallies.add(day.timed[source]);
        }
      }
      return tallies;
    }

    /** A single value at 00 UTC may also be a first sample, or the only gust of a day. */
    private boolean isTable(int source) {
      boolean isDoubtful =
          subject.isGust()
              ? nearest(0).stream().anyMatch(this::hasClockTimes)
              : sources.get(source).sign == 0 && needsFrequentSamples;
      return !hasClockTimes(source)
          && (isStated
              || !isDoubtful
              || around(source).size() > 1
              || window.stream().filter(day -> day.dated[source] != null).count() > 1);
    }

    private boolean hasClockTimes(int source) {
      return around(source).stream().anyMatch(one -> one.hasClockTimes);
    }

    private Value ofDate(int source, int sign) {
      DayTally tally = dated[source];
      if (tally == null || !(sources.get(source).isDaily() || isTable(source))) {
        return Value.NONE;
      }
      if (!isCut()) {
        return new Value(tally.value(sign), tally.time(sign), 1, 1L << source);
      }
      // The value may be that of the hours outside the range, so it covers less than the part.
      long instant =
          tally.occurred != ExtremeTimes.NONE
              ? tally.occurred
              : Micros.anchor(range.fromMicros(), range.toMicros());
      return part.contains(instant)
          ? new Value(
              tally.value(sign), tally.time(sign), Digits.share(share() * share()), 1L << source)
          : Value.NONE;
    }

    /** Includes the heights that the sensor had earlier or later on this day. */
    private Value ofTimes(int source, int sign) {
      Value value = ofHeight(source, sign);
      DayTally own = timed[source];
      for (int i = 0; own != null && value.isKnown() && i < sources.size(); i++) {
        DayTally other = timed[i];
        if (other != null
            && sources.get(i).sign == sources.get(source).sign
            && sources.get(i).interval == sources.get(source).interval
            && (other.last < own.first || other.first > own.last)) {
          return value.joined(ofHeight(i, sign), sign);
        }
      }
      return value;
    }

    private boolean isRarerThanSamples(int source) {
      return IntStream.range(0, sources.size())
          .anyMatch(i -> sources.get(i).sign == 0 && count(source) < AMPLE * count(i));
    }

    private int count(int source) {
      return around(source).stream().mapToInt(one -> one.count).sum();
    }

    private Value ofHeight(int source, int sign) {
      DayTally tally = timed[source];
      if (tally == null || (!tally.hasClockTimes && isTable(source))) {
        return Value.NONE;
      }
      if (sources.get(source).lacksPeriod() && !subject.isGust() && isRarerThanSamples(source)) {
        // It may reach back 24 hours. One a day at midnight may also be of the date that starts.
        DayTally last = closing[source];
        return last != null && (last.last < range.toMicros() || tally.count > 1)
            ? new Value(last.value(sign), range.toMicros() - Micros.MINUTE, 0, 1L << source)
            : Value.NONE;
      }
      Gaps gaps = tally.gaps();
      long cadence =
          requestedCadence > 0
              ? requestedCadence
              : ReportTimes.cadence(
                  sources.get(source).interval,
                  periods.recordedInterval(tally.last),
                  gaps.cadence(() -> DayTally.gaps(around(source)).cadence()));
      double coverage =
          ValueSeries.coverage(
              periods, range, tally.first, tally.last, gaps.uncovered(cadence), cadence);
      if (sign != 0
          && sources.get(source).sign == 0
          && needsFrequentSamples
          && cadence > CADENCE_MAX) {
        if (cadence >= 23 * Micros.HOUR) {
          return Value.NONE;
        }
        coverage *= 3.0 * Micros.HOUR / cadence;
      }
      return new Value(tally.value(sign), tally.time(sign), Digits.share(coverage), 1L << source);
    }

    /**
     * @param good the extreme of the finer values; NaN if it is not known
     */
    private Value ofReports(int source, int sign, double good) {
      if (!sources.get(source).isLongExtreme()) {
        return Value.NONE;
      }
      Value best = Value.NONE;
      long covered = 0;
      long end = Long.MIN_VALUE;
      for (LocalDay day : window) {
        for (Report report : day.reports) {
          if (report.source == source && counts(report, sign, good)) {
            if (sources.get(source).isDaily() && best.isKnown()) {
              // Of running extremes of 24 hours, the one that overlaps the day most counts.
              // A minimum that ends after midnight includes the cold hours of the next night.
              if ((isTemperature && sign < 0 && report.end > range.toMicros())
                  || Math.abs(report.end - range.toMicros()) >= Math.abs(end - range.toMicros())) {
                return best;
              }
              best = Value.NONE;
            }
            covered += report.end - Math.max(end, report.start);
            end = report.end;
            boolean isWhole =
                sources.get(source).isDaily() || usualTime(report, sign) > report.start;
            double coverage =
                isWhole
                    ? wholeCoverage(report)
                    : Digits.share((double) covered / Micros.length(range));
            long time =
                Math.min(
                    report.occurred == ExtremeTimes.NONE ? report.end : report.occurred,
                    part.toMicros() - Micros.MINUTE);
            best = best.with(new Value(report.number, time, coverage, 1L << source), sign);
          }
        }
      }
      return best;
    }

    private boolean counts(Report report, int sign, double good) {
      Source source = sources.get(report.source);
      boolean isPlaced = source.isDaily() || report.occurred != ExtremeTimes.NONE;
      return part.contains(occurrence(report, sign))
          && (isPlaced
              || !isCut()
              || Evidence.liesWithin(report.start, report.end, periods.range()))
          && !(source.isDaily()
              && !Double.isNaN(good)
              && bad.explain(source, report.end, report.number, report.occurred, good));
    }

    /** A report stands for a whole day of the calendar, but only for its own hours of another. */
    private double wholeCoverage(Report report) {
      long shared = Micros.length(part.intersect(new TimeRange(report.start, report.end)));
      return isCut() || (choosesDays && sources.get(report.source).isDaily())
          ? Digits.share(share() * (double) shared / Micros.length(range))
          : 1;
    }

    /** A time in the day to which a report belongs; in none if that is unknown. */
    private long occurrence(Report report, int sign) {
      if (report.occurred != ExtremeTimes.NONE
          && (choosesDays || !sources.get(report.source).isDaily())) {
        return Math.min(report.occurred, report.end - 1);
      }
      boolean isDaily = sources.get(report.source).isDaily();
      long usual = usualTime(report, sign);
      long middle = Micros.anchor(report.start, report.end);
      long midnight = periods.day(report.end - 1).fromMicros();
      if (usual > report.start && !(isDaily && sign > 0)) {
        return usual;
      }
      if (isDaily || midnight <= report.start) {
        return middle;
      }
      double before = peak(sign, report.start, midnight - 1);
      double after = peak(sign, midnight, report.end);
      if (Double.isFinite(before) && Double.isFinite(after)) {
        return before > after ? report.start : midnight;
      }
      boolean isMostlyOneDay =
          Math.min(midnight - report.start, report.end - midnight) <= Micros.LAG;
      return isMostlyOneDay || !isTemperature ? middle : Long.MIN_VALUE;
    }

    private long usualTime(Report report, int sign) {
      return isTemperature
          ? Assignment.usualTime(sign, report.start, report.end, periods.zone())
          : Assignment.NONE;
    }

    /** As {@link DayTally#peak}, of the samples between two times of one day. */
    private double peak(int sign, long from, long to) {
      LocalDay day = days.get(periods.day(from).fromMicros());
      double peak = Double.NEGATIVE_INFINITY;
      for (int i = 0; day != null && i < sources.size(); i++) {
        DayTally tally = day.timed[i];
        if (tally != null && sources.get(i).sign == 0) {
          peak = Math.max(peak, tally.peak(sign, from, to));
        }
      }
      return peak;
    }
  }
}
