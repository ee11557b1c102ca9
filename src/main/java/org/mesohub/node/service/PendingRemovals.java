package org.mesohub.node.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.settings.BackupPolicy;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.InviterClient;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.PendingRemoval;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.support.concurrent.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells inviters that this cluster has removed them, however late they can be reached. An inviter
 * cannot tell a removal from an outage, and would keep the last grants for its copies.
 */
public final class PendingRemovals {
  /** By the name of the inviter. */
  static final Settings.Kind<PendingRemoval> KIND =
      new Settings.Kind<>("removal", PendingRemoval.parser(), BackupPolicy.never());

  private static final Logger LOG = LoggerFactory.getLogger(PendingRemovals.class);
  private static final Duration VALIDITY = Duration.ofDays(366);
  private static final long POLL_MS = 1_000;
  private static final long POLLS_BETWEEN_ATTEMPTS_MAX = 30;

  private final Vertx vertx;
  private final Settings settings;
  private final Supplier<SortedMap<String, PendingRemoval>> pending;
  private final Backoff backoff = new Backoff(1, POLLS_BETWEEN_ATTEMPTS_MAX);
  private Future<?> attempt = Future.succeededFuture();
  private long pollsUntilAttempt;

  public PendingRemovals(Vertx vertx, Settings settings) {
    this.vertx = vertx;
    this.settings = settings;
    this.pending = settings.view(KIND, all -> all);
  }

  /** Records the removal of an inviter. Blocks; call it on the leader. */
  static void add(Settings settings, PartnerSetting inviter, String invited) {
    var removal =
        PendingRemoval.newBuilder()
            .setLink(inviter.getLink())
            .setInvited(invited)
            .setExpiresUs(nowMicros() + TimeUnit.SECONDS.toMicros(VALIDITY.toSeconds()))
            .build();
    settings.update(KIND, inviter.getCluster(), earlier -> removal);
  }

  private static long nowMicros() {
    return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
  }

  /** Delivers the removals while this node leads. */
  public void start(BooleanSupplier isLeader) {
    vertx.setPeriodic(
        POLL_MS,
        timer -> {
          if (pending.get().isEmpty()) {
            backoff.reset();
            pollsUntilAttempt = 0;
          } else if (attempt.isComplete() && isLeader.getAsBoolean() && --pollsUntilAttempt <= 0) {
            pollsUntilAttempt = backoff.next();
            attempt = vertx.executeBlocking(this::deliverAll, false);
          }
        });
  }

  private @Nullable Void deliverAll() throws InterruptedException {
    for (var one : pending.get().entrySet()) {
      PendingRemoval removal = one.getValue();
      if (nowMicros() > removal.getExpiresUs() || deliver(one.getKey(), removal)) {
        settings.update(KIND, one.getKey(), stored -> removal.equals(stored) ? null : stored);
      }
    }
    return null;
  }

  /** Whether the inviter has responded. One that refuses no longer knows this cluster. */
  private boolean deliver(String inviter, PendingRemoval removal) throws InterruptedException {
    var names =
        Invitation.newBuilder().setCluster(inviter).setInvited(removal.getInvited()).build();
    try {
      new InviterClient(vertx, names, removal.getLink()).leave(new ClusterKeys(settings).trial());
      LOG.info("peer {} was told of its removal", inviter);
      return true;
    } catch (ApiException e) {
      return e.reason() != ApiException.Reason.UNAVAILABLE;
    }
  }
}
