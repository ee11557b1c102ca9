package org.mesohub.grpc.call;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.PortGuard;
import org.mesohub.http.StallWatch;

/**
 * A request wrapper that replays the first bytes, which were read to route the call. The eventual
 * consumer sets its handlers, resumes the request and receives the body from its first byte.
 */
public final class PeekedRequest extends HttpServerRequestWrapper {
  /** Most bytes that are inspected; only a read of thousands of stations is longer. */
  public static final int BYTES_MAX = 64 * 1024;

  private final PortGuard guard;
  private final List<Buffer> buffered = new ArrayList<>();
  private @Nullable Handler<Buffer> handler;
  private @Nullable Handler<Void> endHandler;
  private boolean replayed;
  private boolean peeking;
  private long timer;

  public PeekedRequest(HttpServerRequest request, PortGuard guard) {
    super((HttpServerRequestInternal) request);
    this.guard = guard;
  }

  /**
   * Passes the complete request body to a callback, or an empty buffer if it exceeds {@link
   * #BYTES_MAX}. The callback does not run if the request fails, or times out and is reset. Holds a
   * call slot meanwhile; fails as OVERLOADED if none is available.
   */
  public void peek(Consumer<Buffer> decision) {
    guard.enter(ProxyHeaders.host(this));
    peeking = true;
    timer = context().owner().setTimer(guard.limits().nextRequestMillis(), id -> resetOnTimeout());
    super.exceptionHandler(ignored -> endPeek());
    Buffer first = Buffer.buffer();
    super.handler(bytes -> {
      buffered.add(bytes);
      first.appendBuffer(bytes);
      if (first.length() > BYTES_MAX) {
        super.pause();
        decide(decision, Buffer.buffer());
      }
    });
    super.endHandler(end -> decide(decision, first));
  }

  /** Replaces the buffered bytes that will be replayed. */
  public void replace(Buffer bytes) {
    buffered.clear();
    buffered.add(bytes);
  }

  private void resetOnTimeout() {
    endPeek();
    response().reset();
    StallWatch.letGo(connection());
  }

  private void endPeek() {
    if (peeking) {
      peeking = false;
      context().owner().cancelTimer(timer);
      guard.calls().give(ProxyHeaders.host(this), 1);
    }
  }

  private void decide(Consumer<Buffer> decision, Buffer first) {
    endPeek();
    if (!super.isEnded()) {
      super.handler(null);
      super.endHandler(null);
    }
    decision.accept(first);
  }

  @Override
  public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
    this.handler = handler;
    if (!super.isEnded()) {
      super.handler(handler);
    }
    return this;
  }

  @Override
  public HttpServerRequest endHandler(@Nullable Handler<Void> handler) {
    this.endHandler = handler;
    if (!super.isEnded()) {
      super.endHandler(handler);
    }
    return this;
  }

  /** Whether the request has ended and its buffered bytes have been replayed. */
  @Override
  public boolean isEnded() {
    return replayed && super.isEnded();
  }

  @Override
  public HttpServerRequest pause() {
    return super.isEnded() ? this : super.pause();
  }

  @Override
  public HttpServerRequest resume() {
    replay();
    return super.isEnded() ? this : super.resume();
  }

  @Override
  public HttpServerRequest fetch(long amount) {
    replay();
    return super.isEnded() ? this : super.fetch(amount);
  }

  private void replay() {
    Handler<Buffer> to = handler;
    if (replayed || to == null) {
      return;
    }
    replayed = true;
    buffered.forEach(to::handle);
    buffered.clear();
    Handler<Void> end = endHandler;
    if (super.isEnded() && end != null) {
      end.handle(null);
    }
  }
}
