package org.mesohub.query;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.segment.Chunk;
import org.mesohub.segment.ChunkId;
import org.mesohub.segment.Tombstone;

/**
 * The stations that have rows. Their summaries are kept for a bounded number of {@link
 * StationSegment}s, so a change reads only new chunks and the segments that it touches.
 * Thread-safe; may block on storage.
 */
public final class StoredStations {
  /** Names what is left of a chunk. */
  private record Left(ChunkId chunk, RunRef run, BitSet listed, List<Tombstone> deletions) {}

  /** Chunks that are requested ahead of the one being read. */
  private static final int PREFETCHED = 4;

  private final ChunkSource chunks;
  private final ConcurrentMap<Object, ChunkStations> kept;
  private final ListedChunks listing;
  private final Executor workers;
  private volatile List<StationSegment> segments = List.of();

  /** One that reads on the calling thread. */
  public StoredStations(ChunkSource chunks, ConcurrentMap<Object, ChunkStations> kept) {
    this(chunks, kept, Runnable::run);
  }

  /**
   * @param kept chunks outside the segments that were read for some of the stations; may forget
   *     them at any time
   * @param workers read segments in parallel
   */
  public StoredStations(
      ChunkSource chunks, ConcurrentMap<Object, ChunkStations> kept, Executor workers) {
    this.chunks = chunks;
    this.kept = kept;
    this.listing = new ListedChunks(chunks);
    this.workers = workers;
  }

  /** Those that a selection covers, ascending. */
  public SortedMap<StationKey, StationSummary> of(CatalogueState state, Selection selection) {
    return of(
        state,
        selection,
        (failure, days) -> {
          throw failure;
        });
  }

  /**
   * The same from the chunks that can be read.
   *
   * @param unreadable takes the failure of a read and the days that it affects; may rethrow it
   */
  public SortedMap<StationKey, StationSummary> of(
      CatalogueState state,
      Selection selection,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    KeyScope scope = KeyScope.of(selection);
    var stations = new HashMap<StationKey, StationSummary>();
    Consumer<StationSummary> add =
        station -> {
          if (selection.covers(station.key())) {
            stations.merge(station.key(), station, StationSummary::plus);
          }
        };
    List<ListedChunks.Entry> entries = listing.of(state, scope, unreadable);
    if (selection.stations().isEmpty() && selection.networks().isEmpty()) {
      refresh(entries, new Failures(unreadable)).forEach(segment -> segment.forEach(add));
    } else {
      select(state, entries, scope, add, unreadable);
    }
    return new TreeMap<>(stations);
  }

  /** Uses the valid segments, and reads only those other chunks that a scope may match. */
  private void select(
      CatalogueState state,
      List<ListedChunks.Entry> entries,
      KeyScope scope,
      Consumer<StationSummary> add,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    for (SegmentPlan.Unit unit : SegmentPlan.units(entries, segments)) {
      if (unit.segment() != null) {
        unit.segment().forEach(add);
        continue;
      }
      ListedChunks.Entry entry = unit.entries().get(0);
      try {
        if (mayMatch(state, entry, scope)) {
          read(entry, kept, add);
        }
      } catch (RuntimeException e) {
        unreadable.accept(e, entry.days());
      }
    }
  }

  private boolean mayMatch(CatalogueState state, ListedChunks.Entry entry, KeyScope scope) {
    if (entry.days().stream()
        .noneMatch(
            day ->
                scope.mayMatchNetworks(Objects.requireNonNull(state.days().get(day)).networks()))) {
      return false;
    }
    return !(entry.run().body() instanceof RunRef.Body.Stored stored)
        || chunks.manifest(stored.manifest()).runs().stream()
            .flatMap(List::stream)
            .anyMatch(
                chunk -> chunk.id().equals(entry.id()) && scope.mayMatch(chunk, TimeRange.ALL));
  }

  /** Reports the failures of parallel reads one at a time, until one is rethrown. */
  private static final class Failures {
    private final BiConsumer<RuntimeException, Set<Day>> unreadable;
    volatile @Nullable RuntimeException fatal;

    Failures(BiConsumer<RuntimeException, Set<Day>> unreadable) {
      this.unreadable = unreadable;
    }

    synchronized void report(RuntimeException failure, Set<Day> days) {
      try {
        if (fatal == null) {
          unreadable.accept(failure, days);
        }
      } catch (RuntimeException e) {
        fatal = e;
      }
    }
  }

  /** Segments for all readable entries. They replace the old ones, even if a read fails. */
  private synchronized List<StationSegment> refresh(
      List<ListedChunks.Entry> entries, Failures failures) {
    var tasks = new ArrayList<CompletableFuture<List<StationSegment>>>();
    for (List<SegmentPlan.Unit> group : SegmentPlan.groups(SegmentPlan.units(entries, segments))) {
      StationSegment same = group.size() == 1 ? group.get(0).segment() : null;
      tasks.add(
          same != null
              ? CompletableFuture.completedFuture(List.of(same))
              : CompletableFuture.supplyAsync(() -> sum(group, failures), workers));
    }
    segments = tasks.stream().flatMap(task -> task.join().stream()).toList();
    RuntimeException fatal = failures.fatal;
    if (fatal != null) {
      throw fatal;
    }
    return segments;
  }

  /** One segment, or those between the chunks that were not read. */
  private List<StationSegment> sum(List<SegmentPlan.Unit> group, Failures failures) {
    var sums = new ArrayList<StationSegment>();
    for (int i = 0; i < group.size(); i++) {
      var stations = new HashMap<StationKey, StationSummary>();
      var contents = new ArrayList<ListedChunks.Content>();
      Consumer<StationSummary> add = one -> stations.merge(one.key(), one, StationSummary::plus);
      for (; i < group.size() && addFirst(group.subList(i, group.size()), add, failures); i++) {
        group.get(i).entries().forEach(entry -> contents.add(entry.content()));
      }
      if (!contents.isEmpty()) {
        sums.add(new StationSegment(List.copyOf(contents), stations.values()));
      }
    }
    return sums;
  }

  /** Adds all stations of the first unit and returns true, or adds none. */
  private boolean addFirst(
      List<SegmentPlan.Unit> units, Consumer<StationSummary> add, Failures failures) {
    StationSegment segment = units.get(0).segment();
    if (segment != null) {
      segment.forEach(add);
      return true;
    }
    if (failures.fatal != null) {
      return false;
    }
    chunks.prefetch(
        units.stream()
            .skip(1)
            .limit(PREFETCHED)
            .filter(unit -> unit.segment() == null)
            .map(unit -> unit.entries().get(0))
            .filter(next -> next.run().body() instanceof RunRef.Body.Stored)
            .map(ListedChunks.Entry::id)
            .toList());
    ListedChunks.Entry entry = units.get(0).entries().get(0);
    var stations = new ArrayList<StationSummary>();
    try {
      read(entry, new HashMap<>(), stations::add);
    } catch (RuntimeException e) {
      failures.report(e, entry.days());
      return false;
    }
    stations.forEach(add);
    return true;
  }

  private void read(
      ListedChunks.Entry entry, Map<Object, ChunkStations> cache, Consumer<StationSummary> add) {
    RunRef run = entry.run();
    ChunkId id = entry.id();
    Supplier<Chunk> chunk =
        () ->
            run.body() instanceof RunRef.Body.Inline inline
                ? Chunk.open(inline.chunk())
                : chunks.chunk(id);
    ChunkStations all = cache.computeIfAbsent(id, any -> ChunkStations.of(chunk.get()));
    BitSet listed = all.daysIn(entry.days());
    List<Tombstone> deletions = all.deletions(entry.content().deletions(), run);
    if (deletions.isEmpty() && listed.equals(all.days())) {
      all.stations().forEach(add);
    } else if (!listed.isEmpty()) {
      Set<StationKey> touched = all.touched(listed, deletions);
      all.stations().stream().filter(one -> !touched.contains(one.key())).forEach(add);
      cache
          .computeIfAbsent(
              new Left(id, run, listed, deletions),
              any -> all.left(chunk.get(), run, listed, deletions, touched))
          .stations()
          .forEach(add);
    }
  }
}
