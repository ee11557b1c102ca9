package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.plan.KeyFingerprints;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutDiff;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The rows of a put with exactly what one state had stored of their keys. When others store a few
 * of these keys afterwards, it tells at the cost of a small put whether the same cells are still to
 * be written, and how they count then. Immutable.
 */
public final class ComparedPut {
  /**
   * Two comparisons of some rows of a put, by which the same cells are written.
   *
   * @param before with the earlier state
   * @param after with the later one
   * @param compared the whole put with the later state
   */
  public record Recount(PutChanges before, PutChanges after, ComparedPut compared) {}

  private final VersionBatch put;
  private final List<FoldedBatch> stored;

  /**
   * @param put sorted
   * @param stored each key once
   */
  ComparedPut(VersionBatch put, List<FoldedBatch> stored) {
    this.put = put;
    this.stored = stored;
  }

  /**
   * Compares some keys with a later, pinned state, in which none was deleted; null when other cells
   * are to be written by it. Blocks.
   *
   * @param touched {@link PutKeys#touched} between the two states, at least one
   */
  public @Nullable Recount recount(QueryEngine engine, CatalogueState now, Set<Long> touched) {
    ObservationBatch all = put.rows();
    int[] picks =
        IntStream.range(0, all.rows())
            .filter(row ->
                touched.contains(KeyFingerprints.hash(all.stationAt(row), all.timeMicros()[row])))
            .toArray();
    VersionBatch some = Batches.gather(put, picks, picks.length);
    PutChanges before =
        PutDiff.diff(some, new int[picks.length], 1, FoldedCursor.of(stored, () -> null));
    var found = new FoundRows();
    PutChanges after = found.diff(engine, now, some);
    ComparedPut ofSome = found.with(some);
    if (ofSome == null || !before.writesTheSame(after)) {
      return null;
    }
    var current = new ArrayList<>(FoundRows.without(stored, some.rows()));
    current.addAll(ofSome.stored);
    return new Recount(before, after, new ComparedPut(put, current));
  }
}
