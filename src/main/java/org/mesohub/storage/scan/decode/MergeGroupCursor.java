package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.Merge;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * Builds the cursor that merges the sorted runs of a {@code MergeGroup}; all versions of a key are
 * in one batch.
 */
public final class MergeGroupCursor {
  /** Opens a slice; null when it need not be read. */
  public interface Opener {
    @Nullable OpenSlice open(ChunkSlice slice);
  }

  private MergeGroupCursor() {}

  /** All versions of a plan with all its columns, one merge group after the other. */
  public static VersionCursor of(QueryPlan plan, Opener open) {
    BiFunction<ChunkSlice, Integer, @Nullable SliceCursor> slices =
        (slice, inputs) -> cursor(open.open(slice), plan.columns(), null, null, inputs);
    return new Chain<>(plan.units(), unit -> of(unit, slices));
  }

  /**
   * The versions that a scan needs to find its rows; of keys that cannot match some are left out.
   */
  public static VersionCursor of(MergeGroup unit, ScanContext scan) {
    boolean filters = !scan.predicate().isTrue() && !scan.history();
    return of(
        unit,
        (slice, inputs) -> {
          OpenSlice open = scan.open(slice);
          SliceFilter filter = filters && open != null ? SliceFilter.of(open, unit, scan) : null;
          return cursor(open, scan.columns(), filter, scan.foldOfAnswer(), inputs);
        });
  }

  private static @Nullable SliceCursor cursor(
      @Nullable OpenSlice slice,
      List<Column> columns,
      @Nullable SliceFilter filter,
      @Nullable Fold fold,
      int inputs) {
    return slice == null || slice.isEmpty()
        ? null
        : new SliceCursor(slice, 0, slice.chunk().blocks(), columns, filter, fold, inputs);
  }

  private static VersionCursor of(
      MergeGroup unit, BiFunction<ChunkSlice, Integer, @Nullable SliceCursor> open) {
    List<List<ChunkSlice>> inputs = unit.runs();
    List<VersionCursor> runs = new ArrayList<>();
    for (List<ChunkSlice> slices : inputs) {
      runs.add(new Chain<>(slices, slice -> open.apply(slice, inputs.size())));
    }
    return merge(runs);
  }

  /** Merges any number of cursors. Of versions of one key and commit, the last input's wins. */
  public static VersionCursor merge(List<VersionCursor> inputs) {
    List<VersionCursor> runs = inputs;
    while (runs.size() > ChunkLimits.FAN_IN_MAX) {
      runs = inGroups(runs);
    }
    return new Merge(runs);
  }

  /** Neighbours merged, so that ties still fall in commit order. */
  private static List<VersionCursor> inGroups(List<VersionCursor> runs) {
    var merged = new ArrayList<VersionCursor>();
    for (int i = 0; i < runs.size(); i += ChunkLimits.FAN_IN_MAX) {
      merged.add(new Merge(runs.subList(i, Math.min(runs.size(), i + ChunkLimits.FAN_IN_MAX))));
    }
    return merged;
  }

  /** The cursors of some parts one after the other, each opened when its turn comes. */
  private static final class Chain<T> implements VersionCursor {
    private final List<T> parts;
    private final Function<T, @Nullable VersionCursor> open;
    private int next;
    private @Nullable VersionCursor current;

    Chain(List<T> parts, Function<T, @Nullable VersionCursor> open) {
      this.parts = parts;
      this.open = open;
    }

    @Override
    public @Nullable VersionBatch next() {
      while (true) {
        if (current != null) {
          VersionBatch batch = current.next();
          if (batch != null) {
            // Releases the chunk early: a merge may have hundreds of small runs open.
            current = current instanceof SliceCursor slice && slice.isDone() ? null : current;
            return batch;
          }
          current = null;
        }
        if (next == parts.size()) {
          return null;
        }
        current = open.apply(parts.get(next++));
      }
    }

    @Override
    public void close() {
      current = null;
      next = parts.size();
    }
  }
}
