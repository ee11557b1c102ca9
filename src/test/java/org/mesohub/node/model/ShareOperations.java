package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.ConfigException;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.model.oracle.Share;
import org.mesohub.node.model.oracle.View;
import org.mesohub.node.model.oracle.World;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.PeerStatus;

/** The invitation, shares and copies. Every share allows a copy. */
final class ShareOperations {
  private static final int PATIENCE_S = 60;

  private ShareOperations() {}

  /** Connects the organisations by an invitation, with the shares of the model. */
  static void connect(World world, Clusters clusters) {
    String invitation =
        clusters
            .run(World.OWNER, "peer invite " + World.PARTNER + options(world, World.OWNER))
            .succeeded()
            .out()
            .strip();
    clusters
        .run(
            World.PARTNER,
            "peer join " + invitation + " --proxy none" + options(world, World.PARTNER))
        .succeeded();
  }

  /** Reconnects a restored owner. No share is named, so both sides must have kept theirs. */
  static void acceptNewKey(Clusters clusters) {
    clusters.run(World.OWNER, "access resume").succeeded();
    String invitation =
        clusters
            .run(World.OWNER, "peer invite " + World.PARTNER + " --replace")
            .succeeded()
            .out()
            .strip();
    clusters.run(World.PARTNER, "peer join " + invitation + " --replace --proxy none").succeeded();
  }

  static Operation.@Nullable Action share(Step step, World world) {
    Share share = named(step, world);
    if (share.isGranted() || !world.isUp(share.owner())) {
      return null;
    }
    share.setGranted(true);
    return clusters ->
        clusters
            .run(
                share.owner(),
                "peer share %s %s --allow copy".formatted(share.reader(), share.network()))
            .succeeded();
  }

  /** A copy is first brought up to date, so that the model knows what remains. */
  static Operation.@Nullable Action unshare(Step step, World world) {
    Share share = named(step, world);
    boolean copying = share.isCopying();
    if (!share.isGranted() || !world.isUp(share.owner()) || (copying && world.down() != null)) {
      return null;
    }
    share.setGranted(false);
    return clusters -> {
      if (copying) {
        awaitCopy(share, clusters);
      }
      clusters
          .run(share.owner(), "peer unshare " + share.reader() + " " + share.network())
          .succeeded();
    };
  }

  static Operation.@Nullable Action copy(Step step, World world) {
    Share share = named(step, world);
    if (!share.isGranted() || share.isCopying() || world.down() != null) {
      return null;
    }
    share.setCopyWanted(true);
    return clusters -> startCopy(share, world, clusters);
  }

  /** The copy stays stored, but its rows must not show through the owner's later changes. */
  static Operation.@Nullable Action stopCopy(Step step, World world) {
    Share share = named(step, world);
    if (!share.isCopying() || world.down() != null) {
      return null;
    }
    share.setCopyWanted(false);
    return clusters -> {
      awaitCopy(share, clusters);
      clusters.run(share.reader(), copyCommand(share) + " --stop").succeeded();
      if (share.stored().stream().anyMatch(station -> !station.rows().isEmpty())) {
        NodeFixture.eventually(
            "the notice of the stopped copy",
            PATIENCE_S,
            () ->
                assertThat(clusters.run(share.reader(), "peer status").text())
                    .contains("the copy of network " + share.qualifiedName()));
      }
    };
  }

  /**
   * Renames a network of the partner and gives it its name back, which must change nothing at the
   * owner. The owner's own networks keep their names, because a configured peer pulls them.
   */
  static Operation.@Nullable Action renameNetwork(Step step, World world) {
    Share share = world.share(World.PARTNER, step.text("network"));
    if (world.down() != null) {
      return null;
    }
    return clusters -> {
      settle(world, clusters);
      String other = share.network() + "-" + step.number();
      clusters.run(World.PARTNER, "network rename " + share.network() + " " + other).succeeded();
      clusters.run(World.PARTNER, "network rename " + other + " " + share.network()).succeeded();
      settle(world, clusters);
    };
  }

  /**
   * Makes the farm a partner of the owner, beside its route through the hub.
   *
   * @param network the one that the owner shares with it, or {@code none}
   */
  static void linkFarm(String network, Clusters clusters) throws InterruptedException {
    String options = network.equals("none") ? "" : " --share " + network;
    String invitation =
        clusters.run(World.OWNER, "peer invite " + World.FARM + options).succeeded().out().strip();
    clusters.run(World.FARM, "peer join " + invitation + " --proxy none").succeeded();
    NodeFixture.eventually(
        "the direct link",
        PATIENCE_S,
        () -> assertThat(clusters.peers(World.FARM)).hasSize(2).allMatch(PeerStatus::getCurrent));
  }

  /** Lets the farm read the owner's network through the partner. Needs that share to be granted. */
  static void passOn(Clusters clusters) throws ConfigException, InterruptedException {
    String network = Draw.NETWORK + "@" + World.OWNER;
    clusters
        .run(
            World.OWNER,
            "peer share %s %s --allow copy,forward".formatted(World.PARTNER, Draw.NETWORK))
        .succeeded();
    if (!clusters.isRunning(World.FARM)) {
      clusters.restart(World.FARM);
      String invitation =
          clusters.run(World.PARTNER, "peer invite " + World.FARM).succeeded().out().strip();
      clusters.run(World.FARM, "peer join " + invitation + " --proxy none").succeeded();
    }
    NodeFixture.eventually(
        "the share of the hub",
        PATIENCE_S,
        () -> {
          clusters.run(World.PARTNER, "peer share " + World.FARM + " " + network).succeeded();
          return assertThat(clusters.peers(World.FARM).get(0).getReceivedList())
              .map(NetworkShare::getNetwork)
              .containsExactly(network);
        });
  }

  /** Waits until the running clusters know each other's shares and changes. */
  static void settle(World world, Clusters clusters) throws InterruptedException {
    if (World.ORGANISATIONS.stream().allMatch(clusters::isRunning)) {
      for (String owner : World.ORGANISATIONS) {
        awaitShares(owner, world, clusters);
      }
      for (Share share : world.shares()) {
        if (share.isCopying()) {
          awaitCopy(share, clusters);
        }
      }
    }
    clusters.settle();
  }

  private static void startCopy(Share share, World world, Clusters clusters)
      throws InterruptedException {
    awaitShares(share.owner(), world, clusters);
    clusters.run(share.reader(), copyCommand(share)).succeeded();
  }

  private static void awaitShares(String owner, World world, Clusters clusters)
      throws InterruptedException {
    List<String> granted = world.grantedBy(owner).stream().map(Share::qualifiedName).toList();
    NodeFixture.eventually(
        "the shares of the " + owner,
        PATIENCE_S,
        () ->
            assertThat(clusters.peers(World.other(owner)))
                .filteredOn(peer -> peer.getCluster().equals(owner))
                .singleElement()
                .satisfies(peer -> {
                  assertThat(peer.getCurrent()).as("%s", peer).isTrue();
                  assertThat(peer.getReceivedList())
                      .map(NetworkShare::getNetwork)
                      .hasSameElementsAs(granted);
                }));
  }

  /** A pull that has yet to start reports no lag, so its rows are awaited first. */
  private static void awaitCopy(Share share, Clusters clusters) throws InterruptedException {
    NodeFixture.eventually(
        "the copy of " + share.qualifiedName(),
        PATIENCE_S,
        () -> {
          new Inquiry(
                  View.complete(share.stored()),
                  Filter.ALL.in(share.qualifiedName()),
                  clusters.client(share.reader(), true))
              .verify("copy", GrpcQuestions::rows, new Tally());
          return share;
        });
    clusters.settle();
  }

  private static String options(World world, String owner) {
    List<String> networks = world.grantedBy(owner).stream().map(Share::network).toList();
    return networks.isEmpty() ? "" : " --allow copy --share " + String.join(",", networks);
  }

  private static String copyCommand(Share share) {
    return "peer copy " + share.owner() + " " + share.network();
  }

  private static Share named(Step step, World world) {
    return world.share(step.text("of"), step.text("network"));
  }
}
