package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.mesohub.observation.Column;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.storage.scan.filter.ShownColumn;
import org.mesohub.storage.scan.filter.ZoneMap;

/**
 * Finds a score that some number of matching rows reach, from the few blocks with the best bounds
 * in all periods. No row with a lower one is among the best.
 *
 * @param tested the columns that rank and test rows
 * @param sign turns a value into a score, of which greater is better
 */
record Cutoff(ShownColumn column, List<Column> tested, int count, int sign) {
  /** Blocks beyond the count, for those whose best rows do not match. */
  private static final int SPARE_BLOCKS = 16;

  private static final Comparator<Part> BY_BOUND = Comparator.comparingDouble(Part::bound);

  /** A tile, or one of its blocks. */
  private record Part(PeriodRead read, int tile, int block, double bound) {}

  /** Negative infinity if those blocks have too few matching rows. */
  double find(List<PeriodRead> reads) {
    var best = new TopPositions(count);
    try {
      for (Part part : bestBlocks(reads)) {
        if (part.bound > best.floor()) {
          offerRows(part, best);
        }
      }
    } catch (IOException discarded) {
      // The scan reads chunks, which have the rows found so far.
    }
    return best.floor();
  }

  private List<Part> bestBlocks(List<PeriodRead> reads) throws IOException {
    var tiles = new PriorityQueue<>(BY_BOUND.reversed());
    for (PeriodRead read : reads) {
      read.tiles()
          .forEach(tile -> tiles.add(new Part(read, tile, -1, bound(new TileBounds(read, tile)))));
    }
    var blocks = new PriorityQueue<>(BY_BOUND);
    double least = Double.NEGATIVE_INFINITY;
    for (Part next; (next = tiles.poll()) != null && next.bound > least; ) {
      PeriodRead read = next.read;
      OpenTile tile = read.open(next.tile, tested);
      for (int number = 0; number < tile.keys.blocks(); number++) {
        var block = new SeriesBlock(tile, number);
        if (read.selects(tile.keys, number, read.range())
            && bound(block) > least
            && read.scan().predicate().valuesMayMatch(block)) {
          blocks.add(new Part(read, next.tile, number, bound(block)));
          least = blocks.size() > count + SPARE_BLOCKS ? blocks.remove().bound : least;
        }
      }
    }
    return blocks.stream().sorted(BY_BOUND.reversed()).toList();
  }

  private double bound(ZoneMap stats) {
    Bounds bounds = column.bounds(stats);
    return bounds == null ? Double.NEGATIVE_INFINITY : sign > 0 ? bounds.max() : -bounds.min();
  }

  private void offerRows(Part part, TopPositions best) throws IOException {
    var block = new SeriesBlock(part.read.open(part.tile, tested), part.block);
    boolean[] keep = block.matches(part.read.range(), part.read.scan().predicate());
    double[] values = column.values(block, keep.length).numbers();
    for (int row = 0; row < keep.length; row++) {
      double score = sign * values[row] - BestRows.DOUBLE_ERROR * Math.abs(values[row]);
      if (keep[row] && score > best.floor()) {
        best.offer(score, 0, row);
      }
    }
  }
}
