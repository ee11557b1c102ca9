package org.mesohub.storage.scan.decode;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.MergeGroup;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RunChunk;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;

/**
 * One task of a scan: it yields a part of the result, in key order with the other tasks.
 *
 * @param cursor starts it; opens no chunk before it is pulled
 * @param independent whether it is small and may be computed ahead by another thread; else it is
 *     pulled bit by bit
 * @param chunks stored chunks that it reads first
 * @param rowsAhead rows after which the rest of an independent task waits to be pulled
 */
public record ScanTask(
    Supplier<HitCursor> cursor, boolean independent, List<ChunkId> chunks, int rowsAhead) {
  /**
   * Blocks in an independent piece of work: at most 8,192 rows, about 1 MB with the 13 columns of
   * MesoWest.
   */
  public static final int BLOCKS = 2;

  /** Blocks where few rows of each can be asked for, so that these come together. */
  private static final int BLOCKS_MAX = 16;

  /** A task whose input bounds its output. */
  public ScanTask(Supplier<HitCursor> cursor, boolean independent, List<ChunkId> chunks) {
    this(cursor, independent, chunks, Integer.MAX_VALUE);
  }

  /** Runs tasks one after the other. */
  public static HitCursor chain(List<ScanTask> tasks) {
    Iterator<ScanTask> rest = tasks.iterator();
    return new HitCursor() {
      private HitCursor current = () -> null;

      @Override
      public @Nullable Hits next() {
        Hits hits;
        while ((hits = current.next()) == null && rest.hasNext()) {
          current = rest.next().cursor().get();
        }
        return hits;
      }
    };
  }

  /** The work of a plan. */
  public static List<ScanTask> of(QueryPlan plan, ScanContext scan) {
    var works = new ArrayList<ScanTask>();
    for (MergeGroup unit : plan.units()) {
      addUnit(unit, scan, works);
    }
    return works;
  }

  static void addUnit(MergeGroup unit, ScanContext scan, List<ScanTask> into) {
    ChunkSlice slice = unit.slices().get(0);
    if (!unit.isSolo() || isWide(slice, scan)) {
      into.add(pulled(unit, scan));
      return;
    }

    int blocks = blocks(scan.scope().share(slice));
    int rowsEach = blocks * ChunkLimits.BLOCK_ROWS;
    int pieces = (slice.part().summary().rows() + rowsEach - 1) / rowsEach;
    for (int piece = 0; piece < pieces; piece++) {
      int from = piece * blocks;
      int to = piece == pieces - 1 ? Integer.MAX_VALUE : from + blocks;
      into.add(
          new ScanTask(
              () -> new BlockScan(scan, slice, from, to),
              true,
              piece == 0 ? firstChunks(unit) : List.of()));
    }
  }

  /** Whether a scan decodes so many columns of a slice that its blocks are not computed ahead. */
  static boolean isWide(ChunkSlice slice, ScanContext scan) {
    return width(slice, scan) > CellLimits.NARROW_COLUMNS_MAX;
  }

  private static int width(ChunkSlice slice, ScanContext scan) {
    return Math.min(scan.columns().size(), slice.part().summary().columns().size());
  }

  /** A unit as one piece of work that holds a block of each run, or a part of one, at a time. */
  static ScanTask pulled(MergeGroup unit, ScanContext scan) {
    ChunkSlice slice = unit.slices().get(0);
    boolean byBlocks =
        unit.isSolo() && width(slice, scan) <= CellLimits.BATCH_CELLS_MAX / ChunkLimits.BLOCK_ROWS;
    return new ScanTask(
        () ->
            byBlocks
                ? new BlockScan(scan, slice, 0, Integer.MAX_VALUE)
                : new MergeScan(scan, MergeGroupCursor.of(unit, scan)),
        false,
        firstChunks(unit));
  }

  private static int blocks(double share) {
    return (int) Math.clamp(BLOCKS / share, BLOCKS, BLOCKS_MAX);
  }

  private static List<ChunkId> firstChunks(MergeGroup unit) {
    var ids = new ArrayList<ChunkId>();
    for (List<ChunkSlice> run : unit.runs()) {
      RunChunk part = run.get(0).part();
      if (part.inline() == null) {
        ids.add(part.summary().id());
      }
    }
    return ids;
  }
}
