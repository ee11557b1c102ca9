package org.mesohub.storage.scan.latest;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.IntStream;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.plan.BlockRows;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.StationMatcher;
import org.mesohub.storage.segment.Block;

/**
 * A key-only scan for the latest time of each station, for queries without conditions on values. A
 * row exists if any of its versions does, so nothing is merged: slices are scanned one by one,
 * latest first, for stations that may have a later row there than seen so far.
 */
public final class LatestKeyScan {
  /** Most named stations, and networks of a chunk, for which it is decided without opening it. */
  private static final int NAMED_MAX = 256;

  private final ScanContext scan;
  private final NewestTimes newest = new NewestTimes();

  public LatestKeyScan(ScanContext scan) {
    this.scan = scan;
  }

  public NavigableMap<StationKey, Long> find(QueryPlan plan) {
    List<ChunkSlice> slices = plan.slices();
    slices.sort(Comparator.comparingLong(ChunkSlice::lastMicros).reversed());
    for (ChunkSlice slice : slices) {
      if (!isSettled(slice)) {
        search(slice);
      }
    }
    return newest.found();
  }

  /**
   * Whether every named station that a slice may hold has a row at least as late: its chunk is not
   * needed, and may be lost.
   */
  private boolean isSettled(ChunkSlice slice) {
    return scan.scope().stations() instanceof StationMatcher.Selected named
        && named.count() <= NAMED_MAX
        && slice.part().summary().networks().size() <= NAMED_MAX
        && named.candidates(slice.part().summary().networks()).stream()
            .allMatch(key -> newest.timeOf(key) >= slice.lastMicros());
  }

  private void search(ChunkSlice slice) {
    OpenSlice open = scan.open(slice);
    if (open == null || open.isEmpty()) {
      return;
    }
    List<StationKey> dictionary = open.chunk().stations();
    BitSet chosen = open.stations();
    int[] asked =
        chosen == null
            ? IntStream.range(0, dictionary.size()).toArray()
            : chosen.stream().toArray();
    int[] positions = newest.positions(dictionary, asked);
    var wanted = new BitSet(dictionary.size());
    for (int i = 0; i < asked.length; i++) {
      if (newest.isBelow(positions[i], slice.lastMicros())) {
        wanted.set(asked[i]);
      }
    }
    for (int index = 0; index < open.chunk().blocks(); index++) {
      if (mayHave(open.chunk().block(index), wanted)) {
        search(open, index, wanted, asked, positions);
      }
    }
  }

  private static boolean mayHave(Block block, BitSet wanted) {
    if (block.firstStation() > block.lastStation()) {
      return !wanted.isEmpty(); // of two days or more
    }
    boolean oneDay = OpenSlice.days(block) == 0;
    int next = wanted.nextSetBit(oneDay ? block.firstStation() : 0);
    return next >= 0 && (!oneDay || next <= block.lastStation());
  }

  private void search(OpenSlice open, int index, BitSet wanted, int[] asked, int[] positions) {
    BlockRows rows = open.rows(index);
    if (rows == null) {
      return;
    }
    scan.existence().narrow(rows, open.origins(), open.chunk().stations());
    int[] picks = rows.picks();
    int[] station = rows.station(picks);
    long[] time = rows.timeMicros(picks);
    for (int i = 0; i < time.length; i++) {
      if ((i + 1 == time.length || station[i + 1] != station[i]) && wanted.get(station[i])) {
        newest.see(positions[Arrays.binarySearch(asked, station[i])], time[i]);
      }
    }
  }
}
