package org.mesohub.grpc;

import static org.mesohub.grpc.wire.GrpcDeframer.PREFIX_BYTES;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.common.GrpcErrorException;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.MessageSizeOverflowException;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.GrpcDeframer;
import org.mesohub.grpc.wire.GrpcTimeout;
import org.mesohub.proto.v1.FederationServiceGrpcClient;

/**
 * The client side of a streaming query to another cluster. It buffers only the awaited message and
 * what the stream's flow-control window admits, whereas the library's own calls read sixteen
 * messages ahead, whatever their size. Confined to the context that opened it.
 */
public final class AnswerCall {
  private static final String PATH =
      FederationServiceGrpcClient.Query.serviceName()
          .pathOf(FederationServiceGrpcClient.Query.methodName());
  private static final String TYPE = "application/grpc";

  /** HTTP/2 error code: the sender does not need the stream any more. */
  private static final long CANCEL = 8;

  private final HttpClientRequest request;
  private final GrpcDeframer deframer = new GrpcDeframer(BatchCodec.MESSAGE_BYTES_MAX);
  private @Nullable HttpClientResponse response;
  private boolean hasDemand;

  /** Receives the messages and the outcome of the call. */
  public interface Listener {
    void message(Buffer message, boolean compressed);

    /**
     * Called when the server ends the call.
     *
     * @param status null for an unknown status code
     */
    void ended(@Nullable GrpcStatus status, String text);

    /** Called on a transport failure, or for a message above the size limit. */
    void broke(Throwable failure);
  }

  private AnswerCall(HttpClientRequest request) {
    this.request = request;
  }

  /**
   * Opens a call; fails if the connection cannot be established.
   *
   * @param token the bearer token; null for none
   */
  public static Future<AnswerCall> open(
      HttpClient client, SocketAddress address, @Nullable String token) {
    var options = new RequestOptions().setMethod(HttpMethod.POST).setServer(address).setURI(PATH);
    return client
        .request(options)
        .map(request -> {
          if (token != null) {
            request.putHeader("authorization", "Bearer " + token);
          }
          return new AnswerCall(request);
        });
  }

  /** Sends a serialized query. */
  public Future<Void> ask(byte[] message, long timeoutMillis, Listener listener) {
    if (timeoutMillis != Long.MAX_VALUE) {
      request.putHeader(GrpcTimeout.HEADER, GrpcTimeout.header(1_000_000 * timeoutMillis));
    }

    return request
        .putHeader("content-type", TYPE)
        .putHeader("te", "trailers")
        .setChunked(true)
        .send(Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message))
        .recover(e ->
            Future.failedFuture(
                e instanceof StreamResetException reset ? GrpcErrorException.create(reset) : e))
        .map(received -> listen(received, listener));
  }

  private @Nullable Void listen(HttpClientResponse received, Listener listener) {
    received.pause();
    boolean trailersOnly = received.headers().contains(RawStatus.STATUS);
    String type = received.getHeader("content-type");
    if (!trailersOnly && (type == null || !type.startsWith(TYPE))) {
      cancel();
      throw new IllegalStateException(
          "HTTP status " + received.statusCode() + ", not a gRPC response");
    }
    response = received;
    received.exceptionHandler(listener::broke);
    received.endHandler(
        end -> ended(trailersOnly ? received.headers() : received.trailers(), listener));
    received.handler(bytes -> {
      deframer.feed(bytes, message -> onMessage(message, listener));
      if (!hasDemand) {
        received.pause();
      }
    });
    return null;
  }

  /** Requests the next message, or the end of the stream. */
  public void next() {
    hasDemand = true;
    if (response != null) {
      response.resume();
    }
  }

  /** Delivers a length-prefixed message; an oversized one arrives as its prefix alone. */
  private void onMessage(Buffer message, Listener listener) {
    hasDemand = false;
    long length = message.getUnsignedInt(1);
    if (length == message.length() - PREFIX_BYTES) {
      listener.message(message.slice(PREFIX_BYTES, message.length()), message.getByte(0) != 0);
    } else {
      listener.broke(new MessageSizeOverflowException(length));
    }
  }

  private static void ended(MultiMap metadata, Listener listener) {
    String status = metadata.get(RawStatus.STATUS);
    listener.ended(
        status == null ? GrpcStatus.UNKNOWN : status(status),
        StatusText.decoded(metadata.get(RawStatus.MESSAGE)));
  }

  private static @Nullable GrpcStatus status(String code) {
    try {
      return GrpcStatus.valueOf(Integer.parseInt(code));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Cancels the call. The listener must ignore any later events. */
  public void cancel() {
    deframer.close();
    request.reset(CANCEL);
  }
}
