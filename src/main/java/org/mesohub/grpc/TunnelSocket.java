package org.mesohub.grpc;

import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.grpc.client.GrpcClientRequest;
import org.mesohub.api.ApiException;
import org.mesohub.api.LinkEnd;
import org.mesohub.proto.v1.LinkMessage;

/**
 * A socket as one end of a tunnel connection: forwards what it reads to the other end, one buffer
 * at a time.
 */
public final class TunnelSocket implements LinkEnd {
  private static final String ENDED = "the tunnelled connection is closed";

  private final Context context;
  private final NetSocket socket;

  private TunnelSocket(Context context, NetSocket socket) {
    this.context = context;
    this.socket = socket;
  }

  /**
   * Joins a socket and another end.
   *
   * @param context the socket's context, on which this method must be called
   */
  public static TunnelSocket join(Context context, NetSocket socket, LinkEnd other) {
    socket.handler(bytes -> {
      socket.pause();
      other
          .write(bytes)
          .onComplete(written ->
              context.runOnContext(v -> {
                if (written.succeeded()) {
                  socket.resume();
                } else {
                  socket.close();
                }
              }));
    });
    socket.exceptionHandler(e -> socket.close());
    socket.endHandler(end -> other.end()); // ordered after the data already read
    return new TunnelSocket(context, socket);
  }

  /** Sends bytes on a client's call, on its context. Completes when more may be sent. */
  public static Future<Void> send(
      GrpcClientRequest<LinkMessage, LinkMessage> request, Buffer bytes) {
    request.write(
        LinkMessage.newBuilder()
            .setData(UnsafeByteOperations.unsafeWrap(bytes.getBytes()))
            .build());
    return request.writeQueueFull()
        ? Future.future(writable -> request.drainHandler(drained -> writable.tryComplete()))
        : Future.succeededFuture();
  }

  @Override
  public Future<Void> write(Buffer bytes) {
    Promise<Void> writable = Promise.promise();
    context.runOnContext(v -> {
      socket.write(bytes).onFailure(e -> writable.tryFail(ApiException.unavailable(ENDED)));
      if (socket.writeQueueFull()) {
        socket.drainHandler(drained -> writable.tryComplete());
      } else {
        writable.tryComplete();
      }
    });
    return writable.future();
  }

  @Override
  public void end() {
    context.runOnContext(v -> socket.end());
  }
}
