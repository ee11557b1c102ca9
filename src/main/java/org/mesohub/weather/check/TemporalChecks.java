package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.mesohub.observation.TimeRange;

/** Finds spikes and frozen values in the reports of one series, which come in time order. */
final class TemporalChecks {
  /** Fewer equal reports prove nothing, however long they last. */
  private static final int REPORTS_MIN = 10;

  /** The shortest of all persistence limits. */
  private static final long FROZEN_MIN = 6 * CheckedSeries.HOUR;

  /** A step that is taken back within this time makes the values between the two a spike. */
  private static final long SPIKE_MAX = 6 * CheckedSeries.HOUR;

  private record Run(long from, long to, double value) {
    double hours() {
      return (to - from) / (double) CheckedSeries.HOUR;
    }

    Fault fault() {
      return new Fault(Check.PERSISTENCE, new TimeRange(from, to + 1), hours(), List.of());
    }
  }

  /**
   * @param isSudden whether it ended too fast for weather
   */
  private record Spike(Fault fault, double departure, boolean isSudden) {}

  private final Limits limits;
  private final List<Run> runs = new ArrayList<>(0);
  private final List<Spike> spikes = new ArrayList<>(0);
  private long reports;
  private long firstTime;
  private long lastTime;
  private double lastValue = Double.NaN;
  private long runStart;
  private long runEnd;
  private double runValue = Double.NaN;
  private int runReports;
  private boolean runJumped;
  private int runFlagged;
  private int changes;
  private int fineChanges;
  private boolean hasSteps;

  /** The latest change of more than half the step limit: its time, and the value before it. */
  private long jumpTime;

  private double jumpBase;
  private double jump;
  private boolean jumpIsStep;

  TemporalChecks(Limits limits) {
    this.limits = limits;
  }

  void add(long time, double value) {
    double change = value - lastValue;
    firstTime = reports++ == 0 ? time : firstTime;
    hasSteps |= reports > 1 && time - lastTime <= Limits.Step.GAP_MAX;
    addToRun(time, value);
    if (change != 0) {
      changes++;
      fineChanges += Math.abs(change) <= limits.persistence().fineChange() ? 1 : 0;
      if (Math.abs(change) > limits.step().base() / 2) {
        addChange(time, value, change);
      }
    }
    lastTime = time;
    lastValue = value;
  }

  /** Takes a value that is flagged bad, so that a sensor is still frozen after its flag ends. */
  void addBad(long time, double value) {
    addToRun(time, value);
    runFlagged++;
  }

  private void addToRun(long time, double value) {
    if (value != runValue) {
      endRun();
      runJumped = Math.abs(value - runValue) > limits.step().base();
      runFlagged = 0;
      runStart = time;
      runValue = value;
    }
    runEnd = time;
    runReports++;
  }

  private void addChange(long time, double value, double change) {
    double limit = limits.step().limit(time - lastTime);
    if (!(Math.abs(change) > (limits.step().smooth() ? limit / 2 : limit))) {
      return;
    }
    boolean isStep = Math.abs(change) > limit;
    boolean returns =
        change * jump < 0
            && Math.abs(value - jumpBase) < Math.min(Math.abs(jump), Math.abs(change));
    if (returns
        && (lastTime == jumpTime || (isStep && jumpIsStep && time - jumpTime <= SPIKE_MAX))) {
      var period = new TimeRange(jumpTime, lastTime + 1);
      double expected = (jumpBase + value) / 2;
      var fault = new Fault(Check.SPIKE, period, expected, List.of());
      spikes.add(new Spike(fault, lastValue - expected, time - jumpTime < CheckedSeries.HOUR / 2));
      jump = 0;
    } else {
      jumpTime = time;
      jumpBase = lastValue;
      jump = change;
      jumpIsStep = isStep;
    }
  }

  private void endRun() {
    if (runReports >= REPORTS_MIN && runEnd - runStart >= FROZEN_MIN) {
      runs.add(new Run(runStart, runEnd, runValue));
    }
    runReports = 0;
  }

  /** Whether any two reports were close enough for the step check. */
  boolean hasSteps() {
    return hasSteps;
  }

  /** Whether the variable has a persistence limit that the whole series could not reach. */
  boolean isTooShort() {
    double hours = limits.persistence().fineHours();
    return !Double.isNaN(hours)
        && (reports < REPORTS_MIN || lastTime - firstTime < hours * CheckedSeries.HOUR);
  }

  private boolean isFrozen(Run run) {
    Limits.Persistence limit = limits.persistence();
    boolean fine = fineChanges * 10L >= changes;
    return run.hours()
        >= (limit.isNatural(run.value)
            ? limit.naturalHours()
            : fine ? limit.fineHours() : limit.coarseHours());
  }

  /**
   * Rejects the faults of the series of one site, after their last values. A run that is too short
   * for its own limit counts if another variable froze with it, as when a logger repeats a report.
   */
  static void finish(Collection<CheckedSeries> site) {
    var frozen = new HashMap<String, List<Run>>();
    var faults = new ArrayList<Map.Entry<CheckedSeries, Fault>>();
    for (CheckedSeries series : site) {
      TemporalChecks own = series.temporal;
      // A flag has confirmed that the value to which the sensor jumped is wrong, so no limit
      // applies.
      if (own.runJumped && own.runFlagged > 1) {
        faults.add(Map.entry(series, new Run(own.runStart, own.runEnd, own.runValue).fault()));
      }
      own.endRun();
      own.runs.stream()
          .filter(run ->
              own.isFrozen(run)
                  && !own.limits.persistence().isNatural(run.value)
                  && !isVane(series))
          .forEach(frozen.computeIfAbsent(series.quantity.unit(), unit -> new ArrayList<>())::add);
      for (Spike spike : own.spikes) {
        if (spike.isSudden
            || !Witnesses.explains(series, spike.fault.period().fromMicros(), spike.departure)) {
          faults.add(Map.entry(series, spike.fault));
        }
      }
    }
    // Not earlier, because a spike of one sensor may confirm that of another.
    faults.forEach(spike -> spike.getKey().reject(spike.getValue()));
    for (CheckedSeries series : site) {
      for (Run run : series.temporal.runs) {
        if (series.temporal.isFrozen(run) && !isCalm(series, run, site)) {
          series.reject(run.fault());
        } else if (!Gauges.VARIABLES.contains(series.quantity.variable())) {
          frozenParts(run, frozen.values()).forEach(part -> series.reject(part.fault()));
        }
      }
    }
  }

  /**
   * The whole run if another sensor froze with it. Otherwise the parts in which two kinds of sensor
   * froze together, as a calm or a fog may have begun earlier.
   *
   * @param frozen the site's frozen runs, in a list for each unit
   */
  private static List<Run> frozenParts(Run run, Collection<List<Run>> frozen) {
    ToLongFunction<Run> kinds =
        one ->
            frozen.stream()
                .filter(kind -> kind.stream().anyMatch(other -> coincide(one, other)))
                .count();
    if (kinds.applyAsLong(run) > 0) {
      return List.of(run);
    }
    var parts = new ArrayList<Run>();
    for (Run part :
        frozen.stream()
            .flatMap(List::stream)
            .sorted(Comparator.comparingDouble(Run::hours))
            .toList()) {
      if (run.from <= part.from
          && part.to <= run.to
          && kinds.applyAsLong(part) > 1
          && parts.stream().noneMatch(other -> coincide(part, other))) {
        parts.add(part);
      }
    }
    return parts;
  }

  private static boolean isVane(CheckedSeries series) {
    return series.quantity.variable().equals("wind_from_direction");
  }

  private static boolean coincide(Run a, Run b) {
    return Math.abs(a.from - b.from) <= CheckedSeries.HOUR
        && Math.abs(a.to - b.to) <= CheckedSeries.HOUR;
  }

  /** Whether a run is of a vane that rested in a calm for most of the time. */
  private static boolean isCalm(CheckedSeries series, Run run, Collection<CheckedSeries> site) {
    return isVane(series)
        && site.stream()
                .filter(other -> other.quantity.variable().equals("wind_speed"))
                .flatMap(speed -> speed.temporal.runs.stream())
                .filter(calm -> calm.value <= Limits.CALM)
                .mapToLong(
                    calm -> Math.max(0, Math.min(calm.to, run.to) - Math.max(calm.from, run.from)))
                .sum()
            > (run.to - run.from) / 2;
  }
}
