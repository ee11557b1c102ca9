package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.directory.ListedChunks;
import org.mesohub.storage.scan.directory.ListedChunks.Entry;
import org.mesohub.storage.scan.directory.SavedStations;
import org.mesohub.storage.scan.directory.SegmentPlan;
import org.mesohub.storage.scan.directory.SegmentPlan.Unit;
import org.mesohub.storage.scan.directory.StationSegment;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.StationMatcher;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.support.heap.HeapPlan;

/**
 * The stations that have rows. Their summaries are kept for a bounded number of {@link
 * StationSegment}s. A change decodes only new chunks, and sums the segments that it touches again
 * from the {@link SavedStations} of their chunks. Thread-safe; may block on storage.
 */
public final class StoredStations {
  /** Chunks that are requested ahead of the one being read. */
  private static final int PREFETCHED = 4;

  /** The stations that a scan passes in the time of one lookup. */
  private static final int LOOKUP_COST = 4;

  /** A chunk with more stations has too few rows of each for its summary to be saved. */
  private static final int CROWDED = 4_096;

  /** Most rows that {@link #ifSummed} decodes, unless an eighth of all is more. */
  private static final int UNSUMMED_ROWS_MAX = 2 * ChunkLimits.ROWS_MAX;

  /** The heap of a station with rows in the summaries, the directory and the lists made of it. */
  public static final int STATION_BYTES = 1_536;

  private static final long LISTED_MAX = HeapPlan.STATIONS.bytes() / STATION_BYTES;

  private static final KeyScope ALL = KeyScope.of(TimeRange.ALL);
  private static final BiConsumer<RuntimeException, Set<Day>> RETHROW =
      (failure, days) -> {
        throw failure;
      };

  /** The stations of a listing of chunks, which is compared by identity. */
  private record Total(
      List<Entry> entries, SortedMap<StationKey, StationSummary> stations, List<String> networks) {
    Total(List<Entry> entries, SortedMap<StationKey, StationSummary> stations) {
      this(
          entries,
          stations,
          stations.keySet().stream().map(StationKey::network).distinct().toList());
    }

    /** At least the stations with one of some ids; all for none. */
    Stream<StationSummary> candidates(Set<String> ids) {
      return ids.isEmpty() || (long) LOOKUP_COST * ids.size() * networks.size() > stations.size()
          ? stations.values().stream()
          : networks.stream()
              .flatMap(network -> ids.stream().map(id -> new StationKey(network, id)))
              .flatMap(key -> Stream.ofNullable(stations.get(key)));
    }
  }

  /** The sum of the first segments. */
  private record Prefix(List<StationSegment> segments, Map<StationKey, StationSummary> stations) {
    static final Prefix NONE = new Prefix(List.of(), Map.of());
  }

  private final ChunkSource chunks;
  private final BiFunction<CatalogueState, Query, Answer> rows;
  private final ConcurrentMap<Object, ChunkStations> kept;
  private final ListedChunks listing;
  private final SavedStations saved;
  private final Executor workers;
  private final long stationsMax;
  private volatile List<StationSegment> segments = List.of();
  private volatile @Nullable Total total;

  /** The stations that an unfinished preparation has met. */
  private final Set<StationKey> prepared = ConcurrentHashMap.newKeySet();

  /** Guarded by this. */
  private Prefix settled = Prefix.NONE;

  /**
   * @param rows opens a query of the same chunks
   * @param kept chunks outside the segments that were read for some of the stations; may forget
   *     them at any time
   * @param workers read segments in parallel
   * @param stationsMax more stations are not {@linkplain #prepare prepared}, and their total is not
   *     kept
   */
  public StoredStations(
      ChunkSource chunks,
      BiFunction<CatalogueState, Query, Answer> rows,
      ConcurrentMap<Object, ChunkStations> kept,
      Executor workers,
      SummaryStore store,
      long stationsMax) {
    this.chunks = chunks;
    this.rows = rows;
    this.kept = kept;
    this.listing = new ListedChunks(chunks);
    this.saved = new SavedStations(store);
    this.workers = workers;
    this.stationsMax = stationsMax;
  }

  /** Those that a selection covers, ascending. */
  public SortedMap<StationKey, StationSummary> of(CatalogueState state, Selection selection) {
    return of(state, selection, RETHROW);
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
    List<Entry> entries = listing.of(state, scope, unreadable);
    Set<StationKey> seen = ConcurrentHashMap.newKeySet();
    Consumer<List<StationSummary>> count =
        read -> {
          read.forEach(one -> seen.add(one.key()));
          requireListable(seen.size());
        };
    return selection.stations().isEmpty() && selection.networks().isEmpty()
        ? all(entries, new Refresh(unreadable, count, () -> false))
        : select(state, entries, scope, unreadable);
  }

  private static void requireListable(int stations) {
    if (stations > LISTED_MAX) {
      throw tooMany();
    }
  }

  /** The failure of a list of stations that the heap plan has no room for. */
  public static InvalidQueryException tooMany() {
    return InvalidQueryException.tooLarge(
        ReadCode.LIST_TOO_LARGE.of(
            HeapPlan.STATIONS.exceededBy(
                "listing the stations of this request", "name smaller networks")));
  }

  /** One summary for all ids of each selected station, by its current id, as of a commit. */
  public Map<StationKey, StationSummary> byCurrentId(
      CatalogueState state,
      long commit,
      Selection selection,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    Renames renames = state.edits().ledgerAsOf(commit).renames();
    Selection ids = selection.withAllIds(renames);
    KeyScope scope = KeyScope.of(ids);
    Map<StationKey, StationSummary> byId =
        commit >= state.commit()
            ? of(state, ids, unreadable)
            : select(
                state,
                asOf(state, listing.of(state, scope, unreadable), commit),
                scope,
                unreadable);
    if (renames.isEmpty()) {
      return byId;
    }
    var merged = new HashMap<>(byId);
    merged.keySet().removeAll(renames.renamed());
    for (StationKey current : selection.renamed(renames)) {
      var parts = new ArrayList<StationSummary>();
      for (StoredId id : renames.storedIds(current)) {
        StationSummary part =
            id.period().equals(TimeRange.ALL)
                ? byId.get(id.id())
                : of(state, commit, id, unreadable);
        if (part != null) {
          parts.add(part);
          merged.merge(current, part, (later, former) -> former.plus(later));
        }
      }
      try {
        merged.computeIfPresent(
            current, (id, sum) -> new OverlapPlaces(rows, state, commit).resolve(id, sum, parts));
      } catch (RuntimeException e) {
        unreadable.accept(e, Set.of(Day.of(parts.get(0).firstMicros())));
      }
    }
    return merged;
  }

  /** The same list if no later commit has changed its rows, so that its total is found. */
  private static List<Entry> asOf(CatalogueState state, List<Entry> entries, long commit) {
    if (commit >= state.commit()) {
      return entries;
    }
    List<Entry> past = entries.stream().map(entry -> entry.asOf(state, commit)).toList();
    return past.equals(entries) ? entries : past;
  }

  /** The summaries of each chunk of some runs, with deleted rows; null if they have many rows. */
  public @Nullable List<StationSummary> ifSmall(Collection<RunRef> runs) {
    var found = new ArrayList<StationSummary>();
    long rows = 0;
    for (RunRef run : runs) {
      for (ListedChunks.Extent extent : listing.extents(run)) {
        rows += extent.rows();
        if (rows > UNSUMMED_ROWS_MAX || found.size() > LISTED_MAX) {
          return null;
        }
        found.addAll(
            kept.computeIfAbsent(extent.id(), any -> ChunkStations.of(open(run, extent.id())))
                .stations());
      }
    }
    return found;
  }

  private Chunk open(RunRef run, ChunkId id) {
    return run.body() instanceof RunRef.Body.Inline inline
        ? Chunk.open(inline.chunk())
        : chunks.chunk(id);
  }

  /**
   * The rows under an id in one of its periods; null for none. Reads only chunks that span its
   * bounds.
   */
  private @Nullable StationSummary of(
      CatalogueState state,
      long commit,
      StoredId stored,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    var named = List.of(new StationSelector(stored.id().network(), stored.id().station()));
    KeyScope scope = KeyScope.of(Selection.ALL.withStations(named));
    var parts = new ArrayList<StationSummary>();
    for (Unit unit :
        SegmentPlan.units(asOf(state, listing.of(state, scope, unreadable), commit), segments)) {
      StationSegment segment = unit.segment();
      if (segment != null
          && addUnlessCut(
              stored,
              add -> segment.forEach(Set.of(stored.id().station()), stored.id()::equals, add),
              parts)) {
        continue;
      }
      for (Entry entry : unit.entries()) {
        try {
          if (mayMatch(state, entry, scope)
              && !addUnlessCut(stored, add -> read(entry, kept, add), parts)) {
            addUnlessCut(
                stored, add -> read(entry.within(named, stored.period()), kept, add), parts);
          }
        } catch (RuntimeException e) {
          unreadable.accept(e, entry.days().toSet());
        }
      }
    }
    return parts.stream().reduce(StationSummary::plus).orElse(null);
  }

  /** Adds an id's summary if it lies within its period; false if it lies only partly so. */
  private static boolean addUnlessCut(
      StoredId stored, Consumer<Consumer<StationSummary>> summaries, List<StationSummary> out) {
    TimeRange period = stored.period();
    var found = new ArrayList<StationSummary>(1);
    summaries.accept(one -> {
      if (one.key().equals(stored.id())
          && period.overlapsClosed(one.firstMicros(), one.lastMicros())) {
        found.add(one);
      }
    });
    boolean whole =
        found.stream()
            .allMatch(
                one -> period.contains(one.firstMicros()) && period.contains(one.lastMicros()));
    if (whole) {
      out.addAll(found);
    }
    return whole;
  }

  /**
   * As {@link #of}, at a commit; null unless all stations were summed, and few chunks have changed
   * since.
   */
  @Internal
  public @Nullable Collection<StationSummary> ifSummed(
      CatalogueState state, long commit, Selection selection) {
    if (total == null) {
      return null;
    }
    KeyScope scope = KeyScope.of(selection);
    try {
      List<Entry> entries = asOf(state, listing.of(state, scope, RETHROW), commit);
      // Without the summaries, the search for a station that has no such row reads every chunk.
      long rowsMax = Math.max(UNSUMMED_ROWS_MAX, state.rows() / 8);
      return totalOf(entries) == null && unsummedRows(entries) > rowsMax
          ? null
          : select(state, entries, scope, RETHROW).values();
    } catch (RuntimeException unreadable) {
      return null; // the caller may not need that chunk, and reports the failure if it does
    }
  }

  private long unsummedRows(List<Entry> entries) {
    return SegmentPlan.units(entries, segments).stream()
        .filter(unit -> unit.segment() == null)
        .map(unit -> unit.entries().get(0))
        .filter(entry -> !saved.has(entry) || entry.run().commit() > entry.commit())
        .mapToLong(Entry::rows)
        .sum();
  }

  /**
   * Sums the stations of a state ahead of the requests for them.
   *
   * @param stop ends the work with a {@link CancellationException}; what was summed is kept
   * @return false if there are too many stations
   */
  public boolean prepare(CatalogueState state, BooleanSupplier stop) {
    boolean fits;
    try {
      var refresh = new Refresh(RETHROW, this::countPrepared, stop);
      fits = all(listing.of(state, ALL, RETHROW), refresh).size() <= stationsMax;
    } catch (TooManyStations | InvalidQueryException e) {
      fits = false;
    }
    prepared.clear();
    return fits;
  }

  private void countPrepared(List<StationSummary> stations) {
    stations.forEach(one -> prepared.add(one.key()));
    if (prepared.size() > stationsMax) {
      throw new TooManyStations();
    }
  }

  /**
   * Stores the segments that are valid in a state, and removes the summaries of all other rows.
   *
   * @param unreadable takes the failure to read a manifest; may rethrow it
   */
  public void save(CatalogueState state, Consumer<RuntimeException> unreadable) {
    if (!segments.isEmpty() || !saved.isEmpty()) {
      List<Entry> entries = listing.of(state, ALL, (failure, days) -> unreadable.accept(failure));
      saved.update(SegmentPlan.units(entries, segments));
    }
  }

  private @Nullable SortedMap<StationKey, StationSummary> totalOf(List<Entry> entries) {
    Total known = total;
    return known != null && known.entries == entries ? known.stations : null;
  }

  /** Uses the valid segments, and reads only those other chunks that a scope may match. */
  private SortedMap<StationKey, StationSummary> select(
      CatalogueState state,
      List<Entry> entries,
      KeyScope scope,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    var stations = new HashMap<StationKey, StationSummary>();
    Consumer<StationSummary> add =
        station -> {
          if (scope.has(station.key())) {
            stations.merge(station.key(), station, StationSummary::plus);
            requireListable(stations.size());
          }
        };
    Set<String> ids =
        scope.stations() instanceof StationMatcher.Selected named ? named.ids() : Set.of();
    Total all = total;
    if (all != null && all.entries == entries) {
      all.candidates(ids).forEach(add);
      return new TreeMap<>(stations);
    }
    for (Unit unit : SegmentPlan.units(entries, segments)) {
      if (unit.segment() != null) {
        unit.segment().forEach(ids, scope::has, add);
        continue;
      }
      Entry entry = unit.entries().get(0);
      try {
        if (mayMatch(state, entry, scope)) {
          readNamed(entry, ids, add);
        }
      } catch (RuntimeException e) {
        unreadable.accept(e, entry.days().toSet());
      }
    }
    return new TreeMap<>(stations);
  }

  private boolean mayMatch(CatalogueState state, Entry entry, KeyScope scope) {
    if (entry.days().toSet().stream()
        .noneMatch(day ->
            scope.mayMatchNetworks(Objects.requireNonNull(state.days().get(day)).networks()))) {
      return false;
    }
    return !(entry.run().body() instanceof RunRef.Body.Stored stored)
        || chunks.manifest(stored.manifest()).runs().stream()
            .flatMap(List::stream)
            .anyMatch(
                chunk -> chunk.id().equals(entry.id()) && scope.mayMatch(chunk, TimeRange.ALL));
  }

  private static final class TooManyStations extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** What the parallel reads of one refresh share. */
  private static final class Refresh {
    private final BiConsumer<RuntimeException, Set<Day>> unreadable;
    private final Consumer<List<StationSummary>> onRead;
    private final BooleanSupplier stop;
    private volatile @Nullable RuntimeException fatal;
    private volatile boolean hasGaps;
    private volatile boolean hasRead;

    Refresh(
        BiConsumer<RuntimeException, Set<Day>> unreadable,
        Consumer<List<StationSummary>> onRead,
        BooleanSupplier stop) {
      this.unreadable = unreadable;
      this.onRead = onRead;
      this.stop = stop;
    }

    /** Called before each chunk. The first is always read, so that every refresh advances. */
    boolean hasEnded() {
      if (fatal == null && hasRead && stop.getAsBoolean()) {
        fatal = new CancellationException("the stations are no longer being prepared");
      }
      hasRead = true;
      return fatal != null;
    }

    /** Reports one failure at a time, until one is rethrown. */
    synchronized void report(RuntimeException failure, Set<Day> days) {
      hasGaps = true;
      try {
        if (fatal == null) {
          unreadable.accept(failure, days);
        }
      } catch (RuntimeException e) {
        fatal = e;
      }
    }
  }

  private SortedMap<StationKey, StationSummary> all(List<Entry> entries, Refresh refresh) {
    SortedMap<StationKey, StationSummary> known = totalOf(entries);
    return known != null ? known : refreshed(entries, refresh);
  }

  private synchronized SortedMap<StationKey, StationSummary> refreshed(
      List<Entry> entries, Refresh refresh) {
    SortedMap<StationKey, StationSummary> stations = totalOf(entries);
    if (stations != null) {
      return stations;
    }
    refreshSegments(entries, refresh);
    stations = Collections.unmodifiableSortedMap(new TreeMap<>(sumSegments(entries)));
    total = refresh.hasGaps || stations.size() > stationsMax ? null : new Total(entries, stations);
    return stations;
  }

  /** Segments for all readable entries. They replace the old ones, even if a read fails. */
  private void refreshSegments(List<Entry> entries, Refresh refresh) {
    List<StationSegment> known =
        segments.isEmpty() ? saved.segments(entries, refresh.onRead) : segments;
    var tasks = new ArrayList<CompletableFuture<List<StationSegment>>>();
    for (List<Unit> group : SegmentPlan.groups(SegmentPlan.units(entries, known))) {
      StationSegment same = group.size() == 1 ? group.get(0).segment() : null;
      tasks.add(
          same != null
              ? CompletableFuture.completedFuture(List.of(same))
              : CompletableFuture.supplyAsync(() -> sum(group, refresh), workers));
    }
    List<StationSegment> sums = tasks.stream().flatMap(task -> task.join().stream()).toList();
    RuntimeException fatal = refresh.fatal;
    if (!(fatal instanceof TooManyStations || fatal instanceof InvalidQueryException)) {
      segments = sums;
    }
    if (fatal != null) {
      throw fatal;
    }
  }

  /** Keeps the sum of the segments before the last two days, which a live feed leaves alone. */
  private Map<StationKey, StationSummary> sumSegments(List<Entry> entries) {
    List<StationSegment> all = segments;
    int newest = entries.isEmpty() ? 0 : entries.getLast().rank();
    long recent = entries.stream().filter(one -> one.rank() >= newest - 1).count();
    int count = all.size();
    while (count > 0 && recent > 0) {
      recent -= all.get(--count).names().size();
    }
    List<StationSegment> first = all.subList(0, count);
    Prefix prefix =
        settled.segments.equals(first)
            ? settled
            : new Prefix(List.copyOf(first), plus(Map.of(), first));
    settled = prefix.stations.size() <= stationsMax ? prefix : Prefix.NONE;
    return plus(prefix.stations, all.subList(count, all.size()));
  }

  private static Map<StationKey, StationSummary> plus(
      Map<StationKey, StationSummary> before, List<StationSegment> more) {
    var stations = new HashMap<>(before);
    for (StationSegment segment : more) {
      segment.forEach(key -> true, one -> stations.merge(one.key(), one, StationSummary::plus));
      requireListable(stations.size());
    }
    return stations;
  }

  /** One segment, or those between the chunks that were not read. */
  private List<StationSegment> sum(List<Unit> group, Refresh refresh) {
    var sums = new ArrayList<StationSegment>();
    for (int i = 0; i < group.size(); i++) {
      var stations = new HashMap<StationKey, StationSummary>();
      var names = new ArrayList<ChunkId>();
      Consumer<StationSummary> add = one -> stations.merge(one.key(), one, StationSummary::plus);
      for (; i < group.size() && addFirst(group.subList(i, group.size()), add, refresh); i++) {
        group.get(i).entries().forEach(entry -> names.add(entry.name()));
      }
      if (!names.isEmpty()) {
        sums.add(new StationSegment(List.copyOf(names), stations.values()));
      }
    }
    return sums;
  }

  /** Adds all stations of the first unit and returns true, or adds none. */
  private boolean addFirst(List<Unit> units, Consumer<StationSummary> add, Refresh refresh) {
    StationSegment segment = units.get(0).segment();
    if (segment != null) {
      segment.forEach(key -> true, add);
      return true;
    }
    if (refresh.hasEnded()) {
      return false;
    }
    chunks.prefetch(
        units.stream()
            .skip(1)
            .limit(PREFETCHED)
            .filter(unit -> unit.segment() == null)
            .map(unit -> unit.entries().get(0))
            .filter(next -> next.run().body() instanceof RunRef.Body.Stored && !saved.has(next))
            .map(Entry::id)
            .toList());
    Entry entry = units.get(0).entries().get(0);
    var stations = new ArrayList<StationSummary>();
    try {
      read(entry, new HashMap<>(), stations::add);
      refresh.onRead.accept(stations);
    } catch (RuntimeException e) {
      refresh.report(e, entry.days().toSet());
      return false;
    }
    stations.forEach(add);
    return true;
  }

  /**
   * At least the stations with some ids; all for none. The chunks of a large network's feed have a
   * row or two of each station. Their summaries are too many to keep, and too slow to make again.
   */
  private void readNamed(Entry entry, Set<String> ids, Consumer<StationSummary> add) {
    Chunk chunk =
        ids.isEmpty() || kept.containsKey(entry.id()) || saved.has(entry)
            ? null
            : open(entry.run(), entry.id());
    if (chunk != null && chunk.stations().size() > Math.max(CROWDED, LOOKUP_COST * ids.size())) {
      addCounting(entry, ChunkStations.of(chunk, ids), Supplier::get, add);
    } else {
      read(entry, kept, add);
    }
  }

  private void read(Entry entry, Map<Object, ChunkStations> cache, Consumer<StationSummary> add) {
    Supplier<ChunkStations> decode = () -> ChunkStations.of(open(entry.run(), entry.id()));
    addCounting(
        entry,
        cache.computeIfAbsent(entry.id(), any -> saved.chunk(entry, entry.id(), decode)),
        left -> cache.computeIfAbsent(entry.name(), any -> saved.chunk(entry, entry.name(), left)),
        add);
  }

  /**
   * Adds some stations of a chunk by the rows that count.
   *
   * @param remembered gets what is left of the stations that have lost rows, if it must be decoded
   */
  private void addCounting(
      Entry entry,
      ChunkStations all,
      Function<Supplier<ChunkStations>, ChunkStations> remembered,
      Consumer<StationSummary> add) {
    RunRef run = entry.run();
    BitSet listed = all.daysIn(entry.days());
    List<Tombstone> deletions = all.deletions(entry.deletions(), run);
    boolean isCut = !listed.equals(all.days()) || run.commit() > entry.commit();
    if (deletions.isEmpty() && !isCut) {
      all.stations().forEach(add);
    } else if (!listed.isEmpty() && Math.min(all.oldestCommit(), run.commit()) <= entry.commit()) {
      Set<StationKey> touched = all.touched(isCut, deletions);
      all.stations().stream().filter(one -> !touched.contains(one.key())).forEach(add);
      touched.removeAll(all.deleted(deletions, run));
      if (!touched.isEmpty()) {
        remembered
            .apply(() -> all.left(open(run, entry.id()), entry, listed, deletions, touched))
            .stations()
            .forEach(add);
      }
    }
  }
}
