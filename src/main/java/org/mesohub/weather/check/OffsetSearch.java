package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds days on which a series departs from its usual relation to its neighbours. Windows of
 * several lengths are compared with the four weeks on either side. One that fails is extended for
 * as long as the offset lasts, against the same baseline, so a long fault does not become its own.
 */
final class OffsetSearch {
  static final int BASELINE_DAYS = 28;
  private static final int BASELINE_DAYS_MIN = 3;
  private static final int[] WINDOW_DAYS = {1, 2, 4, 7, 14, 21};

  /**
   * The limit for a week with a baseline on both sides: a least value in {@link
   * Limits.Spatial#scale}, and a multiple of the baseline's daily deviation. These and the factors
   * below were fixed on INMET's data of 2021.
   */
  private static final double LIMIT_MIN = 1.1;

  private static final double DEVIATIONS = 1.25;
  private static final double ONE_SIDED = 1.25;
  private static final double BY_MEDIAN = 1.4;

  /** Weather regimes last for weeks, so longer windows get a higher limit. */
  private static final double LONG = 1.6;

  /**
   * The limit grows exponentially with {@link Shift#diurnalRange}, at this rate. Sea breezes and
   * inversions favour some hours of the day, and a faulty sensor does not.
   */
  private static final double DIURNAL = 0.55;

  /**
   * @param margin the shift divided by the limit that the baseline's deviation gives
   */
  private record Candidate(Shift shift, double strength, double margin) {}

  private final DailyDifferences differences;
  private final double[] level;
  private final double scale;
  private final DailyModel model;

  /** The model's residual, or its median residual, of any day. */
  private final IntToDoubleFunction residual;

  /** The residuals of the days that the windows and their baselines may cover. */
  private final double[] residuals;

  /** The lowest and the highest of the {@link #residuals} that a baseline may have. */
  private double lowest = Double.POSITIVE_INFINITY;

  private double highest = Double.NEGATIVE_INFINITY;

  private final double strictness;

  /** Whether the site explains values that are too low. */
  private final boolean mayBeDry;

  private OffsetSearch(
      DailyDifferences differences, double[] level, DailyModel model, int from, boolean byMedian) {
    this.differences = differences;
    this.level = level;
    this.model = model;
    scale = differences.series.spatial().scale();
    residual = byMedian ? model::medianResidual : model::residual;
    mayBeDry = Witnesses.isDrySummit(differences.series, -1);
    strictness = byMedian ? BY_MEDIAN : 1;
    residuals = new double[Math.min(differences.days, from + 3 * BASELINE_DAYS)];
    for (int day = Math.max(0, from - BASELINE_DAYS); day < residuals.length; day++) {
      residuals[day] = residual.applyAsDouble(day);
      lowest = residuals[day] < lowest ? residuals[day] : lowest;
      highest = residuals[day] > highest ? residuals[day] : highest;
    }
  }

  /** Offsets that are too far apart to lie in one another's baselines. */
  static List<Shift> find(DailyDifferences differences, double[] level) {
    var all = new ArrayList<Candidate>();
    DailyModel model = null;
    for (int from = 0; from < differences.days; from += BASELINE_DAYS) {
      int to = Math.min(differences.days, from + BASELINE_DAYS);
      if (Sample.of(level, from, to).count() > 0) {
        int first = Math.max(0, from - BASELINE_DAYS);
        int end = Math.min(differences.days, to + 7 + BASELINE_DAYS);
        if (model == null || !model.isFittedTo(first, end)) {
          model = new DailyModel(differences, first, end);
        }
        new OffsetSearch(differences, level, model, from, false).scan(from, to, all);
        // The regression misses an offset that the station shares with a close neighbour.
        new OffsetSearch(differences, level, model, from, true).scan(from, to, all);
      }
    }
    all.sort(Comparator.comparingDouble(candidate -> -candidate.strength));
    var strongest = new ArrayList<Shift>();
    var factors = new HashMap<Shift, Double>();
    for (Candidate candidate : all) {
      Shift shift = candidate.shift;
      if (strongest.stream().noneMatch(other -> shift.isWithin(24 * BASELINE_DAYS, other))
          && candidate.margin
              >= factors.computeIfAbsent(
                  shift, one -> Math.exp(DIURNAL * one.diurnalRange(differences.series)))) {
        strongest.add(shift);
      }
    }
    return strongest;
  }

  private void scan(int from, int to, List<Candidate> found) {
    for (int day = from; day < to && isShift(highest - lowest); day++) {
      for (int length : WINDOW_DAYS) {
        Candidate candidate = test(day, day + length);
        if (candidate != null) {
          found.add(candidate);
        }
      }
    }
  }

  private boolean isShift(double difference) {
    return Math.abs(difference) / scale >= LIMIT_MIN;
  }

  static boolean hasBaseline(double[] level) {
    return Sample.of(level, 0, level.length).count() > BASELINE_DAYS_MIN;
  }

  private @Nullable Candidate test(int from, int to) {
    if (to > residuals.length || Double.isNaN(residuals[from])) {
      return null;
    }
    Sample window = Sample.of(residuals, from, to);
    if (window.count() < 0.55 * (to - from) || Math.abs(window.mean()) < 0.1 * scale) {
      return null;
    }
    if (!isShift(Math.max(highest - window.mean(), window.mean() - lowest))) {
      return null; // no baseline can be far enough from it
    }
    Sample before = Sample.of(residuals, from - BASELINE_DAYS, from);
    Sample after = Sample.of(residuals, to, to + BASELINE_DAYS);
    boolean hasBefore = before.count() >= BASELINE_DAYS_MIN;
    boolean hasAfter = after.count() >= BASELINE_DAYS_MIN;
    boolean isLong = to - from == WINDOW_DAYS[WINDOW_DAYS.length - 1];
    double mean = window.mean();
    if (hasBefore && hasAfter) {
      Sample both = before.with(after);
      double shift = mean - both.mean();
      boolean returns =
          Math.min((mean - before.mean()) / shift, (mean - after.mean()) / shift) > 0.5;
      if (returns) {
        return test(from, to, window, both, 1, false);
      }
      return isLong ? test(from, to, window, before, ONE_SIDED, true) : null;
    }
    return hasBefore || hasAfter
        ? test(from, to, window, hasBefore ? before : after, ONE_SIDED, isLong || !hasBefore)
        : null;
  }

  /**
   * @param ambiguous whether the baseline is as likely to be wrong as the window, so that the
   *     neighbours' level must decide
   */
  private @Nullable Candidate test(
      int from, int to, Sample window, Sample baseline, double factor, boolean ambiguous) {
    double shift = window.mean() - baseline.mean();
    double size = Math.abs(shift) / scale;
    if (!isShift(shift) || (shift < 0 && mayBeDry)) {
      return null;
    }
    double growth =
        Math.max(1, 7.0 / window.count())
            * (to - from > 7 ? LONG : 1)
            * (1 + 1.0 / baseline.count())
            * factor
            * strictness;
    double margin = Math.abs(shift) / (growth * DEVIATIONS * baseline.deviation());
    if (size < growth * LIMIT_MIN || margin < 1) {
      return null;
    }
    double median = median(day -> residuals[day], from, to) - baseline.mean();
    double votes =
        median(model::medianResidual, from, to)
            - median(
                day -> day >= from && day < to ? Double.NaN : model.medianResidual(day),
                from - BASELINE_DAYS,
                factor == 1
                        || Sample.of(residuals, from - BASELINE_DAYS, from).count()
                            < BASELINE_DAYS_MIN
                    ? to + BASELINE_DAYS
                    : to);
    double departure = Sample.of(level, from, to).mean();
    double further = (Math.abs(departure) - Math.abs(departure - shift)) / scale;
    boolean blamed =
        ambiguous
            ? further > size / 2 && Math.abs(departure) > 2 * scale
            : size < 3 || further > -size / 2;
    if (!(blamed && median / shift > 0.7 && votes / shift > 0.5)) {
      return null;
    }
    int middle = (from + to) / 2;
    int first = lastFaulty(middle - 1, -1, baseline.mean(), shift);
    int end = lastFaulty(middle, 1, baseline.mean(), shift) + 1;
    var inside = new Sample();
    IntStream.range(first, end).forEach(day -> inside.add(residual.applyAsDouble(day)));
    double amount = inside.mean() - baseline.mean();
    return inside.count() == 0
        ? null
        : new Candidate(
            new Shift(
                Check.OFFSET,
                differences.hour(first),
                differences.hour(end),
                amount,
                model.neighbours()),
            size * Math.sqrt(window.count()) / strictness,
            margin);
  }

  private double median(IntToDoubleFunction byDay, int from, int to) {
    return Sample.median(
        IntStream.range(Math.max(0, from), Math.min(differences.days, to))
            .mapToDouble(byDay)
            .toArray());
  }

  /** The day up to which most residuals are nearer to the offset than to the baseline. */
  private int lastFaulty(int start, int direction, double base, double shift) {
    int best = start - direction;
    double sum = 0;
    double most = 0;
    for (int day = start; day >= 0 && day < differences.days && sum > most - 2; day += direction) {
      double share = (residual.applyAsDouble(day) - base) / shift;
      sum += Double.isNaN(share) ? -0.1 : Math.clamp(share, -1, 1.5) - 0.5;
      if (sum > most) {
        most = sum;
        best = day;
      }
    }
    return best;
  }
}
