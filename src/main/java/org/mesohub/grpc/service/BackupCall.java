package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Backups;
import org.mesohub.api.NodeApi;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.proto.v1.BackupBegin;
import org.mesohub.proto.v1.BackupChunk;
import org.mesohub.proto.v1.BackupIds;
import org.mesohub.proto.v1.BackupRequest;
import org.mesohub.proto.v1.BackupResponse;
import org.mesohub.proto.v1.BackupWant;
import org.mesohub.storage.segment.ChunkId;

/**
 * Serves one {@code Backup} call: streams header, catalogue and chunk ids at the client's pace,
 * then the requested chunks with a small read-ahead. Back-pressure holds a client that requests
 * more than it has read.
 */
final class BackupCall {
  /** Most chunk ids per message. */
  private static final int IDS_MAX = 4_096;

  /** Number of queued chunk requests above which the request stream is paused. */
  private static final int REQUESTED_MAX = 8 * BackupApi.CHUNKS_MAX;

  /** Most chunks that are read ahead of the client, at 2 MiB each. */
  private static final int READ_AHEAD = 4;

  /** Ends an abandoned backup, whose pinned snapshot would block garbage collection. */
  private static final long IDLE_TIMEOUT_MS = 600_000;

  private final NodeApi node;
  private final Call call;
  private final Deque<ChunkId> requested = new ArrayDeque<>();
  private final Deque<Future<Buffer>> reading = new ArrayDeque<>();
  private Backups.@Nullable Copy snapshot;

  /** Bytes of the catalogue sent; -1 before the header. */
  private int sent = -1;

  private Iterator<Map.Entry<ChunkId, Integer>> listed =
      Map.<ChunkId, Integer>of().entrySet().iterator();
  private boolean withSecrets;
  private boolean begun;
  private boolean ended;
  private long lastReceivedNanos = System.nanoTime();

  /** Wakes the response writer when chunks are requested or the request ends. */
  private @Nullable Promise<Void> workAvailable;

  /** Resumes the request stream when the queue has drained to half its limit. */
  private @Nullable Promise<Void> queueDrained;

  private BackupCall(NodeApi node, Call call) {
    this.node = node;
    this.call = call;
  }

  static void handle(NodeApi node, Call call) {
    var backup = new BackupCall(node, call);
    Inbound.feed(call, backup::message, backup::end);
  }

  private Future<Void> message(MessageBytes bytes) {
    lastReceivedNanos = System.nanoTime();
    BackupRequest request = call.parse(BackupRequest.parser(), bytes);
    return switch (request.getPartCase()) {
      case BEGIN -> begin(request.getBegin());
      case WANT -> enqueue(request.getWant());
      case PART_NOT_SET -> throw invalid("a message must contain begin or want");
    };
  }

  private Future<Void> begin(BackupBegin options) {
    if (begun) {
      throw invalid("begin: sent twice; send it once, as the first message");
    }
    begun = true;
    withSecrets = options.getWithSecrets();
    return node.backups()
        .copy(options.getSkipDamaged(), options.getWithSecrets())
        .map(created -> {
          opened(created);
          return null;
        });
  }

  private void opened(Backups.Copy opened) {
    call.cleanup(opened::close);
    snapshot = opened;
    listed = opened.chunks().entrySet().iterator();
    lastReceivedNanos = System.nanoTime();
    long timer = call.vertx().setPeriodic(IDLE_TIMEOUT_MS / 10, id -> checkIdle());
    call.cleanup(() -> call.vertx().cancelTimer(timer));
    Outbound.pumpLater(call, () -> next(opened));
  }

  private void checkIdle() {
    if (!ended
        && queueDrained == null
        && System.nanoTime() - lastReceivedNanos > IDLE_TIMEOUT_MS * 1_000_000) {
      call.fail(
          new StatusException(
              GrpcStatus.DEADLINE_EXCEEDED,
              "the backup client has sent nothing for " + IDLE_TIMEOUT_MS / 1000 + " s"));
    }
  }

  private Future<Void> enqueue(BackupWant want) {
    if (snapshot == null) {
      throw invalid("the first message of a backup must be begin");
    }
    if (want.getIdsCount() > BackupApi.CHUNKS_MAX) {
      throw invalid(
          "want.ids: " + want.getIdsCount() + " are too many, at most " + BackupApi.CHUNKS_MAX);
    }
    want.getIdsList().forEach(id -> requested.add(BackupApi.id(id)));
    wake();
    if (requested.size() <= REQUESTED_MAX) {
      return Future.succeededFuture();
    }
    Promise<Void> promise = Promise.promise();
    queueDrained = promise;
    return promise.future();
  }

  private void end() {
    if (!begun) {
      throw invalid("the stream ended before the begin message");
    }
    ended = true;
    wake();
  }

  private void wake() {
    Promise<Void> promise = workAvailable;
    workAvailable = null;
    if (promise != null) {
      promise.complete();
    }
  }

  private Future<@Nullable Buffer> next(Backups.Copy open) {
    if (sent < 0) {
      sent = 0;
      return message(
          BackupResponse.newBuilder()
              .setHeader(BackupApi.header(open).toBuilder().setHasSecrets(withSecrets)));
    }
    if (sent < open.catalogue().length) {
      int length = Math.min(BackupApi.PIECE_BYTES_MAX, open.catalogue().length - sent);
      ByteString piece = UnsafeByteOperations.unsafeWrap(open.catalogue(), sent, length);
      sent += length;
      return message(BackupResponse.newBuilder().setCatalogue(piece));
    }
    if (listed.hasNext()) {
      return message(BackupResponse.newBuilder().setIds(ids()));
    }
    readAhead(open);
    Future<Buffer> read = reading.poll();
    if (read != null) {
      return read.map(chunk -> chunk);
    }
    if (ended) {
      return open.completed().mapEmpty();
    }
    Promise<Void> promise = Promise.promise();
    workAvailable = promise;
    return promise.future().compose(woken -> next(open));
  }

  private BackupIds ids() {
    var ids = BackupIds.newBuilder();
    while (ids.getIdsCount() < IDS_MAX && listed.hasNext()) {
      Map.Entry<ChunkId, Integer> chunk = listed.next();
      ids.addIds(ByteString.copyFrom(chunk.getKey().hash())).addSizes(chunk.getValue());
    }
    return ids.build();
  }

  private void readAhead(Backups.Copy open) {
    while (reading.size() < READ_AHEAD && !requested.isEmpty()) {
      ChunkId id = requested.remove();
      reading.add(open.chunk(id).map(bytes -> chunk(id, bytes)));
    }
    Promise<Void> promise = queueDrained;
    if (promise != null && requested.size() <= REQUESTED_MAX / 2) {
      queueDrained = null;
      promise.complete();
    }
  }

  private static Buffer chunk(ChunkId id, byte[] bytes) {
    return buffer(
        BackupResponse.newBuilder()
            .setChunk(
                BackupChunk.newBuilder()
                    .setId(ByteString.copyFrom(id.hash()))
                    .setData(UnsafeByteOperations.unsafeWrap(bytes))));
  }

  private static Future<@Nullable Buffer> message(BackupResponse.Builder message) {
    return Future.succeededFuture(buffer(message));
  }

  private static Buffer buffer(BackupResponse.Builder message) {
    return Buffer.buffer(message.build().toByteArray());
  }
}
