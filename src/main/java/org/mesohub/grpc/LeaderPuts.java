package org.mesohub.grpc;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.format.ConsoleReport;
import org.mesohub.grpc.proxy.LeaderProxy;
import org.mesohub.grpc.proxy.ProxiedPut;
import org.mesohub.storage.placement.Member;

/**
 * Puts a console's report at the current leader, for a listener that authenticates its clients
 * itself. Equal rows change nothing, so a put is retried while no leader is available. Confined to
 * the {@link Context} that creates it.
 */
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
   * @param report reads the report by the current sensor records
   */
  public Future<Void> put(
      Principal principal, String address, String source, Supplier<ConsoleReport> report) {
    long deadlineNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LeaderProxy.LEADER_WAIT_MS);
    return putBefore(deadlineNanos, principal, address, source, report);
  }

  private Future<Void> putBefore(
      long deadlineNanos,
      Principal principal,
      String address,
      String source,
      Supplier<ConsoleReport> report) {
    return Future.succeededFuture()
        .compose(start -> putOnce(principal, address, source, report.get()))
        .recover(failure ->
            failure instanceof ApiException e
                    && (e.reason() == Reason.UNAVAILABLE || e.reason() == Reason.INDETERMINATE)
                    && System.nanoTime() - deadlineNanos < 0
                ? vertx
                    .timer(RETRY_MS)
                    .compose(later -> putBefore(deadlineNanos, principal, address, source, report))
                : Future.failedFuture(failure));
  }

  private Future<Void> putOnce(
      Principal principal, String address, String source, ConsoleReport report) {
    if (leadership == null || proxy == null || leadership.isSelf()) {
      return putLocally(principal, source, report);
    }
    Member leader = leadership.leader().orElse(null);
    return leader == null
        ? Future.failedFuture(ApiException.unavailable(leadership.unknown() + ": try again"))
        : proxy.put(leader, principal, address, source, report);
  }

  private Future<Void> putLocally(Principal principal, String source, ConsoleReport report) {
    PutOptions options =
        PutOptions.builder(principal.name())
            .source(source)
            .caller(principal.name())
            .meanings(report.meanings())
            .keepsDeletions(true)
            .build();
    PutSession put = services.node().calledBy(principal.caller()).put(options);
    return put.batch(report.row())
        .compose(accepted -> put.finish())
        .andThen(done -> {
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
