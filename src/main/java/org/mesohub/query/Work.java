package org.mesohub.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.observation.CellLimits;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.ChunkLimits;

/**
 * A part of an answer, in key order with the others.
 *
 * @param cursor starts it; opens no chunk before it is pulled
 * @param independent whether it is small and may be computed ahead by another thread; else it is
 *     pulled bit by bit
 * @param chunks stored chunks that it reads first
 */
record Work(Supplier<HitCursor> cursor, boolean independent, List<ChunkId> chunks) {
  /**
   * Blocks in an independent piece of work: at most 8,192 rows, about 1 MB with the 13 columns of
   * MesoWest.
   */
  static final int BLOCKS = 2;

  /** Blocks where few rows of each can be asked for, so that these come together. */
  private static final int BLOCKS_MAX = 16;

  /** The work of a plan. */
  static List<Work> of(Plan plan, Scan scan) {
    var works = new ArrayList<Work>();
    for (Unit unit : plan.units()) {
      addUnit(unit, scan, works);
    }
    return works;
  }

  static void addUnit(Unit unit, Scan scan, List<Work> into) {
    Slice slice = unit.slices().get(0);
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
          new Work(
              () -> new BlockScan(scan, slice, from, to),
              true,
              piece == 0 ? firstChunks(unit) : List.of()));
    }
  }

  /** Whether a scan decodes so many columns of a slice that its blocks are not computed ahead. */
  static boolean isWide(Slice slice, Scan scan) {
    return width(slice, scan) > CellLimits.NARROW_COLUMNS_MAX;
  }

  private static int width(Slice slice, Scan scan) {
    return Math.min(scan.columns().size(), slice.part().summary().columns().size());
  }

  /** A unit as one piece of work that holds a block of each run, or a part of one, at a time. */
  static Work pulled(Unit unit, Scan scan) {
    Slice slice = unit.slices().get(0);
    boolean byBlocks =
        unit.isSolo() && width(slice, scan) <= CellLimits.BATCH_CELLS_MAX / ChunkLimits.BLOCK_ROWS;
    return new Work(
        () ->
            byBlocks
                ? new BlockScan(scan, slice, 0, Integer.MAX_VALUE)
                : new MergeScan(scan, UnitCursor.of(unit, scan)),
        false,
        firstChunks(unit));
  }

  private static int blocks(double share) {
    return (int) Math.max(BLOCKS, Math.min(BLOCKS_MAX, BLOCKS / share));
  }

  private static List<ChunkId> firstChunks(Unit unit) {
    var ids = new ArrayList<ChunkId>();
    for (List<Slice> run : unit.runs()) {
      Part part = run.get(0).part();
      if (part.inline() == null) {
        ids.add(part.summary().id());
      }
    }
    return ids;
  }
}
