package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.ChunkLimits;

/**
 * Chooses the small runs of neighbouring days that are rewritten as one chunk. Every task lowers
 * the number of runs or removes a stale one, so repeated planning ends.
 *
 * <p>A run of over two chunks' rows or {@link #DAYS_MAX} days is not rewritten for being stale;
 * otherwise one correction could rewrite ten years of a station.
 */
final class CoalescingPlan {
  /**
   * A run that is the only one of each day that lists it.
   *
   * @param weight its share of a chunk in rows; wide or bulky rows count more than once
   * @param stale whether it still holds rows of days that were rewritten or dropped
   */
  record Candidate(RunRef run, List<Day> days, long weight, Set<Column> columns, boolean stale) {}

  /**
   * Which groups are worth rewriting.
   *
   * @param growthMin weight of a group relative to its largest run; bounds write amplification
   * @param staleMicros a stale run is rewritten in any case if its newest commit is no later
   */
  record Thresholds(double growthMin, long staleMicros) {
    static final Thresholds ON_DEMAND = new Thresholds(1, Long.MAX_VALUE);
  }

  /** Runs of a group that fills at most half a chunk; fewer save too little. */
  private static final int RUNS_MIN = 8;

  /** Days of a group: bounds its log entry, its origins and the rows that one lost chunk takes. */
  static final int DAYS_MAX = 366;

  private CoalescingPlan() {}

  /**
   * @param neighbours ordered by their first day
   */
  static List<CompactionPlan.Task> plan(List<Candidate> neighbours, Thresholds thresholds) {
    List<CompactionPlan.Task> tasks = new ArrayList<>();
    int from = 0;
    while (from < neighbours.size()) {
      int end = endOfGroup(neighbours, from, thresholds);
      if (end > from) {
        tasks.add(task(neighbours.subList(from, end)));
      }
      from = Math.max(end, from + 1);
    }
    return tasks;
  }

  /** The end of the longest worthwhile group that begins at a run; {@code from} if none does. */
  private static int endOfGroup(List<Candidate> runs, int from, Thresholds thresholds) {
    int end = from;
    long weight = 0;
    long largest = 0;
    int days = 0;
    boolean overdue = false;
    for (int i = from; i < runs.size(); i++) {
      Candidate next = runs.get(i);
      weight += next.weight;
      days += next.days.size();
      boolean fits = weight <= ChunkLimits.ROWS_MAX && days <= DAYS_MAX;
      // A result has the columns of the chunks that it reads, so a day must not gain any.
      if (i > from && !(fits && next.columns.equals(runs.get(from).columns))) {
        break;
      }
      largest = Math.max(largest, next.weight);
      overdue |= next.stale && next.run.commitTimeMicros() <= thresholds.staleMicros;
      boolean enough = i - from + 1 >= RUNS_MIN || weight > ChunkLimits.ROWS_MAX / 2;
      if (overdue || (i > from && enough && weight >= thresholds.growthMin * largest)) {
        end = i + 1;
      }
    }
    return end;
  }

  private static CompactionPlan.Task task(List<Candidate> group) {
    var inputs = new TreeMap<Day, List<RunRef>>();
    for (Candidate candidate : group) {
      candidate.days.forEach(day -> inputs.put(day, List.of(candidate.run)));
    }
    return new CompactionPlan.Task(inputs);
  }
}
