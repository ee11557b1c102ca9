package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RenamedRows;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/** Reads the versions, deleted ones too, that some rows have under all ids of their stations. */
record RenamedVersions(QueryEngine engine, CatalogueState at, Renames renames)
    implements RenamedRows.Source {
  /** Null if no station is renamed. */
  static @Nullable RenamedVersions of(QueryEngine engine, CatalogueState at) {
    Renames renames = at.edits().ledger().renames();
    return renames.isEmpty() ? null : new RenamedVersions(engine, at, renames);
  }

  @Override
  public @Nullable VersionBatch versions(ObservationBatch rows) {
    var wanted = new HashSet<RowKey>();
    var range = new TimeRange(0, 0);
    for (int row = 0; row < rows.rows(); row++) {
      if (renames.renamed().contains(rows.stationAt(row))) {
        wanted.add(current(rows, row));
        range = range.span(new TimeRange(rows.timeMicros()[row], rows.timeMicros()[row] + 1));
      }
    }
    if (wanted.isEmpty()) {
      return null;
    }
    List<StationSelector> named =
        wanted.stream()
            .map(RowKey::station)
            .distinct()
            .map(id -> new StationSelector(id.network(), id.station()))
            .toList();
    KeyScope scope =
        KeyScope.of(Selection.ALL.withStations(named).withStoredIds(renames)).within(range);
    var parts = new ArrayList<VersionBatch>();
    try (VersionCursor versions = engine.storedReads().allVersions(at, scope)) {
      for (VersionBatch batch; (batch = versions.next()) != null; ) {
        ObservationBatch keys = batch.rows();
        int[] picks =
            IntStream.range(0, keys.rows())
                .filter(row -> wanted.contains(current(keys, row)))
                .toArray();
        parts.add(Batches.gather(batch, picks, picks.length));
      }
    }
    return VersionMerge.concat(parts);
  }

  private RowKey current(ObservationBatch rows, int row) {
    return new RowKey(station(RowKey.of(rows, row)), rows.timeMicros()[row]);
  }

  @Override
  public StationKey station(RowKey stored) {
    return renames.current(stored.station(), stored.timeMicros());
  }
}
