package org.mesohub.storage.scan.decode;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.result.BatchHits;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * A merge-on-read scan: resolves versions, then filters the rows. Its input must have all versions
 * of a key in one batch.
 */
public record MergeScan(ScanContext scan, VersionCursor versions) implements HitCursor {
  @Override
  public @Nullable Hits next() {
    VersionBatch batch;
    while ((batch = versions.next()) != null) {
      Hits hits = scan.history() ? history(batch) : folded(batch);
      if (hits != null) {
        return hits;
      }
    }
    return null;
  }

  private @Nullable Hits stamped(VersionBatch batch) {
    VersionBatch folded = scan.fold().stamped(batch);
    ObservationBatch rows = folded.rows();
    return rows.rows() == 0 ? null : BatchHits.of(folded, matches(rows), batch, scan.fold());
  }

  private @Nullable Hits folded(VersionBatch batch) {
    if (scan.unfolded()) {
      return history(scan.fold().withoutHidden(batch));
    }
    if (scan.stamped()) {
      return stamped(batch);
    }
    FoldedBatch folded = scan.fold().fold(batch);
    ObservationBatch rows = folded.rows();
    if (rows.rows() == 0) {
      return null;
    }
    boolean[] keep = matches(rows);
    return BatchHits.of(
        rows,
        SelectionVector.of(keep, rows.rows()),
        folded.flags(),
        List.of(),
        null,
        batch,
        scan.fold());
  }

  /** The versions of the keys whose folded rows match. */
  private @Nullable Hits history(VersionBatch batch) {
    VersionBatch existing = scan.trim().apply(scan.fold().filter(batch));
    ObservationBatch rows = existing.rows();
    if (rows.rows() == 0) {
      return null;
    }
    boolean[] keep = null;
    if (!scan.predicate().isTrue()) {
      ObservationBatch folded = scan.fold().fold(batch).rows();
      boolean[] matches = matches(folded);
      keep = new boolean[rows.rows()];
      int key = -1;
      for (int row = 0; row < rows.rows(); row++) {
        if (row == 0 || !sameKey(rows, row - 1, row)) {
          key++;
        }
        keep[row] = matches == null || matches[key];
      }
    }
    return BatchHits.of(existing, keep, existing, null);
  }

  private boolean @Nullable [] matches(ObservationBatch rows) {
    if (scan.predicate().isTrue()) {
      return null;
    }
    return scan.predicate().matches(BatchHits.cells(rows), rows.rows());
  }

  private static boolean sameKey(ObservationBatch rows, int a, int b) {
    return rows.timeMicros()[a] == rows.timeMicros()[b] && rows.station()[a] == rows.station()[b];
  }
}
