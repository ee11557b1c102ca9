package org.mesohub.node;

import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.mesohub.query.local.Blocking;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the components of a node in a fixed order. Each is added when it is created, so a start
 * that has failed closes exactly those that exist. Thread-safe.
 */
final class Shutdown {
  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

  /** Longest wait for one component to close. */
  static final long STEP_MS = 15_000;

  /** The steps, in their order. */
  enum Step {
    HEAP("the heap accounts"),
    WARM_UP("the warm-up"),
    MQTT("MQTT"),
    DELIVERIES("deliveries"),
    ALERTS("alerts"),
    OVERVIEW("the overview"),
    PREPARATION("the preparation"),
    TILES("tile builds"),
    UPKEEP("background work"),
    LEADERSHIP("leadership"),
    PUBLIC_PORT("the public port"),
    WRITE_PATH("the write path"),
    SCANS("the scan threads"),
    METRICS("metrics"),
    DAMAGE_CHECK("the damage check"),
    SCRUB("scrub"),
    CHECKPOINT("the checkpoint"),
    MEMBERS("the other members"),
    EVENT_LOOPS("the event loops"),
    BUS("the bus"),
    DATABASE("the database");

    private final String component;

    Step(String component) {
      this.component = component;
    }
  }

  private final Map<Step, Runnable> steps = new ConcurrentHashMap<>();
  private final AtomicReference<CompletableFuture<Void>> closing = new AtomicReference<>();

  /** Sets what a step does; it may block. */
  void add(Step step, Runnable close) {
    steps.put(step, close);
  }

  /**
   * Sets a step that waits for a future.
   *
   * @param awaited names it in the error of a timeout
   */
  void await(Step step, Supplier<Future<?>> close, String awaited) {
    add(step, () -> Blocking.await(close.get(), STEP_MS, awaited));
  }

  /** Runs the steps once; later calls return the same outcome. */
  Future<Void> run() {
    var done = new CompletableFuture<Void>();
    if (!closing.compareAndSet(null, done)) {
      return Future.fromCompletionStage(closing.get());
    }
    // A dedicated thread: the last steps run after Vert.x and its threads are gone.
    new Thread(
            () -> {
              try {
                runSteps();
                done.complete(null);
              } catch (RuntimeException e) {
                done.completeExceptionally(e);
              }
            },
            "mesohub-close")
        .start();
    return Future.fromCompletionStage(done);
  }

  /** A failure is logged, so that the later steps still run. */
  private void runSteps() {
    for (Step step : Step.values()) {
      try {
        steps.getOrDefault(step, () -> {}).run();
      } catch (RuntimeException e) {
        LOG.warn("{} did not close cleanly; acknowledged writes are safe", step.component, e);
      }
    }
  }
}
