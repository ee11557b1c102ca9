package org.mesohub.query.local;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.ChunkStations;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.storage.scan.SummaryStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** The stations that have rows, and those that station lists describe, with rows or without. */
public final class StationDirectory {
  /** Stands for the rows of a station that has none. */
  private static final StationSummary NOT_SEEN =
      new StationSummary(new StationKey("", ""), 0, 0, 0, "", "", "", List.of(), List.of());

  /** Station summaries kept; about 200 bytes each. */
  private static final long SUMMARIES_MAX = 100_000;

  /** Summaries unused for this long are dropped: stations are asked for now and then. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(10);

  /** Most that are prepared: each takes up to 2 KiB. */
  static final long STATIONS_MAX = HeapPlan.PREPARED.bytes() / 2_048;

  /** The heap of a station without rows, here and in the lists of the HTTP interfaces. */
  private static final int DESCRIBED_BYTES = 768;

  /** The same for each further period of its history. */
  private static final int PERIOD_BYTES = 512;

  private static final int DETAIL_BYTES = 16;

  /** The dataset and the collection of a network, and their entries in documents. */
  private static final int NETWORK_BYTES = 16 << 10;

  private static final int SELECTIONS_MAX = 64;

  /** Most stations that {@link #recent} lists again instead of taking the last list. */
  private static final int RELISTED_MAX = 2_000;

  private final StationRegister register;
  private final StoredStations stored;

  /** The list of all stations of a state, for as long as nothing that it depends on changes. */
  private final Cache<Origin, List<StationInfo>> lists =
      Caffeine.newBuilder().maximumSize(1).weakValues().executor(Runnable::run).build();

  private volatile Supplier<StationSettings> settings = () -> StationSettings.NONE;
  private volatile @Nullable Listing last;
  private volatile long listBytes;
  private final AtomicBoolean relisting = new AtomicBoolean();

  /** Those of the state that was listed last. Finding them takes a pass over all days. */
  private volatile @Nullable Spelled spelled;

  private record Spelled(long commit, long runsEpoch, NetworkSpellings networks) {}

  /**
   * Lists of networks or boxes, which concurrent requests share while one of them holds the list.
   */
  private final Cache<Map.Entry<Origin, Selection>, List<StationInfo>> selected =
      Caffeine.newBuilder()
          .maximumSize(SELECTIONS_MAX)
          .weakValues()
          .executor(Runnable::run)
          .build();

  /** Selections with too many stations. They are refused at once while the store only grows. */
  private final Cache<Selection, Extent> refused =
      Caffeine.newBuilder().maximumSize(SELECTIONS_MAX).expireAfterWrite(IDLE_MAX).build();

  private record Extent(long rows, Object tombstones, long editCommit) {
    static Extent of(CatalogueState state) {
      return new Extent(state.rows(), state.tombstones(), state.edits().commit());
    }

    boolean isWithin(Extent later) {
      return rows <= later.rows && tombstones == later.tombstones && editCommit == later.editCommit;
    }
  }

  private record Listing(
      Origin origin, long commit, Map<Day, DayEntry> days, List<StationInfo> stations) {
    /** Whether a state differs from the listed one at most in how its rows are stored. */
    boolean hasRowsOf(CatalogueState state, Origin other) {
      return origin.equals(other)
          || (commit == state.commit()
              && origin.equals(
                  new Origin(
                      origin.days, other.tombstones, other.pages, other.edits, other.settings))
              && days.size() == state.days().size()
              && days.entrySet().stream()
                  .allMatch(day -> isSame(day.getValue(), state.days().get(day.getKey()))));
    }

    /** Whether a state has all listed stations: since the list, rows were at most added. */
    boolean isPartOf(CatalogueState state, Origin other) {
      // Retention removes the earliest days first.
      return commit <= state.commit()
          && origin.equals(
              new Origin(origin.days, other.tombstones, other.pages, other.edits, other.settings))
          && days.keySet().stream().limit(1).allMatch(state.days()::containsKey);
    }

    private static boolean isSame(DayEntry day, @Nullable DayEntry other) {
      return other != null && day.version() == other.version() && day.rows() == other.rows();
    }
  }

  /** What a list is made of, compared by identity: a new state shares what did not change. */
  record Origin(Object days, Object tombstones, Object pages, Object edits, Object settings) {

    @Override
    public boolean equals(Object other) {
      return other instanceof Origin origin
          && days == origin.days
          && tombstones == origin.tombstones
          && pages == origin.pages
          && edits == origin.edits
          && settings == origin.settings;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(days);
    }
  }

  public StationDirectory(ChunkSource chunks, StationRegister register, SummaryStore saved) {
    this.register = register;
    Cache<Object, ChunkStations> summaries =
        Caffeine.newBuilder()
            .maximumWeight(SUMMARIES_MAX)
            .weigher((Object name, ChunkStations one) -> 1 + one.stations().size())
            .expireAfterAccess(IDLE_MAX)
            .scheduler(Scheduler.systemScheduler())
            .build();
    this.stored =
        new StoredStations(
            chunks,
            new QueryEngine(chunks)::open,
            summaries.asMap(),
            IdleThreads.pool(Runtime.getRuntime().availableProcessors(), "mesohub-stations"),
            saved,
            STATIONS_MAX);
  }

  /** Sets the source of the zones and held columns that stations are listed with. */
  public void follow(Supplier<StationSettings> source) {
    settings = source;
  }

  /** See {@link StationSettings#version}. */
  public long settingsVersion() {
    return settings.get().version();
  }

  /** Equal for equal zones of the settings, also after a restart. */
  String zonesHash() {
    StationSettings now = settings.get();
    // As texts, whose hashes are the same in every process.
    int held =
        now.held().entrySet().stream()
            .mapToInt(one ->
                (one.getKey()
                        + " "
                        + one.getValue().stream().map(Column::toString).sorted().toList())
                    .hashCode())
            .sum();
    return " " + Objects.hash(now.siteZone(), now.fileZones(), now.ofOwners(), held);
  }

  Map<StationKey, Set<Column>> held() {
    return settings.get().held();
  }

  Origin origin(CatalogueState state) {
    return new Origin(
        state.days(),
        state.tombstones(),
        state.stationPages(),
        state.edits().batches(),
        settings.get());
  }

  /** The stations that have rows, under their stored ids. */
  public StoredStations stored() {
    return stored;
  }

  /** An estimate of the heap of the station records and of the list of all stations. */
  public long heapBytes() {
    return register.heapBytes() + listBytes;
  }

  /** The networks with a station whose network name is among {@code names}; blocks. */
  public Set<String> networksListedAs(CatalogueState state, Set<String> names) {
    DescribedStations described = register.described(state);
    return described.keys().stream()
        .filter(key ->
            described.history(key).periods().stream()
                .map(Period::networkName)
                .anyMatch(names::contains))
        .map(StationKey::network)
        .collect(Collectors.toSet());
  }

  /** The networks that have rows or records; blocks. */
  public Set<String> networks(CatalogueState state) {
    var networks = new TreeSet<String>();
    state.days().values().forEach(day -> networks.addAll(day.networks()));
    register.described(state).keys().forEach(key -> networks.add(key.network()));
    return networks;
  }

  /** Brings the saved summaries up to a state; blocks. */
  void save(CatalogueState state) {
    stored.save(state, StationDirectory::rethrowUnlessDamage);
  }

  /**
   * Stations selected, ascending; blocks. Of a selection the stations, networks and bounding box
   * count. For all of them the same list until something changes.
   */
  public List<StationInfo> list(CatalogueState state, Selection requested) {
    Selection selection = requested.withRange(TimeRange.ALL); // all ranges share the cached lists
    if (!selection.stations().isEmpty()) {
      return read(state, state.commit(), selection);
    }
    if (!selection.equals(Selection.ALL)) {
      Origin origin = origin(state);
      selected
          .asMap()
          .keySet()
          .removeIf(key -> !key.getKey().equals(origin)); // they hold old states
      return selected.get(Map.entry(origin, selection), same -> readMany(state, selection));
    }
    // Compacting an archive takes many steps, and changes only the numbers of row versions.
    Listing known = last;
    return known != null
            && state.rows() >= StationPreparation.ROWS_MIN
            && known.hasRowsOf(state, origin(state))
        ? known.stations
        : refresh(state);
  }

  /** The last list of all stations, however old; empty if there is none. Does not block. */
  public List<StationInfo> lastListed() {
    Listing known = last;
    return known == null ? List.of() : known.stations;
  }

  /** See {@code NodeApi.knownStations}. Does not block. */
  public List<StationInfo> known(CatalogueState state, Selection selection) {
    Listing known = last;
    return known != null && known.isPartOf(state, origin(state))
        ? SortedStations.find(known.stations, selection)
        : List.of();
  }

  /**
   * See {@code NodeApi.recentStations}; blocks. Under a live feed, each commit outdates the list of
   * a large store, and requests that waited for a new one would occupy all workers.
   */
  public List<StationInfo> recent(CatalogueState state, Selection selection) {
    if (state.rows() < StationPreparation.ROWS_MIN || !selection.stations().isEmpty()) {
      return list(state, selection);
    }
    Listing known = last;
    if (known != null
        && known.stations.size() > RELISTED_MAX
        && known.isPartOf(state, origin(state))) {
      Predicate<StationKey> isSelected = selection.covering();
      return known.stations.stream().filter(one -> isSelected.test(one.key())).toList();
    }
    if (!relisting.compareAndSet(false, true)) {
      throw ApiException.unavailable("the stations are being listed; try again");
    }
    try {
      return list(state, selection);
    } finally {
      relisting.set(false);
    }
  }

  /** As {@link #list}, by the rows and records of a commit. */
  public List<StationInfo> listAsOf(CatalogueState state, Selection selection, long commit) {
    if (QueryEngine.commit(state, commit) == state.commit()) {
      return list(state, selection);
    }
    // One at a time, since each may take the whole budget of stations.
    synchronized (selected) {
      return read(state, commit, selection);
    }
  }

  /** All stations, with the numbers of row versions of this very state; blocks. */
  List<StationInfo> refresh(CatalogueState state) {
    Origin origin = origin(state);
    List<StationInfo> stations = lists.get(origin, same -> readMany(state, Selection.ALL));
    last = new Listing(origin, state.commit(), state.days(), stations);
    return stations;
  }

  /** The same as {@link #list}, from the chunks that are not lost. */
  public ReadableStations readable(CatalogueState state, Selection selection) {
    var gaps = new TreeMap<Day, String>();

    List<StationInfo> stations =
        read(
            state,
            state.commit(),
            selection,
            (failure, days) -> {
              rethrowUnlessDamage(failure);
              days.forEach(day -> gaps.putIfAbsent(day, String.valueOf(failure.getMessage())));
            });
    return new ReadableStations(stations, gaps);
  }

  private static void rethrowUnlessDamage(RuntimeException failure) {
    if (!StoreException.isDamage(failure)) {
      throw failure;
    }
  }

  private List<StationInfo> readMany(CatalogueState state, Selection selection) {
    register.described(state); // fails with its own message
    if (selection.equals(Selection.ALL)
        || (heapBytes() <= HeapPlan.PREPARED.bytes() && refused.estimatedSize() == 0)) {
      return readUnlessRefused(state, selection);
    }
    synchronized (selected) { // one at a time, since each may take all the heap that stations have
      return readUnlessRefused(state, selection);
    }
  }

  private List<StationInfo> readUnlessRefused(CatalogueState state, Selection selection) {
    Extent known = refused.getIfPresent(selection);
    if (known != null && known.isWithin(Extent.of(state))) {
      throw StoredStations.tooMany();
    }
    try {
      return read(state, state.commit(), selection);
    } catch (InvalidQueryException e) {
      refused.put(selection, Extent.of(state));
      if (selection.equals(Selection.ALL)) {
        last = null;
        listBytes = 0;
      }
      throw e;
    }
  }

  /** An estimate of the heap that a listed station takes besides its records. */
  private static long heapBytes(StationInfo station) {
    long bytes = station.rows() > 0 ? StoredStations.STATION_BYTES : DESCRIBED_BYTES;
    List<Period> periods = station.history().periods();
    for (Period period : periods.subList(1, periods.size())) {
      bytes +=
          PERIOD_BYTES
              + (long) DETAIL_BYTES
                  * (period.identifiers().size()
                      + period.attributes().size()
                      + period.sensors().size());
    }
    return bytes;
  }

  /** The heap that the plan has left for the state of stations; small networks always have room. */
  public long spareBytes() {
    return Math.max(spareBytes(heapBytes()), HeapPlan.STATIONS.bytes() * 5 / 16);
  }

  private static long spareBytes(long usedBytes) {
    return Math.max(HeapPlan.STATIONS.bytes() - usedBytes, HeapPlan.STATIONS.bytes() / 32);
  }

  private List<StationInfo> read(CatalogueState state, long commit, Selection selection) {
    return read(
        state,
        commit,
        selection,
        (failure, days) -> {
          throw failure;
        });
  }

  private NetworkSpellings spellings(CatalogueState state) {
    Spelled known = spelled;
    if (known == null || known.commit != state.commit() || known.runsEpoch != state.runsEpoch()) {
      known = new Spelled(state.commit(), state.runsEpoch(), NetworkSpellings.ofRows(state));
      spelled = known;
    }
    return known.networks;
  }

  private List<StationInfo> read(
      CatalogueState state,
      long commit,
      Selection selection,
      BiConsumer<RuntimeException, Set<Day>> unreadable) {
    DescribedStations latest = register.described(state);
    DescribedStations described = commit < state.edits().commit() ? latest.asOf(commit) : latest;
    long now = StationRegister.now(state);
    StationSettings added = settings.get();
    NetworkSpellings rows = spellings(state);
    // Rows in any spelling decide whether a described station has rows.

    Selection inAnyCase =
        respelled(selection, name -> Stream.concat(Stream.of(name), rows.of(name).stream()));
    Map<StationKey, StationSummary> seen = stored.byCurrentId(state, commit, inAnyCase, unreadable);
    // A name without rows of its own stands for its other spellings.
    Selection meant =
        described.withAllIds(
            respelled(
                selection,
                name ->
                    rows.contains(name)
                        ? Stream.of(name)
                        : Stream.of(List.of(name), rows.of(name), described.networks().of(name))
                            .flatMap(List::stream)));
    Predicate<StationKey> isMeant = meant.covering();
    Map<StationKey, StationInfo> infos = new TreeMap<>();
    var names = new HashMap<List<String>, List<String>>();
    var bytes = new AtomicLong();
    var networks = new HashSet<String>();
    long bytesMax = spareBytes(register.heapBytes());
    BoundingBox box = selection.bbox();
    Consumer<StationInfo> add =
        info -> {
          if (box != null && !StationRegister.isInside(info, box)) {
            return;
          }
          long ofNetwork = networks.add(info.key().network()) ? NETWORK_BYTES : 0;
          if (bytes.addAndGet(heapBytes(info) + ofNetwork) > bytesMax) {
            throw StoredStations.tooMany();
          }
          infos.put(info.key(), info);
        };
    seen.forEach((key, summary) -> {
      if (isMeant.test(key)) {
        add.accept(info(key, summary, described, added, now, names));
      }
    });
    for (StationKey listed : described.keys()) {
      StationKey key = described.current(described.listedAs(described.current(listed), rows));
      if (isMeant.test(key)
          && !infos.containsKey(key)
          && !seen.containsKey(key)
          && described.matches(listed.network(), rows).stream()
              .noneMatch(network -> seen.containsKey(new StationKey(network, key.station())))) {
        add.accept(info(key, NOT_SEEN, described, added, now, names));
      }
    }
    if (selection.equals(Selection.ALL) && commit == state.commit()) {
      listBytes = bytes.get();
      HeapPool.PROCESS.makeRoom(0);
    }
    return List.copyOf(infos.values());
  }

  private static Selection respelled(
      Selection selection, Function<String, Stream<String>> spellings) {
    return new Selection(
        selection.range(),
        selection.stations().stream()
            .flatMap(one ->
                spellings.apply(one.network()).map(n -> new StationSelector(n, one.station())))
            .distinct()
            .toList(),
        selection.networks().stream().flatMap(spellings).collect(Collectors.toSet()),
        selection.bbox(),
        selection.where());
  }

  /**
   * Coordinates in rows take precedence unless a move replaces them; latitude and longitude only as
   * a pair.
   *
   * @param names memoizes {@link #withPlainNames}: many stations have the same variables
   */
  private static StationInfo info(
      StationKey key,
      StationSummary rows,
      DescribedStations described,
      StationSettings settings,
      long nowMicros,
      Map<List<String>, List<String>> names) {
    RecordHistory history = described.history(key);
    var list = new StationDescription(key, history.listedAt(nowMicros), described.source(key));
    boolean placed = !rows.latitude().isEmpty() && !rows.longitude().isEmpty();
    Description observed =
        Description.of(
            placed ? rows.latitude() : "", placed ? rows.longitude() : "", rows.elevation());
    return new StationInfo(
        key,
        new StationPositions(history, rows.places())
            .listedAt(nowMicros, observed.orElse(list.description()))
            .with(settings.zones(key)),
        rows.firstMicros(),
        rows.lastMicros(),
        rows.rows(),
        list.source(),
        names.computeIfAbsent(rows.variables(), StationDirectory::withPlainNames),
        rows.places(),
        new ListedPlace(list.latitude(), list.longitude(), list.elevation()),
        history,
        settings.held(key));
  }

  /** Adds the variables under whose plain names a query finds the others. */
  private static List<String> withPlainNames(List<String> variables) {
    return variables.stream().allMatch(id -> PlainNames.plainVariable(id).equals(id))
        ? variables
        : variables.stream()
            .flatMap(id -> Stream.of(id, PlainNames.plainVariable(id)))
            .distinct()
            .sorted()
            .toList();
  }
}
