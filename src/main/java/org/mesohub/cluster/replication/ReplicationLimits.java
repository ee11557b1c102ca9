package org.mesohub.cluster.replication;

import java.util.Collection;

/**
 * The replication factor, timeouts and flow-control limits of chunk replication.
 *
 * @param factor replicas per chunk, capped at the number of members
 * @param callMs timeout of one call to another member, including connecting
 * @param putMs timeout of an entire put, including queueing
 * @param connectMs connection timeout
 * @param catalogueMs how long a member waits for its catalogue to catch up with a sender's
 * @param hedgeMs delay after which a read is also sent to the next member
 * @param inFlightBytes limit on put bytes in flight to one member; replicas that are still queued
 *     when a put reaches its quorum are left to repair
 */
public record ReplicationLimits(
    int factor,
    long callMs,
    long putMs,
    int connectMs,
    long catalogueMs,
    long hedgeMs,
    long inFlightBytes) {
  /** Maximum total size of the chunks in one message. */
  static final int BATCH_BYTES_MAX = 4 << 20;

  /** Maximum number of chunks in one message. */
  static final int BATCH_COUNT_MAX = 1_000;

  static final int CHUNK_BYTES_MAX = 2 << 20;

  /** Maximum message size; fits a full batch with its ids, or the longest list of ids. */
  public static final int MESSAGE_BYTES_MAX = 5 << 20;

  /** Maximum number of ids in one request or response. */
  static final int IDS_MAX = 100_000;

  /** The defaults, for loopback or a campus network: four batches in flight per member. */
  public static final ReplicationLimits USUAL =
      new ReplicationLimits(3, 10_000, 15_000, 1_000, 5_000, 500, 16 << 20);

  public ReplicationLimits {
    if (factor < 1 || callMs < 1 || putMs < callMs || connectMs < 1 || catalogueMs < 0) {
      throw new IllegalArgumentException(
          "replicas and timeouts must be positive, and the put timeout at least the call timeout: %d, %d, %d, %d, %d"
              .formatted(factor, callMs, putMs, connectMs, catalogueMs));
    }
    if (hedgeMs < 1 || inFlightBytes < BATCH_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a batch of %d bytes must fit the limit of bytes in flight, got %d (hedge after %d ms)"
              .formatted(BATCH_BYTES_MAX, inFlightBytes, hedgeMs));
    }
  }

  /** The write quorum: a majority of the effective replication factor. */
  public int quorum(Collection<?> members) {
    return Math.min(factor, members.size()) / 2 + 1;
  }
}
