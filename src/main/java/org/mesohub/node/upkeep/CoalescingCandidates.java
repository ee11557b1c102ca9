package org.mesohub.node.upkeep;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.upkeep.CoalescingPlan.Candidate;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.store.StoreException;

/** Finds and measures the runs that may be coalesced. Blocks; for one background thread. */
final class CoalescingCandidates {
  /** Above a chunk, because weights are estimates and a stale result must remain a candidate. */
  private static final int ROWS_MAX = 2 * ChunkLimits.ROWS_MAX;

  /** Encoded bytes that weigh as much as a row. */
  private static final int ROW_BYTES = ChunkLimits.BYTES_MAX / ChunkLimits.ROWS_MAX;

  /** Cells of wide rows that weigh as much as a row. */
  private static final int ROW_CELLS = 24;

  private final ChunkSource chunks;

  /** The number of days in those runs whose chunks had to be read to tell. */
  private final Map<RunRef, Integer> daysHeld = new HashMap<>();

  /** One instance of each set of columns, during a search. */
  private final Map<Set<Column>, Set<Column>> columnSets = new HashMap<>();

  CoalescingCandidates(ChunkSource chunks) {
    this.chunks = chunks;
  }

  /** Sequences of neighbouring candidates; any other stored run ends a sequence. */
  List<List<Candidate>> find(CatalogueState state, Predicate<Day> damaged) {
    var runs = References.storedRuns(state);
    daysHeld.keySet().retainAll(runs.keySet());
    List<List<Candidate>> sequences = new ArrayList<>();
    List<Candidate> sequence = null;
    for (var run : runs.entrySet()) {
      List<Day> days = List.copyOf(run.getValue());
      Candidate next =
          days.stream().anyMatch(damaged) ? null : candidate(state, run.getKey(), days);
      if (next == null) {
        sequence = null;
        continue;
      }
      if (sequence == null) {
        sequence = new ArrayList<>();
        sequences.add(sequence);
      }
      sequence.add(next);
    }
    columnSets.clear();
    return sequences;
  }

  private @Nullable Candidate candidate(CatalogueState state, RunRef run, List<Day> days) {
    long keys = 0;
    for (Day day : days) {
      DayEntry entry = state.days().get(day);
      if (entry == null || entry.runs().size() > 1) {
        return null;
      }
      keys += entry.rows();
    }
    try {
      return keys > ROWS_MAX || days.size() > CoalescingPlan.DAYS_MAX
          ? null
          : measure(run, days, keys);
    } catch (RuntimeException e) {
      if (StoreException.isDamage(e)) {
        return null;
      }
      throw e;
    }
  }

  private @Nullable Candidate measure(RunRef run, List<Day> days, long keys) {
    List<ChunkSummary> summaries =
        chunks.manifest(((RunRef.Body.Stored) run.body()).manifest()).runs().stream()
            .flatMap(List::stream)
            .toList();
    long rows = summaries.stream().mapToLong(ChunkSummary::rows).sum();
    if (rows > ROWS_MAX) {
      return null;
    }
    Set<Column> columns = new HashSet<>();
    summaries.forEach(chunk -> columns.addAll(chunk.columns()));
    long weight = summaries.stream().mapToLong(CoalescingCandidates::weight).sum();
    int held = keys == rows ? days.size() : daysHeld(run, summaries, days.size());
    boolean stale = held > days.size();
    return new Candidate(
        run,
        days,
        stale ? Math.max(keys, weight * days.size() / held) : weight,
        columnSets.computeIfAbsent(columns, same -> same),
        stale);
  }

  private static long weight(ChunkSummary chunk) {
    long columns = chunk.columns().size();
    long cells = columns <= CellLimits.NARROW_COLUMNS_MAX ? 0 : columns * chunk.rows();
    return Math.max(chunk.rows(), Math.max(chunk.bytes() / ROW_BYTES, cells / ROW_CELLS));
  }

  /** How many days a run has rows of, whether they still list it or not. */
  private int daysHeld(RunRef run, List<ChunkSummary> summaries, int listed) {
    int first =
        Day.epochDayOf(
            summaries.stream().mapToLong(ChunkSummary::timeMinMicros).min().orElseThrow());
    int last =
        Day.epochDayOf(
            summaries.stream().mapToLong(ChunkSummary::timeMaxMicros).max().orElseThrow());
    return last - first + 1 == listed
        ? listed
        : daysHeld.computeIfAbsent(run, unknown -> countDays(summaries, first));
  }

  private int countDays(List<ChunkSummary> summaries, int firstDay) {
    var days = new BitSet();
    for (ChunkSummary summary : summaries) {
      Chunk chunk = chunks.chunk(summary.id());
      for (int block = 0; block < chunk.blocks(); block++) {
        for (long time : chunk.block(block).timeMicros()) {
          days.set(Day.epochDayOf(time) - firstDay);
        }
      }
    }
    return days.cardinality();
  }
}
