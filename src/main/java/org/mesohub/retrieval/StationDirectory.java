package org.mesohub.retrieval;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.StationDescription;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.ChunkStations;
import org.mesohub.query.Selection;
import org.mesohub.query.StationSummary;
import org.mesohub.query.StoredStations;
import org.mesohub.store.StoreException;

/** The stations that have rows, and those that station lists describe, with rows or without. */
public final class StationDirectory {
  /** Stands for the rows of a station that has none. */
  private static final StationSummary NOT_SEEN =
      new StationSummary(new StationKey("", ""), 0, 0, 0, "", "", "", List.of(), List.of());

  /** What no list describes. */
  private static final StationDescription NOT_DESCRIBED =
      new StationDescription(new StationKey("", ""), "", "", "", "", "", "", "", "", "", "");

  /** Station summaries kept; about 200 bytes each. */
  private static final long SUMMARIES_MAX = 100_000;

  /** Summaries unused for this long are dropped: stations are asked for now and then. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(10);

  private final StationRegister register;
  private final StoredStations stored;

  /** The list of all stations of a state, for as long as nothing that it depends on changes. */
  private final Cache<Origin, List<StationInfo>> lists =
      Caffeine.newBuilder().maximumSize(1).expireAfterAccess(IDLE_MAX).build();

  /** What a list is made of, compared by identity: a new state shares what did not change. */
  private record Origin(Object days, Object tombstones, Object pages) {
    static Origin of(CatalogueState state) {
      return new Origin(state.days(), state.tombstones(), state.stationPages());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Origin origin
          && days == origin.days
          && tombstones == origin.tombstones
          && pages == origin.pages;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(days);
    }
  }

  public StationDirectory(ChunkSource chunks, StationRegister register) {
    this.register = register;
    Cache<Object, ChunkStations> summaries =
        Caffeine.newBuilder()
            .maximumWeight(SUMMARIES_MAX)
            .weigher((Object name, ChunkStations one) -> 1 + one.stations().size())
            .expireAfterAccess(IDLE_MAX)
            .scheduler(Scheduler.systemScheduler())
            .build();
    this.stored = new StoredStations(chunks, summaries.asMap());
  }

  /**
   * Stations selected, ascending; blocks. Of a selection the stations, networks and bounding box
   * count. For all of them the same list until something changes.
   */
  public List<StationInfo> list(CatalogueState state, Selection selection) {
    return selection.equals(Selection.ALL)
        ? lists.get(Origin.of(state), origin -> read(state, selection))
        : read(state, selection);
  }

  /** The same as {@link #list}, from the chunks that are not lost. */
  public ReadableStations readable(CatalogueState state, Selection selection) {
    var gaps = new TreeMap<Day, String>();

    List<StationInfo> stations =
        read(
            state,
            selection,
            stored.of(
                state,
                selection,
                (failure, days) -> {
                  rethrowUnlessDamage(failure);
                  days.forEach(day -> gaps.putIfAbsent(day, String.valueOf(failure.getMessage())));
                }));
    return new ReadableStations(stations, gaps);
  }

  private static void rethrowUnlessDamage(RuntimeException failure) {
    if (!StoreException.isDamage(failure)) {
      throw failure;
    }
  }

  private List<StationInfo> read(CatalogueState state, Selection selection) {
    return read(state, selection, stored.of(state, selection));
  }

  private List<StationInfo> read(
      CatalogueState state, Selection selection, Map<StationKey, StationSummary> seen) {
    Map<StationKey, StationInfo> infos = new TreeMap<>();
    Map<StationKey, StationDescription> described = register.of(state);
    seen.forEach((key, rows) -> infos.put(key, info(rows, described.get(key))));
    described.forEach(
        (key, station) -> {
          if (selection.covers(key)) {
            infos.computeIfAbsent(key, absent -> info(NOT_SEEN, station));
          }
        });
    return infos.values().stream().filter(info -> inside(selection.bbox(), info)).toList();
  }

  private static boolean inside(@Nullable BoundingBox bbox, StationInfo info) {
    if (bbox == null) {
      return true;
    }
    return !info.latitude().isEmpty()
        && !info.longitude().isEmpty()
        && bbox.contains(Double.parseDouble(info.longitude()), Double.parseDouble(info.latitude()));
  }

  /** Rows tell where their station is; a description only where they do not. */
  private static StationInfo info(StationSummary rows, @Nullable StationDescription described) {
    StationDescription list = described == null ? NOT_DESCRIBED : described;
    boolean placed = !rows.latitude().isEmpty() && !rows.longitude().isEmpty();
    return new StationInfo(
        described == null ? rows.key() : described.key(),
        placed ? rows.latitude() : list.latitude(),
        placed ? rows.longitude() : list.longitude(),
        rows.elevation().isEmpty() ? list.elevation() : rows.elevation(),
        rows.firstMicros(),
        rows.lastMicros(),
        rows.rows(),
        list.name(),
        list.state(),
        list.country(),
        list.networkName(),
        list.status(),
        list.timeZone(),
        list.source(),
        withPlainNames(rows.variables()),
        rows.places(),
        new ListedPlace(list.latitude(), list.longitude(), list.elevation()));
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
