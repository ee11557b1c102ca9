package org.mesohub.grpc;

import org.jspecify.annotations.Nullable;
import org.mesohub.support.tls.PeerTls;

/**
 * The settings for proxying calls to the leader.
 *
 * @param nodeId id of this node
 * @param leadership identifies the current leader
 * @param stale bounds the staleness of this node's state
 * @param tls this node's TLS credentials; null for plaintext
 */
public record RelayOptions(
    String nodeId, Leadership leadership, StaleBound stale, @Nullable PeerTls tls) {}
