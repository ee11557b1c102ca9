package org.mesohub.node.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.node.recovery.FolderOwner;

/**
 * The cluster and node that own a data folder, stored in its {@code node.properties} at the first
 * start.
 *
 * @param clusterId id of the cluster
 * @param nodeId id of the node
 */
public record NodeIdentity(String clusterId, String nodeId) {
  /**
   * The identity of a folder; an empty folder gets one.
   *
   * @param clusterId configured cluster id; null: as the folder says, or a new one
   */
  public static NodeIdentity of(Path folder, @Nullable String clusterId, String nodeId) {
    try {
      Optional<FolderOwner> recorded = FolderOwner.read(folder);
      if (recorded.isPresent()) {
        return checked(folder, recorded.get(), clusterId, nodeId);
      }
      if (FolderOwner.isRecorded(folder)
          || (clusterId == null && LogBootstrap.hasAnyLog(folder.resolve("raft")))) {
        throw new IllegalStateException(
            "node.properties in %s is missing or damaged: run 'mesohub recover --config FILE'"
                .formatted(folder));
      }
      String cluster = clusterId == null ? UUID.randomUUID().toString() : clusterId;
      new FolderOwner(cluster, nodeId).write(folder);
      return new NodeIdentity(cluster, nodeId);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot use the data folder " + folder + " (" + e + "): check its permissions", e);
    }
  }

  private static NodeIdentity checked(
      Path folder, FolderOwner owner, @Nullable String clusterId, String nodeId) {
    if (!owner.node().equals(nodeId)
        || (clusterId != null
            && !owner.cluster().equals(clusterId)
            && !owner.mayBeNamed(clusterId))) {
      throw new IllegalStateException(
          "%s belongs to %s, not to node %s%s: correct node.id and cluster.id, or set another folder under 'data'. %s"
              .formatted(
                  folder,
                  owner,
                  nodeId,
                  clusterId == null ? "" : " of cluster " + clusterId,
                  FolderOwner.IF_DAMAGED));
    }
    return new NodeIdentity(owner.cluster(), nodeId);
  }
}
