package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.filter.VariableResolver;
import org.mesohub.storage.scan.result.ColumnList;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.support.heap.HeapPlan;

/**
 * The query planner: finds the chunks to read and partitions them into merge groups. A row of a
 * chunk counts only on days that list the chunk's reference: after a compaction other days may
 * still list the old manifest.
 */
public record Planner(ChunkSource source) {
  /**
   * Most distinct columns in the chunks of a plan. Each takes about 256 bytes while the plan is in
   * use; even a small heap allows 64 MiB of them.
   */
  private static final long COLUMNS_MAX = Math.max(1 << 18, HeapPlan.ONE_PLAN.bytes() / 256);

  /** Plans the scan of a scope's keys in a snapshot. */
  public QueryPlan plan(CatalogueState at, KeyScope scope) {
    return plan(at, scope, Long.MIN_VALUE);
  }

  /** Plans the scan of only those runs that have versions from commits after {@code after}. */
  public QueryPlan plan(CatalogueState at, KeyScope scope, long after) {
    if (scope.range().isEmpty()) {
      return new QueryPlan(List.of(), List.of());
    }
    var days = new ArrayList<Integer>();
    var listedBy = new LinkedHashMap<RunRef, BitSet>();
    for (Map.Entry<Day, DayEntry> day :
        at.daysBetween(scope.range().firstDay(), scope.range().lastDay())) {
      if (scope.mayMatchNetworks(day.getValue().networks())) {
        int index = days.size();
        days.add(day.getKey().epochDay());
        for (RunRef ref : day.getValue().runs()) {
          if (ref.commit() > after) {
            listedBy.computeIfAbsent(ref, r -> new BitSet()).set(index);
          }
        }
      }
    }
    return assemble(listedBy, days, scope);
  }

  /**
   * Rejects variables that are neither in the dictionary nor stored on any day.
   *
   * @param plan the plan of the queried days; a variable that it lacks is searched for in all days,
   *     newest first
   */
  public void demandKnown(CatalogueState at, List<String> variables, QueryPlan plan) {
    variables.stream()
        .filter(name -> VariableDictionary.named(name).isEmpty())
        .filter(name -> !isAmong(plan.columns(), name) && !isAnywhere(at, name))
        .forEach(VariableResolver::resolve);
  }

  private boolean isAnywhere(CatalogueState at, String variable) {
    var seen = new HashSet<RunRef>();
    return at.days().descendingMap().values().stream()
        .flatMap(day -> day.runs().stream())
        .filter(seen::add)
        .flatMap(ref -> RunChunk.of(ref, source).stream())
        .anyMatch(part -> isAmong(part.summary().columns(), variable));
  }

  private static boolean isAmong(List<Column> columns, String variable) {
    return columns.stream().anyMatch(column -> column.variable().equals(variable));
  }

  /** Plans the scan of the given runs on the given days, ignoring all other runs. */
  public QueryPlan plan(SortedMap<Day, List<RunRef>> runs) {
    var days = new ArrayList<Integer>();
    var listedBy = new LinkedHashMap<RunRef, BitSet>();
    runs.forEach((day, refs) -> {
      for (RunRef ref : refs) {
        listedBy.computeIfAbsent(ref, r -> new BitSet()).set(days.size());
      }
      days.add(day.epochDay());
    });
    return assemble(listedBy, days, KeyScope.of(TimeRange.ALL));
  }

  /** The plan for all rows of some runs within a range, whatever days list them. */
  public QueryPlan plan(List<RunRef> runs, TimeRange range) {
    if (range.isEmpty()) {
      return new QueryPlan(List.of(), List.of());
    }
    KeyScope scope = KeyScope.of(range);
    var slices = new ArrayList<ChunkSlice>();
    int order = 0;
    for (RunRef ref : inCommitOrder(new LinkedHashSet<>(runs))) {
      int runsOfRef = 1;
      for (RunChunk part : RunChunk.of(ref, source)) {
        runsOfRef = Math.max(runsOfRef, part.run() + 1);
        if (scope.mayMatch(part.summary(), range)) {
          addIfNotEmpty(slices, ChunkSlice.of(part, order + part.run(), range, null));
        }
      }
      order += runsOfRef;
    }
    return new QueryPlan(MergeGroup.split(slices), columns(slices));
  }

  private QueryPlan assemble(Map<RunRef, BitSet> listedBy, List<Integer> days, KeyScope scope) {
    prefetchManifests(listedBy.keySet());
    var slices = new ArrayList<ChunkSlice>();
    var columns = new ColumnUnion();
    int order = 0;
    for (RunRef ref : inCommitOrder(listedBy.keySet())) {
      BitSet listed = listedBy.getOrDefault(ref, new BitSet());
      int runsOfRef = 1;
      for (RunChunk part : RunChunk.of(ref, source)) {
        runsOfRef = Math.max(runsOfRef, part.run() + 1);
        if (scope.mayMatch(part.summary(), scope.range())) {
          int before = slices.size();
          slice(part, order + part.run(), listed, days, scope, slices);
          if (slices.size() > before) {
            columns.add(part.summary().columns());
          }
        }
      }
      order += runsOfRef;
    }
    return new QueryPlan(MergeGroup.split(slices), columns.ordered());
  }

  /**
   * Cuts a chunk into slices. Each covers consecutive days of the catalogue that all list the
   * chunk's reference.
   */
  private static void slice(
      RunChunk part,
      int order,
      BitSet listed,
      List<Integer> days,
      KeyScope scope,
      List<ChunkSlice> into) {
    ChunkSummary summary = part.summary();
    int from = indexOf(days, Day.epochDayOf(summary.first().timeMicros()));
    int lastDay = Day.epochDayOf(summary.last().timeMicros());
    int start = listed.nextSetBit(from);
    while (start >= 0 && days.get(start) <= lastDay) {
      int end = start + 1;
      while (end < days.size() && listed.get(end) && days.get(end) <= lastDay) {
        end++;
      }
      var span =
          new TimeRange(
              new Day(days.get(start)).startMicros(), new Day(days.get(end - 1)).endMicros());
      TimeRange range = scope.range().intersect(span);
      if (scope.mayMatch(summary, range)) {
        addIfNotEmpty(into, ChunkSlice.of(part, order, range, offsets(days, start, end, range)));
      }
      start = listed.nextSetBit(end);
    }
  }

  private static void addIfNotEmpty(List<ChunkSlice> into, ChunkSlice slice) {
    if (slice.first().compareTo(slice.last()) <= 0) {
      into.add(slice);
    }
  }

  /**
   * Returns the days at {@code start} to {@code end - 1} as offsets from the range's first day;
   * null if they have no gaps.
   */
  private static @org.jspecify.annotations.Nullable BitSet offsets(
      List<Integer> days, int start, int end, TimeRange range) {
    if (days.get(end - 1) - days.get(start) == end - 1 - start) {
      return null;
    }
    var offsets = new BitSet();
    int first = range.firstDay().epochDay();
    for (int i = start; i < end; i++) {
      if (days.get(i) >= first) {
        offsets.set(days.get(i) - first);
      }
    }
    return offsets;
  }

  private static int indexOf(List<Integer> days, int epochDay) {
    int index = Collections.binarySearch(days, epochDay);
    return index < 0 ? -index - 1 : index;
  }

  private static List<RunRef> inCommitOrder(Set<RunRef> refs) {
    return refs.stream().sorted(Comparator.comparingLong(RunRef::commit)).toList();
  }

  private void prefetchManifests(Set<RunRef> refs) {
    var ids = new ArrayList<ChunkId>();
    for (RunRef ref : refs) {
      if (ref.body() instanceof RunRef.Body.Stored stored) {
        ids.add(stored.manifest());
      }
    }
    if (ids.size() > 1) {
      source.prefetchManifests(ids);
    }
  }

  private static List<Column> columns(List<ChunkSlice> slices) {
    var columns = new ColumnUnion();
    slices.forEach(slice -> columns.add(slice.part().summary().columns()));
    return columns.ordered();
  }

  /** The columns of a plan, collected while its manifests are read. */
  static final class ColumnUnion {
    private final Set<Column> all = new HashSet<>();
    private final Set<List<Column>> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    void add(List<Column> columns) {
      if (seen.add(columns) && all.addAll(columns) && all.size() > COLUMNS_MAX) {
        throw InvalidQueryException.tooLarge(
            String.format(
                Locale.ROOT,
                "the selected days hold at least %,d distinct columns, and this node has memory for %,d; select fewer days, networks or stations",
                all.size(),
                COLUMNS_MAX));
      }
    }

    boolean containsAll(Set<Column> columns) {
      return all.containsAll(columns);
    }

    /** MesoWest's columns in their order, then the others ascending. */
    List<Column> ordered() {
      var ordered = new ArrayList<Column>();
      for (Column column : VariableDictionary.mesowest()) {
        if (all.remove(column)) {
          ordered.add(column);
        }
      }
      all.stream().sorted().forEach(ordered::add);
      return ColumnList.of(ordered);
    }
  }
}
