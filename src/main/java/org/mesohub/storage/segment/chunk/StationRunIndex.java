package org.mesohub.storage.segment.chunk;

import java.util.Arrays;
import java.util.BitSet;
import org.mesohub.storage.segment.vector.ColumnGather;

/**
 * An index of the stations of a block: the runs of consecutive rows of one station, and a dense
 * number (slot) for each station that occurs.
 */
final class StationRunIndex {
  final int rows;
  final int count;

  /** First row of each run; one entry more, the number of rows. */
  final int[] start;

  /** Station dictionary index of each run. */
  final int[] station;

  /** Dense station number of each run. */
  final int[] slot;

  /** Number of different stations. */
  final int slots;

  /** Whether no station has two runs. */
  final boolean stationsOnce;

  /** Per row: -1 at the first row of a run, else 0. */
  final byte[] startMask;

  /**
   * Per row: where its number stands when the numbers of first rows, run by run, are followed by
   * those of the other rows.
   */
  final int[] place;

  /** Per row: station dictionary index; not handed out. */
  private final int[] stationOfRow;

  StationRunIndex(int rows, int count, int[] start, int[] station, int stations) {
    this.rows = rows;
    this.count = count;
    this.start = start;
    this.station = station;
    this.slot = new int[count];
    boolean ascending = true;
    for (int i = 0; i < count; i++) {
      slot[i] = i;
      ascending &= i == 0 || station[i] > station[i - 1];
    }
    this.startMask = new byte[rows];
    for (int i = 0; i < count; i++) {
      startMask[start[i]] = -1;
    }
    this.place = new int[rows];
    this.stationOfRow = new int[rows];
    int run = -1;
    for (int i = 0; i < rows; i++) {
      int mask = startMask[i];
      run -= mask;
      place[i] = run & mask | count + i - run - 1 & ~mask;
      stationOfRow[i] = station[run];
    }
    this.stationsOnce = ascending;
    this.slots = ascending ? count : number(stations);
  }

  /** Per row: station dictionary index, a copy. */
  int[] stations() {
    return stationOfRow.clone();
  }

  /** The same of some rows. */
  int[] stations(int[] some) {
    return ColumnGather.ints(stationOfRow, some, some.length);
  }

  /** The rows of some stations, ascending. */
  int[] rowsOf(BitSet wanted) {
    int found = 0;
    for (int run = next(wanted, 0); run < count; run = next(wanted, run + 1)) {
      found += start[run + 1] - start[run];
    }
    var some = new int[found];
    int at = 0;
    for (int run = 0; at < found; run++) {
      run = next(wanted, run);
      for (int row = start[run]; row < start[run + 1]; row++) {
        some[at++] = row;
      }
    }
    return some;
  }

  /** The first run of a wanted station from a run on; {@link #count} when there is none. */
  private int next(BitSet wanted, int from) {
    int run = from;
    while (run < count && !wanted.get(station[run])) {
      if (stationsOnce) { // they ascend
        int sought = wanted.nextSetBit(station[run]);
        int at = sought < 0 ? count : Arrays.binarySearch(station, run, count, sought);
        run = at < 0 ? -at - 1 : at;
      } else {
        run++;
      }
    }
    return run;
  }

  private int number(int stations) {
    var slotOf = new int[stations];
    int used = 0;
    for (int i = 0; i < count; i++) {
      if (slotOf[station[i]] == 0) {
        slotOf[station[i]] = ++used;
      }
      slot[i] = slotOf[station[i]] - 1;
    }
    return used;
  }
}
