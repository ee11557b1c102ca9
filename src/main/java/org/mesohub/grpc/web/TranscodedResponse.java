package org.mesohub.grpc.web;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.http.StallWatch;

/**
 * Transcodes a service's native gRPC response for clients that cannot read trailers, where gRPC
 * puts its status. Nothing is sent before the first message or the end, when it is known how the
 * response begins. Confined to the request's event loop.
 */
abstract class TranscodedResponse implements InvocationHandler {
  private static final Set<String> CONTENT_HEADERS =
      Set.of("content-type", "content-length", "grpc-encoding", "grpc-accept-encoding");

  /** The HTTP/2 error code that resets a failed response, so that it does not look complete. */
  private static final long INTERNAL_ERROR = 2;

  private final HttpConnection connection;
  private final HttpServerResponse client;
  private final HttpServerResponse facade;
  private final MultiMap headers = MultiMap.caseInsensitiveMultiMap();
  private final MultiMap trailers = MultiMap.caseInsensitiveMultiMap();
  private boolean begun;
  private boolean ended;

  /** Completes when everything that the service has written has been transcoded and sent. */
  private Future<Void> sent = Future.succeededFuture();

  /** The last write to the client. */
  private Future<Void> written = Future.succeededFuture();

  private @Nullable Handler<Void> drainHandler;

  /** Notifies the service that its client has disconnected. */
  private @Nullable Handler<Throwable> disconnectHandler;

  /** Completes when the last write has been flushed, or the response ends. */
  private Promise<Void> pendingWrite = Promise.promise();

  TranscodedResponse(HttpServerRequest request) {
    this.connection = request.connection();
    this.client = request.response();
    this.facade =
        (HttpServerResponse)
            Proxy.newProxyInstance(
                TranscodedResponse.class.getClassLoader(),
                new Class<?>[] {HttpServerResponse.class},
                this);
  }

  /**
   * Transcodes length-prefixed messages, split at any byte, and {@linkplain #send sends} the
   * result.
   *
   * @return completes when more input can be accepted
   */
  abstract Future<Void> messages(Buffer bytes);

  /**
   * Sets the response's HTTP status and headers.
   *
   * @param status the gRPC status of a response without messages; null if a message follows
   */
  abstract void begin(HttpServerResponse response, @Nullable String status);

  /**
   * Ends the response.
   *
   * @param trailers include the gRPC status and its message
   * @param trailersOnly whether no message was sent
   */
  abstract Future<Void> end(HttpServerResponse response, MultiMap trailers, boolean trailersOnly);

  /**
   * Sends what was held back, before the end.
   *
   * @param failed whether the call ends with a failure
   */
  Future<Void> flush(boolean failed) {
    return Future.succeededFuture();
  }

  /** Whether the client has been sent anything. */
  final boolean hasBegun() {
    return begun;
  }

  /**
   * Ends the response early, and reports it to the service as a disconnect.
   *
   * @param reply sends the failure, if nothing has been sent yet
   */
  final void abort(Throwable cause, Consumer<HttpServerResponse> reply) {
    if (begun) {
      reset();
      StallWatch.letGo(connection);
    } else {
      begun = true;
      ended = true;
      reply.accept(client);
    }
    if (disconnectHandler != null) {
      disconnectHandler.handle(cause);
    }
  }

  /** Returns the response to which the service writes native gRPC. */
  final HttpServerResponse response() {
    return facade;
  }

  /**
   * Sends a part of the response.
   *
   * @return completes when the part is flushed; immediately once the response has ended, since the
   *     connection's timeout covers the remainder
   */
  final Future<Void> send(Buffer text) {
    if (text.length() == 0) {
      return Future.succeededFuture();
    }
    if (!begun) {
      begun = true;
      begin(client, null);
    }
    written = client.write(text);
    if (ended || written.succeeded()) {
      return Future.succeededFuture();
    }
    Promise<Void> last = Promise.promise();
    pendingWrite = last;
    written.onComplete(done -> last.tryComplete(), last::tryFail);
    return last.future();
  }

  /**
   * Resets the stream, so that the client does not mistake a partial response for a complete one.
   */
  final void reset() {
    ended = true;
    client.reset(INTERNAL_ERROR);
  }

  @Override
  @SuppressWarnings("unchecked")
  public final @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] args = given == null ? new Object[0] : given;
    return switch (method.getName()) {
      case "headers" -> headers;
      case "trailers" -> trailers;
      case "headWritten" -> begun;
      case "writeHead" -> Future.succeededFuture();
      case "putHeader" -> {
        headers.set(args[0].toString(), args[1].toString());
        yield facade;
      }
      case "setChunked", "setStatusCode" -> facade;
      case "write" -> write((Buffer) args[0]);
      case "end" -> end(args.length == 0 ? Buffer.buffer() : (Buffer) args[0]);
      case "ended" -> ended || client.ended();
      case "writeQueueFull" -> !sent.isComplete() || client.writeQueueFull();
      case "drainHandler" -> {
        drainHandler = (Handler<Void>) args[0];
        client.drainHandler(ignored -> drained());
        yield facade;
      }
      case "exceptionHandler" -> {
        disconnectHandler = (Handler<Throwable>) args[0];
        yield delegate(method, args);
      }
      default -> delegate(method, args);
    };
  }

  private @Nullable Object delegate(Method method, Object[] args) throws Throwable {
    try {
      Object result = method.invoke(client, args);
      return result == client ? facade : result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void drained() {
    Handler<Void> waiting = drainHandler;
    if (waiting != null && sent.isComplete() && !ended && !client.writeQueueFull()) {
      waiting.handle(null);
    }
  }

  private Future<Void> write(Buffer bytes) {
    if (sent.succeeded()) {
      sent = messages(bytes);
    } else {
      sent = sent.compose(before -> messages(bytes));
    }
    if (!sent.isComplete()) {
      sent.onSuccess(done -> drained());
    }
    return sent.succeeded() ? written : sent;
  }

  private Future<Void> end(Buffer last) {
    if (last.length() > 0) {
      write(last);
    }
    boolean failed =
        trailers.contains(RawStatus.STATUS) && !"0".equals(trailers.get(RawStatus.STATUS));
    if (failed && !sent.isComplete()) {
      // The client may never read the data in flight.
      reset();
      StallWatch.letGo(connection);
      return Future.succeededFuture();
    }
    ended = true;
    pendingWrite.tryComplete();
    return sent.compose(before -> flush(!"0".equals(status()))).compose(flushed -> end());
  }

  private @Nullable String status() {
    return (trailers.contains(RawStatus.STATUS) ? trailers : headers).get(RawStatus.STATUS);
  }

  private Future<Void> end() {
    if (!trailers.contains(RawStatus.STATUS)) {
      // A trailers-only response has its status in the headers.
      headers.forEach((name, value) -> {
        if (!CONTENT_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
          trailers.add(name, value);
        }
      });
    }
    boolean trailersOnly = !begun;
    if (trailersOnly) {
      begun = true;
      begin(client, trailers.get(RawStatus.STATUS));
    }
    return end(client, trailers, trailersOnly);
  }
}
