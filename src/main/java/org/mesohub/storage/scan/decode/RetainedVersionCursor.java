package org.mesohub.storage.scan.decode;

import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * A cursor that keeps only the versions that are visible in some readable snapshot. Its input must
 * have all versions of a key in one batch.
 *
 * @param fold knows the deletions at or below the floor, and only those
 */
public record RetainedVersionCursor(VersionCursor all, Fold fold, HistoryTrim trim)
    implements VersionCursor {
  @Override
  public @Nullable VersionBatch next() {
    for (VersionBatch batch = all.next(); batch != null; batch = all.next()) {
      VersionBatch kept = trim.apply(fold.filter(batch));
      if (kept.rows().rows() > 0) {
        return kept;
      }
    }
    return null;
  }

  @Override
  public void close() {
    all.close();
  }
}
