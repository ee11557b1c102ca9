package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;

/** Collects the findings of one {@link Event}: a cause, and those that it explains. */
final class FindingGroup {
  /** A longer pause between the faults of a sensor separates two events. */
  static final long GAP_MAX = 3 * CheckedSeries.HOUR;

  /** A fault that returns within this time is a recurrence. */
  private static final long RECURRENCE_MAX = 7 * Day.MICROS;

  /** An erratic sensor fails these in turn. */
  private static final Set<Check> ERRATIC =
      Set.of(Check.RANGE, Check.SPIKE, Check.NEIGHBOURS, Check.CLIMATE, Check.STEP);

  private static final String DEW_POINT = "dew_point_temperature";

  /** The checks that another fault can make fail, those that explain the most first. */
  private static final List<Check> EFFECTS =
      List.of(
          Check.OFFSET,
          Check.LEVEL,
          Check.RANGE,
          Check.SPIKE,
          Check.NEIGHBOURS,
          Check.CLIMATE,
          Check.STEP,
          Check.CONSISTENCY);

  private static final Comparator<Finding> CAUSES_FIRST =
      Comparator.<Finding, Boolean>comparing(one ->
              one.check() == Check.STEP || one.check() == Check.CONSISTENCY || one.isOfPair())
          .thenComparing(one -> one.column().variable().equals(DEW_POINT))
          // A wrong sample is a spike in the extremes of its interval.
          .thenComparing(
              one -> one.check() == Check.SPIKE && one.column().variable().endsWith("imum"))
          .thenComparingInt(one -> EFFECTS.indexOf(one.check()))
          .thenComparingLong(Finding::fromMicros)
          .thenComparing(Finding.ORDER);

  final Finding cause;
  final List<Finding> findings = new ArrayList<>();

  /** The findings of the cause's check: the latest of each column, and the bounds of all. */
  final Map<Column, Finding> latest = new TreeMap<>();

  long from = Long.MAX_VALUE;
  long to = Long.MIN_VALUE;

  /** The start of its first occurrence if it recurs; the bounds are then those of the last. */
  long first = Long.MAX_VALUE;

  private FindingGroup(Finding cause) {
    this.cause = cause;
    add(cause);
  }

  static List<FindingGroup> of(List<Finding> ofStation) {
    var groups = new ArrayList<FindingGroup>();
    for (Finding next : ofStation.stream().sorted(CAUSES_FIRST).toList()) {
      groups.stream()
          .filter(group -> group.explains(next))
          .findFirst()
          .ifPresentOrElse(group -> group.add(next), () -> groups.add(new FindingGroup(next)));
    }
    return groups;
  }

  /** Adds each group to a later one of the same fault, and returns those that remain. */
  static List<FindingGroup> joinRecurring(List<FindingGroup> groups) {
    var joined = new ArrayList<FindingGroup>();
    for (var next : groups.stream().sorted(Comparator.comparingLong(one -> -one.to)).toList()) {
      joined.stream()
          .filter(later -> later.repeats(next))
          .findFirst()
          .ifPresentOrElse(later -> later.join(next), () -> joined.add(next));
    }
    return joined;
  }

  private boolean repeats(FindingGroup earlier) {
    var checks = EnumSet.of(cause.check(), earlier.cause.check());
    boolean frozeTogether =
        checks.equals(Set.of(Check.PERSISTENCE))
            && Math.abs(from - earlier.from) <= GAP_MAX
            && to - earlier.to <= (to - from) / 3;
    boolean sameSensor =
        latest.keySet().stream()
            .anyMatch(
                own -> earlier.latest.keySet().stream().anyMatch(other -> spoils(own, other)));
    return (sameSensor || frozeTogether)
        && (checks.size() == 1 || ERRATIC.containsAll(checks))
        && cause.check() != Check.STOPPED
        && Math.min(first, from) - earlier.to <= RECURRENCE_MAX;
  }

  private void join(FindingGroup earlier) {
    findings.addAll(earlier.findings);
    earlier.latest.forEach(latest::putIfAbsent);
    if (earlier.to < from) {
      first = Math.min(first, earlier.from);
    } else {
      from = Math.min(from, earlier.from);
    }
  }

  private void add(Finding next) {
    findings.add(next);
    if (next.check() == cause.check()) {
      latest.put(next.column(), next);
      from = Math.min(from, next.fromMicros());
      to = Math.max(to, next.toMicros());
    }
  }

  private boolean explains(Finding next) {
    long overlap =
        Math.min(to + GAP_MAX, next.toMicros()) - Math.max(from - GAP_MAX, next.fromMicros());
    if (overlap < 0) {
      return false;
    }
    boolean sameSensor = latest.keySet().stream().anyMatch(own -> spoils(own, next.column()));
    return next.check() == cause.check()
        ? sameSensor || latest.values().stream().anyMatch(own -> coincide(own, next))
        : sameSensor && EFFECTS.contains(next.check()) && overlap >= duration(next) / 2;
  }

  /** Whether two sensors failed and recovered together, as they do when their logger fails. */
  private static boolean coincide(Finding a, Finding b) {
    long shorter = Math.min(duration(a), duration(b));
    // A calm may precede or outlast the fault.
    long tolerance = a.value() == 0 || b.value() == 0 ? shorter : Math.min(GAP_MAX, shorter);
    // These have the bounds of whole days, which coincide by chance.
    return a.check() != Check.OFFSET
        && a.check() != Check.LEVEL
        && Math.abs(a.fromMicros() - b.fromMicros()) <= tolerance
        && Math.abs(a.toMicros() - b.toMicros()) <= tolerance;
  }

  private static long duration(Finding one) {
    return one.toMicros() - one.fromMicros();
  }

  /** Whether a column is measured by the sensor of another, or computed from its values. */
  private static boolean spoils(Column faulty, Column other) {
    String own = instrument(faulty.variable());
    return faulty.level().equals(other.level())
        && faulty.sensor() == other.sensor()
        && (own.equals(instrument(other.variable()))
            || (other.variable().equals(DEW_POINT)
                && (own.equals("air_temperature") || own.equals("relative_humidity"))));
  }

  /** A name that the variables of one sensor share. */
  static String instrument(String variable) {
    return Stream.of(
            "air_temperature", "relative_humidity", "wind_speed", "air_pressure", "precipitation")
        .filter(variable::contains)
        .findFirst()
        .orElse(variable.equals("altimeter_setting") ? "air_pressure" : variable);
  }
}
