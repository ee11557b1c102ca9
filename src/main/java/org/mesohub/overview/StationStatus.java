package org.mesohub.overview;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * A station with its findings at an instant.
 *
 * @param findings its faults and open findings; null without rows, and if it has neither faults nor
 *     a finished check
 * @param unchecked whether its check is missing, outdated or has failed
 * @param checked null if no check applies to it, and before the first
 * @param cluster the peer at which it reports; empty for this cluster
 */
@Internal(shared = true)
public record StationStatus(
    Status status,
    State state,
    long intervalMicros,
    @Nullable List<String> findings,
    boolean unchecked,
    @Nullable Checked checked,
    String cluster) {
  /**
   * @param checked null before the first check
   * @param networks those that the caller may read
   */
  public static StationStatus of(
      Status status, @Nullable Checked checked, Predicate<String> networks, long nowMicros) {
    long interval = status.intervalMicros(nowMicros);
    if (!status.hasRows()) {
      return new StationStatus(status, State.SILENT, interval, null, false, null, "");
    }
    boolean applies = Checked.appliesTo(status, nowMicros);
    Checked last = applies ? checked : null;
    List<String> findings = applies ? findings(status, last, networks) : status.faults();
    var health =
        new Health(
            status.key(), "", status.lastMicros(), interval, findings, status.unreadable(), "");
    return new StationStatus(
        status,
        health.stateAt(nowMicros),
        interval,
        findings,
        applies
            && (last == null || last.hasFailed() || last.partial() || last.isOutdatedFor(status)),
        last,
        "");
  }

  /** This station at a peer, of which nothing is known while that is down. */
  public StationStatus at(String peer, boolean down) {
    return down
        ? new StationStatus(status, State.UNAVAILABLE, 0, null, false, null, peer)
        : new StationStatus(status, state, intervalMicros, findings, unchecked, checked, peer);
  }

  private static @Nullable List<String> findings(
      Status status, @Nullable Checked checked, Predicate<String> networks) {
    List<String> open = checked == null ? List.of() : checked.open(status, networks);
    if (checked == null || checked.hasFailed() || (checked.partial() && open.isEmpty())) {
      return status.faults().isEmpty() ? null : status.faults();
    }
    return open.isEmpty()
        ? status.faults()
        : Stream.concat(status.faults().stream(), open.stream()).toList();
  }

  /**
   * Only for a station that has rows or is unavailable. Alerts send its findings to recipients
   * whose rights are unknown, so they have no evidence from other networks.
   */
  public Health health() {
    Value battery = status.current().battery();
    return new Health(
        status.key(),
        status.listing().name(),
        status.lastMicros(),
        intervalMicros,
        checked == null ? findings : findings(status, checked, status.key().network()::equals),
        status.unreadable() || state == State.UNAVAILABLE,
        cluster,
        status.lastMicros(),
        Long.MIN_VALUE,
        status.listing().timeZone(),
        status.changed(),
        battery == null ? null : battery.column(),
        0);
  }
}
