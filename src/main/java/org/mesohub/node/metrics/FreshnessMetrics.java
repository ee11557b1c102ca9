package org.mesohub.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.query.local.IdleThreads;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.NewestObservations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The age of each network's newest observation in this node's copy of the catalogue. A scrape
 * starts a search and waits briefly for it. While a search is slow or throttled, ages keep growing
 * from the last result. Thread-safe.
 */
final class FreshnessMetrics implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FreshnessMetrics.class);

  private static final int NETWORKS_MAX = 1_000;

  /** A stalled store must not take the other metrics with it. */
  private static final long WAIT_MS = 1_000;

  /** Scrapes need no token, so searches get a twentieth of the time after an initial burst. */
  private static final int THROTTLE_FACTOR = 20;

  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ExecutorService thread = IdleThreads.pool(1, "mesohub-freshness");
  private final NewestObservations newest;
  private final Supplier<Pins.Pinned> snapshots;
  private final LongSupplier clockMicros;
  private final MultiGauge ages;
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private volatile long throttledUntilNanos = System.nanoTime() - WINDOW_NANOS;
  private volatile NewestObservations.Result result =
      new NewestObservations.Result(Collections.emptySortedMap(), 0);

  FreshnessMetrics(
      MeterRegistry registry,
      ChunkSource chunks,
      Supplier<Pins.Pinned> snapshots,
      LongSupplier clockMicros) {
    this.newest = new NewestObservations(chunks, NETWORKS_MAX);
    this.snapshots = snapshots;
    this.clockMicros = clockMicros;
    this.ages = MultiGauge.builder("mesohub.newest.observation.age.seconds").register(registry);
    Gauge.builder("mesohub.newest.observation.omitted.networks", () -> result.omitted())
        .register(registry);
  }

  /** Brings the gauges up to date; blocks for a second at most. */
  synchronized void refresh() {
    if (running.isDone() && !thread.isShutdown() && System.nanoTime() - throttledUntilNanos >= 0) {
      running = CompletableFuture.runAsync(this::search, thread);
      running.copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
    }
    ages.register(
        result.timeMicros().keySet().stream()
            .<MultiGauge.Row<?>>map(
                network -> MultiGauge.Row.of(Tags.of("network", network), network, this::age))
            .toList());
  }

  private void search() {
    long begun = System.nanoTime();
    try (Pins.Pinned pinned = snapshots.get()) {
      result =
          newest.find(
              pinned.state(),
              clockMicros.getAsLong(),
              failure -> LOG.debug("cannot read the newest observations of a day", failure));
    } catch (RuntimeException e) {
      LOG.warn("the search for the newest observations failed; their ages are not updated", e);
    }
    long now = System.nanoTime();
    long debt = Math.max(throttledUntilNanos - now, -WINDOW_NANOS);
    throttledUntilNanos = now + Math.min(debt + THROTTLE_FACTOR * (now - begun), WINDOW_NANOS);
  }

  private double age(String network) {
    OptionalLong time = result.timeMicros().getOrDefault(network, OptionalLong.empty());
    return time.isEmpty() ? Double.NaN : (clockMicros.getAsLong() - time.getAsLong()) / 1e6;
  }

  @Override
  public synchronized void close() {
    thread.shutdown();
  }
}
