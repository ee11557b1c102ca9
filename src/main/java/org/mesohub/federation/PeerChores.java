package org.mesohub.federation;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats blocking tasks that follow the peers and their copies. Without a peer or a new commit
 * they seldom have work, and so seldom run. Confined to one context.
 */
final class PeerChores {
  private static final Logger LOG = LoggerFactory.getLogger(PeerChores.class);
  private static final long TICK_MS = 200;
  private static final int SKIPPED_MAX = 10;

  private final Vertx vertx;
  private final BooleanSupplier hasPeers;
  private final LongSupplier commit;
  private boolean hadPeers;
  private long commitSeen = -1;
  private int skipped;

  PeerChores(Vertx vertx, BooleanSupplier hasPeers, LongSupplier commit) {
    this.vertx = vertx;
    this.hasPeers = hasPeers;
    this.commit = commit;
  }

  /** Call it on the verticle's context, whose timers end with it. No task runs twice at once. */
  void start(List<Callable<?>> tasks) {
    List<Runnable> chores =
        tasks.stream().map(task -> Futures.oneAtATime(() -> run(task))).toList();
    vertx.setPeriodic(
        1,
        TICK_MS,
        timer -> {
          if (isDue()) {
            chores.forEach(Runnable::run);
          }
        });
  }

  private boolean isDue() {
    boolean has = hasPeers.getAsBoolean();
    long now = commit.getAsLong();
    boolean isDue = has || hadPeers || now != commitSeen || skipped == SKIPPED_MAX;
    hadPeers = has;
    commitSeen = now;
    skipped = isDue ? 0 : skipped + 1;
    return isDue;
  }

  private Future<?> run(Callable<?> task) {
    return vertx
        .executeBlocking(task, false)
        .onFailure(e -> LOG.debug("a check of peers or copies failed", e));
  }
}
