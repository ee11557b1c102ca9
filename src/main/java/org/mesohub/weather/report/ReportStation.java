package org.mesohub.weather.report;

import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;

/**
 * The station of a report.
 *
 * @param rows the span of its rows
 * @param variables those that it has values of at any time
 */
public record ReportStation(
    StationKey key,
    Description description,
    TimeRange rows,
    StationTimeline timeline,
    List<String> variables,
    List<Approval> approvals)
    implements Located {
  /** Selects the station by all its ids, since only a peer may know of a rename. */
  public Selection selection() {
    return Selection.ALL.withStations(timeline.history().selectors(key));
  }
}
