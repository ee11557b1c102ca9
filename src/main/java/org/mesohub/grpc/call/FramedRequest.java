package org.mesohub.grpc.call;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.admission.SendBudget;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.wire.GrpcDeframer;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.heap.HeapPool;

/**
 * Wraps a call's HTTP request so that it delivers only complete gRPC messages. This accounts for
 * the memory of partial messages over all calls, and detects a request that ends inside a message,
 * which the layers above do not.
 */
public final class FramedRequest extends HttpServerRequestWrapper {
  static final String ENDED_INSIDE =
      "the request ended in the middle of a message; nothing was stored, send the complete"
          + " request";

  static final String TOO_MUCH =
      "the buffer limit for partial messages is reached, for this client or for the node; nothing"
          + " was stored, send smaller messages or fewer at once, and try again";

  private final GrpcDeframer cutter = new GrpcDeframer(Messages.MESSAGE_BYTES_MAX);
  private final PortGuard guard;
  private Consumer<RuntimeException> onFault = fault -> {};
  private @Nullable RuntimeException fault;
  private long counted;

  /** Whose request it is, while it has a place among the calls in progress. */
  private @Nullable String caller;

  public FramedRequest(HttpServerRequest request, PortGuard guard) {
    super((HttpServerRequestInternal) request);
    this.guard = guard;
  }

  /** How long the client may leave the answer unread as things are now. */
  long stalledMillis() {
    return guard.stalledMillis();
  }

  /** See {@link PortGuard#stalledResetCode}. */
  long stalledResetCode() {
    return guard.stalledResetCode();
  }

  /** Opens the account of the response in the node's send budget. */
  SendBudget.Account openAccount(String name) {
    return guard.sendBudget().open(name, String.valueOf(path()), connection());
  }

  /** Takes a place among the calls in progress. Fails as OVERLOADED without any. */
  void enter(String name) {
    guard.enter(name);
    caller = name;
  }

  /** Who hears that the bytes are no whole messages, or too many. */
  void onFault(Consumer<RuntimeException> handler) {
    onFault = handler;
    if (fault != null) {
      handler.accept(fault);
    }
  }

  /**
   * Gives the place back as soon as the client has taken the answer, and lets go of what has begun;
   * what still comes is read away.
   */
  void leave() {
    drop();
    if (caller != null) {
      guard.leave(caller, this);
      caller = null;
    }
  }

  private void drop() {
    cutter.close();
    count();
  }

  @Override
  public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
    return super.handler(handler == null ? null : bytes -> take(bytes, handler));
  }

  private void take(Buffer bytes, Handler<Buffer> handler) {
    cutter.feed(bytes, handler::handle);
    if (!count()) {
      fail(new ApiException(ApiException.Reason.OVERLOADED, TOO_MUCH));
    }
  }

  @Override
  public HttpServerRequest endHandler(@Nullable Handler<Void> handler) {
    return super.endHandler(
        handler == null
            ? null
            : end -> {
              if (cutter.held() > 0) {
                fail(new StatusException(GrpcStatus.INVALID_ARGUMENT, ENDED_INSIDE));
              }
              handler.handle(null);
            });
  }

  @Override
  public HttpServerRequest exceptionHandler(@Nullable Handler<Throwable> handler) {
    return super.exceptionHandler(
        handler == null
            ? null
            : failure -> {
              drop();
              handler.handle(failure);
            });
  }

  private void fail(RuntimeException failure) {
    drop();
    fault = failure;
    onFault.accept(failure);
  }

  /** Counts what is held now; false when that is more than there is room for. */
  private boolean count() {
    long more = cutter.room() - counted;
    if (more == 0 || caller == null) {
      return true;
    }
    if (more < 0) {
      guard.unfinished().give(caller, -more);
    } else if ((cutter.room() > 2 * HeapPool.SMALL_BYTES && !HeapPool.PROCESS.makeRoom(more))
        || !guard.unfinished().tryTake(caller, more)) {
      return false;
    }
    counted += more;
    return true;
  }
}
