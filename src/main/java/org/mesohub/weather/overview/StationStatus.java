package org.mesohub.weather.overview;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.observation.station.Maintenance;
import org.mesohub.weather.check.Event;

/**
 * A station with its findings at an instant.
 *
 * @param findings its faults and open findings; null without rows, and if it has neither faults nor
 *     a finished check
 * @param unchecked whether its check is missing, outdated or has failed
 * @param checked null if no check applies to it, and before the first
 * @param cluster the peer at which it reports; empty for this cluster
 * @param maintenanceEndMicros see {@link Maintenance#endMicros}
 */
public record StationStatus(
    Status status,
    State state,
    long intervalMicros,
    @Nullable List<String> findings,
    boolean unchecked,
    @Nullable Checked checked,
    String cluster,
    long maintenanceEndMicros) {
  /**
   * @param checked null before the first check
   * @param networks those whose values a finding may quote
   */
  public static StationStatus of(
      Status status, @Nullable Checked checked, Predicate<String> networks, long nowMicros) {
    long interval = status.intervalMicros(nowMicros);
    long maintenance = Maintenance.endMicros(status.listing().history(), nowMicros);
    if (!status.hasRows()) {
      State state = nowMicros < maintenance ? State.MAINTENANCE : State.SILENT;
      return new StationStatus(status, state, interval, null, false, null, "", maintenance);
    }
    boolean applies = Checked.appliesTo(status, nowMicros);
    Checked last = applies ? checked : null;
    List<String> findings =
        applies ? findings(status, last, networks, any -> true) : status.faults();

    return new StationStatus(
        status,
        State.of(
            nowMicros < maintenance,
            status.unreadable(),
            nowMicros - status.lastMicros(),
            interval,
            findings),
        interval,
        findings,
        applies
            && (last == null || last.hasFailed() || last.partial() || last.isOutdatedFor(status)),
        last,
        "",
        maintenance);
  }

  /** A copy for another cluster's overview. It has no evidence beyond that of its findings. */
  public StationStatus detached(long nowMicros) {
    Checked last =
        checked == null
            ? null
            : Checked.withoutEvents(
                checked.range().fromMicros(),
                checked.checkedMicros(),
                checked.failure(),
                checked.partial());
    return new StationStatus(
        status.detached(nowMicros),
        state,
        intervalMicros,
        findings,
        unchecked,
        last,
        cluster,
        maintenanceEndMicros);
  }

  /** This station at a peer, of which nothing is known while that is down. */
  public StationStatus at(String peer, boolean down) {
    return down
        ? new StationStatus(
            status, State.UNAVAILABLE, 0, null, false, null, peer, maintenanceEndMicros)
        : new StationStatus(
            status,
            state,
            intervalMicros,
            findings,
            unchecked,
            checked,
            peer,
            maintenanceEndMicros);
  }

  private static @Nullable List<String> findings(
      Status status,
      @Nullable Checked checked,
      Predicate<String> networks,
      Predicate<Event> wanted) {
    List<Event> open =
        checked == null
            ? List.of()
            : checked.open(status, networks).stream().filter(wanted).toList();
    if (checked == null
        || checked.hasFailed()
        || (open.isEmpty() && (checked.partial() || checked.lacksRowsAfterFlag(status)))) {
      return status.faults().isEmpty() ? null : status.faults();
    }
    return new OpenFindings(status.faults(), open);
  }

  /**
   * Only for a station that has rows or is unavailable. Alerts send its findings to recipients
   * whose rights are unknown, so they have no evidence from other networks.
   */
  public Health health() {
    Predicate<Event> isCurrent =
        event -> event.ongoing() || event.toMicros() >= status.lastMicros() - Day.MICROS;
    List<String> current =
        checked == null
            ? findings
            : findings(status, checked, status.key().network()::equals, isCurrent);
    long noticed =
        checked == null
            ? 0
            : OpenFindings.eventsOf(current).stream().mapToLong(checked::startOf).max().orElse(0);
    boolean unreadable = status.unreadable() || state == State.UNAVAILABLE;
    Value battery = status.current().battery();
    return new Health(
        status.key(),
        status.listing().name(),
        status.lastMicros(),
        intervalMicros,
        current,
        unreadable,
        cluster,
        status.lastRowMicros(),
        maintenanceEndMicros,
        status.listing().recordedZoneAt(status.lastMicros()),
        status.changed(),
        battery == null ? null : battery.column(),
        noticed,
        GaugeRecord.of(status.listing().history()));
  }
}
