package org.mesohub.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.scan.ChunkSource;

/** The metrics of a node, as {@code /metrics} serves them. Thread-safe. */
public final class NodeRegistry extends PrometheusMeterRegistry {
  /** Bound at the first scrape, which keeps JMX out of the node's start-up. */
  private @Nullable ProcessMetrics process;

  private @Nullable FreshnessMetrics freshness;

  public NodeRegistry(String version) {
    super(PrometheusConfig.DEFAULT);
    config().meterFilter(ProcessMetrics.STANDARD_NAMES);
    Gauge.builder("mesohub.build.info", () -> 1).tag("version", version).register(this);
  }

  /** Adds the age of each network's newest observation. */
  public synchronized void measureFreshness(
      ChunkSource chunks, Supplier<Pins.Pinned> snapshots, LongSupplier clockMicros) {
    freshness = new FreshnessMetrics(this, chunks, snapshots, clockMicros);
  }

  /** Includes the help texts of {@code metrics.tsv}. Blocks. */
  @Override
  public String scrape() {
    refresh();
    return MetricTable.annotate(super.scrape());
  }

  private synchronized void refresh() {
    if (process == null && !isClosed()) {
      process = new ProcessMetrics(this);
    }
    if (freshness != null) {
      freshness.refresh();
    }
  }

  @Override
  public synchronized void close() {
    if (process != null) {
      process.close();
    }
    if (freshness != null) {
      freshness.close();
    }
    super.close();
  }
}
