package org.mesohub.grpc;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.grpc.proxy.LeaderProxy;
import org.mesohub.grpc.proxy.ProxiedPut;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.placement.Member;

/**
 * Puts a few rows at the current leader, for a listener that authenticates its clients itself.
 * Equal rows change nothing, so a put is retried while no leader is available. Confined to the
 * {@link Context} that creates it.
 */
@Internal(shared = true)
public final class LeaderPuts {
  private static final long RETRY_MS = 100;

  private final Vertx vertx;
  private final GrpcServices services;
  private final @Nullable Leadership leadership;
  private final @Nullable ProxiedPut proxy;

  /**
   * @param proxyOptions null on a single node
   */
  public LeaderPuts(
      Vertx vertx, GrpcServices services, @Nullable RelayOptions proxyOptions, PortGuard guard) {
    this.vertx = vertx;
    this.services = services;
    this.leadership = proxyOptions == null ? null : proxyOptions.leadership();
    this.proxy = proxyOptions == null ? null : new ProxiedPut(vertx, proxyOptions, guard);
  }

  /**
   * Succeeds once the rows are committed.
   *
   * @param address the client's address, for the audit log
   */
  public Future<Void> put(
      Principal principal, String address, String source, ObservationBatch rows) {
    long deadlineNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LeaderProxy.LEADER_WAIT_MS);
    return putBefore(deadlineNanos, principal, address, source, rows);
  }

  private Future<Void> putBefore(
      long deadlineNanos,
      Principal principal,
      String address,
      String source,
      ObservationBatch rows) {
    return Future.succeededFuture()
        .compose(start -> putOnce(principal, address, source, rows))
        .recover(
            failure ->
                failure instanceof ApiException e
                        && (e.reason() == Reason.UNAVAILABLE || e.reason() == Reason.INDETERMINATE)
                        && System.nanoTime() - deadlineNanos < 0
                    ? vertx
                        .timer(RETRY_MS)
                        .compose(
                            later -> putBefore(deadlineNanos, principal, address, source, rows))
                    : Future.failedFuture(failure));
  }

  private Future<Void> putOnce(
      Principal principal, String address, String source, ObservationBatch rows) {
    if (leadership == null || proxy == null || leadership.isSelf()) {
      return putLocally(principal, source, rows);
    }
    Member leader = leadership.leader().orElse(null);
    return leader == null
        ? Future.failedFuture(ApiException.unavailable(leadership.unknown() + ": try again"))
        : proxy.put(leader, principal, address, source, rows);
  }

  private Future<Void> putLocally(Principal principal, String source, ObservationBatch rows) {
    PutOptions options =
        PutOptions.builder(principal.name()).source(source).caller(principal.name()).build();
    PutSession put = services.node().calledBy(principal.caller()).put(options);
    return put.batch(rows)
        .compose(accepted -> put.finish())
        .andThen(
            done -> {
              if (done.succeeded()) {
                services.metrics().put(done.result(), false);
              } else {
                put.cancel();
              }
            })
        .mapEmpty();
  }

  public Future<Void> close() {
    return proxy == null ? Future.succeededFuture() : proxy.close();
  }
}
