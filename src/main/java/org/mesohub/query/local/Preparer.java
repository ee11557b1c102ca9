package org.mesohub.query.local;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.support.concurrent.PollPace;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives what reads need from the catalogue, on a background thread. It defers to a bulk load and
 * is throttled while clients wait, but neither stops it for good. Thread-safe.
 */
public final class Preparer implements AutoCloseable {
  /** Derived data that follows the catalogue. */
  public interface Step {
    /** Whether work is left. Called from any thread; must not block. */
    boolean isDue(CatalogueState at);

    /** Cheap bookkeeping, called several times a second, also during a bulk load. */
    default void observe(CatalogueState at) throws IOException {}

    /**
     * Does some seconds of work at most, on a pinned state.
     *
     * @param checkpoint to be run about every 10 ms by each thread that works. It may sleep, or
     *     throw {@link CancellationException}.
     */
    void advance(CatalogueState at, Runnable checkpoint) throws IOException;
  }

  /**
   * What the node is doing.
   *
   * @param isCurrent whether its catalogue has caught up with the log
   */
  public record Activity(
      BooleanSupplier isCurrent, BooleanSupplier putsRun, BooleanSupplier queriesRun) {}

  private static final Logger LOG = LoggerFactory.getLogger(Preparer.class);
  private static final int TICK_MS = HeapPlan.IS_SMALL ? 500 : 100;
  private static final int CLOSE_SECONDS = 10;

  /** Without work and without new rows, the steps are asked only this often. */
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(2);

  /** Under a load that never ends, one piece of work is done after each such wait. */
  private static final Duration DEFERRAL_MAX = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /** While clients wait, a thread rests this many times as long as it has worked. */
  private static final int REST_FACTOR = 3;

  private static final Duration REST_MAX = Duration.ofMillis(200);

  private final Supplier<CatalogueState> catalogue;
  private final Pins pins;
  private final Activity activity;
  private final LongSupplier nanos;
  private final LoadDetector load;
  private final List<Step> steps = new CopyOnWriteArrayList<>();
  private final Map<Step, Long> failedNanos = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-prepare");

  /** Since when loads have deferred or cancelled every turn of a step. */
  private final Map<Step, Long> deferredNanos = new HashMap<>();

  /** The epoch of the runs at which the last turns left no work; negative while there is some. */
  private long idleEpoch = -1;

  private long idleSinceNanos;

  /** Whether a step of the present turns was due, or could not be asked. */
  private boolean hasWork;

  public Preparer(
      Supplier<CatalogueState> catalogue, Pins pins, Activity activity, LongSupplier nanos) {
    this.catalogue = catalogue;
    this.pins = pins;
    this.activity = activity;
    this.nanos = nanos;
    this.load = new LoadDetector();
  }

  /** Steps take turns in the order in which they were added. */
  public void add(Step step) {
    steps.add(step);
  }

  public void start() {
    new PollPace(TICK_MS).repeat(thread, 0, this::poll);
  }

  /** The number of steps with work left. Positive as soon as a commit has made some. */
  public int pending() {
    CatalogueState at = catalogue.get();
    return (int) steps.stream().filter(step -> !isFailed(step) && step.isDue(at)).count();
  }

  /** Returns whether rows have changed, queries run or work is left. */
  private boolean poll() {
    long epoch = catalogue.get().runsEpoch();
    boolean isActive = isLoading() || epoch != idleEpoch || activity.queriesRun.getAsBoolean();
    if (!isActive && nanos.getAsLong() - idleSinceNanos < IDLE_PAUSE.toNanos()) {
      return false;
    }
    hasWork = false;
    tick();
    idleEpoch = hasWork ? -1 : epoch;
    idleSinceNanos = nanos.getAsLong();
    return isActive || hasWork;
  }

  /** Gives each step a turn. */
  void tick() {
    for (Step step : steps) {
      if (!activity.isCurrent.getAsBoolean()) {
        hasWork = true;
      } else if (!isFailed(step)) {
        turn(step);
      }
    }
  }

  private boolean isFailed(Step step) {
    Long failed = failedNanos.get(step);
    return failed != null && nanos.getAsLong() - failed < RETRY_DELAY.toNanos();
  }

  private void turn(Step step) {
    try (Pins.Pinned pinned = pins.pin(catalogue)) {
      step.observe(pinned.state());
      long now = nanos.getAsLong();
      boolean overdue =
          now - deferredNanos.computeIfAbsent(step, key -> now) >= DEFERRAL_MAX.toNanos();
      if (isLoading() && !overdue) {
        hasWork = true;
        return;
      }
      if (step.isDue(pinned.state())) {
        hasWork = true;
        step.advance(pinned.state(), checkpoint(overdue));
      }
      deferredNanos.remove(step);
    } catch (CancellationException yielded) {
      // It stays due.
    } catch (IOException | RuntimeException e) {
      failedNanos.put(step, nanos.getAsLong());
      deferredNanos.remove(step);
      if (!thread.isShutdown()) {
        LOG.warn(
            "cannot prepare for queries ({}); they are slower until a retry in a minute succeeds",
            e.toString());
      }
    }
  }

  private boolean isLoading() {
    return load.isLoading(catalogue.get(), activity.putsRun.getAsBoolean(), nanos.getAsLong());
  }

  private Runnable checkpoint(boolean despiteLoad) {
    ThreadLocal<Long> resumedNanos = ThreadLocal.withInitial(nanos::getAsLong);
    return () -> {
      if (thread.isShutdown() || (!despiteLoad && isLoading())) {
        throw new CancellationException("the preparation was interrupted");
      }
      if (activity.putsRun.getAsBoolean() || activity.queriesRun.getAsBoolean()) {
        long workedNanos = nanos.getAsLong() - resumedNanos.get();
        LockSupport.parkNanos(Math.min(REST_MAX.toNanos(), REST_FACTOR * workedNanos));
      }
      resumedNanos.set(nanos.getAsLong());
    };
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("the preparation for queries did not stop; it resumes at the next start");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
