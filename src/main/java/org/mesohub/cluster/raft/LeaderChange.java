package org.mesohub.cluster.raft;

/**
 * A change of leader, as observed by one node.
 *
 * @param leaderId empty while no leader is known
 * @param ready whether this node is the leader and has applied all acknowledged entries, so that it
 *     may write
 */
public record LeaderChange(String leaderId, boolean ready, long term) {}
