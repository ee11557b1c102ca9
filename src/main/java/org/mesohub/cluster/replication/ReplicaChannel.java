package org.mesohub.cluster.replication;

import org.mesohub.support.concurrent.AsyncSemaphore;

/**
 * The channel to one member: its {@code Replica}, with the limits on bytes in flight.
 *
 * @param replica the member's store
 * @param puts limits the bytes of puts in flight
 * @param reads limits the bytes of reads in flight
 */
record ReplicaChannel(Replica replica, AsyncSemaphore puts, AsyncSemaphore reads) {
  /** Maximum concurrent reads from one member; each is charged as a chunk of maximum size. */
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
