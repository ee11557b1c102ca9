package org.mesohub.retrieval;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.DayEntry;
import org.mesohub.catalog.StationDescription;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.ChunkStations;
import org.mesohub.query.Selection;
import org.mesohub.query.StationSummary;
import org.mesohub.query.StoredStations;
import org.mesohub.query.SummaryStore;
import org.mesohub.station.Description;
import org.mesohub.station.History;
import org.mesohub.station.Renames;
import org.mesohub.store.StoreException;

/** The stations that have rows, and those that station lists describe, with rows or without. */
public final class StationDirectory {
  /** Stands for the rows of a station that has none. */
  private static final StationSummary NOT_SEEN =
      new StationSummary(new StationKey("", ""), 0, 0, 0, "", "", "", List.of(), List.of());

  /** Station summaries kept; about 200 bytes each. */
  private static final long SUMMARIES_MAX = 100_000;

  /** Summaries unused for this long are dropped: stations are asked for now and then. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(10);

  /** Most that are prepared: each takes up to 2 KiB, and an eighth of the heap may be used. */
  static final long STATIONS_MAX = Runtime.getRuntime().maxMemory() / 8 / 2_048;

  private final StationRegister register;
  private final StoredStations stored;

  /** The list of all stations of a state, for as long as nothing that it depends on changes. */
  private final Cache<Origin, List<StationInfo>> lists =
      Caffeine.newBuilder().maximumSize(1).executor(Runnable::run).build();

  private volatile @Nullable Listing last;

  private record Listing(
      Origin origin, long commit, Map<Day, DayEntry> days, List<StationInfo> stations) {
    /** Whether a state differs from the listed one at most in how its rows are stored. */
    boolean hasRowsOf(CatalogueState state) {
      Origin other = Origin.of(state);
      return origin.equals(other)
          || (commit == state.commit()
              && origin.equals(new Origin(origin.days, other.tombstones, other.pages, other.edits))
              && days.size() == state.days().size()
              && days.entrySet().stream()
                  .allMatch(day -> isSame(day.getValue(), state.days().get(day.getKey()))));
    }

    private static boolean isSame(DayEntry day, @Nullable DayEntry other) {
      return other != null && day.version() == other.version() && day.rows() == other.rows();
    }
  }

  /** What a list is made of, compared by identity: a new state shares what did not change. */
  record Origin(Object days, Object tombstones, Object pages, Object edits) {
    static Origin of(CatalogueState state) {
      return new Origin(state.days(), state.tombstones(), state.stationPages(), state.edits());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Origin origin
          && days == origin.days
          && tombstones == origin.tombstones
          && pages == origin.pages
          && edits == origin.edits;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(days);
    }
  }

  public StationDirectory(ChunkSource chunks, StationRegister register) {
    this(chunks, register, SummaryStore.NONE);
  }

  @Internal(shared = true)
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
            summaries.asMap(),
            IdleThreads.pool(Runtime.getRuntime().availableProcessors(), "mesohub-stations"),
            saved,
            STATIONS_MAX);
  }

  /** The stations that have rows, under their stored ids. */
  @Internal(shared = true)
  public StoredStations stored() {
    return stored;
  }

  /** Brings the saved summaries up to a state; blocks. */
  void save(CatalogueState state) {
    stored.save(state, StationDirectory::rethrowUnlessDamage);
  }

  /**
   * Stations selected, ascending; blocks. Of a selection the stations, networks and bounding box
   * count. For all of them the same list until something changes.
   */
  public List<StationInfo> list(CatalogueState state, Selection selection) {
    if (!selection.equals(Selection.ALL)) {
      return read(state, selection);
    }
    // Compacting an archive takes many steps, and changes only the numbers of row versions.
    Listing known = last;
    return known != null && state.rows() >= StationPreparation.ROWS_MIN && known.hasRowsOf(state)
        ? known.stations
        : refresh(state);
  }

  /** All stations, with the numbers of row versions of this very state; blocks. */
  List<StationInfo> refresh(CatalogueState state) {
    Origin origin = Origin.of(state);
    List<StationInfo> stations = lists.get(origin, same -> read(state, Selection.ALL));
    last = new Listing(origin, state.commit(), state.days(), stations);
    return stations;
  }

  /** The same as {@link #list}, from the chunks that are not lost. */
  public ReadableStations readable(CatalogueState state, Selection selection) {
    var gaps = new TreeMap<Day, String>();

    List<StationInfo> stations =
        read(
            state,
            selection,
            wanted ->
                stored.of(
                    state,
                    wanted,
                    (failure, days) -> {
                      rethrowUnlessDamage(failure);
                      days.forEach(
                          day -> gaps.putIfAbsent(day, String.valueOf(failure.getMessage())));
                    }));
    return new ReadableStations(stations, gaps);
  }

  private static void rethrowUnlessDamage(RuntimeException failure) {
    if (!StoreException.isDamage(failure)) {
      throw failure;
    }
  }

  private List<StationInfo> read(CatalogueState state, Selection selection) {
    return read(state, selection, wanted -> stored.of(state, wanted));
  }

  private List<StationInfo> read(
      CatalogueState state,
      Selection selection,
      Function<Selection, Map<StationKey, StationSummary>> withRows) {
    DescribedStations described = register.described(state);
    long now = StationRegister.now(state);
    NetworkSpellings rows = NetworkSpellings.ofRows(state);
    // Rows in any spelling decide whether a described station has rows.
    Renames renames = state.edits().ledger().renames();
    Selection spelled =
        respelled(selection, name -> Stream.concat(Stream.of(name), rows.of(name).stream()));
    Map<StationKey, StationSummary> seen =
        byCurrentId(withRows.apply(spelled.withAllIds(renames)), renames);
    // A name without rows of its own stands for its other spellings.
    Selection meant =
        respelled(
                selection,
                name ->
                    rows.contains(name)
                        ? Stream.of(name)
                        : Stream.of(List.of(name), rows.of(name), described.networks().of(name))
                            .flatMap(List::stream))
            .withAllIds(renames);
    Map<StationKey, StationInfo> infos = new TreeMap<>();
    var names = new HashMap<List<String>, List<String>>();
    seen.forEach(
        (key, summary) -> {
          if (meant.covers(key)) {
            infos.put(key, info(key, summary, described, now, names));
          }
        });
    for (StationKey listed : described.keys()) {
      StationKey key = renames.current(described.listedAs(renames.current(listed), rows));
      if (meant.covers(key)
          && described.matches(listed.network(), rows).stream()
              .noneMatch(network -> seen.containsKey(new StationKey(network, key.station())))) {
        infos.computeIfAbsent(key, absent -> info(key, NOT_SEEN, described, now, names));
      }
    }
    BoundingBox box = selection.bbox();
    return infos.values().stream()
        .filter(info -> box == null || StationRegister.isInside(info, box))
        .toList();
  }

  /** One summary for all ids of a station. */
  private static Map<StationKey, StationSummary> byCurrentId(
      Map<StationKey, StationSummary> stored, Renames renames) {
    if (renames.isEmpty()) {
      return stored;
    }
    var merged = new HashMap<>(stored);
    for (StationKey id : new TreeSet<>(renames.renamed())) {
      StationKey current = renames.current(id);
      StationSummary former = id.equals(current) ? null : merged.remove(id);
      if (former != null) {
        merged.merge(current, former, (later, earlier) -> earlier.plus(later));
      }
    }
    return merged;
  }

  private static Selection respelled(
      Selection selection, Function<String, Stream<String>> spellings) {
    return new Selection(
        selection.range(),
        selection.stations().stream()
            .flatMap(
                one ->
                    spellings.apply(one.network()).map(n -> new StationSelector(n, one.station())))
            .distinct()
            .toList(),
        selection.networks().stream().flatMap(spellings).collect(Collectors.toSet()),
        selection.bbox(),
        selection.where());
  }

  /**
   * Coordinates in rows take precedence; latitude and longitude only as a pair.
   *
   * @param names memoizes {@link #withPlainNames}: many stations have the same variables
   */
  private static StationInfo info(
      StationKey key,
      StationSummary rows,
      DescribedStations described,
      long nowMicros,
      Map<List<String>, List<String>> names) {
    History history = described.history(key);
    var list = new StationDescription(key, history.listedAt(nowMicros), described.source(key));
    boolean placed = !rows.latitude().isEmpty() && !rows.longitude().isEmpty();
    Description observed =
        Description.of(
            placed ? rows.latitude() : "", placed ? rows.longitude() : "", rows.elevation());
    return new StationInfo(
        key,
        observed.orElse(list.description()),
        rows.firstMicros(),
        rows.lastMicros(),
        rows.rows(),
        list.source(),
        names.computeIfAbsent(rows.variables(), StationDirectory::withPlainNames),
        rows.places(),
        new ListedPlace(list.latitude(), list.longitude(), list.elevation()),
        history);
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
