package org.mesohub.cluster.raft;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.folder.RaftFolder;
import org.mesohub.cluster.raft.join.JoinHandshake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the replicated log while deployed. A standalone node is the leader once deployment
 * completes. A cluster member waits for the {@link JoinHandshake} but not for a leader, which
 * {@link RatisLog#onLeader} reports.
 */
public final class RaftVerticle extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(RaftVerticle.class);

  /** Time without a first leader after which a cluster member logs a warning. */
  private static final long QUORUM_WAIT_MS = 3_000;

  /**
   * Longest wait for the log to close: Ratis joins its threads, which a hung disk can block
   * forever.
   */
  private static final long STOP_WAIT_SECONDS = 5;

  /** The log is idle after a whole period without entries. */
  private static final long IDLE_PERIOD_MS = 5_000;

  /** Time between the reports of a standalone node on the progress of its replay. */
  long stallMillis = 30_000;

  private final RaftConfig config;
  private final LogStateMachine machine;
  private final LogWitness witness;
  private final LongSupplier clockMicros;
  private @Nullable RatisLog log;
  private volatile @Nullable JoinHandshake handshake;
  private volatile boolean abandoned;
  private volatile Closeable waiting = () -> {};
  private volatile @Nullable String fenceReason;

  /**
   * @param witness what the log is checked against before it opens
   */
  public RaftVerticle(
      RaftConfig config, LogStateMachine machine, LogWitness witness, LongSupplier clockMicros) {
    this.witness = witness;
    this.config = config;
    this.machine = machine;
    this.clockMicros = clockMicros;
  }

  /**
   * Starts the periodic handshake, which requests to join if this node is not a voter. Call it once
   * the services that other members need are running.
   */
  public void takePart() {
    withHandshake(JoinHandshake::startPeriodicRounds);
  }

  /**
   * Takes this node's log out of service permanently: a member was recovered as a new cluster
   * without it. Blocks; does nothing on a node that has no log of an earlier generation.
   */
  public void fence(String reason) {
    fenceReason = reason;
    withHandshake(current -> current.retire(reason));
  }

  private void withHandshake(Consumer<JoinHandshake> action) {
    JoinHandshake current = handshake;
    if (current != null) {
      action.accept(current);
    }
  }

  /** The log, once deployed. */
  public RatisLog log() {
    RatisLog opened = log;
    if (opened == null) {
      throw new IllegalStateException("the log is not open: deploy its verticle first");
    }
    return opened;
  }

  @Override
  public Future<?> start() {
    RaftConfig.Peers peers = config.rpc().peers();
    return peers == null ? open(false) : openAfterHandshake(peers);
  }

  /**
   * Opens the log once the join handshake allows it, which may require waiting for other members.
   */
  private Future<?> openAfterHandshake(RaftConfig.Peers peers) {
    return vertx
        .executeBlocking(() -> {
          var current = new JoinHandshake(vertx, config, peers, witness, clockMicros);
          handshake = current;
          String reason = fenceReason;
          if (reason != null) {
            current.retire(reason);
          }
          // Offline commands must also refuse the folder of a node that waits for others.
          waiting = LogBootstrap.lock(config.folder());
          return current;
        })
        .compose(current -> {
          Future<Boolean> mayOpen = current.mayOpen();
          if (abandoned) {
            current.close();
          }
          return mayOpen;
        })
        .andThen(done -> unlock())
        .compose(this::open)
        .onFailure(failure -> withHandshake(JoinHandshake::close))
        .onSuccess(opened -> withHandshake(current -> current.onLogOpened(log())));
  }

  private void unlock() {
    try {
      waiting.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Future<?> open(boolean joins) {
    return vertx
        .executeBlocking(() -> RatisLog.open(config, joins, machine, witness, clockMicros))
        .compose(opened -> {
          log = opened;
          vertx.setPeriodic(IDLE_PERIOD_MS, timer -> opened.snapshotIfIdle());
          return config.isAlone() ? awaitLeader(opened) : startAsMember(opened);
        });
  }

  private Future<Void> startAsMember(RatisLog opened) {
    long warningTimer =
        vertx.setTimer(
            QUORUM_WAIT_MS,
            id ->
                LOG.warn(
                    "no leader yet: waiting for a majority of the voters {}",
                    opened.status().voters()));
    opened.leaderKnown().whenComplete((known, failure) -> vertx.cancelTimer(warningTimer));
    return claimFolder(opened)
        .recover(failure -> stop().transform(stopped -> Future.failedFuture(failure)));
  }

  private Future<Void> awaitLeader(RatisLog opened) {
    var lastApplied = new AtomicLong(opened.status().appliedIndex());
    long timer =
        vertx.setPeriodic(
            stallMillis,
            id -> {
              ReplicatedLog.LogStatus status = opened.status();
              if (lastApplied.getAndSet(status.appliedIndex()) == status.appliedIndex()) {
                warnOfStall(status);
              } else {
                LOG.info(
                    "replaying the log: at entry {} of {}",
                    status.appliedIndex(),
                    status.commitIndex());
              }
            });
    return Future.fromCompletionStage(opened.leaderKnown(), context)
        .andThen(ended -> vertx.cancelTimer(timer))
        .compose(ready -> claimFolder(opened))
        .recover(failure -> stop().transform(stopped -> Future.failedFuture(failure)));
  }

  private Future<Void> claimFolder(RatisLog opened) {
    return vertx.executeBlocking(() -> {
      opened.claimFolder();
      return null;
    });
  }

  private void warnOfStall(ReplicatedLog.LogStatus status) {
    LOG.warn(
        "the log has made no progress for {} s at entry {}, and the node keeps waiting: check the"
            + " machine's load, free memory and disk. If it stays at this entry after a restart, {}",
        stallMillis / 1_000,
        status.appliedIndex(),
        RaftFolder.RECOVER);
  }

  @Override
  public Future<?> stop() {
    withHandshake(JoinHandshake::close);
    RatisLog opened = log;
    if (opened == null) {
      return Future.succeededFuture();
    }
    log = null;
    return vertx
        .executeBlocking(
            () -> {
              opened.close();
              return null;
            },
            false)
        .timeout(STOP_WAIT_SECONDS, TimeUnit.SECONDS)
        .otherwise(failure -> {
          LOG.warn("the log did not close cleanly; its data is safe", failure);
          return null;
        });
  }
}
