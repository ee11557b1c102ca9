package org.mesohub.input.ingest.commit;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Approvals;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.SourceRemoval;
import org.mesohub.storage.segment.VersionBatch;

/** Keeps a replacing put from removing anything of a final period. */
final class SparedRows {
  private final Approvals approvals;

  /** The rows that would have been deleted, and those that would have lost cells. */
  long deletions;

  long corrections;

  SparedRows(Approvals approvals) {
    this.approvals = approvals;
  }

  /** As {@link SourceRemoval#next}. */
  @Nullable VersionBatch next(SourceRemoval removal, VersionBatch stored, SourceRemoval.Keys keys) {
    if (approvals.isEmpty()) {
      return removal.next(stored, keys);
    }
    Set<RowKey> undeletable = finalKeys(stored.rows());
    VersionBatch all =
        removal.next(
            stored,
            (key, deleted) -> {
              boolean isSpared = deleted && undeletable.contains(key);
              deletions += isSpared ? 1 : 0;
              keys.accept(key, deleted && !isSpared);
            });
    if (all == null) {
      return null;
    }
    Set<RowKey> unchangeable = finalKeys(all.rows());
    corrections += unchangeable.size();
    int[] kept =
        IntStream.range(0, all.rows().rows())
            .filter(row -> !unchangeable.contains(RowKey.of(all.rows(), row)))
            .toArray();
    return kept.length == 0 ? null : Batches.gather(all, kept, kept.length);
  }

  private Set<RowKey> finalKeys(ObservationBatch rows) {
    return IntStream.range(0, rows.rows())
        .filter(row -> approvals.ofRow(rows, row) != null)
        .mapToObj(row -> RowKey.of(rows, row))
        .collect(Collectors.toSet());
  }
}
