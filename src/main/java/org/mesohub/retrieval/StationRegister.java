package org.mesohub.retrieval;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.StationDescription;
import org.mesohub.catalog.StationPages;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.ListedStations;
import org.mesohub.segment.ChunkId;
import org.mesohub.station.Located;
import org.mesohub.store.ChunkStore;

/**
 * Reads the station metadata that station lists have supplied; the last read is cached for a
 * minute.
 */
public final class StationRegister implements ListedStations {
  /** Longest wait for a page, milliseconds. */
  private static final long GET_TIMEOUT_MS = 15_000;

  /** Descriptions unused for this long are dropped, so that an idle node holds little. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(60);

  private static final DescribedStations NONE_DESCRIBED =
      DescribedStations.of(Collections.emptySortedMap(), Set.of());

  private final ChunkStore store;
  private final Set<String> restricted;
  private final Cache<List<ChunkId>, DescribedStations> read =
      Caffeine.newBuilder().maximumSize(1).expireAfterAccess(IDLE_MAX).build();

  /** For a cluster without sharing policies. */
  public StationRegister(ChunkStore store) {
    this(store, Set.of());
  }

  /**
   * @param restricted networks that a sharing policy names, see {@link DescribedStations}
   */
  public StationRegister(ChunkStore store, Set<String> restricted) {
    this.store = store;
    this.restricted = Set.copyOf(restricted);
  }

  /** The descriptions of a pinned state, ascending; blocks. */
  public SortedMap<StationKey, StationDescription> of(CatalogueState state) {
    return described(state).byKey();
  }

  DescribedStations described(CatalogueState state) {
    return state.stationPages().isEmpty()
        ? NONE_DESCRIBED
        : read.get(state.stationPages(), this::load);
  }

  @Override
  public Set<StationKey> inside(CatalogueState at, BoundingBox box) {
    return inside(at, box, TimeRange.ALL);
  }

  @Override
  public Set<StationKey> inside(CatalogueState at, BoundingBox box, TimeRange range) {
    DescribedStations described = described(at);
    if (described.byKey().isEmpty()) {
      return Set.of();
    }
    var networks = new HashSet<String>();
    if (!range.isEmpty()) {
      at.daysBetween(range.firstDay(), range.lastDay())
          .forEach(day -> networks.addAll(day.getValue().networks()));
    }
    var rows = new NetworkSpellings(networks);
    var inside = new HashSet<StationKey>();
    String network = null;
    var spellings = new HashSet<String>();
    for (StationKey listed : described.byKey().keySet()) {
      if (!listed.network().equals(network)) {
        network = listed.network();
        spellings = new HashSet<>(described.matches(network, rows));
        spellings.add(network);
      }
      for (String spelling : spellings) {
        var key = new StationKey(spelling, listed.station());
        if (isInside(described.describe(key), box)) {
          inside.add(key);
        }
      }
    }
    return Collections.unmodifiableSet(inside);
  }

  static boolean isInside(@Nullable Located station, BoundingBox box) {
    return station != null
        && station.hasPosition()
        && box.contains(
            Double.parseDouble(station.longitude()), Double.parseDouble(station.latitude()));
  }

  private DescribedStations load(List<ChunkId> pages) {
    var stations = new TreeMap<StationKey, StationDescription>();
    for (ChunkId page : pages) {
      byte[] bytes = Blocking.await(store.get(page), GET_TIMEOUT_MS, "the store");
      StationPages.decode(bytes).forEach(station -> stations.put(station.key(), station));
    }
    return DescribedStations.of(Collections.unmodifiableSortedMap(stations), restricted);
  }
}
