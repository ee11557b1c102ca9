package org.mesohub.node.model;

import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.World;

/** Maintenance and outages. At most one organisation is down at a time. */
final class ClusterOperations {
  private ClusterOperations() {}

  static Operation.@Nullable Action compact(Step step, World world) {
    return world.isUp(step.text("at")) ? clusters -> clusters.compact(step.text("at")) : null;
  }

  static Operation.@Nullable Action restart(Step step, World world) {
    return world.isUp(step.text("at")) ? clusters -> clusters.restart(step.text("at")) : null;
  }

  static Operation.@Nullable Action relink(Step step, World world) {
    return step.organisation().equals(World.OWNER) ? Clusters::relink : null;
  }

  /**
   * A backup without secrets leaves the owner with a new key, which the partner accepts. That ends
   * an outage, and archives their copies, which the oracle does not model.
   */
  static Operation.@Nullable Action restore(Step step, World world) {
    if (!step.organisation().equals(World.OWNER)
        || world.shares().stream().anyMatch(share -> share.wasEverCopied())) {
      return null;
    }
    Operation.Action start = start(step, world);

    return clusters -> {
      if (start != null) {
        start.run(clusters);
      }
      clusters.restore();
      ShareOperations.acceptNewKey(clusters);
    };
  }

  static Operation.@Nullable Action stop(Step step, World world) {
    if (world.down() != null) {
      return null;
    }
    world.setDown(step.text("at"));
    return clusters -> {
      ShareOperations.settle(world, clusters);
      clusters.stop(step.text("at"));
    };
  }

  /** Restarts the organisation that is up, which must remember what the other holds. */
  static Operation.@Nullable Action restartSurvivor(Step step, World world) {
    String down = world.down();
    return down == null ? null : clusters -> clusters.restart(World.other(down));
  }

  static Operation.@Nullable Action start(Step step, World world) {
    String down = world.down();
    world.setDown(null);
    return down == null ? null : clusters -> clusters.restart(down);
  }
}
