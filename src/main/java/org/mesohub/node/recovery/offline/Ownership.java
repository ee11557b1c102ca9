package org.mesohub.node.recovery.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.node.recovery.FolderOwner;

/**
 * Decides whose data a folder and its store are. Three places record it; one that differs is
 * damaged, but a configuration that none of them agrees with is a mistake, and nothing is recovered
 * under it.
 */
final class Ownership {
  private Ownership() {}

  /**
   * The owner; empty when nothing records one. Fails with IllegalStateException for the data of
   * another node.
   */
  static Optional<FolderOwner> of(NodeConfig config, Optional<FolderOwner> ofStore)
      throws IOException {
    Path raft = config.data().resolve("raft");
    Optional<FolderOwner> ofLog =
        LogBootstrap.owner(raft).map(log -> new FolderOwner(log.cluster(), log.node()));
    List<FolderOwner> recorded =
        Stream.of(ofStore, ofLog, FolderOwner.read(config.data()))
            .flatMap(Optional::stream)
            .toList();
    Optional<FolderOwner> owner =
        Optional.ofNullable(config.cluster().id())
            .filter(
                id -> recorded.isEmpty() || !recorded.stream().allMatch(one -> one.mayBeNamed(id)))
            .or(() ->
                recorded.stream()
                    .map(FolderOwner::cluster)
                    .filter(id -> hasLog(raft, id))
                    .findFirst())
            .or(() -> recorded.stream().map(FolderOwner::cluster).findFirst())
            .map(cluster -> new FolderOwner(cluster, config.nodeId()));
    if (owner.isEmpty()) {
      return owner;
    }
    if (config.mongoUri() != null && ofStore.isPresent() && !ofStore.equals(owner)) {
      throw new IllegalStateException(
          "the database belongs to %s, not to %s: correct 'mongo', node.id or cluster.id"
              .formatted(ofStore.get(), owner.get()));
    }
    if (!recorded.isEmpty() && !recorded.contains(owner.get())) {
      throw new IllegalStateException(
          "%s belongs to %s, not to %s: correct 'data', node.id or cluster.id"
              .formatted(config.data(), recorded.get(0), owner.get()));
    }
    return owner;
  }

  private static boolean hasLog(Path raft, String cluster) {
    return !cluster.isBlank() && LogBootstrap.hasLog(raft, RaftConfig.alone("any", cluster, raft));
  }
}
