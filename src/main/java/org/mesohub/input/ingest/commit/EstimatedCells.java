package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.segment.NeededCells;

/** The cells for which the estimates among some rules stand in. */
public record EstimatedCells(Rules rules) implements NeededCells {
  @Override
  public boolean has(ObservationBatch rows, int row, Column column) {
    if (!rules.hasEstimates()) {
      return false;
    }
    StationKey station = rows.stationAt(row);
    var selector = new StationSelector(station.network(), station.station());
    return rules
        .select(Change.Estimate.rowAt(rows.timeMicros()[row]), List.of(selector), Set.of())
        .edits()
        .stream()
        .anyMatch(edit ->
            edit.change() instanceof Change.Estimate estimate
                && Target.of(estimate).covers(column));
  }
}
