package org.mesohub.storage.scan.plan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Origin;

/**
 * The rows of a block that can show in a snapshot that includes the whole chunk. Immutable.
 *
 * <p>The versions of a key form chains: those of one cluster whose commits and commit times never
 * decrease. A later member of a chain outranks an earlier one whoever owns the network, and a
 * tombstone that hides it hides the earlier one too. So only the last member of a chain, and the
 * last with a cell in each column, can show. That depends on nothing outside the block. It does not
 * hold under the tombstone of a revert.
 *
 * <p>It is computed on the first read of a cached chunk's block. Reads of the history, and reads as
 * of a commit within the chunk, decode every version.
 */
public final class CurrentVersions {
  /** Stands for a block that is read in full. */
  static final CurrentVersions ALL = new CurrentVersions(new int[0], new int[0]);

  /** With fewer versions of every key, resolving them costs less than decoding all columns. */
  static final int VERSIONS_MIN = 8;

  private static final int OBJECT_BYTES = 64;

  private final int[] rows;
  private final int[] stations;

  private CurrentVersions(int[] rows, int[] stations) {
    this.rows = rows;
    this.stations = stations;
  }

  /**
   * Decodes a block, one column at a time.
   *
   * @param station per row of the block, like {@code time}
   */
  static CurrentVersions of(Chunk chunk, Block block, int[] station, long[] time) {
    int count = block.rows();
    if (IntStream.range(VERSIONS_MIN - 1, count)
        .noneMatch(row -> sameKey(station, time, row, row - VERSIONS_MIN + 1))) {
      return ALL;
    }
    int[] last = chains(chunk.origins(), block, station, time);
    var shows = new boolean[count];
    for (int row = 0; row < count; row++) {
      shows[last[row]] = true;
    }
    var resolved = new boolean[count];
    for (int column = 0; column < chunk.columns().size(); column++) {
      if (block.isAbsent(column) || chunk.isFull(column)) {
        continue;
      }
      byte[] states = block.column(column).states();
      Arrays.fill(resolved, false);
      for (int row = count - 1; row >= 0; row--) {
        if (states[row] != CellState.ABSENT && !resolved[last[row]]) {
          resolved[last[row]] = true;
          shows[row] = true;
        }
      }
    }
    int[] rows = SelectionVector.of(shows, count);
    return rows == null ? ALL : new CurrentVersions(rows, SelectionVector.gather(station, rows));
  }

  /** Per row the last row of its chain. */
  private static int[] chains(List<Origin> origins, Block block, int[] station, long[] time) {
    int[] origin = block.origin();
    var last = new int[block.rows()];
    Map<String, Integer> nextOfCluster = new HashMap<>();
    for (int row = last.length - 1; row >= 0; row--) {
      Origin own = origins.get(origin[row]);
      Integer next = nextOfCluster.put(own.cluster(), row);
      last[row] =
          next != null
                  && sameKey(station, time, row, next)
                  && follows(origins.get(origin[next]), own)
              ? last[next]
              : row;
    }
    return last;
  }

  private static boolean sameKey(int[] station, long[] time, int a, int b) {
    return time[a] == time[b] && station[a] == station[b];
  }

  private static boolean follows(Origin later, Origin earlier) {
    return follows(later.commit(), earlier.commit())
        && follows(later.originCommit(), earlier.originCommit())
        && follows(later.originTimeMicros(), earlier.originTimeMicros());
  }

  /** A placeholder is comparable only with itself: each reference to the chunk fills in its own. */
  private static boolean follows(long later, long earlier) {
    return later == earlier || (later > earlier && later != Origin.OWN && earlier != Origin.OWN);
  }

  /**
   * The rows of some stations, ascending, in a new array.
   *
   * @param wanted positions in the chunk's dictionary; null for all
   */
  int[] rowsOf(@Nullable BitSet wanted) {
    if (wanted == null) {
      return rows.clone();
    }
    int count = 0;
    for (int station : stations) {
      count += wanted.get(station) ? 1 : 0;
    }
    var found = new int[count];
    for (int i = 0, at = 0; at < count; i++) {
      if (wanted.get(stations[i])) {
        found[at++] = rows[i];
      }
    }
    return found;
  }

  /** Size on the heap. */
  public int bytes() {
    return OBJECT_BYTES + 2 * Integer.BYTES * rows.length;
  }
}
