package org.mesohub.report;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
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
@Internal(shared = true)
public record ReportStation(
    StationKey key, Description description, TimeRange rows, StationTimeline timeline)
    implements Located {
  /** Selects all rows of the station. */
  public Selection selection() {
    return Selection.ALL.withStations(List.of(new StationSelector(key.network(), key.station())));
  }
}
