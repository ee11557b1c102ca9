package org.mesohub.node.recovery.offline;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.grpc.NodePeers;
import org.mesohub.grpc.PeerNode;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

/** Asks the other members whether their cluster has a leader, which a recovery must not split. */
final class LeaderProbe {
  private static final long TIMEOUT_MS = 5_000;

  private LeaderProbe() {}

  /** The id of a leader that some member knows; blocks. */
  static Optional<String> find(Vertx vertx, NodeConfig config, String clusterId, Members members) {
    try (var peers =
        new NodePeers(vertx, new Membership(members), config.cluster().tls(), TIMEOUT_MS)) {
      List<Future<PeerNode.Info>> asked =
          peers.all().values().stream().map(PeerNode::info).toList();
      OfflineStore.await(Future.join(asked).otherwiseEmpty());
      return asked.stream()
          .filter(Future::succeeded)
          .map(Future::result)
          .filter(info -> info.clusterId().equals(clusterId))
          .map(PeerNode.Info::leaderId)
          .filter(id -> !id.isEmpty() && !id.equals(members.selfId()))
          .findFirst();
    }
  }
}
