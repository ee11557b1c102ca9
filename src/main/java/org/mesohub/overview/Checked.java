package org.mesohub.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Reviews;
import org.mesohub.query.VariableNames;

/**
 * The outcome of the last check of a station.
 *
 * @param version that of {@link Status#changed} which it includes
 * @param checkedMicros the clock at the check
 * @param lastMicros of the station's last row at that time
 * @param findings those near that row
 * @param failure why the check failed; empty if it did not
 * @param partial whether possible neighbours were unavailable, so that it may lack findings
 */
@Internal(shared = true)
public record Checked(
    long version,
    long checkedMicros,
    long lastMicros,
    List<Finding> findings,
    String failure,
    boolean partial) {
  /** The rows that are checked. They cover the longest limit of the persistence check. */
  public static final long RANGE_MICROS = TimeUnit.HOURS.toMicros(78);

  /** A finding that begins this near to the start of the checked rows may have begun before. */
  private static final long CLIPPED_MICROS = TimeUnit.HOURS.toMicros(3);

  /** The appended rows by which a check may lag without counting as outdated. */
  private static final long LAG_MICROS_MAX = TimeUnit.MINUTES.toMicros(30);

  /** Keeps the recent ones of a station's findings. */
  public static Checked of(Status station, List<Finding> all, long nowMicros) {
    return new Checked(
        station.changed(),
        nowMicros,
        station.lastMicros(),
        all.stream()
            .filter(one -> one.toMicros() >= station.lastMicros() - openMicros(one.check()))
            .sorted(Finding.ORDER)
            .toList(),
        "",
        false);
  }

  public static Checked failed(Status station, String failure, long nowMicros) {
    return new Checked(
        station.changed(), nowMicros, station.lastMicros(), List.of(), failure, false);
  }

  /** Marks this check as partial, and keeps the earlier findings that it could not repeat. */
  public Checked lacking(Set<StationKey> neighbours, @Nullable Checked earlier) {
    var all = new ArrayList<>(findings);
    for (Finding old : earlier == null ? List.<Finding>of() : earlier.findings) {
      if (old.neighbours().stream().anyMatch(neighbours::contains)
          && findings.stream()
              .noneMatch(one -> one.check() == old.check() && one.column().equals(old.column()))) {
        all.add(old);
      }
    }
    return new Checked(version, checkedMicros, lastMicros, all, failure, true);
  }

  /** A copy that includes no version of the station, and so is due again. */
  public Checked outdated() {
    return new Checked(-1, checkedMicros, lastMicros, findings, failure, partial);
  }

  public boolean hasFailed() {
    return !failure.isEmpty();
  }

  /** A finding is open while it ends this near to the last row. */
  private static long openMicros(Check check) {
    return TimeUnit.HOURS.toMicros(
        switch (check) {
          // These compare whole days, so the day in progress may be undecided.
          case OFFSET, LEVEL, DRY_GAUGE, WET_GAUGE -> 30;
          // The value may be one of today's extremes.
          case RANGE, SPIKE -> 24;
          default -> 6;
        });
  }

  /** Whether a station has rows to check. */
  public static boolean appliesTo(Status station, long nowMicros) {
    return station.lastMicros() >= nowMicros - RANGE_MICROS
        && !station.listing().isRetiredAt(nowMicros);
  }

  public boolean includes(Status station) {
    return version >= station.changed();
  }

  /** Whether the station has changed by more than a few appended rows. */
  public boolean isOutdatedFor(Status station) {
    return version < station.revised() || station.lastMicros() - lastMicros > LAG_MICROS_MAX;
  }

  /**
   * The findings that no flag covers, each as a phrase.
   *
   * @param networks evidence from other networks is left out
   */
  List<String> open(Status station, Predicate<String> networks) {
    return findings.isEmpty()
        ? List.of()
        : findings.stream()
            .filter(
                finding ->
                    !Reviews.isReviewed(finding, station.flags(), station.listing().history()))
            .map(finding -> phrase(finding, networks))
            .toList();
  }

  private String phrase(Finding finding, Predicate<String> networks) {
    boolean clipped = finding.fromMicros() < checkedMicros - RANGE_MICROS + CLIPPED_MICROS;
    boolean visible =
        networks.test(finding.station().network())
            && finding.neighbours().stream().allMatch(one -> networks.test(one.network()));
    return "%s: %s %s %s%s%s"
        .formatted(
            VariableNames.of(finding.column()),
            finding.check(),
            finding.fromMicros() == finding.toMicros() ? "at" : "since",
            Timestamps.format(finding.fromMicros()),
            clipped ? " or earlier" : "",
            visible ? " (" + finding.evidence() + ")" : "");
  }
}
