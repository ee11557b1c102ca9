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
import org.mesohub.api.ApiException;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.wire.GrpcDeframer;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.support.heap.HeapPool;

/**
 * Wraps a call's HTTP request so that it delivers only complete gRPC messages. This accounts for
 * the memory of partial messages over all calls, and detects a request that ends inside a message,
 * which the layers above do not.
 */
public final class FramedRequest extends HttpServerRequestWrapper {
  static final String TRUNCATED =
      "the request ended in the middle of a message; nothing was stored, send the complete"
          + " request";

  static final String BUFFER_LIMIT =
      "the buffer limit for partial messages is reached, for this client or for the node; nothing"
          + " was stored, send smaller messages or fewer at once, and try again";

  private final GrpcDeframer deframer = new GrpcDeframer(Messages.MESSAGE_BYTES_MAX);
  private final PortGuard guard;
  private Consumer<RuntimeException> onFault = fault -> {};
  private @Nullable RuntimeException fault;
  private long chargedBytes;

  /** The caller's name while the request holds a call slot; otherwise null. */
  private @Nullable String caller;

  public FramedRequest(HttpServerRequest request, PortGuard guard) {
    super((HttpServerRequestInternal) request);
    this.guard = guard;
  }

  /** Returns how long the client may leave the response unread at the current load. */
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

  /** Opens the account of a call's complete messages, in the budget of the partial ones. */
  HeldMessages openMessages(String name) {
    return new HeldMessages(guard.unfinished(), name);
  }

  /** Acquires a call slot. Fails as OVERLOADED if none is available. */
  void acquireSlot(String name) {
    guard.enter(name);
    caller = name;
  }

  /**
   * Sets the handler for a truncated message or an exceeded buffer limit, including one that has
   * already occurred.
   */
  void onFault(Consumer<RuntimeException> handler) {
    onFault = handler;
    if (fault != null) {
      handler.accept(fault);
    }
  }

  /**
   * Discards the partial message and all further input, and releases the call slot once the
   * response is delivered.
   */
  void release() {
    drop();
    if (caller != null) {
      guard.leave(caller, this);
      caller = null;
    }
  }

  private void drop() {
    deframer.close();
    updateCharge();
  }

  @Override
  public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
    return super.handler(handler == null ? null : bytes -> onBytes(bytes, handler));
  }

  private void onBytes(Buffer bytes, Handler<Buffer> handler) {
    deframer.feed(bytes, handler::handle);
    if (!updateCharge()) {
      fail(ApiException.overloaded(BUFFER_LIMIT));
    }
  }

  @Override
  public HttpServerRequest endHandler(@Nullable Handler<Void> handler) {
    return super.endHandler(
        handler == null
            ? null
            : end -> {
              if (deframer.bufferedBytes() > 0) {
                fail(new StatusException(GrpcStatus.INVALID_ARGUMENT, TRUNCATED));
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

  /**
   * Charges the deframer's current buffer to the caller; returns false if the quota or the heap is
   * exhausted.
   */
  private boolean updateCharge() {
    long delta = deframer.capacity() - chargedBytes;
    if (delta == 0 || caller == null) {
      return true;
    }
    if (delta < 0) {
      guard.unfinished().give(caller, -delta);
    } else if ((deframer.capacity() > 2 * HeapPool.SMALL_BYTES && !HeapPool.PROCESS.makeRoom(delta))
        || !guard.unfinished().tryTake(caller, delta)) {
      return false;
    }
    chargedBytes += delta;
    return true;
  }
}
