package org.mesohub.retrieval;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.mesohub.Internal;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.EditBatch;
import org.mesohub.catalog.Edits;
import org.mesohub.catalog.StationDescription;
import org.mesohub.catalog.StationPages;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.InsideStations;
import org.mesohub.query.ListedStations;
import org.mesohub.segment.ChunkId;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;
import org.mesohub.station.Located;
import org.mesohub.store.ChunkStore;

/** Reads the descriptions and records of stations; the last read is cached. */
public final class StationRegister implements ListedStations {
  /** Longest wait for a page, milliseconds. */
  private static final long GET_TIMEOUT_MS = 15_000;

  /** A record that a client dates "now" by its own clock is current after its commit. */
  private static final long CLOCK_SKEW_MICROS = TimeUnit.MINUTES.toMicros(1);

  private static final DescribedStations NONE_DESCRIBED =
      new DescribedStations(Collections.emptySortedMap(), Ledger.EMPTY, Set.of());

  private record Key(List<ChunkId> pages, Edits edits) {}

  /**
   * The decoded pages of a state.
   *
   * @param edits by page, without their stamps
   */
  private record Pages(
      SortedMap<StationKey, StationDescription> undated, Map<ChunkId, List<Edit>> edits) {}

  /** An index, and all that it depends on: rules move no station. */
  private record Positions(List<ChunkId> pages, List<EditBatch> records, PositionIndex index) {}

  private final ChunkStore store;
  private final Set<String> restricted;
  private final Cache<Key, DescribedStations> read = lastRead();
  private final Cache<List<ChunkId>, Pages> decoded = lastRead();
  private final Cache<Key, Positions> positions = lastRead();
  private final Cache<Map.Entry<Key, Long>, PositionIndex> earlierPositions = lastRead();

  private static <K, V> Cache<K, V> lastRead() {
    return Caffeine.newBuilder().maximumSize(1).build();
  }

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

  /** The current descriptions of a pinned state, ascending; blocks. */
  public SortedMap<StationKey, StationDescription> of(CatalogueState state) {
    DescribedStations described = described(state);
    var all = new TreeMap<StationKey, StationDescription>();
    described.keys().forEach(key -> all.put(key, described.describe(key, now(state))));
    return all;
  }

  /** The time as of which a state lists its stations. */
  static long now(CatalogueState state) {
    return state.timeMicros() + CLOCK_SKEW_MICROS;
  }

  /** An upper bound of the descriptions and records in a state; reads no page. */
  static long entriesMax(CatalogueState state) {
    long undatedPages = state.stationPages().size() - state.edits().pages().size();
    return Math.max(0, undatedPages) * StationPages.PAGE_STATIONS_MAX
        + state.edits().batches().stream()
            .filter(batch -> !hasOnlyRules(batch))
            .mapToLong(EditBatch::size)
            .sum();
  }

  /** The stations of a pinned state; blocks. */
  @Internal(shared = true)
  public DescribedStations described(CatalogueState state) {
    return state.stationPages().isEmpty() && state.edits().isEmpty()
        ? NONE_DESCRIBED
        : read.get(new Key(state.stationPages(), state.edits()), this::load);
  }

  @Override
  public Set<StationKey> inside(CatalogueState at, BoundingBox box) {
    return inside(at, box, TimeRange.ALL);
  }

  @Override
  public Set<StationKey> inside(CatalogueState at, BoundingBox box, TimeRange range) {
    return periodsInside(at, at.commit(), box, range).throughout(range);
  }

  @Override
  @Internal(shared = true)
  public InsideStations periodsInside(
      CatalogueState at, long commit, BoundingBox box, TimeRange range) {
    if (at.stationPages().isEmpty() && at.edits().isEmpty()) {
      return InsideStations.NONE;
    }
    var key = new Key(at.stationPages(), at.edits());
    PositionIndex index =
        commit < at.edits().commit()
            ? earlierPositions.get(
                Map.entry(key, commit), absent -> new PositionIndex(described(at).asOf(commit)))
            : positions.get(key, absent -> positions(at)).index;
    var networks = new HashSet<String>();
    if (!range.isEmpty()) {
      at.daysBetween(range.firstDay(), range.lastDay())
          .forEach(day -> networks.addAll(day.getValue().networks()));
    }
    return index.inside(box, new NetworkSpellings(networks));
  }

  /** Reuses the last index if only flags and adjustments were added. */
  private Positions positions(CatalogueState at) {
    List<EditBatch> records =
        at.edits().batches().stream().filter(batch -> !hasOnlyRules(batch)).toList();
    return positions.asMap().values().stream()
        .filter(last -> last.pages.equals(at.stationPages()) && last.records.equals(records))
        .findAny()
        .orElseGet(
            () -> new Positions(at.stationPages(), records, new PositionIndex(described(at))));
  }

  private static boolean hasOnlyRules(EditBatch batch) {
    return batch.pages().isEmpty()
        && batch.inline().stream().allMatch(edit -> edit.change() instanceof Change.Rule);
  }

  static boolean isInside(Located station, BoundingBox box) {
    return station.hasPosition()
        && box.contains(
            Double.parseDouble(station.longitude()), Double.parseDouble(station.latitude()));
  }

  private DescribedStations load(Key key) {
    Pages pages = decoded.get(key.pages, ids -> decode(ids, key.edits.pages()));
    if (pages.edits.isEmpty()) {
      return new DescribedStations(pages.undated, key.edits.ledger(), restricted);
    }
    var edits = new ArrayList<>(key.edits.ledger().all());
    for (EditBatch batch : key.edits.batches()) {
      for (ChunkId page : batch.pages()) {
        // A repair drops lost pages from the state, and leaves their batches.
        for (Edit edit : pages.edits.getOrDefault(page, List.of())) {
          edits.add(edit.stamped(batch.stamp(), edit.index()));
        }
      }
    }
    return new DescribedStations(pages.undated, new Ledger(edits), restricted);
  }

  private Pages decode(List<ChunkId> pages, Set<ChunkId> ofEdits) {
    var undated = new TreeMap<StationKey, StationDescription>();
    var edits = new HashMap<ChunkId, List<Edit>>();
    // A new list leaves the earlier pages as they are, and repeats most of their lines.
    decoded.asMap().values().forEach(earlier -> edits.putAll(earlier.edits));
    edits.keySet().retainAll(new HashSet<>(pages));
    var changes = new HashMap<Change, Change>();
    edits.values().forEach(own -> own.forEach(edit -> changes.put(edit.change(), edit.change())));
    for (ChunkId page : pages) {
      if (edits.containsKey(page)) {
        continue;
      }
      byte[] bytes = Blocking.await(store.get(page), GET_TIMEOUT_MS, "the store");
      if (ofEdits.contains(page)) {
        edits.put(
            page,
            StationPages.decodeEdits(bytes).stream()
                .map(edit -> edit.with(changes.computeIfAbsent(edit.change(), first -> first)))
                .toList());
      } else {
        StationPages.decode(bytes).forEach(station -> undated.put(station.key(), station));
      }
    }
    return new Pages(Collections.unmodifiableSortedMap(undated), edits);
  }
}
