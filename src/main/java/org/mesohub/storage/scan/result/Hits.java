package org.mesohub.storage.scan.result;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.segment.Origin;

/** Rows that matched: positions among the rows of a block or a merged batch. At least one. */
public interface Hits extends ColumnarRows {
  /** Positions of the rows that matched, in result order; null when all did. */
  int @Nullable [] picks();

  /** Number of rows that matched. */
  int count();

  /** Station dictionary, ascending. */
  List<StationKey> stations();

  /** Whether {@link #station()} is not shared, and each of the stations has a matching row. */
  default boolean hasOwnStations() {
    return false;
  }

  /** Whether the rows are {@link PartialSums} already. */
  default boolean isSummed() {
    return false;
  }

  /** Per row, matched or not: index into {@link #stations()}. */
  @Override
  int[] station();

  /** Per row, matched or not. */
  @Override
  long[] timeMicros();

  /** Per row, matched or not; null when all are 0. */
  byte @Nullable [] flags();

  @Override
  default StationKey stationAt(int row) {
    return stations().get(station()[row]);
  }

  /** The cells of a column at {@link #picks()}; null when there is none. */
  default @Nullable ColumnVector picked(Column column) {
    int[] picks = picks();
    ColumnVector cells = column(column);
    return cells == null || picks == null ? cells : Vectors.gather(cells, picks);
  }

  /** The sources of the rows that matched, where some stored columns are returned. */
  RowSources sources(Supplier<Set<Column>> returned);

  /** Origins of versions in history reads, of newest versions in stamped ones, else empty. */
  default List<Origin> origins() {
    return List.of();
  }

  /** Per row index into {@link #origins()}; null when that is empty. */
  default int @Nullable [] origin() {
    return null;
  }
}
