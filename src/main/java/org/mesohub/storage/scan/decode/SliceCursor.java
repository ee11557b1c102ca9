package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.plan.BlockRows;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.BlockPieces;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * A cursor over the versions in some blocks of a {@code ChunkSlice}, a block at a time: requested
 * keys only, with origins resolved.
 */
final class SliceCursor implements VersionCursor {
  /**
   * A dictionary of the stations asked for stands in for the chunk's when it is this many times
   * shorter: merging costs by the station.
   */
  private static final int SHORTER = 4;

  /**
   * The first rows get a dictionary of their own when they are this many times fewer than its
   * stations: often no more come, as of the few late rows that a large put has for another day.
   */
  private static final int FEWER = 64;

  private final OpenSlice slice;
  private final List<Column> columns;
  private final @Nullable SliceFilter filter;
  private final int end;

  /** Null when every version is wanted. */
  private final @Nullable Fold fold;

  /** Positions in the chunk's dictionary of the stations asked for; null for all. */
  private final int @Nullable [] wanted;

  private final List<StationKey> stations;

  /** Cursors that are merged with this one, itself included. */
  private final int inputs;

  /** Positions in the chunk of the columns to decode; null when these are narrow. */
  private final int @Nullable [] wide;

  /** The rest of a block that is too wide for one batch. */
  private Iterator<VersionBatch> pieces = Collections.emptyIterator();

  private int next;
  private boolean begun;

  SliceCursor(
      OpenSlice slice,
      int fromBlock,
      int toBlock,
      List<Column> columns,
      @Nullable SliceFilter filter,
      @Nullable Fold fold,
      int inputs) {
    this.inputs = inputs;
    this.fold = slice.slice().part().summary().singleVersions() ? null : fold;
    this.slice = slice;
    List<Column> stored = slice.chunk().columns();
    if (columns.size() <= CellLimits.NARROW_COLUMNS_MAX) {
      this.wide = null;
      this.columns = columns;
    } else {
      this.wide =
          IntStream.range(0, stored.size()).filter(c -> columns.contains(stored.get(c))).toArray();
      this.columns = Arrays.stream(wide).mapToObj(stored::get).toList();
    }
    this.filter = filter;
    this.next = fromBlock;
    this.end = toBlock;
    List<StationKey> all = slice.chunk().stations();
    BitSet asked = slice.stations();
    if (asked != null && asked.cardinality() * SHORTER < all.size()) {
      int[] positions = asked.stream().toArray();
      this.wanted = positions;
      this.stations = Arrays.stream(positions).mapToObj(all::get).toList();
    } else {
      this.wanted = null;
      this.stations = all;
    }
  }

  @Override
  public @Nullable VersionBatch next() {
    while (!pieces.hasNext() && next < end) {
      int block = next++;
      boolean mayKeep = filter == null || filter.mayKeep(slice, block);
      BlockRows rows = mayKeep ? slice.rows(block) : null;
      if (rows == null) {
        continue;
      }
      if (filter != null) {
        filter.narrow(rows);
      }
      int[] picks = rows.picks();
      if (picks == null || picks.length > 0) {
        pieces = pieces(rows, picks);
      }
    }
    if (!pieces.hasNext()) {
      return null;
    }
    VersionBatch batch = pieces.next();
    if (!pieces.hasNext()) {
      pieces = Collections.emptyIterator();
    }
    return fold == null ? batch : fold.withoutHidden(batch);
  }

  /** Whether {@link #next} is known to have nothing more. */
  boolean isDone() {
    return next >= end && !pieces.hasNext();
  }

  private Iterator<VersionBatch> pieces(BlockRows rows, int @Nullable [] picks) {
    int count = picks == null ? rows.rows() : picks.length;
    return wide == null || BlockPieces.isUnnecessary(rows.block(), count, wide.length, inputs)
        ? List.of(batch(rows, picks, columns)).iterator()
        : new BlockPieces(rows.block(), wide, picks, batch(rows, picks, List.of()), inputs);
  }

  private VersionBatch batch(BlockRows rows, int @Nullable [] picks, List<Column> decoded) {

    var vectors = new ArrayList<ColumnVector>();
    for (Column column : decoded) {
      ColumnVector vector = rows.column(column, picks);
      if (vector != null) {
        vectors.add(vector);
      }
    }
    int[] station = rows.station(picks);
    int[] positions = wanted;
    if (positions != null) {
      for (int i = 0; i < station.length; i++) {
        station[i] = Arrays.binarySearch(positions, station[i]);
      }
    }
    var batch =
        new ObservationBatch(station.length, stations, station, rows.timeMicros(picks), vectors);
    boolean areFew = !begun && station.length * FEWER < stations.size();
    begun = true;
    return versions(areFew ? Batches.withOwnStations(batch) : batch, rows.origin(picks));
  }

  /** Few rows get their own origin table: the chunk's has an entry for each of its commits. */
  private VersionBatch versions(ObservationBatch rows, int[] origin) {
    List<Origin> all = slice.origins().list();
    if (fold == null || rows.rows() * FEWER >= all.size()) {
      return new VersionBatch(rows, all, origin);
    }
    var own = new ArrayList<Origin>(rows.rows());
    var position = new int[rows.rows()];
    for (int row = 0; row < position.length; row++) {
      own.add(all.get(origin[row]));
      position[row] = row;
    }
    return new VersionBatch(rows, own, position);
  }
}
