package org.mesohub.cluster.replication;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of chunk replication since the node started.
 *
 * @param replicated chunks written to all their replicas
 * @param underReplicated chunks written to a quorum but not to all replicas, and left to repair
 * @param readRepairs missing or corrupt local replicas that were restored
 * @param remoteReads chunks read from another member
 * @param failures failed calls by member, excluding reads of chunks that it does not store
 */
public record ReplicationCounters(
    LongAdder replicated,
    LongAdder underReplicated,
    LongAdder readRepairs,
    LongAdder remoteReads,
    Map<String, LongAdder> failures) {
  public ReplicationCounters() {
    this(
        new LongAdder(),
        new LongAdder(),
        new LongAdder(),
        new LongAdder(),
        new ConcurrentHashMap<>());
  }

  void failed(String member) {
    failures.computeIfAbsent(member, id -> new LongAdder()).increment();
  }
}
