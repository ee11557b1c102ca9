package org.mesohub.report;

import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;
import org.mesohub.query.StationTimeline;
import org.mesohub.station.Description;
import org.mesohub.station.Located;

/**
 * The station of a report.
 *
 * @param rows the span of its rows
 */
public record ReportStation(
    StationKey key, Description description, TimeRange rows, StationTimeline timeline)
    implements Located {
  /** Selects the station by all its ids, since only a peer may know of a rename. */
  public Selection selection() {
    return Selection.ALL.withStations(timeline.history().selectors(key));
  }
}
