package org.mesohub.weather.check;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.Wording;
import org.mesohub.observation.station.Period;

/**
 * Tests the values of one series, in time order, and reports the outcomes. A value is reported for
 * the first check that it fails; steps, inconsistencies and departures, which concern two values,
 * are extra.
 */
final class SeriesReport {
  private static final class Omission {
    Unchecked.Reason reason = Unchecked.Reason.TOO_LITTLE_HISTORY;
    long from;
    long to;
    long rows;
  }

  final CheckedSeries series;
  private final Column column;
  private final CheckSuite.Outcomes outcomes;
  private final Map<Check, Omission> omissions = new EnumMap<>(Check.class);
  private @Nullable FailureRun span;
  private @Nullable FailureRun inconsistent;
  private @Nullable FailureRun departed;
  private int nextDeparture;

  /** The manager's limits, and the end of the period of the station's record that has them. */
  private OwnLimit.ByMonth own = OwnLimit.ByMonth.NONE;

  private long ownUntil = Long.MIN_VALUE;

  /** The faults before this position have ended. */
  private int nextFault;

  /** The bounds of all values, settled ones included. */
  private long from = Long.MAX_VALUE;

  private long to;

  private long lastTime;
  private double lastValue = Double.NaN;
  private boolean lastFailed;

  SeriesReport(CheckedSeries series, Column column, CheckSuite.Outcomes outcomes) {
    this.series = series;
    this.column = column;
    this.outcomes = outcomes;
  }

  /**
   * Tests a present value; returns whether it is wrong.
   *
   * @param replacement as {@link ExtremeCheck#replacement}; NaN for a sample
   */
  boolean test(CheckedCells cells, int row, long time, double replacement) {
    from = Math.min(from, time);
    to = time + 1;
    if (cells.isSettled(row)) {
      span = close(span);
      departed = close(departed);
      lastValue = Double.NaN;
      return false;
    }
    if (time >= ownUntil) {
      Period period = series.site.history().at(time);
      own = OwnLimit.of(period.attributes(), series.quantity);
      ownUntil = period.range().toMicros();
    }
    double value = cells.value(row);
    boolean failed = fails(cells, row, time, value, replacement);
    if (!failed) {
      span = close(span);
    }
    testDeparture(cells, row, time);
    Limits.Step step = series.limits.step();
    OwnLimit.Step ownStep = own.step(time);
    double change = Math.abs(value - lastValue);
    if (ownStep != null) {
      if (change > ownStep.limit(time - lastTime)) {
        reportStep(cells, row, time, failed);
      }
    } else if (change > step.base()
        && change > step.limit(time - lastTime)
        && (failed
            || lastFailed
            || change > 2 * step.limit(time - lastTime)
            || !Witnesses.explains(series, time, value - lastValue))) {
      reportStep(cells, row, time, failed);
    } else if (!series.temporal.hasSteps() && !Double.isNaN(step.base())) {
      omit(Check.STEP, Unchecked.Reason.TOO_FEW_REPORTS, time);
    }
    if (series.temporal.isTooShort()) {
      omit(Check.PERSISTENCE, Unchecked.Reason.TOO_LITTLE_HISTORY, time);
    }
    lastTime = time;
    lastValue = value;
    lastFailed = failed;
    return failed;
  }

  private boolean fails(CheckedCells cells, int row, long time, double value, double replacement) {
    if (!cells.possible().contains(value)) {
      double limit = nearest(cells.possible(), value);
      return fail(cells, row, time, Check.RANGE, "what is possible", limit, List.of());
    }
    Fault fault = faultAt(time);
    if (fault != null) {
      double expected =
          switch (fault.check()) {
            case PERSISTENCE -> Double.NaN;
            case SPIKE -> fault.amount();
            default -> value - fault.amount();
          };
      return fail(cells, row, time, fault.check(), fault, expected, fault.neighbours());
    }
    if (!Double.isNaN(replacement)) {
      String source = "the sound samples of its interval";
      return fail(cells, row, time, Check.SPIKE, source, replacement, List.of());
    }
    boolean confirmed = false;
    if (series.limits.spatial() != null) {
      HourlyCheck hourly = series.hourly;
      double expected = hourly == null ? Double.NaN : hourly.expected(time, value);
      if (hourly == null || Double.isNaN(expected)) {
        omit(Check.NEIGHBOURS, whyNotCompared(), time);
      } else if (Math.abs(value - expected) > hourly.tolerance(time)
          && !Witnesses.explains(series, time, value - expected)) {
        String source = "the estimate from its neighbours";
        return fail(cells, row, time, Check.NEIGHBOURS, source, expected, hourly.neighbours(time));
      } else {
        confirmed = true;
        if (!series.hasBaseline) {
          omit(Check.OFFSET, Unchecked.Reason.TOO_LITTLE_HISTORY, time);
        }
        if (!series.hasLevel) {
          omit(Check.LEVEL, Unchecked.Reason.NO_ELEVATION, time);
        }
      }
    }
    ValueRange allowed = own.range(time);
    if (allowed != null && !allowed.contains(value)) {
      String source = "the limit that is set for it";
      return fail(cells, row, time, Check.RANGE, source, nearest(allowed, value), List.of());
    }
    if (series.climate.applies()) {
      ValueRange usual = series.climate.limitsAt(time);
      if (usual == null) {
        omit(Check.CLIMATE, Unchecked.Reason.TOO_LITTLE_HISTORY, time);
      } else if (!confirmed && !usual.contains(value)) {
        String source = "the station's limit for the month";
        return fail(cells, row, time, Check.CLIMATE, source, nearest(usual, value), List.of());
      }
    }
    return false;
  }

  private void testDeparture(CheckedCells cells, int row, long time) {
    List<SensorPair.Departure> all = series.departures;
    while (nextDeparture < all.size() && all.get(nextDeparture).period().toMicros() <= time) {
      nextDeparture++;
    }
    if (nextDeparture == all.size()
        || !all.get(nextDeparture).period().contains(time)
        || !cells.isUsable(row)) {
      return;
    }
    SensorPair.Departure one = all.get(nextDeparture);
    if (departed == null || !departed.continues(cells.column, one, false, time)) {
      close(departed);
      departed =
          new FailureRun(
              series.site.station(), cells.column, one.check(), one, List.of(), false, time);
    }
    double expected = one.check() == Check.OFFSET ? cells.value(row) - one.amount() : one.amount();
    departed.add(time, cells.shown(row), cells.toShown(expected));
  }

  private static double nearest(ValueRange range, double value) {
    return value < range.min() ? range.min() : range.max();
  }

  /** The fault that began first among those at a time. */
  private @Nullable Fault faultAt(long time) {
    List<Fault> faults = series.faults;
    while (nextFault < faults.size() && faults.get(nextFault).period().toMicros() <= time) {
      nextFault++;
    }
    return nextFault < faults.size() && faults.get(nextFault).period().contains(time)
        ? faults.get(nextFault)
        : null;
  }

  private Unchecked.Reason whyNotCompared() {
    if (!series.site.hasPosition()) {
      return Unchecked.Reason.NO_POSITION;
    }
    if (!series.isHourly()) {
      return Unchecked.Reason.TOO_FEW_REPORTS;
    }
    return series.neighbours.size() >= Background.NEIGHBOURS_MIN
            && series.endHour() - series.firstHour() < HourlyModel.COMMON_HOURS_MIN
        ? Unchecked.Reason.TOO_LITTLE_HISTORY
        : Unchecked.Reason.TOO_FEW_NEIGHBOURS;
  }

  private boolean fail(
      CheckedCells cells,
      int row,
      long time,
      Check check,
      Object cause,
      double expected,
      List<StationKey> neighbours) {
    if (span == null || !span.continues(cells.column, cause, true, time)) {
      close(span);
      span =
          new FailureRun(series.site.station(), cells.column, check, cause, neighbours, true, time);
    }
    span.neighbours.addAll(neighbours);
    span.add(time, cells.shown(row), cells.toShown(expected));
    if (check == Check.SPIKE || check == Check.NEIGHBOURS) {
      series.extremes.reject(time, cells.value(row), expected);
    }
    return true;
  }

  private void reportStep(CheckedCells cells, int row, long time, boolean failed) {
    double before = cells.toShown(lastValue);
    String evidence =
        "changed by %s within %s min; %s"
            .formatted(
                Wording.difference(cells.column, cells.shown(row) - before),
                Math.max(1, Math.round((time - lastTime) / 60e6)),
                failed && lastFailed
                    ? "both values fail other checks"
                    : failed || lastFailed
                        ? "the " + (failed ? "second" : "first") + " value fails another check"
                        : "either value may be wrong");
    outcomes.found(
        new Finding(
            series.site.station(),
            cells.column,
            Check.STEP,
            lastTime,
            time,
            2,
            before,
            cells.shown(row),
            Double.NaN,
            List.of(),
            evidence,
            null));
  }

  /**
   * Reports a value that contradicts another of its row.
   *
   * @param explained whether one of the two has failed another check
   */
  void contradicts(CheckedCells cells, CheckedCells other, int row, long time, boolean explained) {
    String cause = "the " + Wording.label(other.column.variable());
    if (inconsistent == null || !inconsistent.continues(cells.column, cause, !explained, time)) {
      close(inconsistent);
      inconsistent =
          new FailureRun(
              series.site.station(),
              cells.column,
              Check.CONSISTENCY,
              cause,
              List.of(),
              !explained,
              time);
    }
    inconsistent.add(time, cells.shown(row), cells.toShown(other.value(row)));
  }

  TimeRange period() {
    return new TimeRange(from, to);
  }

  void isConsistent() {
    inconsistent = close(inconsistent);
  }

  private void omit(Check check, Unchecked.Reason reason, long time) {
    Omission omission = omissions.computeIfAbsent(check, absent -> new Omission());
    if (omission.rows++ == 0) {
      omission.reason = reason;
      omission.from = time;
    }
    omission.to = time;
  }

  private @Nullable FailureRun close(@Nullable FailureRun open) {
    if (open != null) {
      outcomes.found(open.finding());
    }
    return null;
  }

  void finish() {
    span = close(span);
    departed = close(departed);
    isConsistent();
    omissions.forEach((check, one) ->
        outcomes.unchecked(
            new Unchecked(
                series.site.station(), column, check, one.reason, one.from, one.to, one.rows)));
  }
}
