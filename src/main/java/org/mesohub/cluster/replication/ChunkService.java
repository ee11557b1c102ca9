package org.mesohub.cluster.replication;

import static org.mesohub.support.rpc.ServiceTable.served;

import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.Service;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.ChunkServiceGrpcClient;
import org.mesohub.proto.internal.v1.Chunks;
import org.mesohub.proto.internal.v1.DeleteChunksRequest;
import org.mesohub.proto.internal.v1.DeleteChunksResponse;
import org.mesohub.proto.internal.v1.GetChunkRequest;
import org.mesohub.proto.internal.v1.GetChunkResponse;
import org.mesohub.proto.internal.v1.ListChunksRequest;
import org.mesohub.proto.internal.v1.ListChunksResponse;
import org.mesohub.proto.internal.v1.PresentRequest;
import org.mesohub.proto.internal.v1.PresentResponse;
import org.mesohub.proto.internal.v1.PutChunksRequest;
import org.mesohub.proto.internal.v1.PutChunksResponse;
import org.mesohub.proto.internal.v1.StatRequest;
import org.mesohub.proto.internal.v1.StatResponse;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.rpc.ServiceTable;

/**
 * {@code mesohub.internal.v1.ChunkService}: this node's chunks for its peers. For the internal port
 * only, on a server that takes messages of {@link ReplicationLimits#MESSAGE_BYTES_MAX}.
 */
public final class ChunkService {
  private final Vertx vertx;
  private final LocalChunks local;
  private final Consumer<ChunkId> onCorrupt;

  private ChunkService(Vertx vertx, LocalChunks local, Consumer<ChunkId> onCorrupt) {
    this.vertx = vertx;
    this.local = local;
    this.onCorrupt = onCorrupt;
  }

  /**
   * The service, to be bound to a server.
   *
   * @param onCorrupt called with each requested chunk whose local replica is corrupt
   */
  public static Service of(Vertx vertx, LocalChunks local, Consumer<ChunkId> onCorrupt) {
    var chunks = new ChunkService(vertx, local, onCorrupt);
    return new ServiceTable(Chunks.getDescriptor().findServiceByName("ChunkService"))
        .bind(
            served(ChunkServiceGrpcClient.Put, PutChunksRequest.getDefaultInstance()),
            unary(chunks::put))
        .bind(
            served(ChunkServiceGrpcClient.Get, GetChunkRequest.getDefaultInstance()),
            unary(chunks::get))
        .bind(
            served(ChunkServiceGrpcClient.Present, PresentRequest.getDefaultInstance()),
            unary(chunks::present))
        .bind(
            served(ChunkServiceGrpcClient.Delete, DeleteChunksRequest.getDefaultInstance()),
            unary(chunks::delete))
        .bind(
            served(ChunkServiceGrpcClient.List, ListChunksRequest.getDefaultInstance()),
            unary(chunks::list))
        .bind(
            served(ChunkServiceGrpcClient.Stat, StatRequest.getDefaultInstance()),
            unary(request -> chunks.stat()));
  }

  /** A unary handler that does not respond to a cancelled call. */
  private static <Q, A> Handler<GrpcServerRequest<Q, A>> unary(Function<Q, Future<A>> work) {
    return request -> {
      Promise<Void> cancelled = Promise.promise();
      request.errorHandler(error -> cancelled.tryComplete());
      request.exceptionHandler(error -> cancelled.tryComplete());
      request.response().exceptionHandler(error -> cancelled.tryComplete());
      request.handler(message ->
          Futures.attempt(() -> work.apply(message))
              .onComplete((response, failure) -> {
                if (cancelled.future().isComplete()) {
                  return;
                }
                if (failure == null) {
                  request.response().end(response);
                } else {
                  request.response().fail(ReplicaErrors.status(failure));
                }
              }));
    };
  }

  private Future<PutChunksResponse> put(PutChunksRequest request) {
    // Hashing four megabytes takes too long for an event loop.
    return vertx
        .executeBlocking(() -> ChunkMessages.chunks(request.getChunksList()), false)
        .compose(chunks ->
            request.getReplace()
                ? Futures.oneByOne(chunks, one -> local.replace(request.getCondemnEpoch(), one))
                : local.put(request.getCondemnEpoch(), chunks))
        .map(PutChunksResponse.getDefaultInstance());
  }

  private Future<GetChunkResponse> get(GetChunkRequest request) {
    ChunkId id = ChunkMessages.id(request.getId());
    return local
        .get(id, request.getHealing())
        .onFailure(failure -> reportIfCorrupt(id, request.getHealing(), failure))
        .map(bytes ->
            GetChunkResponse.newBuilder()
                .setContent(UnsafeByteOperations.unsafeWrap(bytes))
                .build());
  }

  private void reportIfCorrupt(ChunkId id, boolean healing, Throwable failure) {
    if (!healing
        && failure instanceof StoreException storeError
        && storeError.reason() == Reason.CORRUPT) {
      onCorrupt.accept(id);
    }
  }

  private Future<PresentResponse> present(PresentRequest request) {
    return local
        .present(ChunkMessages.ids(request.getIdsList()))
        .map(ids -> PresentResponse.newBuilder().addAllIds(ChunkMessages.ids(ids)).build());
  }

  private Future<DeleteChunksResponse> delete(DeleteChunksRequest request) {
    return local
        .delete(request.getCondemnEpoch(), ChunkMessages.ids(request.getIdsList()))
        .map(DeleteChunksResponse.getDefaultInstance());
  }

  private Future<ListChunksResponse> list(ListChunksRequest request) {
    @Nullable ChunkId after =
        request.getAfter().isEmpty() ? null : ChunkMessages.id(request.getAfter());
    return local
        .list(after, request.getLimit())
        .map(ids -> ListChunksResponse.newBuilder().addAllIds(ChunkMessages.ids(ids)).build());
  }

  private Future<StatResponse> stat() {
    return local
        .stat()
        .map(stat ->
            StatResponse.newBuilder()
                .setFreeBytes(stat.freeBytes())
                .setCapacityBytes(stat.capacityBytes())
                .setUsedBytes(stat.usedBytes())
                .setTakesChunks(stat.takesChunks())
                .setProblem(stat.problem())
                .setCondemnEpoch(local.condemnEpoch())
                .build());
  }
}
