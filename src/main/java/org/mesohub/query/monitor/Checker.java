package org.mesohub.query.monitor;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.check.FailedRead;
import org.mesohub.weather.overview.Checked;
import org.mesohub.weather.overview.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks changed stations for one audience in the background, a part at a time, until it has caught
 * up with the last board. Stations that a request waits for come first and without a pause.
 * Thread-safe.
 */
final class Checker {
  private static final Logger LOG = LoggerFactory.getLogger(Checker.class);
  private static final int PART_STATIONS_MAX = 1_000;

  /** The pause before a part with only a few appended rows, in durations of the previous part. */
  private static final int ROUTINE_PAUSE = 9;

  /** Likewise before a part whose checks are missing or outdated. */
  private static final int URGENT_PAUSE = 1;

  private static final long FAILURE_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Candidate(Status station, long checkedMicros, double band, double longitude) {}

  /**
   * The longest unchecked come first, so that none starves while rows keep arriving. Within bands
   * of latitude, consecutive stations share their neighbours.
   */
  private static final Comparator<Candidate> ORDER =
      Comparator.comparingLong(Candidate::checkedMicros)
          .thenComparingDouble(Candidate::band)
          .thenComparingDouble(Candidate::longitude);

  private record Waiter(List<Status> stations, CompletableFuture<Void> done) {}

  private final Audience audience;
  private final Supplier<PinnedReads> snapshots;
  private final PeerReads peers;
  private final Supplier<Board> own;
  private final ScheduledExecutorService thread;
  private final Map<StationKey, Checked> results = new ConcurrentHashMap<>();
  private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

  /**
   * The clusters that a check's survey lacked. Their heartbeats may resume before their responses.
   */
  private final Set<String> unlisted = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean woken = new AtomicBoolean();

  /** Null once it has caught up, so that an idle audience does not keep old stations. */
  private final AtomicReference<@Nullable Board> board = new AtomicReference<>();

  private volatile int size;
  private volatile Survey routes = Survey.NONE;

  // Confined to the thread.
  private @Nullable ScheduledFuture<?> timer;
  private long endedNanos = System.nanoTime();
  private long tookNanos;
  private boolean failed;

  /** Neighbours are the stations of {@code own} and of the peers. */
  Checker(
      Audience audience,
      ScheduledExecutorService thread,
      Supplier<PinnedReads> snapshots,
      PeerReads peers,
      Supplier<Board> own) {
    this.audience = audience;
    this.thread = thread;
    this.peers = peers;
    this.own = own;
    this.snapshots = snapshots;
  }

  /** Null before a station's first check. */
  @Nullable Checked result(StationKey station) {
    return results.get(station);
  }

  /** The stations of the last board that its audience sees. */
  int size() {
    return size;
  }

  /** Starts to check what has changed. Boards must come in the order of their snapshots. */
  void follow(Board next) {
    Survey before = routes;
    routes = peers.routes();
    outdateSince(before);
    Board visible = audience.narrow(next);
    size = visible.stations().size();
    board.set(visible);
    wake();
  }

  /** Other networks at the peers outdate all checks, and the end of an outage the partial ones. */
  private void outdateSince(Survey before) {
    boolean all = !before.networks(any -> true).equals(routes.networks(any -> true));
    boolean listedAgain = unlisted.retainAll(peers.unlisted());
    if (all || listedAgain || !routes.down().containsAll(before.down())) {
      results.replaceAll((key, last) -> all || last.partial() ? last.outdated() : last);
    }
  }

  /** Completes when some stations of a followed board are checked, or that fails or times out. */
  CompletableFuture<Void> await(List<Status> stations, long nowMicros, long timeoutMillis) {
    var waiter = new Waiter(due(stations, nowMicros), new CompletableFuture<>());
    if (waiter.stations.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    waiters.add(waiter);
    waiter.done.whenComplete((done, failure) -> waiters.removeIf(one -> one.done.isDone()));
    wake();
    return waiter.done.completeOnTimeout(null, timeoutMillis, TimeUnit.MILLISECONDS);
  }

  private List<Status> due(List<Status> stations, long nowMicros) {
    return stations.stream()
        .filter(one -> Checked.appliesTo(one, nowMicros))
        .filter(one -> {
          Checked last = results.get(one.key());
          return last == null
              || !last.includes(one)
              || ((last.hasFailed() || last.partial())
                  && nowMicros - last.checkedMicros() >= PinnedReads.RETRY_MICROS);
        })
        .toList();
  }

  private void wake() {
    if (!woken.getAndSet(true)) {
      thread.execute(this::step);
    }
  }

  private void step() {
    woken.set(false);
    if (timer != null) {
      timer.cancel(false);
    }
    // Before the board, which is then at least as new as theirs.
    List<Waiter> waiting = List.copyOf(waiters);
    Board current = board.get();
    if (current == null) {
      waiting.forEach(waiter -> waiter.done.complete(null));
      return;
    }
    List<Status> due = due(current.stations(), current.timeMicros());
    List<Status> awaited = awaited(waiting, due, current.timeMicros());
    if (due.isEmpty()) {
      forgetOthers(current);
      board.compareAndSet(current, null);
      return;
    }
    List<Status> urgent = due.stream().filter(this::isUrgent).toList();
    long pause =
        failed
            ? FAILURE_PAUSE_NANOS
            : tookNanos
                * (!awaited.isEmpty() ? 0 : urgent.isEmpty() ? ROUTINE_PAUSE : URGENT_PAUSE);
    long left = endedNanos + pause - System.nanoTime();
    if (left > 0) {
      waiting.forEach(waiter -> waiter.done.complete(null));
      timer = thread.schedule(this::step, left, TimeUnit.NANOSECONDS);
      return;
    }
    check(part(!awaited.isEmpty() ? awaited : urgent.isEmpty() ? due : urgent), current);
    wake();
  }

  /** Releases the waiters that need nothing more, and returns what the others need. */
  private List<Status> awaited(List<Waiter> waiting, List<Status> due, long nowMicros) {
    Set<StationKey> possible = due.stream().map(Status::key).collect(Collectors.toSet());
    var keys = new HashSet<StationKey>();
    for (Waiter waiter : waiting) {
      List<StationKey> left =
          due(waiter.stations, nowMicros).stream()
              .map(Status::key)
              .filter(possible::contains)
              .toList();
      keys.addAll(left);
      if (left.isEmpty()) {
        waiter.done.complete(null);
      }
    }
    return due.stream().filter(one -> keys.contains(one.key())).toList();
  }

  /** Whether its check is missing or outdated. */
  boolean isUrgent(Status station) {
    Checked last = results.get(station.key());
    return last == null || last.isOutdatedFor(station);
  }

  private List<Status> part(List<Status> candidates) {
    return candidates.stream()
        .map(one ->
            new Candidate(one, checkedMicros(one), Math.floor(one.latitude() / 5), one.longitude()))
        .sorted(ORDER)
        .limit(PART_STATIONS_MAX)
        .map(Candidate::station)
        .toList();
  }

  private long checkedMicros(Status station) {
    Checked last = results.get(station.key());
    return last == null ? Long.MIN_VALUE : last.checkedMicros();
  }

  private void check(List<Status> part, Board current) {
    long begun = System.nanoTime();
    Survey before = routes;
    try (PinnedReads snapshot = snapshots.get()) {
      var failures = new HashMap<StationKey, String>();
      List<StationKey> keys = part.stream().map(Status::key).toList();
      failures.putAll(
          snapshot.isolate(keys, some -> check(Set.copyOf(some), current, snapshot, failures)));
      for (Status one : part) {
        String cause = failures.get(one.key());
        if (cause != null) {
          results.put(one.key(), Checked.failed(one, cause, current.timeMicros()));
        }
      }
      outdateSince(before);
      failed = false;
    } catch (RuntimeException e) {
      failed = true;
      if (!thread.isShutdown()) {
        LOG.warn(
            "the checks of {} stations failed; they are tried again in a minute", part.size(), e);
      }
    }
    endedNanos = System.nanoTime();
    tookNanos = endedNanos - begun;
  }

  /**
   * @param unreadable the stations that are neither checked nor used as neighbours; it adds those
   *     that it finds
   */
  private void check(
      Set<StationKey> keys,
      Board current,
      PinnedReads snapshot,
      Map<StationKey, String> unreadable) {
    long now = current.timeMicros();
    var lacking = new HashSet<String>();
    Survey survey = audience.narrow(survey(snapshot, now, lacking));
    Board stored = audience.narrow(own.get());
    while (true) {
      List<Status> part =
          current.stations().stream()
              .filter(one -> keys.contains(one.key()) && !unreadable.containsKey(one.key()))
              .toList();
      var near = new Neighbours(stored, survey, now);
      near.available.keySet().removeAll(unreadable.keySet());
      PinnedReads reads = audience.narrow(peers.extend(snapshot, survey));
      try {
        var checked = new SnapshotChecks(reads, survey, now).run(part, near.available.values());
        for (Status one : part) {
          Checked next = Objects.requireNonNull(checked.get(one.key()));
          results.compute(
              one.key(),
              (key, last) -> near.lacks(one) ? next.lacking(near.missing.keySet(), last) : next);
        }
        unlisted.addAll(lacking);
        return;
      } catch (FailedRead e) {
        if (e.failure() instanceof PeerReads.Incomplete incomplete) {
          survey = survey.failing(incomplete.clusters);
        } else {
          unreadable.putAll(e.culprits(reads::isolate));
        }
      }
    }
  }

  /**
   * @param lacking receives the clusters that a completed survey lacks
   */
  private Survey survey(PinnedReads snapshot, long nowMicros, Set<String> lacking) {
    if (!audience.isWhole() && routes.networks(any -> true).stream().noneMatch(audience::sees)) {
      return Survey.NONE;
    }
    try {
      Survey survey = peers.recentSurvey(snapshot, nowMicros);
      lacking.addAll(survey.down());
      return survey;
    } catch (RuntimeException e) {
      LOG.debug("the checks go on without the stations of peers", e);
      return peers.offline();
    }
  }

  private void forgetOthers(Board current) {
    if (results.size() > current.stations().size()) {
      results
          .keySet()
          .retainAll(current.stations().stream().map(Status::key).collect(Collectors.toSet()));
    }
  }

  /** Ends the waiting of all requests. */
  void release() {
    waiters.forEach(waiter -> waiter.done.complete(null));
  }
}
