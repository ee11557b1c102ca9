package org.mesohub.weather.overview;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.GaugeRecord;

/**
 * How a station that has rows, and is not retired, is reporting.
 *
 * @param name empty if it has none
 * @param lastMicros time of its newest report, which is a row with a measured value
 * @param intervalMicros its usual time between reports; 0 if unknown
 * @param findings the open ones of about the last day, each as a phrase; null while it has not been
 *     checked
 * @param unreadable whether its last rows cannot be read, so that its silence is unknown
 * @param cluster the peer at which it reports; empty for this cluster
 * @param lastRowMicros of its newest row, which may have only a battery's voltage
 * @param maintenanceEndMicros the end of its present maintenance, else of its last; Long.MIN_VALUE
 *     for none
 * @param zone its recorded time zone; empty for none
 * @param changed see {@link Status#changed}
 * @param battery the column of its battery; null without a current value
 * @param noticedMicros the start of the newest event among the findings; 0 if none is known
 */
public record Health(
    StationKey station,
    String name,
    long lastMicros,
    long intervalMicros,
    @Nullable List<String> findings,
    boolean unreadable,
    String cluster,
    long lastRowMicros,
    long maintenanceEndMicros,
    String zone,
    long changed,
    @Nullable Column battery,
    long noticedMicros,
    GaugeRecord gauges) {

  public boolean inMaintenance(long nowMicros) {
    return nowMicros < maintenanceEndMicros;
  }

  /** With the last report and the end of maintenance that it had at an earlier time. */
  public Health earlier(long last, long maintenanceEnd) {
    return new Health(
        station,
        name,
        last,
        intervalMicros,
        findings,
        unreadable,
        cluster,
        last,
        maintenanceEnd,
        zone,
        changed,
        battery,
        noticedMicros,
        gauges);
  }

  /**
   * As a site words it.
   *
   * @param units of the values in its findings; null to leave them
   * @param siteZone stands in for a zone that is not recorded
   */
  public Health wordedFor(@Nullable DisplayUnits units, String siteZone) {
    return new Health(
        station,
        name,
        lastMicros,
        intervalMicros,
        units != null && findings instanceof OpenFindings open ? open.inUnits(units) : findings,
        unreadable,
        cluster,
        lastRowMicros,
        maintenanceEndMicros,
        zone.isEmpty() ? siteZone : zone,
        changed,
        battery,
        noticedMicros,
        gauges);
  }

  public State stateAt(long nowMicros) {
    return State.of(
        inMaintenance(nowMicros), unreadable, nowMicros - lastMicros, intervalMicros, findings);
  }

  /** The variables that cause the events among its findings. */
  public List<String> suspectVariables() {
    return OpenFindings.eventsOf(findings).stream().map(one -> one.variables().get(0)).toList();
  }
}
