package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Records when a station has adjusted or estimated values, as a {@link DayBlock}, and replays that.
 * Each text is a cell of {@link AdjustedPeriods#marks}, and has three columns: the first time, the
 * step and the size of each run of its rows.
 */
final class AdjustedRows {
  /** The name of the block, which no series can have. */
  static final String NAME = " adjusted";

  static final int RUN_BYTES = 64;

  private static final int FIRST = 0;
  private static final int STEP = 1;
  private static final int SIZE = 2;
  private static final int COLUMNS = 3;

  private final Map<String, List<long[]>> runsByCell = new LinkedHashMap<>();

  /** Takes a row after the others; returns whether it begins a run. */
  boolean add(String cell, long time) {
    List<long[]> runs = runsByCell.computeIfAbsent(cell, absent -> new ArrayList<>());
    long[] run = runs.isEmpty() ? null : runs.getLast();
    if (run == null || (run[SIZE] > 1 && time != run[FIRST] + run[SIZE] * run[STEP])) {
      runs.add(new long[] {time, 0, 1});
      return true;
    }
    if (run[SIZE]++ == 1) {
      run[STEP] = time - run[FIRST];
    }
    return false;
  }

  DayBlock block() {
    var columns = new ArrayList<long[]>();
    for (List<long[]> runs : runsByCell.values()) {
      for (int column : List.of(FIRST, STEP, SIZE)) {
        columns.add(runs.stream().mapToLong(run -> run[column]).toArray());
      }
    }
    return DayBlock.of(List.copyOf(runsByCell.keySet()), columns.toArray(long[][]::new));
  }

  /** Passes on those of some skipped rows that the blocks of a recipe mark as adjusted. */
  static void replay(
      Map<String, DayBlock> recipe,
      StationKey station,
      TimeRange rows,
      Periods periods,
      AdjustedPeriods out) {
    DayBlock block = recipe.get(NAME);
    if (block == null) {
      return;
    }
    long[][] columns = block.columns();
    for (int cell = 0; cell < block.texts().size(); cell++) {
      long[] firsts = columns[COLUMNS * cell + FIRST];
      for (int run = 0; run < firsts.length; run++) {
        long first = firsts[run];
        long step = columns[COLUMNS * cell + STEP][run];
        int size = (int) columns[COLUMNS * cell + SIZE][run];
        var times = new AdjustedPeriods.Times(row -> first + row * step, 0, size);
        out.add(station, block.texts().get(cell), times.within(rows), null, periods);
      }
    }
  }
}
