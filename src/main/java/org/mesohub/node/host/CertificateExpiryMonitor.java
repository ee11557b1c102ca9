package org.mesohub.node.host;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.PublicTls;
import org.mesohub.support.tls.Validity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns before certificates expire. Those of a cluster are mostly issued on one day, so all nodes
 * would stop trusting each other at once. It checks the certificates as last loaded, which are the
 * ones that the ports present.
 */
public final class CertificateExpiryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiryMonitor.class);
  private static final Duration AHEAD = Duration.ofDays(30);
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final LongSupplier clockMicros;
  private volatile Map<Path, Instant> ends;
  private @Nullable MultiGauge gauges;

  /** Reads the certificates; throws IllegalStateException for a file that holds none. */
  public CertificateExpiryMonitor(NodeConfig config, LongSupplier clockMicros) {
    this.clockMicros = clockMicros;
    this.ends = read(config);
  }

  /** Reads the certificates again after a reload; throws as the constructor does. */
  public void reload(NodeConfig config) {
    ends = read(config);
    publish();
  }

  private static Map<Path, Instant> read(NodeConfig config) {
    Map<Path, Instant> ends = new TreeMap<>();
    PeerTls members = config.cluster().tls();
    if (members != null) {
      ends.computeIfAbsent(members.certificate(), Validity::end);
      ends.computeIfAbsent(members.authority(), Validity::end);
    }
    PublicTls secure = config.secure();
    if (secure != null) {
      ends.computeIfAbsent(secure.certificate(), Validity::end);
    }
    return ends;
  }

  private synchronized void publish() {
    if (gauges != null) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      ends.forEach((file, end) ->
          rows.add(
              MultiGauge.Row.of(Tags.of("file", file.toString()), () -> left(end).toSeconds())));
      gauges.register(rows, true);
    }
  }

  /** Checks at once, and then once a day. */
  public synchronized void start(Vertx vertx, MeterRegistry registry) {
    gauges = MultiGauge.builder("mesohub.certificate.left.seconds").register(registry);
    publish();
    if (!ends.isEmpty()) {
      vertx.setPeriodic(1, DAY_MS, day -> warnings().forEach(due -> LOG.warn("{}", due)));
    }
  }

  private Duration left(Instant end) {
    return Duration.between(Instant.EPOCH.plusNanos(clockMicros.getAsLong() * 1_000), end);
  }

  /** What is to be said today. */
  List<String> warnings() {
    List<String> due = new ArrayList<>();
    ends.forEach((file, end) -> {
      Duration left = left(end);
      if (left.isNegative()) {
        due.add(
            "the certificate %s expired on %s and is no longer trusted: replace it, then reload or restart the node"
                .formatted(file, end));
      } else if (left.compareTo(AHEAD) < 0) {
        due.add(
            "the certificate %s expires on %s: replace it before then, and reload or restart the node"
                .formatted(file, end));
      }
    });
    return due;
  }
}
