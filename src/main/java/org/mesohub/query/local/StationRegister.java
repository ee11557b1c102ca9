package org.mesohub.query.local;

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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditInterner;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.catalog.StationPages;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ListedStations;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** Reads the descriptions and records of stations; the last read is cached. */
public final class StationRegister implements ListedStations {
  /** Longest wait for a page, milliseconds. */
  private static final long GET_TIMEOUT_MS = 15_000;

  /** A record that a client dates "now" by its own clock is current after its commit. */
  private static final long CLOCK_SKEW_MICROS = TimeUnit.MINUTES.toMicros(1);

  private static final DescribedStations NONE_DESCRIBED =
      new DescribedStations(Collections.emptySortedMap(), Ledger.EMPTY, Set.of());

  /** A description of a release before feature level 13. */
  private static final int UNDATED_BYTES = 640;

  /** An edit in the catalogue and its indexes, apart from the characters of its texts. */
  private static final int INLINE_EDIT_BYTES = 600;

  private static final int SMALL_CHANGE_BYTES = 128 << 10;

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
  private final Supplier<Set<String>> restricted;
  private final Cache<Key, DescribedStations> read = lastRead();
  private final Cache<List<ChunkId>, Pages> decoded = lastRead();
  private final Cache<Key, Positions> positions = lastRead();
  private final Cache<Map.Entry<Key, Long>, PositionIndex> earlierPositions = lastRead();

  private volatile long pageBytes;
  private volatile long inlineBytes;

  /** Pages that did not fit the heap, so that they are not decoded for every request. */
  private volatile @Nullable List<ChunkId> refused;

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
    this(store, () -> restricted);
  }

  public StationRegister(ChunkStore store, Supplier<Set<String>> restricted) {
    this.store = store;
    this.restricted = restricted;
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

  /** An estimate of the heap of the records and rules that were last read. */
  long heapBytes() {
    return pageBytes + inlineBytes;
  }

  private static long inlineBytes(Edits edits) {
    return edits.bytes()
        + INLINE_EDIT_BYTES
            * edits.batches().stream().mapToLong(batch -> batch.inline().size()).sum();
  }

  /**
   * Fails as too large unless the heap plan has room for more edits. Withdrawals always fit, and
   * small changes have a further sixteenth, so that one network's lists do not stop the edits of
   * others. Blocks.
   *
   * @param dropped the number of stored edits that the same commit removes
   */
  public void requireRoom(CatalogueState state, List<Edit> added, long dropped) {
    inlineBytes = inlineBytes(state.edits());
    long more = bytesAdded(List.of(), added);
    long limit = HeapPlan.RECORDS.bytes();
    long room =
        limit
            + (more <= SMALL_CHANGE_BYTES ? limit / 16 : 0)
            - heapBytes()
            + dropped * EditInterner.EDIT_BYTES;
    if (more > room
        && !added.stream().allMatch(edit -> edit.change() instanceof Change.Withdraw)
        && (room < 0 || bytesAdded(described(state).ledger().all(), added) > room)) {
      throw InvalidQueryException.tooLarge(
          HeapPlan.RECORDS.exceededBy(
              "%,d more edits".formatted(added.size()),
              "nothing was stored: use fewer stations, columns or rules"));
    }
  }

  private static long bytesAdded(List<Edit> stored, List<Edit> added) {
    var interner = new EditInterner();
    stored.forEach(interner::retain);
    long before = interner.heapBytes();
    added.forEach(interner::retain);
    return interner.heapBytes() - before;
  }

  /** The stations of a pinned state; blocks. */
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
  public InsideStations periodsInside(
      CatalogueState at, long commit, BoundingBox box, TimeRange range) {
    if (at.stationPages().isEmpty() && at.edits().isEmpty()) {
      return InsideStations.NONE;
    }
    var networks = new HashSet<String>();
    if (!range.isEmpty()) {
      at.daysBetween(range.firstDay(), range.lastDay())
          .forEach(day -> networks.addAll(day.getValue().networks()));
    }
    return index(at, commit).inside(box, new NetworkSpellings(networks));
  }

  @Override
  public List<Edit> moves(
      CatalogueState at, long commit, Selection selection, StoredStations rows) {
    return index(at, commit).moves.moves(at, commit, selection, rows);
  }

  @Override
  public RecordHistory history(CatalogueState at, StationKey station) {
    return described(at).history(station);
  }

  @Override
  public Set<String> recordedNetworks(CatalogueState at) {
    var networks = new HashSet<String>();
    described(at).keys().forEach(key -> networks.add(key.network()));
    return networks;
  }

  @Override
  public boolean mayHaveMoves(CatalogueState at) {
    if (at.edits().isEmpty()) {
      return false;
    }
    Positions known = positions.getIfPresent(new Key(at.stationPages(), at.edits()));
    return known == null || !known.index.moves.isEmpty();
  }

  private PositionIndex index(CatalogueState at, long commit) {
    var key = new Key(at.stationPages(), at.edits());
    return commit < at.edits().commit()
        ? earlierPositions.get(
            Map.entry(key, commit), absent -> new PositionIndex(described(at).asOf(commit)))
        : positions.get(key, absent -> positions(at)).index;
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

  private synchronized DescribedStations load(Key key) {
    inlineBytes = inlineBytes(key.edits);
    Pages pages = decoded.get(key.pages, ids -> decode(ids, key.edits.pages()));
    if (pages.edits.isEmpty()) {
      return new DescribedStations(pages.undated, key.edits.ledger(), restricted.get());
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
    return new DescribedStations(pages.undated, new Ledger(edits), restricted.get());
  }

  private Pages decode(List<ChunkId> pages, Set<ChunkId> ofEdits) {
    if (pages.equals(refused)) {
      throw tooLarge();
    }
    var undated = new TreeMap<StationKey, StationDescription>();
    var edits = new HashMap<ChunkId, List<Edit>>();
    // A new list leaves the earlier pages as they are, and repeats most of their lines.
    decoded.asMap().values().forEach(earlier -> edits.putAll(earlier.edits));
    edits.keySet().retainAll(new HashSet<>(pages));
    var interner = new EditInterner();
    edits.values().forEach(own -> own.forEach(interner::retain));
    long heap = interner.heapBytes();
    for (ChunkId page : pages) {
      if (edits.containsKey(page)) {
        continue;
      }
      byte[] bytes = Blocking.await(store.get(page), GET_TIMEOUT_MS, "the store");
      if (ofEdits.contains(page)) {
        edits.put(page, StationPages.decodeEdits(bytes).stream().map(interner::intern).toList());
      } else {
        StationPages.decode(bytes).forEach(station -> undated.put(station.key(), station));
      }
      heap = interner.heapBytes() + (long) UNDATED_BYTES * undated.size();
      if (heap > HeapPlan.STATIONS.bytes()) {
        refused = pages;
        throw tooLarge();
      }
      HeapPool.PROCESS.makeRoom(Math.max(0, heap - pageBytes));
    }
    pageBytes = heap;
    return new Pages(Collections.unmodifiableSortedMap(undated), edits);
  }

  private static InvalidQueryException tooLarge() {
    return InvalidQueryException.tooLarge(
        ReadCode.LIST_TOO_LARGE.of(
            HeapPlan.STATIONS.exceededBy(
                "the stored station lists", "read rows with 'mesohub get --raw'")));
  }
}
