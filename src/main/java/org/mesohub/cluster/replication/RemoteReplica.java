package org.mesohub.cluster.replication;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import java.net.ConnectException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.ChunkServiceGrpcClient;
import org.mesohub.proto.internal.v1.DeleteChunksRequest;
import org.mesohub.proto.internal.v1.GetChunkRequest;
import org.mesohub.proto.internal.v1.ListChunksRequest;
import org.mesohub.proto.internal.v1.PresentRequest;
import org.mesohub.proto.internal.v1.PutChunksRequest;
import org.mesohub.proto.internal.v1.StatRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Breaker;
import org.mesohub.support.tls.TlsDiagnosis;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of another member's chunk store, over one HTTP/2 connection to its internal port.
 *
 * <p>An unresponsive member is retried only after a backoff, and over a new connection: an old one
 * may take a minute to find out that a partition has healed. Meanwhile calls fail at once. A member
 * that refuses connections gets no backoff, so that it is used as soon as it has started.
 * Everything runs on one event loop.
 */
final class RemoteReplica implements Replica {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteReplica.class);

  /** Initial backoff after a call without a response. */
  private static final long PAUSE_MIN_NANOS = 250_000_000L;

  private static final long PAUSE_MAX_NANOS = 1_000_000_000L;
  private static final int LOGGED_MAX = 16;

  private final Vertx vertx;
  private final Context loop;
  private final Member member;
  private final HttpClientOptions options;
  private final ReplicationLimits limits;
  private final SocketAddress address;
  private final Breaker breaker = new Breaker(1, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
  private @Nullable GrpcClient client;
  private long lastResponseNanos = System.nanoTime();
  private String lastFailure = "";
  private volatile boolean closed;

  /** Whether the last call was refused, which takes no time to find out again. */
  private boolean refused;

  /** The causes that were logged during the current outage. */
  private final Set<String> logged = new HashSet<>();

  RemoteReplica(Vertx vertx, Member member, HttpClientOptions options, ReplicationLimits limits) {
    this.vertx = vertx;
    this.loop = vertx.getOrCreateContext();
    this.member = member;
    this.options = options;
    this.limits = limits;
    this.address = SocketAddress.inetSocketAddress(member.internalPort(), member.host());
  }

  @Override
  public Member member() {
    return member;
  }

  @Override
  public Future<Void> put(long condemnEpoch, List<Blob> chunks) {
    var request = PutChunksRequest.newBuilder().setCondemnEpoch(condemnEpoch);
    chunks.forEach(chunk -> request.addChunks(ChunkMessages.chunk(chunk)));
    return call(ChunkServiceGrpcClient.Put, request.build()).mapEmpty();
  }

  @Override
  public Future<Void> replace(long condemnEpoch, Blob chunk) {
    var request =
        PutChunksRequest.newBuilder()
            .setCondemnEpoch(condemnEpoch)
            .addChunks(ChunkMessages.chunk(chunk))
            .setReplace(true);
    return call(ChunkServiceGrpcClient.Put, request.build()).mapEmpty();
  }

  @Override
  public Future<byte[]> get(ChunkId id, boolean healing) {
    var request = GetChunkRequest.newBuilder().setId(ChunkMessages.id(id)).setHealing(healing);
    return call(ChunkServiceGrpcClient.Get, request.build())
        .map(response -> response.getContent().toByteArray());
  }

  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    return call(
            ChunkServiceGrpcClient.Present,
            PresentRequest.newBuilder().addAllIds(ChunkMessages.ids(ids)).build())
        .map(response -> new HashSet<>(ChunkMessages.ids(response.getIdsList())));
  }

  @Override
  public Future<Void> delete(long condemnEpoch, Collection<ChunkId> ids) {
    var request =
        DeleteChunksRequest.newBuilder()
            .setCondemnEpoch(condemnEpoch)
            .addAllIds(ChunkMessages.ids(ids));
    return call(ChunkServiceGrpcClient.Delete, request.build()).mapEmpty();
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    var request = ListChunksRequest.newBuilder().setLimit(limit);
    if (after != null) {
      request.setAfter(ChunkMessages.id(after));
    }
    return call(ChunkServiceGrpcClient.List, request.build())
        .map(response -> ChunkMessages.ids(response.getIdsList()));
  }

  @Override
  public Future<ReplicaStat> stat() {
    return call(ChunkServiceGrpcClient.Stat, StatRequest.getDefaultInstance())
        .map(stat ->
            new ReplicaStat(
                stat.getFreeBytes(),
                stat.getCapacityBytes(),
                stat.getUsedBytes(),
                stat.getTakesChunks(),
                stat.getProblem()));
  }

  /** Closes the connection; calls in flight fail. */
  void close() {
    closed = true;
    loop.runOnContext(v -> disconnect());
  }

  private <Q, R> Future<R> call(ServiceMethod<R, Q> method, Q message) {
    Promise<R> result = Promise.promise();
    loop.runOnContext(v -> begin(method, message, result));
    return result.future();
  }

  private <Q, R> void begin(ServiceMethod<R, Q> method, Q message, Promise<R> result) {
    long startNanos = System.nanoTime();
    if (closed || !(refused || breaker.tryCall(startNanos))) {
      result.fail(unreachable(closed ? "this node is shutting down" : lastFailure));
      return;
    }
    var sent = new AtomicReference<@Nullable GrpcClientRequest<Q, R>>();
    long timer =
        vertx.setTimer(
            limits.callMs(),
            id -> {
              String reason =
                  "no response to " + method.methodName() + " in " + limits.callMs() + " ms";
              result.tryFail(unreachable(reason));
              refused = false;
              GrpcClientRequest<Q, R> request = sent.get();
              if (request != null) {
                request.cancel();
              }
              onNoResponse(startNanos, reason);
            });
    result.future().onComplete(done -> vertx.cancelTimer(timer));
    GrpcClient used = connected();
    used.request(address, method)
        .compose(request -> {
          if (result.future().isComplete()) {
            request.cancel();
            return Future.failedFuture("timed out");
          }
          sent.set(request);
          request.timeout(limits.callMs(), TimeUnit.MILLISECONDS);
          Future<R> received = request.response().compose(this::singleMessage);
          request.end(message);
          return received;
        })
        .onComplete(done -> {
          if (result.future().isComplete()) {
            return;
          }
          if (done.succeeded()) {
            onResponse();
            result.complete(done.result());
          } else if (done.cause() instanceof StoreException remoteError) {
            onResponse();
            result.fail(remoteError);
          } else if (breaker.isOpen() && !used.equals(client)) {
            // This node's own disconnect ended the call. That says nothing about the member,
            // and must not close the connection that later calls have opened.
            result.fail(unreachable(lastFailure));
          } else {
            String reason = TlsDiagnosis.MEMBER.cause(done.cause());
            result.fail(unreachable(reason));
            refused = isRefusal(done.cause());
            onNoResponse(startNanos, reason);
          }
        });
  }

  private <Q, R> Future<R> singleMessage(GrpcClientResponse<Q, R> response) {
    Promise<R> promise = Promise.promise();
    var last = new AtomicReference<@Nullable R>();
    response.handler(last::set);
    response.exceptionHandler(promise::tryFail);
    response.endHandler(end -> {
      GrpcStatus status = response.status();
      R message = last.get();
      if (status == null || (status == GrpcStatus.OK && message == null)) {
        promise.tryFail("the connection closed before the response was complete");
      } else if (status == GrpcStatus.OK && message != null) {
        promise.tryComplete(message);
      } else {
        promise.tryFail(ReplicaErrors.fromStatus(member.id(), status, response.statusMessage()));
      }
    });
    return promise.future();
  }

  private static boolean isRefusal(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  private void onResponse() {
    lastResponseNanos = System.nanoTime();
    if (breaker.isOpen()) {
      LOG.info("member {} responds again", member.id());
    }
    breaker.succeeded();
    refused = false;
    logged.clear();
  }

  /** Opens the circuit and disconnects, unless another call got a response since this one began. */
  private void onNoResponse(long begunNanos, String reason) {
    if (lastResponseNanos - begunNanos > 0) {
      return;
    }
    lastFailure = reason;
    if (logged.size() < LOGGED_MAX && logged.add(reason)) {
      LOG.warn("member {} does not respond at {}: {}", member.id(), address, reason);
    }
    breaker.failed(System.nanoTime());
    disconnect();
  }

  private StoreException unreachable(String reason) {
    return ReplicaErrors.unavailable(
        "member " + member.id() + " does not respond at " + address + ": " + reason);
  }

  private GrpcClient connected() {
    GrpcClient open = client;
    if (open == null) {
      open =
          GrpcClient.client(
              vertx,
              new GrpcClientOptions().setMaxMessageSize(ReplicationLimits.MESSAGE_BYTES_MAX),
              options);
      client = open;
    }
    return open;
  }

  private void disconnect() {
    GrpcClient open = client;
    client = null;
    if (open != null) {
      open.close();
    }
  }
}
