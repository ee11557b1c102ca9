package org.mesohub.weather.statistics.precipitation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Merges a station's kinds of reports into one sequence of amounts without overlap, so that every
 * period is totalled from the same amounts. Starting from the shortest, each layer is laid over the
 * result so far: a report fills the gaps between the amounts inside it, and corrects them if it is
 * the better source. Supplies amounts in time order, then null. Not thread-safe.
 *
 * <p>A period that ends within a report has only the shorter amounts: see {@link Evidence}.
 */
public final class Reconciliation implements Supplier<@Nullable Amount> {
  /** Millimetres by which totals of the same precipitation may differ. */
  private static final double ROUNDING = 0.05;

  /** How much later than a longer report the last one that it includes may be made. */
  private static final long LATE = 5 * Micros.MINUTE;

  /** Routine reports precede the full hour, and the end of the day, by up to this time. */
  private static final long EARLY = 10 * Micros.MINUTE;

  /** The upper limits of the classes of length, in minutes, between the usual intervals. */
  private static final int[] CLASS_LIMITS = {7, 20, 90, 270, 540, 1_080, 2_160};

  /** The usual interval of each class, up to a day. */
  private static final int[] CLASS_HOURS = {1, 1, 1, 3, 6, 12, 24, 24};

  public static final int LENGTH_CLASSES = CLASS_LIMITS.length + 1;

  /**
   * The amounts of one kind of report and one {@link #lengthClass}, in time order and then null.
   *
   * @param rolls whether they are of a total that is repeated at shorter steps
   * @param rules those of the kind
   */
  public record Layer(
      Supplier<@Nullable Amount> amounts,
      int lengthClass,
      boolean rolls,
      int kind,
      GaugeRules rules) {
    /** The usual interval of its class, up to a day. */
    int hours() {
      return CLASS_HOURS[lengthClass];
    }

    Layer from(Supplier<@Nullable Amount> same) {
      return new Layer(same, lengthClass, rolls, kind, rules);
    }
  }

  private final List<Column> kinds;
  private final Periods periods;
  private final Supplier<@Nullable Amount> shorter;
  private final Layer longer;
  private final BadAmounts bad;
  private final Deque<Amount> ready = new ArrayDeque<>();
  private @Nullable Amount next;
  private @Nullable Amount report;

  /** The latest of the shorter amounts before the current report. */
  private @Nullable Amount previous;

  private long lastEnd = Long.MIN_VALUE;

  private Reconciliation(
      List<Column> kinds,
      Periods periods,
      Supplier<@Nullable Amount> shorter,
      Layer longer,
      BadAmounts bad) {
    this.bad = bad;
    this.kinds = kinds;
    this.periods = periods;
    this.shorter = shorter;
    this.longer = longer;
    this.next = shorter.get();
    this.report = longer.amounts.get();
  }

  /** A kind's lengths vary: a counter's step across an outage may contain other reports. */
  public static int lengthClass(long micros) {
    int found = 0;
    while (found < CLASS_LIMITS.length && micros > CLASS_LIMITS[found] * Micros.MINUTE) {
      found++;
    }
    return found;
  }

  /**
   * @param kinds {@link Reports#kinds}
   * @param layers in the order of their kinds
   */
  public static Supplier<@Nullable Amount> of(
      List<Column> kinds, List<Layer> layers, BadAmounts bad, Periods periods) {
    List<Layer> dry =
        layers.stream().filter(one -> Reports.isDrySynop(kinds.get(one.kind))).toList();
    var ordered = new ArrayList<>(layers);
    ordered.removeAll(dry);
    // Within a class, a counter's steps are shorter than the total that is polled with it.
    boolean hasCounter = layers.stream().anyMatch(one -> Reports.isCounter(kinds.get(one.kind)));
    ordered.sort(
        Comparator.comparingInt(Layer::lengthClass).thenComparing(one -> hasCounter && one.rolls));
    var nearby = new IdentityHashMap<Layer, NearbyAmounts>();
    for (Layer layer : dry) {
      ordered.replaceAll(nearby.computeIfAbsent(layer, added -> new NearbyAmounts())::watch);
    }
    // Dry reports precede daily totals, so that the rounding of shorter amounts is not spread over
    // them.
    ordered.addAll((int) ordered.stream().filter(one -> one.hours() < 24).count(), dry);
    Supplier<@Nullable Amount> merged = null;
    for (Layer layer : ordered) {
      NearbyAmounts near = nearby.get(layer);
      if (near != null) {
        merged = new DryPeriods(merged == null ? () -> null : merged, layer.amounts, kinds, near);
      } else {
        merged =
            merged == null && bad.isEmpty()
                ? layer.amounts
                : new Reconciliation(
                    kinds, periods, merged == null ? () -> null : merged, layer, bad);
      }
    }
    return merged == null ? () -> null : WithoutBadDays.of(merged, kinds, layers);
  }

  @Override
  public @Nullable Amount get() {
    while (ready.isEmpty() && (next != null || report != null)) {
      Amount over = report;
      if (over == null || (next != null && instant(next) < over.start())) {
        previous = take();
        emit(previous);
      } else {
        var inside = new ArrayList<Amount>();
        while (next != null && instant(next) < over.end()) {
          inside.add(take());
        }
        if (inside.stream().anyMatch(this::isImplied) && isUnexplained(over, inside)) {
          inside.removeIf(this::isImplied); // a reported amount prevails
        }
        lay(over, inside).forEach(this::emit);
        previous = inside.isEmpty() ? previous : inside.getLast();
        report = longer.amounts.get();
      }
    }
    return ready.poll();
  }

  /**
   * Whether a report has rain that the amounts inside it, their rounding and gaps do not explain.
   */
  private static boolean isUnexplained(Amount over, List<Amount> inside) {
    long wet = inside.stream().filter(Amount::isWet).count();
    double excess = over.measured() - inside.stream().mapToDouble(Amount::measured).sum();
    return wet == 0
        ? over.millimetres() > 0
        : excess > 0.5 * (double) wet // SYNOP amounts are in whole millimetres
            && gaps(inside.get(0).start(), inside.getLast().end(), inside).stream()
                .allMatch(gap -> Micros.length(gap) <= EARLY);
  }

  private boolean isImplied(Amount amount) {
    return Reports.isDrySynop(kinds.get(amount.kind()));
  }

  private Amount take() {
    Amount taken = Objects.requireNonNull(next);
    next = shorter.get();
    return taken;
  }

  private void emit(Amount amount) {
    ready.add(amount);
    lastEnd = Math.max(lastEnd, amount.end());
  }

  /** The instant that decides which longer report includes an amount. */
  private static long instant(Amount amount) {
    return Micros.anchor(amount.start(), amount.end()) - Math.min(LATE, amount.length() / 5);
  }

  /** The amounts that replace those inside a longer report. */
  private List<Amount> lay(Amount over, List<Amount> inside) {
    long start = Math.max(over.start(), lastEnd);
    long end = next == null ? over.end() : Math.min(over.end(), next.start());
    // A person has judged these hours wrong, so no period may fall back on them.
    if (start < end
        && bad.isEstimate(over)
        && inside.stream().allMatch(one -> compare(over, one) <= 0)) {
      return List.of(whole(over, start, end));
    }
    Evidence evidence =
        Evidence.of(
            liesWithin(over), !inside.isEmpty() && isOfOtherHours(over), bad.explain(over, inside));
    if (evidence == Evidence.YIELDS) {
      return inside;
    }
    boolean prevails = evidence == Evidence.PREVAILS;
    long slack = Math.max(over.length() / 24, Math.min(EARLY, over.length() / 6));
    if (straddles(previous, over, slack)
        || straddles(next, over, slack)
        || inside.stream().anyMatch(one -> straddles(one, over, slack))) {
      return inside;
    }
    if (start >= end) {
      return inside;
    }
    boolean summary = isDailySummary(over);
    boolean touches =
        (previous != null
                && previous.kind() != over.kind()
                && !isImplied(previous)
                && previous.end() >= over.start())
            || (next != null
                && next.kind() != over.kind()
                && !isImplied(next)
                && next.start() <= over.end());
    boolean whole = start - over.start() <= slack && over.end() - end <= slack;
    if (inside.isEmpty() && whole && (!touches || (prevails && fitsDay(over)))) {
      return List.of(whole(over, start, end));
    }
    int order = inside.stream().mapToInt(one -> compare(over, one)).max().orElse(1);
    // A rolling total that was cut to follow the one before may repeat part of that.
    long stated = kinds.get(over.kind()).intervalSeconds() * Micros.SECOND;
    boolean cut = longer.rolls && over.length() < stated - stated / 24;
    boolean corrects = whole && !cut && order <= 0;
    double known = inside.stream().mapToDouble(Amount::measured).sum();
    double remainder = over.measured() - known;
    // A day in another time, such as standard time, replaces its hours only to correct them.
    boolean isShifted = !Evidence.liesWithin(over.start(), over.end(), dayOf(over));
    if (corrects && summary && prevails && !(isShifted && Math.abs(remainder) <= ROUNDING)) {
      return List.of(whole(over, start, end));
    }
    List<TimeRange> gaps = gaps(start, end, inside);
    if (!gaps.isEmpty() && remainder >= -ROUNDING) {
      return filled(over, inside, gaps, remainder > ROUNDING ? remainder : 0);
    }
    // A daily counter loses rain in a step that hides its reset, which a running total does not.
    if (remainder < 0 && inside.stream().allMatch(one -> isTotalOf(one, over))) {
      return inside;
    }
    if (whole
        && remainder > Counter.JITTER
        && over.length() > Micros.LAG
        && inside.stream().allMatch(one -> isTotalOf(over, one))) {
      return List.of(whole(over, start, end));
    }
    if (!corrects || Math.abs(remainder) <= ROUNDING) {
      return inside;
    }
    if (known == 0 && prevails) {
      return List.of(whole(over, start, end));
    }
    return summary || order < 0 || known == 0
        ? filled(over, scaled(over, inside, known), gaps, 0)
        : inside;
  }

  /** Whether an unknown part of an amount is in a report. */
  private static boolean straddles(@Nullable Amount amount, Amount over, long slack) {
    if (amount == null || !amount.isWet() || amount.kind() == over.kind()) {
      return false;
    }
    long shared = Math.min(amount.end(), over.end()) - Math.max(amount.start(), over.start());
    return shared > slack && amount.length() - shared > slack;
  }

  /**
   * Negative if the longer report is the better source: the first gauge, and an amount before a
   * counter. A rolling total is no better than its gauge's counter, because polling misses part of
   * its rain.
   */
  private int compare(Amount over, Amount inside) {
    Column first = kinds.get(over.kind());
    Column second = kinds.get(inside.kind());
    return longer.rolls && Reports.isCounter(second) && first.sensor() == second.sensor()
        ? 0
        : Reports.AUTHORITY.compare(first, second);
  }

  /** Whether two amounts are of one gauge: of its running total, and of its daily counter. */
  private boolean isTotalOf(Amount total, Amount daily) {
    Column first = kinds.get(total.kind());
    Column second = kinds.get(daily.kind());
    return first.variable().equals(Reports.GAUGE)
        && second.variable().equals(PlainNames.SINCE_LOCAL_MIDNIGHT)
        && first.sensor() == second.sensor();
  }

  /** Observers and archives correct these, and leave the hours as they were reported. */
  private boolean isDailySummary(Amount amount) {
    return !longer.rolls
        && !Reports.isCounter(kinds.get(amount.kind()))
        && Math.abs(amount.length() - Micros.DAY) <= Micros.HOUR;
  }

  private TimeRange dayOf(Amount amount) {
    return periods.day(Micros.anchor(amount.start(), amount.end()));
  }

  /**
   * Whether no bound of a day, of a period or of the range lies within a report. A day of the
   * calendar may be an hour off, as on summer time.
   */
  private boolean liesWithin(Amount report) {
    long instant = Micros.anchor(report.start(), report.end());
    TimeRange part = periods.partOfDay(instant);
    if (periods.range().contains(instant)) {
      part = part.intersect(periods.at(instant));
    } else if (!part.equals(dayOf(report))
        && report.start() < periods.range().toMicros()
        && report.end() > periods.range().fromMicros()) {
      return false; // the range has some minutes of a day whose report counts outside it
    }
    if (isOfOtherHours(report)) {
      return false;
    }
    return Evidence.liesWithin(report.start(), report.end(), part)
        || (periods.startsAtMidnight() && part.equals(dayOf(report)) && fitsDay(report));
  }

  /** Whether it is the summary of a date, which was moved to a day that starts at another hour. */
  private boolean isOfOtherHours(Amount report) {
    return !periods.startsAtMidnight()
        && isDailySummary(report)
        && Assignment.isLastMinute(report.end())
        && fitsDay(report);
  }

  /** Whether an amount is that of a requested day, which may be on summer time. */
  private boolean fitsDay(Amount amount) {
    TimeRange day = dayOf(amount);
    return Math.abs(amount.start() - day.fromMicros()) <= Micros.LAG
        && Math.abs(amount.end() - day.toMicros()) <= Micros.LAG;
  }

  /** A report as one amount, which joins the amounts beside it. */
  private Amount whole(Amount over, long start, long end) {
    long early = Math.min(EARLY, over.length() / 100);
    long to = next != null && next.start() <= end + early ? next.start() : end;
    boolean joins = lastEnd >= start - early && lastEnd != start - DailyCounter.RESET_GAP;
    long from = joins ? lastEnd : start - Math.min(early, Math.max(0, over.end() - to));
    if (isDailySummary(over) && fitsDay(over)) {
      from = Math.min(from, to - over.length()); // whatever the minutes of the reports beside it
    }
    return new Amount(from, to, over.millimetres(), over.kind(), null);
  }

  private static List<TimeRange> gaps(long start, long end, List<Amount> inside) {
    var gaps = new ArrayList<TimeRange>();
    long from = start;
    for (Amount amount : inside) {
      if (amount.start() > from) {
        gaps.add(new TimeRange(from, amount.start()));
      }
      from = Math.max(from, amount.end());
    }
    if (end > from) {
      gaps.add(new TimeRange(from, end));
    }
    return gaps;
  }

  /** Divides a remainder among the gaps by their length. */
  private List<Amount> filled(
      Amount over, List<Amount> inside, List<TimeRange> gaps, double remainder) {
    var all = new ArrayList<>(inside);
    // A counter's long step belongs to its end, so its remainder is not spread over earlier
    // periods.
    TimeRange longest =
        !gaps.isEmpty() && Reports.isCounter(kinds.get(over.kind()))
            ? Collections.max(gaps, Comparator.comparingLong(Micros::length))
            : null;
    if (longest != null && Micros.length(longest) > Reports.STEP_MAX) {
      all.add(new Amount(longest.fromMicros(), longest.toMicros(), remainder, over.kind(), null));
      all.sort(Comparator.comparingLong(Amount::end));
      return all;
    }
    double length = (double) gaps.stream().mapToLong(Micros::length).sum();
    boolean trace =
        over.millimetres() == Amounts.TRACE
            && inside.stream().allMatch(one -> one.millimetres() == 0);
    for (TimeRange gap : gaps) {
      if (remainder == 0
          && lastEnd == Long.MIN_VALUE
          && !inside.isEmpty()
          && gap.toMicros() == inside.get(0).start()) {
        continue; // a dry time before the first of the shorter reports would only add periods
      }
      all.add(
          new Amount(
              gap.fromMicros(),
              gap.toMicros(),
              trace ? Amounts.TRACE : remainder * (double) Micros.length(gap) / length,
              over.kind(),
              new TimeRange(gaps.get(0).fromMicros(), gaps.getLast().toMicros())));
    }
    all.sort(Comparator.comparingLong(Amount::end));
    return all;
  }

  /**
   * The amounts with the total of a report, in their proportions or else by their lengths. Each
   * keeps its own value for the periods that divide the report.
   */
  private List<Amount> scaled(Amount over, List<Amount> inside, double known) {
    var spread = new TimeRange(over.start(), over.end());
    double length = (double) inside.stream().mapToLong(Amount::length).sum();
    var all = new ArrayList<Amount>();
    for (Amount one : inside) {
      double share = known == 0 ? (double) one.length() / length : one.measured() / known;
      double depth = over.isWet() ? over.millimetres() * share : over.millimetres();
      all.add(
          share == 0
              ? one
              : new Amount(one.start(), one.end(), depth, over.kind(), spread, own(one)));
    }
    return all;
  }

  /** What counts of an amount where a longer report does not; NaN for nothing. */
  private double own(Amount amount) {
    TimeRange spread = amount.spread();
    boolean isCertain =
        spread == null
            || !amount.isEstimate()
            || liesWithin(
                new Amount(spread.fromMicros(), spread.toMicros(), 0, amount.kind(), null));
    return isCertain ? amount.millimetres() : amount.finer();
  }
}
