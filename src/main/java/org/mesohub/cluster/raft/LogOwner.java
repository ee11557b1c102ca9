package org.mesohub.cluster.raft;

/** The cluster and node that a log belongs to. */
public record LogOwner(String cluster, String node) {}
