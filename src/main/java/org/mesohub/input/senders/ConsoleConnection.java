package org.mesohub.input.senders;

import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads one request from a connection, responds and closes it. Confined to its event loop. */
final class ConsoleConnection {
  /** The largest known report has 2 kB. */
  static final int REQUEST_BYTES_MAX = 16 << 10;

  static final long REQUEST_MS_MAX = 10_000;

  static final Reply TOO_LATE =
      Reply.of(Reply.UNKNOWN, 408, "the request did not arrive completely in time");
  static final Reply TOO_LONG =
      Reply.of(
          Reply.UNKNOWN, 413, "invalid request: it is longer than " + REQUEST_BYTES_MAX + " bytes");
  private static final String FOREIGN =
      "invalid request: this port takes reports of weather consoles, in plain HTTP";

  /** The pause that ends a request without a stated end. */
  private static final long IDLE_MS = 2_000;

  private final Vertx vertx;
  private final NetSocket socket;
  private final Function<ConsoleRequest, Future<Reply>> handler;
  private final Consumer<Reply> replied;
  private final StringBuilder received = new StringBuilder();
  private long deadlineTimer = -1;
  private long idleTimer = -1;
  private boolean isRead;

  /**
   * @param handler never fails
   * @param replied is given the response, even if the console has gone
   */
  ConsoleConnection(
      Vertx vertx,
      NetSocket socket,
      Function<ConsoleRequest, Future<Reply>> handler,
      Consumer<Reply> replied) {
    this.vertx = vertx;
    this.socket = socket;
    this.handler = handler;
    this.replied = replied;
  }

  /** Calls {@code replied} exactly once. */
  void start() {
    // A script may close its side after the request, and still await the response.
    ((NetSocketInternal) socket)
        .channelHandlerContext()
        .channel()
        .config()
        .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    deadlineTimer = vertx.setTimer(REQUEST_MS_MAX, late -> refuse(TOO_LATE));
    socket.exceptionHandler(broken -> {});
    socket.handler(this::read);
  }

  private void read(Buffer bytes) {
    if (isRead) {
      return;
    }
    received.append(bytes.toString(StandardCharsets.ISO_8859_1));
    vertx.cancelTimer(idleTimer);
    if (RequestParser.isForeign(received)) {
      refuse(Reply.of(Reply.UNKNOWN, 400, FOREIGN));
    } else if (received.length() > REQUEST_BYTES_MAX) {
      refuse(TOO_LONG);
    } else {
      idleTimer = vertx.setTimer(IDLE_MS, idle -> parse(true));
      parse(false);
    }
  }

  private void parse(boolean isIdle) {
    ConsoleRequest request = RequestParser.parse(received.toString(), isIdle);
    if (request != null) {
      stopReading();
      handler.apply(request).onSuccess(this::send);
    }
  }

  private void refuse(Reply reply) {
    stopReading();
    send(reply);
  }

  private void stopReading() {
    isRead = true;
    vertx.cancelTimer(deadlineTimer);
    vertx.cancelTimer(idleTimer);
  }

  private void send(Reply reply) {
    replied.accept(reply);
    socket.write(reply.bytes());
    // With a shutdown handler, Vert.x would call that instead of closing.
    socket.shutdownHandler(null).close();
  }
}
