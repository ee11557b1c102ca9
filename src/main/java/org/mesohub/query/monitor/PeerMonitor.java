package org.mesohub.query.monitor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.weather.overview.Current;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.Status;

/**
 * Tracks and checks the stations of peers on demand, on threads of its own. Peers do not say which
 * rows are new, so a station is read again when its listing or its rules change. Thread-safe.
 */
final class PeerMonitor implements AutoCloseable {
  private static final long STATION_BYTES = 4_096;

  /** A change need not alter a listing, so all stations are read again within this time of one. */
  private static final long REREAD_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** An update that takes longer is reused for {@link #REUSE_FACTOR} times its duration. */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int REUSE_FACTOR = 3;
  private static final long CURRENT_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long WAIT_SECONDS = 12;

  /** A survey, and the state of those of its stations that could be read. */
  record Peers(Survey survey, Map<StationKey, Status> read) {
    static final Peers NONE = new Peers(Survey.NONE, Map.of());
  }

  final PeerReads reads;
  final Checkers checkers;
  private final StationMonitor.Store store;
  private final LongSupplier spareBytes;
  private final LongSupplier clockMicros;
  private final ExecutorService thread = Threads.scheduler("mesohub-peer-overview");
  private final ExecutorService worker = Threads.scheduler("mesohub-peer-today");
  private final Map<StationKey, TrackedStation> tracks = new TreeMap<>();
  private @Nullable CompletableFuture<Peers> queued;
  private volatile Peers last = Peers.NONE;
  private volatile long endedNanos = System.nanoTime() - CURRENT_NANOS;
  private volatile long tookNanos;
  private volatile @Nullable Throwable failure;
  private long version;
  private long rereadNanos = System.nanoTime();
  private boolean queuedConfirms;

  PeerMonitor(
      PeerReads reads,
      StationMonitor.Store store,
      Supplier<Board> own,
      LongSupplier spareBytes,
      LongSupplier clockMicros) {
    this.reads = reads;
    this.store = store;
    this.spareBytes = spareBytes;
    this.clockMicros = clockMicros;
    this.checkers = new Checkers(store::pin, audience -> reads, own);
  }

  /** The result of an update that begins after this call; if that is late, {@link #recent}. */
  CompletableFuture<Peers> current() {
    return enqueue(true)
        .thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), WAIT_SECONDS, TimeUnit.SECONDS)
        .thenApply(updated -> updated.orElseGet(this::recent));
  }

  /**
   * The last update; starts the next one after a pause. Without a usable one, it throws the last
   * failure, or else counts all peers as down.
   */
  Peers recent() {
    if (!isUsable(reuseNanos())) {
      var unused =
          enqueue(false).whenComplete((updated, e) -> failure = e == null ? null : e.getCause());
    }
    if (isUsable(CURRENT_NANOS)) {
      return last;
    }
    if (failure != null) {
      throw new CompletionException(failure);
    }
    return new Peers(reads.offline(), Map.of());
  }

  private long reuseNanos() {
    return Math.min(REUSE_FACTOR * tookNanos, CURRENT_NANOS / 2);
  }

  private boolean isUsable(long ageNanosMax) {
    return System.nanoTime() - endedNanos < ageNanosMax
        && reads.routes().networks(any -> true).containsAll(last.survey.networks(any -> true));
  }

  private synchronized CompletableFuture<Peers> enqueue(boolean confirm) {
    queuedConfirms |= confirm;
    if (queued == null) {
      queued = CompletableFuture.supplyAsync(this::update, thread);
    }
    return queued;
  }

  private Peers update() {
    boolean confirm;
    synchronized (this) {
      confirm = queuedConfirms;
      queuedConfirms = false;
      queued = null;
    }
    if (tookNanos > SLOW_NANOS
        && isUsable(reuseNanos())
        && reads.routes().down().equals(last.survey.down())
        && reads.routes().unreached().equals(last.survey.unreached())) {
      return last;
    }
    long begun = System.nanoTime();
    long now = clockMicros.getAsLong();
    if (begun - rereadNanos >= REREAD_NANOS && reads.listedNanos() - rereadNanos > 0) {
      rereadNanos = begun;
      tracks.values().forEach(track -> track.touch(version + 1));
    }
    try (PinnedReads own = store.pin()) {
      last = read(own, reads.survey(own, now, confirm), now);
    }
    checkers.follow(new Board(List.copyOf(last.read.values()), now, List.of()));
    endedNanos = System.nanoTime();
    tookNanos = endedNanos - begun;
    return last;
  }

  private Peers read(PinnedReads own, Survey survey, long nowMicros) {
    if (survey.stations().size() * STATION_BYTES > spareBytes.getAsLong()) {
      throw InvalidQueryException.tooLarge(
          HeapPlan.STATIONS.exceededBy("the overview of the peers' stations", "use scope local"));
    }
    follow(survey, nowMicros);
    try {
      new TrackReads(reads.extend(own, survey), tracks.values(), worker, nowMicros)
          .refresh(Map.of());
    } catch (RuntimeException e) {
      tracks.clear(); // some are read in part
      if ((e instanceof CompletionException ? e.getCause() : e)
          instanceof PeerReads.Incomplete failed) {
        return read(own, survey.failing(failed.clusters), nowMicros);
      }
      throw e;
    }
    var values = new Current.Factory();
    var read = new TreeMap<StationKey, Status>();
    tracks.forEach((key, track) -> read.put(key, track.status(values)));
    return new Peers(survey, read);
  }

  /** During an outage, this cluster's stations in joint networks are left to its own tracker. */
  private void follow(Survey survey, long nowMicros) {
    version++;
    Set<String> down = survey.down();
    Predicate<Survey.Entry> unread = survey.unread();
    var readable = new HashMap<>(survey.stations());
    readable.values().removeIf(one -> one.cluster().isEmpty() ? !down.isEmpty() : unread.test(one));
    tracks.keySet().retainAll(readable.keySet());
    var rules = survey.rules().stream().collect(Collectors.groupingBy(Edit::station));
    for (Survey.Entry station : readable.values()) {
      Listing next = station.listing();
      TrackedStation track =
          tracks.computeIfAbsent(next.key(), key -> new TrackedStation(next, nowMicros, version));
      if (next.lastMicros() > track.listing.lastMicros()) {
        track.touch(version);
      } else if (!next.equals(track.listing)) {
        track.revise(version);
      }
      track.relist(next, version);
      track.apply(rules.getOrDefault(next.key(), List.of()), version);
      track.turnDay(nowMicros);
    }
  }

  long heapBytes() {
    return last.read.size() * STATION_BYTES;
  }

  void free() {
    thread.execute(() -> {
      tracks.clear();
      last = Peers.NONE;
      endedNanos -= CURRENT_NANOS;
      checkers.free();
    });
  }

  @Override
  public void close() {
    thread.shutdownNow();
    worker.shutdownNow();
    checkers.close();
  }
}
