package org.mesohub.grpc;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.Internal;
import org.mesohub.api.PutOutcome;

/** The metrics of the public services. Thread-safe. */
public final class GrpcMetrics {
  /** Upper bounds of the latency buckets. */
  private static final Duration[] LATENCY_BUCKETS = {
    Duration.ofMillis(1),
    Duration.ofMillis(5),
    Duration.ofMillis(25),
    Duration.ofMillis(100),
    Duration.ofMillis(500),
    Duration.ofSeconds(2),
    Duration.ofSeconds(10),
    Duration.ofSeconds(60)
  };

  /** The protocol label of InfluxDB clients in the sender metrics. */
  @Internal public static final String INFLUX = "influx";

  private record CallKey(String method, GrpcStatus status) {}

  private final MeterRegistry registry;
  private final Map<CallKey, Timer> calls = new ConcurrentHashMap<>();
  private final AtomicInteger inFlight;
  private final AtomicLong lastBackupSeconds;
  private final Counter shedCalls;
  private final Counter puts;
  private final Counter stored;
  private final Counter unchanged;
  private final Counter corrected;
  private final Counter rejected;
  private final Counter queryRows;

  public GrpcMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.inFlight = registry.gauge("mesohub.grpc.in.flight", new AtomicInteger());
    this.lastBackupSeconds =
        registry.gauge("mesohub.backup.last.success.timestamp.seconds", new AtomicLong());
    this.shedCalls = registry.counter("mesohub.grpc.shed");
    this.puts = registry.counter("mesohub.puts");
    this.stored = rows(registry, "stored");
    this.unchanged = rows(registry, "unchanged");
    this.corrected = rows(registry, "corrected");
    this.rejected = rows(registry, "rejected");
    this.queryRows = registry.counter("mesohub.query.rows");
    senders(INFLUX, senderOutcome(204));
  }

  private static Counter rows(MeterRegistry registry, String outcome) {
    return registry.counter("mesohub.put.rows", "outcome", outcome);
  }

  @Internal
  public void started() {
    inFlight.incrementAndGet();
  }

  @Internal
  public void ended(String method, GrpcStatus status, long nanos) {
    if (status == GrpcStatus.OK && method.equals("mesohub.v1.BackupService/Backup")) {
      lastBackupSeconds.set(TimeUnit.MILLISECONDS.toSeconds(registry.config().clock().wallTime()));
    }
    inFlight.decrementAndGet();
    calls
        .computeIfAbsent(
            new CallKey(method, status),
            key ->
                Timer.builder("mesohub.grpc.calls")
                    .tags("method", method, "status", status.name())
                    .serviceLevelObjectives(LATENCY_BUCKETS)
                    .register(registry))
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  /** Counts a call that was shed because it would have missed its deadline. */
  void callShed() {
    shedCalls.increment();
  }

  /** Records the end of a call that was proxied to the leader. */
  @Internal
  public void relayed(String path, String status, long nanos) {
    inFlight.decrementAndGet();
    Timer.builder("mesohub.grpc.proxied")
        .tags("method", path.substring(1), "status", status)
        .serviceLevelObjectives(LATENCY_BUCKETS)
        .register(registry)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  /**
   * Removes a call from the in-flight gauge when the proxy returns it to the local services, which
   * count it again.
   */
  @Internal
  public void handedBack() {
    inFlight.decrementAndGet();
  }

  /** Counts a completed put, except replays and dry runs, which change nothing. */
  @Internal
  public void put(PutOutcome outcome, boolean dryRun) {
    if (outcome.replayed() || dryRun) {
      return;
    }
    puts.increment();
    rejected.increment((double) outcome.rejected());
    if (!outcome.takenBy().isEmpty()) {
      return; // the cluster that stored the rows counts them
    }
    stored.increment((double) outcome.stored());
    unchanged.increment((double) outcome.unchanged());
    corrected.increment((double) outcome.corrected());
  }

  /** Counts an upload over plain HTTP among the HTTP requests; its put is counted as a call. */
  @Internal
  public void upload(int status, long nanos) {
    Timer.builder("mesohub.http.requests")
        .tags("interface", "observations", "status", Integer.toString(status))
        .register(registry)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  /** Counts a request of a console or of a client of InfluxDB. */
  public void sender(String protocol, String outcome) {
    senders(protocol, outcome).increment();
  }

  private Counter senders(String protocol, String outcome) {
    return registry.counter("mesohub.sender.requests", "protocol", protocol, "outcome", outcome);
  }

  /** The outcome of a sender's request that has an HTTP status. */
  public static String senderOutcome(int status) {
    return switch (status) {
      case 200, 204 -> "accepted";
      case 401 -> "unauthenticated";
      case 403 -> "forbidden";
      case 408 -> "timeout";
      case 413 -> "too_large";
      case 429 -> "overloaded";
      default -> status < 500 ? "invalid" : "unavailable";
    };
  }

  @Internal
  public void rowsRead(int rows) {
    queryRows.increment(rows);
  }
}
