package org.mesohub.replication;

import org.mesohub.concurrent.AsyncSemaphore;

/**
 * The channel to one member: its {@code Replica}, with the limits on bytes in flight.
 *
 * @param replica what it stores
 * @param puts bytes of puts that may be under way
 * @param reads bytes of reads that may be under way
 */
record ReplicaChannel(Replica replica, AsyncSemaphore puts, AsyncSemaphore reads) {
  /** Reads under way to one member, each of which may bring a chunk of any size. */
  private static final int READS_MAX = 16;

  static ReplicaChannel to(Replica replica, ReplicationLimits limits) {
    return new ReplicaChannel(
        replica,
        new AsyncSemaphore(limits.inFlightBytes()),
        new AsyncSemaphore((long) READS_MAX * ReplicationLimits.CHUNK_BYTES_MAX));
  }

  String id() {
    return replica.member().id();
  }
}
