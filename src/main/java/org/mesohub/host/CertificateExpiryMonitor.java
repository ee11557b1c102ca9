package org.mesohub.host;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.mesohub.config.NodeConfig;
import org.mesohub.tls.PeerTls;
import org.mesohub.tls.PublicTls;
import org.mesohub.tls.Validity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns before certificates expire. Those of a cluster are mostly issued on one day, so all nodes
 * would stop trusting each other at once. It checks the certificates as last loaded, which
 * are the ones that the ports present.
 */
public final class CertificateExpiryMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiryMonitor.class);
  private static final String GAUGE = "mesohub.certificate.left.seconds";
private static final Duration AHEAD = Duration.ofDays(30);
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final LongSupplier clockMicros;
  private volatile Map<Path, Instant> ends;

  /** Reads the certificates; throws IllegalStateException for a file that holds none. */
  public CertificateExpiryMonitor(NodeConfig config, LongSupplier clockMicros) {
    this.clockMicros = clockMicros;
    this.ends = read(config);
}

 private static Map<Path, Instant> read(NodeConfig config) {
 var files = new ArrayList<Path>();
PeerTls members = config.cluster().tls();
    if (members != null) {
      files.add(members.certificate());
      files.add(members.authority());
    }
    PublicTls secure = config.secure();
    if (secure != null) {
      files.add(secure.certificate());
    }
  var ends = new TreeMap<Path, Instant>();
 files.forEach(file -> ends.put(file, Validity.end(file)));
 return ends;
 }

 /** Follows a rotation of the certificates. */
 public void reload(NodeConfig config, MeterRegistry registry) {
 ends = read(config);
 registry.find(GAUGE).meters().forEach(registry::remove);
 register(registry);
 }

  /** Tells at once, and once a day. */
  public void start(Vertx vertx, MeterRegistry registry) {
 register(registry);
 if (!ends.isEmpty()) { vertx.setPeriodic(1, DAY_MS, day -> warnings().forEach(due -> LOG.warn("{}", due))); }
}

 private void register(MeterRegistry registry) {
    ends.forEach(
        (file, end) ->
            Gauge.builder(GAUGE, this, w -> w.left(end).toSeconds())
                .tag("file", file.toString())
                .strongReference(true)
                .register(registry));
    
  }

  private Duration left(Instant end) {
    return Duration.between(Instant.EPOCH.plusNanos(clockMicros.getAsLong() * 1_000), end);
  }

  /** What is to be said today. */
  List<String> warnings() {
    List<String> due = new ArrayList<>();
    ends.forEach(
        (file, end) -> {
          Duration left = left(end);
          if (left.isNegative()) {
            due.add(
                "the certificate %s expired on %s and is no longer trusted: replace it, then reload the node"
                    .formatted(file, end));
          } else if (left.compareTo(AHEAD) < 0) {
            due.add(
                "the certificate %s expires on %s: replace it before then, and reload the node"
                    .formatted(file, end));
          }
        });
    return due;
  }
}
