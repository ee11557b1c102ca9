package org.mesohub.cluster.replication;

/**
 * The capacity and health of a member's store.
 *
 * @param freeBytes free disk space; -1 if unknown
 * @param capacityBytes the store's size limit; -1 for none
 * @param usedBytes bytes that count against the limit
 * @param takesChunks whether the store accepts new chunks
 * @param problem the store's fault, worded for the operator; empty if it is healthy
 */
public record ReplicaStat(
    long freeBytes, long capacityBytes, long usedBytes, boolean takesChunks, String problem) {}
