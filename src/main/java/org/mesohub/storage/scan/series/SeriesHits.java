package org.mesohub.storage.scan.series;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueRange;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.result.Hits;

/** Rows that were collected from tiles; each of the stations has some. */
@SuppressWarnings("ArrayRecordComponent")
record SeriesHits(
    int count,
    int @Nullable [] picks,
    List<StationKey> stations,
    int[] station,
    long[] timeMicros,
    byte @Nullable [] flags,
    Map<Column, ColumnVector> vectors,
    RowSources all,
    boolean isSummed,
    Map<Column, ValueRange> knownBounds)
    implements Hits {
  SeriesHits picking(int[] rows) {
    return new SeriesHits(
        rows.length,
        rows,
        stations,
        station,
        timeMicros,
        flags,
        vectors,
        all,
        isSummed,
        knownBounds);
  }

  @Override
  public @Nullable ColumnVector column(Column column) {
    return vectors.get(column);
  }

  @Override
  public @Nullable ValueRange bounds(Column column) {
    return knownBounds.get(column);
  }

  @Override
  public boolean hasOwnStations() {
    return picks == null;
  }

  @Override
  public RowSources sources(Supplier<Set<Column>> returned) {
    return all.gather(picks);
  }
}
