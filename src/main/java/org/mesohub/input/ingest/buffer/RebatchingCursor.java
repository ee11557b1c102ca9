package org.mesohub.input.ingest.buffer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * A cursor that concatenates the small batches of a merge into windows large enough to amortize a
 * diff against the store.
 */
final class RebatchingCursor implements VersionCursor {
  /** Rows at which a window is complete, unless the cell limit or the input ends it earlier. */
  static final int ROWS_MIN = 32_768;

  /** Cells of a window that is not narrow, unless its first batch has more. */
  private static final int CELLS_MAX = 1 << 19;

  private final VersionCursor merged;
  private final Origin origin;

  /** The batch that did not fit into the last window. */
  private @Nullable VersionBatch carried;

  RebatchingCursor(VersionCursor merged, Origin origin) {
    this.merged = merged;
    this.origin = origin;
  }

  @Override
  public @Nullable VersionBatch next() {
    List<ObservationBatch> parts = new ArrayList<>();
    var size = new ConcatSize();
    while (size.rows() < ROWS_MIN) {
      VersionBatch part = carried == null ? merged.next() : carried;
      carried = null;
      if (part == null) {
        break;
      }
      if (!size.fits(part.rows(), CELLS_MAX)) {
        carried = part;
        break;
      }
      parts.add(part.rows());
      size.add(part.rows());
    }

    return parts.isEmpty() ? null : Sorter.sort(Sorter.concat(parts), origin).batch();
  }

  @Override
  public void close() {
    merged.close();
  }
}
