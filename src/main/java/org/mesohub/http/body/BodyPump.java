package org.mesohub.http.body;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.http.Outflow;
import org.mesohub.http.Responses;
import org.mesohub.http.StallWatch;
import org.mesohub.support.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a response body with back-pressure: requests the next buffer only when the client has read
 * the previous ones. The status is held back until the first bytes exist, so that an earlier
 * failure becomes an error response. A later one aborts the connection, so that a truncated body
 * cannot pass for complete, unless the body itself reports it. Confined to the request's event
 * loop.
 */
public final class BodyPump {
  private static final Logger LOG = LoggerFactory.getLogger(BodyPump.class);

  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final Outflow outflow;
  private final BodySource body;
  private final Runnable head;
  private final Consumer<Throwable> refuse;
  private boolean begun;
  private boolean done;
  private boolean running;
  private boolean pending;
  private boolean again;
  private final StallWatch stalls;
  private Runnable stopRechecks = () -> {};

  /**
   * @param allowedMillis the current limit of a stall, see {@link StallWatch}
   * @param account charged for what the client has not read yet
   * @param head sets status and headers, just before the first bytes
   * @param refuse sends the error response for a failure before the first byte
   */
  public BodyPump(
      Vertx vertx,
      LongSupplier allowedMillis,
      SendBudget.Account account,
      HttpServerRequest request,
      BodySource body,
      Runnable head,
      Consumer<Throwable> refuse) {

    this.request = request;
    this.response = request.response();
    this.outflow = new Outflow(response, account);
    this.stalls = new StallWatch(vertx, allowedMillis, outflow::sentBytes, this::cancelStalled);
    this.body = body;
    this.head = head;
    this.refuse = refuse;
  }

  /** Starts a response that fails when its caller's credentials are revoked. */
  void start(Vertx vertx, Caller caller) {
    long timer =
        vertx.setPeriodic(
            Caller.RECHECK_MS,
            id -> {
              if (caller.revoked().getAsBoolean()) {
                fail(Caller.revocation());
              }
            });
    stopRechecks = () -> vertx.cancelTimer(timer);
    start();
  }

  public void start() {
    response.exceptionHandler(closed -> abandon());
    response.closeHandler(closed -> abandon());
    if (response.closed()) { // before the handlers were set
      abandon();
    } else {
      run();
    }
  }

  private void abandon() {
    finish();
    outflow.close();
  }

  private void finish() {
    if (!done) {
      done = true;
      stopRechecks.run();
      stalls.end();
      body.close();
    }
  }

  /** A trampoline: pulls buffers without recursion, even if their futures complete at once. */
  private void run() {
    again = true;
    if (running || pending) {
      return;
    }
    running = true;
    while (again && !done) {
      again = false;
      if (begun && outflow.isFull()) {
        awaitDrain();
      } else {
        pending = true;
        Futures.attempt(body::next).onComplete(this::writeOrFail, this::fail);
      }
    }
    running = false;
  }

  private void awaitDrain() {
    stalls.begin();
    outflow.onDrain(() -> {
      stalls.end();
      run();
    });
  }

  private void cancelStalled(long stalledMillis) {
    LOG.info("a response was cancelled: the client has not read for {} ms", stalledMillis);
    finish();
    abort();
  }

  /** An exception in a listener would leave the response open, and its snapshot pinned. */
  private void writeOrFail(@Nullable Buffer bytes) {
    try {
      write(bytes);
    } catch (RuntimeException e) {
      if (done) {
        throw e;
      }
      fail(e);
    }
  }

  private void write(@Nullable Buffer bytes) {
    pending = false;
    if (done) {
      return;
    }
    if (Responses.isHead(request) && (bytes == null || bytes.length() > 0)) {
      // The first bytes determine the status that a GET would have.
      head.run();
      abandon();
      response.end();
      return;
    }
    if (bytes == null) {
      begin();
      body.trailers().forEach(response::putTrailer);
      finish();
      outflow.end(response::end, false, stalls);
      return;
    }
    if (bytes.length() == 0 || outflow.offer(List.of(bytes), begun, this::begin)) {
      run();
    } else {
      fail(SendBudget.exhausted());
    }
  }

  private void begin() {
    if (!begun) {
      head.run();
      begun = true;
      response.setChunked(!response.headers().contains("content-length"));
    }
  }

  private void fail(Throwable failure) {
    pending = false;
    if (done) {
      return;
    }
    finish();
    if (!begun) {
      outflow.close();
      refuse.accept(failure);
    } else if (failure instanceof BodySource.Truncated) {
      LOG.info("a response ended early: {}", failure.getMessage());
      EntityTags.invalidateTags();
      outflow.end(response::end, false, stalls);
    } else if (failure instanceof ApiException e && e.isDenial()) {
      LOG.info("a response was cancelled: {}", e.getMessage());
      abort();
    } else {
      LOG.warn("a response was interrupted", failure);
      abort();
    }
  }

  private void abort() {
    boolean unread = response.ended() || outflow.hasBacklog();
    outflow.close();
    Responses.abort(response);
    if (unread) {
      StallWatch.letGo(request.connection());
    }
  }
}
