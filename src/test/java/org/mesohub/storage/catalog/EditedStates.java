package org.mesohub.storage.catalog;

import java.util.List;
import org.mesohub.observation.station.Edit;

/** States with edits that no log has committed. */
public final class EditedStates {
  private EditedStates() {}

  /**
   * @param edits stamped, each a batch of its own, in the order of their commits
   */
  public static CatalogueState with(CatalogueState state, List<Edit> edits) {
    return new CatalogueState(
        state.clusterId(),
        state.commit(),
        state.timeMicros(),
        state.days(),
        state.tombstones(),
        state.tokens(),
        state.condemned(),
        state.condemnEpoch(),
        state.runsEpoch(),
        state.retention(),
        state.stationPages(),
        state.restore(),
        state.roster(),
        state.registers(),
        state.objects(),
        state.inline(),
        Edits.fromProto(
            edits.stream()
                .map(edit -> new EditBatch(edit.stamp(), List.of(edit), List.of(), 1).toProto())
                .toList()));
  }
}
