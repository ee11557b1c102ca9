package org.mesohub.storage.scan;

import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what reads did: those of one request, or all of a node. Thread-safe.
 *
 * <p>The counts cover all networks, so a caller with a limited scope gets only the durations.
 */
public final class ReadProfile {
  /** The name of the HTTP header and the gRPC trailer that carry {@link #serverTiming}. */
  public static final String HEADER = "server-timing";

  public enum Count {
    /** Reads whose result was looked up in the cache. */
    PREPARED,
    /** Reads that were run. */
    READS,
    PLAN_NANOS,
    /** Days with rows that a scan reads from tiles. */
    TILE_DAYS,
    /** Days with rows that a scan reads from chunks. */
    CHUNK_DAYS,
    CHUNKS,
    /** Those of the planned days on which stored summaries replaced rows. */
    SUMMARY_DAYS
  }

  private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);

  /** Whether the response has not been computed for this request; null if the counts decide. */
  private volatile @Nullable Boolean isHit;

  /**
   * Wraps what the result cache runs on a miss. The counts alone would mislead: a hit may follow
   * reads that resolve names, and a result of peers needs no local read.
   */
  public <T> Supplier<T> onMiss(Supplier<T> compute) {
    isHit = true;
    return () -> {
      isHit = false;
      return compute.get();
    };
  }

  public void add(Count count, long amount) {
    counts.addAndGet(count.ordinal(), amount);
  }

  public long get(Count count) {
    return counts.get(count.ordinal());
  }

  /**
   * The counts in the syntax of {@code Server-Timing}.
   *
   * @param detailed whether to include the days and chunks, which cover all networks
   */
  public String serverTiming(long totalNanos, boolean detailed) {
    var metrics = new StringJoiner(", ").add(duration("total", totalNanos));
    if (Objects.requireNonNullElse(isHit, get(Count.READS) == 0 && get(Count.PREPARED) > 0)) {
      return metrics.add("cache;desc=\"hit\"").toString();
    }
    if (get(Count.READS) > 0) {
      metrics.add(duration("plan", get(Count.PLAN_NANOS)));
    }
    if (detailed && get(Count.TILE_DAYS) > 0) {
      metrics.add("tiles;desc=\"" + amount(Count.TILE_DAYS, "day") + "\"");
    }
    if (detailed && get(Count.CHUNK_DAYS) > 0) {
      String days = amount(Count.CHUNK_DAYS, "day");
      metrics.add("chunks;desc=\"" + days + " in " + amount(Count.CHUNKS, "chunk") + "\"");
    }
    if (detailed && get(Count.SUMMARY_DAYS) > 0) {
      metrics.add("summaries;desc=\"" + amount(Count.SUMMARY_DAYS, "day") + "\"");
    }
    return metrics.toString();
  }

  private String amount(Count count, String noun) {
    long amount = get(count);
    return amount + " " + noun + (amount == 1 ? "" : "s");
  }

  private static String duration(String name, long nanos) {
    long tenths = nanos / 100_000;
    return name + ";dur=" + tenths / 10 + "." + tenths % 10;
  }

  /** A value of {@link #serverTiming} as a line for people. */
  public static String describe(String serverTiming) {
    return serverTiming
        .replaceAll(";dur=([0-9.]+)", " $1 ms")
        .replaceAll(";desc=\"([^\"]*)\"", ": $1")
        .replace(", ", "; ");
  }
}
