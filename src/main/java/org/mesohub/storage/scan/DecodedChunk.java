package org.mesohub.storage.scan;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.plan.CurrentVersions;
import org.mesohub.storage.scan.plan.HourStations;
import org.mesohub.storage.scan.plan.KeyFingerprints;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.PackedColumn;
import org.mesohub.storage.segment.PackedLongs;

/**
 * What readers have decoded of a chunk, packed, for the readers after them. Thread-safe: two that
 * decode the same part at once keep one of two equal results.
 */
public final class DecodedChunk {
  private final int columns;
  private final AtomicReferenceArray<@Nullable PackedColumn> cells;
  private final AtomicReferenceArray<@Nullable PackedLongs> times;
  private final AtomicReferenceArray<@Nullable PackedLongs> origins;
  private final AtomicReferenceArray<@Nullable KeyFingerprints> prints;
  private final AtomicReferenceArray<@Nullable CurrentVersions> current;
  private final IntConsumer onGrowth;
  private volatile @Nullable HourStations hours;
  private volatile @Nullable ChunkSummary summary;

  /**
   * @param onGrowth is told how many more bytes this takes on the heap
   */
  public DecodedChunk(Chunk chunk, IntConsumer onGrowth) {
    this.columns = chunk.columns().size();
    this.cells = new AtomicReferenceArray<>(chunk.blocks() * columns);
    this.times = new AtomicReferenceArray<>(chunk.blocks());
    this.origins = new AtomicReferenceArray<>(chunk.blocks());
    this.prints = new AtomicReferenceArray<>(chunk.blocks());
    this.current = new AtomicReferenceArray<>(chunk.blocks());
    this.onGrowth = onGrowth;
  }

  @Internal
  public @Nullable PackedColumn cells(int block, int column) {
    return cells.get(block * columns + column);
  }

  @Internal
  public @Nullable PackedLongs times(int block) {
    return times.get(block);
  }

  @Internal
  public @Nullable PackedLongs origins(int block) {
    return origins.get(block);
  }

  /** Keeps which origin each row of a block has. */
  @Internal
  public void keepOrigins(int block, int[] origin) {
    PackedLongs packed = PackedLongs.ofIndexes(origin);
    if (origins.compareAndSet(block, null, packed)) {
      onGrowth.accept(packed.bytes());
    }
  }

  @Internal
  public @Nullable KeyFingerprints prints(int block) {
    return prints.get(block);
  }

  @Internal
  public void keep(int block, KeyFingerprints noted) {
    if (prints.compareAndSet(block, null, noted)) {
      onGrowth.accept(noted.bytes());
    }
  }

  @Internal
  public @Nullable CurrentVersions current(int block) {
    return current.get(block);
  }

  @Internal
  public void keep(int block, CurrentVersions versions) {
    if (current.compareAndSet(block, null, versions)) {
      onGrowth.accept(versions.bytes());
    }
  }

  @Internal
  public @Nullable HourStations hours() {
    return hours;
  }

  @Internal
  public void keep(HourStations noted) {
    hours = noted;
  }

  /** What a manifest would say of the chunk, once somebody has made it. */
  @Internal
  public @Nullable ChunkSummary summary() {
    return summary;
  }

  @Internal
  public void keep(ChunkSummary made) {
    summary = made;
  }

  /** Keeps the cells of a column. */
  @Internal
  public void keep(int block, int column, ColumnVector vector) {
    PackedColumn packed = PackedColumn.of(vector);
    if (cells.compareAndSet(block * columns + column, null, packed)) {
      onGrowth.accept(packed.bytes());
    }
  }

  /** Keeps the times of a block's rows. */
  @Internal
  public void keep(int block, long[] timeMicros, int rows) {
    PackedLongs packed = PackedLongs.ofTimes(timeMicros, rows);
    if (times.compareAndSet(block, null, packed)) {
      onGrowth.accept(packed.bytes());
    }
  }
}
