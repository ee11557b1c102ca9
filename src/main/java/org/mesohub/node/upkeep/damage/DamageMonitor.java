package org.mesohub.node.upkeep.damage;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Damage;
import org.mesohub.node.upkeep.Reference;
import org.mesohub.query.local.Blocking;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.concurrent.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which chunks are lost. It compares the store with the catalogue shortly after the start,
 * periodically, when a read fails, and on demand. Thread-safe.
 *
 * <p>A comparison pins its state, so garbage collection removes nothing that it looks for. A member
 * that lags may still name collected chunks, so a new loss counts only when a second comparison,
 * after a read barrier, confirms it.
 */
public final class DamageMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DamageMonitor.class);

  /** What an operator can do about lost chunks. */
  public static final String REMEDY =
      "Run 'mesohub repair --from BACKUP_DIR' to refill lost chunks from a backup, or"
          + " 'mesohub repair --drop-damaged' and put the source files again; 'mesohub status' lists the damage";

  private static final long TICK_MS = 1_000;
  private static final long BARRIER_TIMEOUT_MS = 30_000;

  /**
   * Least pause between periodic comparisons: without damage, and with damage or after a failure.
   */
  private static final long HEALTHY_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final long DAMAGED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A pause is also at least this many times as long as the last comparison. */
  private static final int REST = 20;

  /** Longest wait of a request for a comparison, milliseconds. */
  private static final long WAIT_MS = 2_000;

  /** Bytes of chunks that a lone node reads at its start, long before the first scrub. */
  private static final long START_READ_BYTES = 64L << 20;

  /**
   * The chunks of a deployment.
   *
   * @param present those of some ids that any member stores
   * @param barrier completes when this node has applied everything committed before the call
   * @param alone whether there are no other members
   */
  public record Scope(
      ChunkStore store,
      Function<Collection<ChunkId>, Future<Set<ChunkId>>> present,
      Supplier<Future<?>> barrier,
      BooleanSupplier alone) {}

  /**
   * A finished comparison.
   *
   * @param generation rises whenever the lost chunks change
   */
  private record Result(
      Damage damage, Map<ChunkId, List<Damage.Loss>> byId, long runsEpoch, long generation) {}

  private final Supplier<CatalogueState> catalogue;
  private final Pins pins;
  private final Scope scope;
  private final Set<ChunkId> suspects = ConcurrentHashMap.newKeySet();
  private final AtomicReference<@Nullable CompletableFuture<Damage>> queued =
      new AtomicReference<>();
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-damage");

  private volatile Result result = new Result(Damage.UNCHECKED, Map.of(), -1, 0);
  private volatile boolean failing;
  private volatile Consumer<Damage> listener = damage -> {};
  private volatile long endedNanos = System.nanoTime() - HEALTHY_PAUSE_NANOS;
  private volatile long restNanos;

  public DamageMonitor(Supplier<CatalogueState> catalogue, Pins pins, Scope scope) {
    this.catalogue = catalogue;
    this.pins = pins;
    this.scope = scope;
  }

  /** Starts the periodic comparisons. */
  public void start() {
    thread.scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    long pause =
        failing || !latest().isEmpty() || latest().unreachable() > 0
            ? DAMAGED_PAUSE_NANOS
            : HEALTHY_PAUSE_NANOS;
    if (!latest().checked() || System.nanoTime() - endedNanos >= Math.max(pause, restNanos)) {
      schedule();
    }
  }

  /** Sets who is given the result of every comparison, the last one included. */
  public void onResult(Consumer<Damage> next) {
    listener = next;
    next.accept(latest());
  }

  /** The result of the last comparison. */
  public Damage latest() {
    return result.damage;
  }

  /** A number that rises whenever chunks are found lost, or are no longer lost. */
  public long generation() {
    return result.generation;
  }

  /** {@link #latest}, after a short wait for a new comparison if it may be outdated. Blocks. */
  public Damage recent() {
    Result last = result;
    boolean outdated =
        !last.damage.checked()
            || (!last.damage.isEmpty()
                && (last.runsEpoch != catalogue.get().runsEpoch()
                    || System.nanoTime() - endedNanos >= restNanos));
    if (outdated) {
      refresh().join();
    }
    return latest();
  }

  /** Requests a comparison; completes when it has ended or after a short wait, and never fails. */
  CompletableFuture<Damage> refresh() {
    CompletableFuture<Damage> next = schedule();
    return failing
        ? CompletableFuture.completedFuture(latest())
        : next.copy().orTimeout(WAIT_MS, TimeUnit.MILLISECONDS).exceptionally(late -> latest());
  }

  /** Has the next comparison read a chunk even if it is present. */
  public void suspect(ChunkId id) {
    suspects.add(id);
  }

  /** Whether the last comparison found a chunk lost. */
  boolean isLost(ChunkId id) {
    return result.byId.containsKey(id);
  }

  /** Compares now. Blocks; fails when this node cannot confirm that its catalogue is current. */
  public Damage check() {
    try {
      return schedule().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** {@link #check} after reading every chunk, on the caller's thread. */
  public Damage checkReadingAll() {
    suspects.addAll(compare(reference -> true).damage.ids());
    return check();
  }

  /** The message for a request that needs a lost chunk; null when it is not known to be lost. */
  @Nullable String explain(ChunkId id) {
    List<Damage.Loss> uses = result.byId.get(id);
    if (uses == null) {
      return null;
    }
    return "%s cannot be read: chunk %s is %s%s. %s"
        .formatted(
            new Damage(true, uses, 0).affected(false),
            id,
            uses.get(0).corrupt() ? "corrupt" : "missing",
            scope.alone.getAsBoolean() ? "" : " and no member has an intact copy",
            REMEDY);
  }

  /** A comparison that begins after this call; all callers until then share it. */
  private CompletableFuture<Damage> schedule() {
    var mine = new CompletableFuture<Damage>();
    CompletableFuture<Damage> waiting = queued.compareAndExchange(null, mine);
    if (waiting != null) {
      return waiting;
    }
    try {
      thread.execute(() -> run(mine));
    } catch (RejectedExecutionException e) {
      abandon();
    }
    return mine;
  }

  private void run(CompletableFuture<Damage> done) {
    queued.set(null);
    try {
      update();
      failing = false;
      done.complete(latest());
    } catch (Throwable e) { // callers wait for it, whatever it is
      failing = true;
      endedNanos = System.nanoTime();
      LOG.debug("the store could not be compared with the catalogue", e);
      done.completeExceptionally(e);
    }
  }

  private void update() {
    Result before = result;
    boolean first = !before.damage.checked();
    if (first) {
      awaitBarrier();
    }
    long begun = System.nanoTime();
    Set<ChunkId> suspected = Set.copyOf(suspects);
    var budget = new AtomicLong(first && scope.alone.getAsBoolean() ? START_READ_BYTES : 0);
    Result found =
        compare(one ->
            suspected.contains(one.id()) || isLost(one.id()) || budget.getAndAdd(-one.bytes()) > 0);
    restNanos = REST * (System.nanoTime() - begun);
    Set<ChunkId> candidates = found.byId.keySet();
    if (!before.byId.keySet().containsAll(candidates)) {
      suspects.addAll(candidates);
      awaitBarrier();
      found = compare(one -> candidates.contains(one.id()));
    }
    // A suspect stays one while some member could not be asked.
    if (found.damage.unreachable() == 0) {
      suspects.removeAll(suspected);
      suspects.removeAll(candidates);
    }
    publish(before, found);
  }

  private void awaitBarrier() {
    Blocking.await(scope.barrier.get(), BARRIER_TIMEOUT_MS, "the leader");
  }

  private Result compare(Predicate<Reference> verify) {
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      Damage damage = new DamageCheck(pinned.state(), scope.store, scope.present, verify).run();
      return new Result(
          damage,
          damage.losses().stream().collect(Collectors.groupingBy(Damage.Loss::id)),
          pinned.state().runsEpoch(),
          0);
    }
  }

  private void publish(Result before, Result found) {
    boolean changed = !before.byId.keySet().equals(found.byId.keySet());
    result =
        new Result(
            found.damage, found.byId, found.runsEpoch, before.generation + (changed ? 1 : 0));
    endedNanos = System.nanoTime();
    listener.accept(found.damage);
    if (changed && !found.damage.isEmpty()) {
      LOG.error(
          "{} chunks are missing and {} corrupt: {} cannot be read. {}",
          found.damage.missing(),
          found.damage.corrupt(),
          found.damage.affected(),
          REMEDY);
    } else if (changed && found.damage.unreachable() == 0) {
      LOG.info("no lost chunks remain");
    }
  }

  private void abandon() {
    CompletableFuture<Damage> waiting = queued.getAndSet(null);
    if (waiting != null) {
      waiting.completeExceptionally(
          ApiException.unavailable("the node is shutting down; try again later"));
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    abandon();
  }
}
