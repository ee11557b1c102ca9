package org.mesohub.api.config;

import java.util.List;

public final class TestPeers {
  private TestPeers() {}

  /** A peer that can be called and calls, without replication. */
  public static NodeConfig.Peer of(String cluster, List<HostPort> endpoints, String token) {
    return new NodeConfig.Peer(
        cluster, endpoints, NodeConfig.Peer.Dial.BOTH, token, null, null, null, false);
  }
}
