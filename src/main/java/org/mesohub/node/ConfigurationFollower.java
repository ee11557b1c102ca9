package org.mesohub.node;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.Reconfiguration;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the shared configuration of another member in force on an invited member: by a reload if
 * possible, or else by a restart in its turn. Used by one thread.
 */
final class ConfigurationFollower {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationFollower.class);
  private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(45);
  private static final String WAITING = "it is waiting to restart with the inherited configuration";

  /** Only the log gets the cause, which may quote the configuration. */
  private static final String REJECTED =
      "it cannot apply the inherited configuration: correct the error in its log, then restart it";

  private final Supervisor supervisor;
  private final ConfigSource source;
  private final MemberFolder folder;

  /** The YAML that is not in force yet, and when it was first tried. */
  private String awaited = "";

  private long awaitedNanos;

  /** The running configuration after credentials were withdrawn; a reload brings them back. */
  private @Nullable NodeConfig reduced;

  private volatile long rejectedNanos;

  /** Whether a start with the awaited YAML has failed; another attempt would be a restart loop. */
  private volatile boolean hasFailedToStart;

  private volatile String problem = "";

  ConfigurationFollower(Supervisor supervisor, ConfigSource source, MemberFolder folder) {
    this.supervisor = supervisor;
    this.source = source;
    this.folder = folder;
  }

  /** Why the awaited configuration is not in force; empty if none is awaited. Thread-safe. */
  String problem() {
    return problem;
  }

  /** Whether this member cannot run with a configuration. */
  boolean hasRejected(SharedConfiguration next) {
    return next.getYaml().equals(awaited) && problem.equals(REJECTED);
  }

  /** Stops waiting for a configuration, and returns the credentials that were withdrawn for it. */
  void cancel() {
    if (!problem.isEmpty()) {
      supervisor.reload(source);
    }
    awaited = "";
    problem = "";
  }

  /**
   * Takes the next step towards a configuration; call it until that is in force.
   *
   * @param isCurrent false if a reload has made the call obsolete
   */
  void follow(
      Node node, ClusterModule cluster, SharedConfiguration next, BooleanSupplier isCurrent) {
    if (!next.getYaml().equals(awaited)) {
      awaited = next.getYaml();
      awaitedNanos = System.nanoTime();
      hasFailedToStart = false;
      LOG.info(
          "the cluster's shared configuration differs from that of this member, which adopts it");
    } else if (mustWait(cluster, next)) {
      return;
    }
    try {
      ConfigSource.Loaded loaded = source.readWith(next);
      boolean needsRestart = needsRestart(node, loaded.config());
      if (needsRestart) {
        problem = WAITING;
        supervisor.withdrawFor(loaded.config());
        reduced = supervisor.config();
        if (!isInTurn(cluster, next)) {
          return;
        }
      }
      synchronized (supervisor) { // no reload may read the folder between a write and its undo
        if (isCurrent.getAsBoolean()) {
          apply(next, needsRestart ? loaded : null);
        }
      }
    } catch (ConfigException | IOException | RuntimeException e) {
      LOG.error("the inherited configuration was not applied: {}", e.toString());
      reject();
    }
  }

  private boolean mustWait(ClusterModule cluster, SharedConfiguration next) {
    if (hasRejected(next)) {
      return hasFailedToStart || System.nanoTime() - rejectedNanos < RETRY_NANOS;
    }
    return problem.equals(WAITING)
        && supervisor.config().equals(reduced)
        && !isInTurn(cluster, next);
  }

  /**
   * @param restart the configuration to restart with; null for a reload
   */
  private void apply(SharedConfiguration next, ConfigSource.@Nullable Loaded restart)
      throws IOException {
    SharedConfiguration formerCopy =
        SharedConfiguration.newBuilder().setYaml(folder.shared()).build();

    Runnable undo =
        () -> {
          reject();
          try {
            folder.writeShared(formerCopy);

          } catch (IOException e) {
            LOG.error("the former configuration cannot be put back into {}", folder.file(""), e);
          }
        };
    try {
      folder.writeShared(next);

      problem = "";
      if (restart != null) {
        LOG.info("restarting to apply the inherited configuration");
        supervisor.restartWith(
            restart,
            () -> {
              hasFailedToStart = true;
              undo.run();
            });
      } else if (!supervisor.reload(source)) {
        undo.run();
      }
    } catch (IOException | RuntimeException e) {
      undo.run();
      throw e;
    }
  }

  private void reject() {
    rejectedNanos = System.nanoTime();
    problem = REJECTED;
    LOG.error("{}: {}", supervisor.config().nodeId(), REJECTED);
  }

  private boolean needsRestart(Node node, NodeConfig next) {
    if (next.isOpen() && !supervisor.config().isOpen() && !node.security().hasStoredAdmin()) {
      throw new IllegalStateException(
          "it has no tokens, which would give everyone all rights; if that is intended, edit member/shared.yaml");
    }
    try {
      return !Reconfiguration.of(supervisor.config(), next, node.security().hasStoredAdmin())
          .needRestart()
          .isEmpty();
    } catch (IllegalStateException refused) {
      return true;
    }
  }

  /**
   * Members restart in their order, so that a majority keeps running. One that is down is not
   * awaited for long.
   */
  private boolean isInTurn(ClusterModule cluster, SharedConfiguration next) {
    Members members = cluster.membership().now();
    int position = members.all().indexOf(members.self());
    return System.nanoTime() - awaitedNanos >= position * TURN_NANOS
        || cluster.sharedOf(members.all().get(position - 1), next).getYaml().equals(next.getYaml());
  }
}
