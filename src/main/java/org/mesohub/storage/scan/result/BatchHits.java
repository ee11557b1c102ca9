package org.mesohub.storage.scan.result;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.FoldedBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The matching rows of a batch.
 *
 * @param versions what the rows were made of
 * @param fold made them; null where the rows are those versions
 */
@SuppressWarnings("ArrayRecordComponent")
public record BatchHits(
    ObservationBatch rows,
    int @Nullable [] picks,
    byte @Nullable [] flags,
    List<Origin> origins,
    int @Nullable [] origin,
    ColumnarRows cells,
    VersionBatch versions,
    @Nullable Fold fold)
    implements Hits {

  public static @Nullable Hits of(
      ObservationBatch rows,
      int @Nullable [] picks,
      byte @Nullable [] flags,
      List<Origin> origins,
      int @Nullable [] origin,
      VersionBatch versions,
      @Nullable Fold fold) {
    return picks != null && picks.length == 0
        ? null
        : new BatchHits(rows, picks, flags, origins, origin, cells(rows), versions, fold);
  }

  /** The kept rows of a stamped batch, with their origins and flags; null for none. */
  public static @Nullable Hits of(
      VersionBatch stamped, boolean @Nullable [] keep, VersionBatch versions, @Nullable Fold fold) {
    ObservationBatch rows = stamped.rows();
    int[] picks = SelectionVector.of(keep, rows.rows());
    return of(rows, picks, flags(stamped), stamped.origins(), stamped.origin(), versions, fold);
  }

  /** Each version's flags against its own commit time. */
  private static byte @Nullable [] flags(VersionBatch versions) {
    byte[] flags = null;
    int[] origin = versions.origin();
    long[] time = versions.rows().timeMicros();
    for (int row = 0; row < versions.rows().rows(); row++) {
      long committed = versions.origins().get(origin[row]).originTimeMicros();
      if (time[row] > committed && committed != Origin.UNKNOWN) {
        flags = flags == null ? new byte[versions.rows().rows()] : flags;
        flags[row] = FoldedBatch.FUTURE;
      }
    }
    return flags;
  }

  public static ColumnarRows cells(ObservationBatch rows) {
    Map<Column, ColumnVector> vectors = new HashMap<>();
    for (ColumnVector vector : rows.columns()) {
      vectors.put(vector.column(), vector);
    }
    return new ColumnarRows() {
      @Override
      public @Nullable ColumnVector column(Column column) {
        return vectors.get(column);
      }

      @Override
      public StationKey stationAt(int row) {
        return rows.stationAt(row);
      }

      @Override
      public int[] station() {
        return rows.station();
      }

      @Override
      public long[] timeMicros() {
        return rows.timeMicros();
      }
    };
  }

  @Override
  public RowSources sources(Supplier<Set<Column>> returned) {
    RowSources all =
        fold == null
            ? RowSources.ofVersions(versions.origins(), versions.origin(), rows.rows())
            : RowSources.ofFolded(versions, fold, returned.get());
    return all.gather(picks);
  }

  @Override
  public int count() {
    return picks == null ? rows.rows() : picks.length;
  }

  @Override
  public List<StationKey> stations() {
    return rows.stations();
  }

  @Override
  public int[] station() {
    return rows.station();
  }

  @Override
  public long[] timeMicros() {
    return rows.timeMicros();
  }

  @Override
  public @Nullable ColumnVector column(Column column) {
    return cells.column(column);
  }
}
