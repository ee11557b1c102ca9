package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.ChunkLimits;

/**
 * Which runs of which days to compact together. Days in need are those with several references or
 * rows inline in the catalogue; neighbours in need are joined until they fill a chunk, so that ten
 * years of one station become a few chunks and not 3,650.
 *
 * <p>A small day is rewritten whole. Of a large one only the newest runs are, together with an
 * older run where that is small beside them: so a run is rewritten only as part of one several
 * times its size, and what a day costs grows with its rows times their logarithm, not with their
 * square.
 */
final class CompactionPlan {
  /**
   * Runs to be written as one.
   *
   * @param inputs runs by day, each a stretch of the day's in their order
   */
  record Task(TreeMap<Day, List<RunRef>> inputs) {
    /** The same as two tasks; only for several days. */
    List<Task> halves() {
      Day middle = List.copyOf(inputs.keySet()).get(inputs.size() / 2);
      return List.of(
          new Task(new TreeMap<>(inputs.headMap(middle))),
          new Task(new TreeMap<>(inputs.tailMap(middle))));
    }
  }

  /**
   * What is worth doing.
   *
   * @param runsMin references from which a day is in need
   * @param flushInline whether rows inline in the catalogue are a need of their own
   * @param trimBelow a day is in need, and rewritten whole, when a value superseded by this commit
   *     may be left out; at most the floor
   * @param wholeRowsMax days of at most so many rows are rewritten whole
   * @param settledMicros days without a commit since then are rewritten whole, however large
   * @param heapBytesMax heap that the runs read at once may take
   */
  record Needs(
      int runsMin,
      boolean flushInline,
      long trimBelow,
      long wholeRowsMax,
      long settledMicros,
      long heapBytesMax) {
    /** Everything, whatever it costs. */
    static Needs all(long trimBelow, long heapBytesMax) {
      return new Needs(2, true, trimBelow, Long.MAX_VALUE, Long.MAX_VALUE, heapBytesMax);
    }
  }

  /** Tells how many rows of a day a run has, about. */
  interface RunRows {
    long of(RunRef run, Day day);
  }

  /**
   * References that one task replaces, at most, so that they fit a log entry by name; what is left
   * waits for the next task.
   */
  static final int RUNS_MAX = 4_096;

  /** An older run is rewritten with newer ones that have at least this many times its rows. */
  private static final int GROWTH = 4;

  /** Heap that a run takes while it is read, for each row of its open chunk. */
  private static final int OPEN_ROW_BYTES = 28;

  /**
   * And for each row of the two blocks that are decoded, with the columns of MesoWest: these are
   * all rows of a small run.
   */
  private static final int DECODED_ROW_BYTES = 160;

  /** The same for a run however small. */
  private static final int RUN_BYTES = 16 << 10;

  /** Rows of a day that a minor compaction rewrites, at most. */
  private static final int MINOR_ROWS_MAX = 2 * ChunkLimits.ROWS_MAX;

  private CompactionPlan() {}

  static List<Task> plan(CatalogueState state, Needs needs, RunRows rowsOf) {
    return tasks(state, needs, rowsOf, (day, entry) -> stretch(day, entry, needs, rowsOf));
  }

  /** Tasks that rewrite all runs of some days, even a single one. */
  static List<Task> whole(CatalogueState state, Set<Day> days, Needs needs, RunRows rowsOf) {
    return tasks(
        state, needs, rowsOf, (day, entry) -> days.contains(day) ? entry.runs() : List.of());
  }

  /**
   * Short tasks of runs that came after a commit: no task planned at that commit has one of them.
   */
  static List<Task> minor(CatalogueState state, long after, Needs needs, RunRows rowsOf) {
    return tasks(
        state,
        needs,
        rowsOf,
        (day, entry) -> {
          List<RunRef> runs = newest(day, entry.runs(), after, rowsOf);
          return outgrown(day, runs, runs.size(), needs, rowsOf);
        });
  }

  private static List<RunRef> newest(Day day, List<RunRef> runs, long after, RunRows rowsOf) {
    int from = runs.size();
    for (long rows = 0; from > 0 && runs.get(from - 1).commit() > after; from--) {
      rows += rowsOf.of(runs.get(from - 1), day);
      if (rows > MINOR_ROWS_MAX) {
        break;
      }
    }
    return runs.subList(from, runs.size());
  }

  private static List<Task> tasks(
      CatalogueState state,
      Needs needs,
      RunRows rowsOf,
      BiFunction<Day, DayEntry, List<RunRef>> chosen) {
    List<Task> tasks = new ArrayList<>();
    var inputs = new TreeMap<Day, List<RunRef>>();
    long rows = 0;
    long runs = 0;
    // Runs of many days are open all at once.
    long runsMax = Math.min(RUNS_MAX, needs.heapBytesMax / RUN_BYTES);
    for (Map.Entry<Day, DayEntry> e : state.days().entrySet()) {
      List<Stretch> stretches =
          cut(e.getKey(), chosen.apply(e.getKey(), e.getValue()), needs, rowsOf);
      for (Stretch day : stretches) {
        boolean fits = rows + day.rows <= ChunkLimits.ROWS_MAX && runs + day.runs.size() <= runsMax;
        if (!inputs.isEmpty() && !(fits && stretches.size() == 1)) {
          tasks.add(new Task(inputs));
          inputs = new TreeMap<>();
          rows = 0;
          runs = 0;
        }
        inputs.put(e.getKey(), day.runs);
        rows += day.rows;
        runs += day.runs.size();
      }
    }
    if (!inputs.isEmpty()) {
      tasks.add(new Task(inputs));
    }
    return tasks;
  }

  /** Whether a task leaves out runs of its days: they are to be joined with what it makes. */
  static boolean isCut(CatalogueState state, List<Task> tasks) {
    return tasks.stream()
        .flatMap(task -> task.inputs().entrySet().stream())
        .anyMatch(e -> {
          DayEntry day = state.days().get(e.getKey());
          return day != null && e.getValue().size() < day.runs().size();
        });
  }

  /** Runs of a day to be rewritten, and their rows. */
  private record Stretch(List<RunRef> runs, long rows) {}

  /** The runs of a day that are worth rewriting. */
  private static List<RunRef> stretch(Day day, DayEntry entry, Needs needs, RunRows rowsOf) {
    List<RunRef> runs = entry.runs();
    int inline = needs.flushInline ? firstInline(runs) : runs.size();
    boolean trims = entry.superseded().isBelow(needs.trimBelow);
    if (runs.size() < needs.runsMin && inline == runs.size() && !trims) {
      return List.of();
    }
    if (trims
        || entry.rows() <= needs.wholeRowsMax
        || runs.getLast().commitTimeMicros() <= needs.settledMicros) {
      return runs;
    }
    return outgrown(day, runs, inline, needs, rowsOf);
  }

  /**
   * Runs from the oldest on that is small beside those after it.
   *
   * @param inline position from which all are rewritten anyway
   */
  private static List<RunRef> outgrown(
      Day day, List<RunRef> runs, int inline, Needs needs, RunRows rowsOf) {
    int from = inline;
    long newer = 0;
    for (int i = runs.size() - 1; i >= 0; i--) {
      long own = rowsOf.of(runs.get(i), day);
      boolean enough = runs.size() - i >= needs.runsMin || inline < runs.size();
      if (enough && own <= newer / GROWTH) {
        from = Math.min(from, i);
      }
      newer += own;
    }
    return runs.subList(from, runs.size());
  }

  /**
   * Cuts runs into neighbours that can be read at once; what they become is joined later. A run
   * that would be left alone is left out, if there are others.
   */
  private static List<Stretch> cut(Day day, List<RunRef> runs, Needs needs, RunRows rowsOf) {
    List<Stretch> stretches = new ArrayList<>();
    List<RunRef> part = new ArrayList<>();
    long rows = 0;
    long heap = 0;
    for (RunRef run : runs) {
      long own = rowsOf.of(run, day);
      long ownHeap = heapBytes(own);
      if (part.size() == RUNS_MAX || part.size() > 1 && heap + ownHeap > needs.heapBytesMax) {
        stretches.add(new Stretch(List.copyOf(part), rows));
        part.clear();
        rows = 0;
        heap = 0;
      }
      part.add(run);
      rows += own;
      heap += ownHeap;
    }
    if (part.size() > 1 || stretches.isEmpty() && !part.isEmpty()) {
      stretches.add(new Stretch(List.copyOf(part), rows));
    }
    return stretches;
  }

  /** What a run of so many rows takes while it is read. */
  static long heapBytes(long rows) {
    return RUN_BYTES
        + OPEN_ROW_BYTES * Math.min(ChunkLimits.ROWS_MAX, rows)
        + DECODED_ROW_BYTES * Math.min(2 * ChunkLimits.BLOCK_ROWS, rows);
  }

  private static int firstInline(List<RunRef> runs) {
    int i = 0;
    while (i < runs.size() && !(runs.get(i).body() instanceof RunRef.Body.Inline)) {
      i++;
    }
    return i;
  }
}
