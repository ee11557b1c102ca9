package org.mesohub.grpc.call;

import static org.mesohub.grpc.wire.GrpcDeframer.PREFIX_BYTES;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.MessageSizeOverflowException;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import io.vertx.grpc.server.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.Refusal;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.Statuses;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.http.Outflow;
import org.mesohub.http.StallWatch;
import org.mesohub.storage.scan.ReadProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server-side gRPC call, confined to its context. It ends exactly once, by whichever comes
 * first: success (OK), a failure (its status), the deadline (DEADLINE_EXCEEDED) or the client's
 * disconnect (no status). It then runs its clean-up, ignores later events and drains the remainder
 * of the request.
 */
public final class Call {
  private static final Logger LOG = LoggerFactory.getLogger(Call.class);

  /** The standard gRPC trailer with the delay before a retry, in milliseconds. */
  public static final String RETRY_AFTER = "grpc-retry-pushback-ms";

  /** Trailer of a request that is too large, for which gRPC has no status of its own. */
  public static final String TOO_LARGE = StatusText.TOO_LARGE;

  /** A message of this length fits any client's headers, however it is encoded. */
  private static final int SHORT_MESSAGE_CHARS = 300;

  private static final long RETRY_MS_MIN = 500;

  /** Timeouts of this length or more are treated as no deadline. */
  private static final long DEADLINE_MS_MAX = 24L * 60 * 60 * 1000;

  /**
   * The HTTP request whose call is being opened on this thread: a gRPC request does not expose it.
   */
  private static final ThreadLocal<@Nullable FramedRequest> CURRENT_REQUEST = new ThreadLocal<>();

  private final Vertx vertx;
  private final GrpcServerRequest<Buffer, Buffer> request;
  private final GrpcServerResponse<Buffer, Buffer> response;
  private final SendBudget.Account account;
  private final HeldMessages messages;
  private final Outflow outflow;
  private final GrpcMetrics metrics;
  private final String method;
  private final Principal principal;
  private final long startedNanos = System.nanoTime();
  private Caller caller;
  private final CallAudit audit;
  private final StallWatch stalls;
  private long deadlineTimer = -1;
  private boolean done;

  private boolean headWritten;

  /** Whether more than a few bytes were written, which a rejection would waste. */
  private boolean begun;

  private final FramedRequest transport =
      Objects.requireNonNull(CURRENT_REQUEST.get(), "calls arrive through GrpcHandler");

  private boolean transportPaused;

  /** Whether a message is still being processed, so that the transport must stay paused. */
  private boolean pauseRequested;

  private boolean longErrors;

  private final Cleanups cleanups = new Cleanups();
  private @Nullable ReadProfile profile;

  Call(
      Vertx vertx,
      GrpcServerRequest<Buffer, Buffer> request,
      GrpcMetrics metrics,
      String method,
      Principal principal,
      Caller caller,
      CallAudit audit) {
    this.vertx = vertx;
    this.request = request;
    this.response = request.response();

    this.metrics = metrics;
    this.method = method;
    this.principal = principal;
    this.caller = caller;
    this.audit = audit;
    this.account = transport.openAccount(caller.name());
    this.messages = transport.openMessages(caller.name());
    cleanups.add(messages::close);
    // Bypasses the gRPC response, which would copy every message.
    this.outflow = new Outflow(transport.response(), account);
    this.stalls =
        new StallWatch(
            vertx,
            transport::stalledMillis,
            () -> outflow.sentBytes() + transport.response().bytesWritten(),
            this::resetStalled);
  }

  /**
   * Installs the failure handlers, acquires a call slot and starts the deadline timer. May fail the
   * call immediately.
   */
  void open() {
    metrics.started();
    request.errorHandler(error -> onDisconnect());
    request.exceptionHandler(error -> onDisconnect());
    response.exceptionHandler(error -> onDisconnect());
    request.invalidMessageHandler(error ->
        fail(
            error instanceof MessageSizeOverflowException
                ? new StatusException(GrpcStatus.RESOURCE_EXHAUSTED, Messages.TOO_LARGE)
                : new StatusException(GrpcStatus.INVALID_ARGUMENT, Messages.UNREADABLE)));
    transport.onFault(this::fail);
    Inbound.guarded(this, () -> transport.acquireSlot(caller.name()));
    long timeoutMs = request.timeout();
    if (!done && timeoutMs > 0 && timeoutMs < DEADLINE_MS_MAX) {
      deadlineTimer = vertx.setTimer(timeoutMs, id -> fail(deadlineExceeded()));
    }
  }

  /** Converts a timeout to a {@link System#nanoTime} deadline; Long.MAX_VALUE for none. */
  public static long deadlineNanos(long timeoutMillis) {
    return timeoutMillis > 0 && timeoutMillis < DEADLINE_MS_MAX
        ? System.nanoTime() + 1_000_000 * timeoutMillis
        : Long.MAX_VALUE;
  }

  public static StatusException deadlineExceeded() {
    return new StatusException(
        GrpcStatus.DEADLINE_EXCEEDED,
        "the client's deadline passed: allow more time; a put may have been committed, repeat it"
            + " with the same token");
  }

  /**
   * Dispatches a request to the gRPC server, making it available to the call that the server opens.
   */
  public static void dispatch(FramedRequest request, Handler<HttpServerRequest> server) {
    CURRENT_REQUEST.set(request);
    try {
      server.handle(new PauseSafeRequest(request));
    } finally {
      CURRENT_REQUEST.remove();
    }
  }

  /** Parses a message of the request, and charges its objects until the call ends. Thread-safe. */
  public <T> T parse(Parser<T> parser, MessageBytes bytes) {
    return Messages.parse(parser, bytes, messages::holdParsed);
  }

  /** Charges the bytes of a message until the call ends. */
  void keep(long bytes) {
    messages.keep(bytes);
  }

  void pauseTransport() {
    if (!transport.isEnded()) {
      transportPaused = true;
      pauseRequested = true;
      transport.pause();
    }
  }

  /** Resumes reading the request in a later task, unless a queued message pauses it again first. */
  void resumeTransport() {
    if (!transportPaused) {
      return;
    }
    pauseRequested = false;
    vertx
        .getOrCreateContext()
        .runOnContext(ignored -> {
          if (!pauseRequested && transportPaused && !transport.isEnded()) {
            transportPaused = false;
            transport.resume();
          }
        });
  }

  /**
   * Returns the identity for fair queueing: the principal or, for an anonymous caller, the host.
   */
  public Caller caller() {
    return caller;
  }

  /** Limits the reads of the call to what leaves the organisation, and confirms that. */
  public void readAsOutsider() {
    caller = caller.asOutsider();
    trailers().set(StatusText.OUTSIDE, "true");
  }

  /** The caller of a read, whose profile becomes a trailer of the response. */
  public Caller reader() {
    if (profile == null) {
      profile = new ReadProfile();
    }
    return caller.profiled(profile);
  }

  public CallAudit audit() {
    return audit;
  }

  public Principal principal() {
    return principal;
  }

  public Vertx vertx() {
    return vertx;
  }

  public GrpcMetrics metrics() {
    return metrics;
  }

  public GrpcServerRequest<Buffer, Buffer> request() {
    return request;
  }

  public boolean isDone() {
    return done;
  }

  /**
   * Adds an action that runs once when the call ends, in reverse order of registration, or at once
   * if it has ended.
   */
  public void cleanup(Runnable action) {
    cleanups.add(action);
  }

  /**
   * Repeats a check of the caller's access while the call is open, and fails the call with what it
   * throws. A change whose request is complete is exempt, because it may be committed already.
   */
  @Internal
  public void recheck(Runnable check) {
    long timer =
        vertx.setPeriodic(
            Caller.RECHECK_MS,
            id -> {
              if (!(transport.isEnded() && LeaderMethod.changes(transport.path()))) {
                Inbound.guarded(this, check);
              }
            });
    cleanup(() -> vertx.cancelTimer(timer));
  }

  public MultiMap trailers() {
    return response.trailers();
  }

  /** Whether the send buffer is full; {@link #onDrain} signals when it has drained. */
  public boolean isFull() {
    return outflow.isFull();
  }

  public void onDrain(Runnable action) {
    outflow.onDrain(() -> {
      stalls.end();
      action.run();
    });
    stalls.begin();
  }

  /**
   * Resets the stream of a client that does not read; a status would only queue behind the unread
   * data.
   */
  private void resetStalled(long stalledMillis) {
    LOG.info("{} cancelled: the client has not read for {} ms", method, stalledMillis);
    onDisconnect();
    transport.response().reset(transport.stalledResetCode());
    StallWatch.letGo(transport.connection());
  }

  /** Resets the stream without a status, since the client may be unreachable. */
  public void reset() {
    if (tryFinish(GrpcStatus.CANCELLED)) {
      outflow.close();
      response.cancel();
    }
  }

  /**
   * Charges memory that the call holds until its response is sent.
   *
   * @return false if the call has ended, as it does when the send budget is exhausted
   */
  public boolean hold(SendBudget.Charge charge) {
    if (!account.tryAdd(List.of(charge), false)) {
      fail(SendBudget.exhausted());
    }
    return !done;
  }

  /**
   * Sends messages, or fails the call when the send budget is exhausted; without effect once the
   * call is done. The messages are not copied, and must not change.
   */
  void write(List<Buffer> messages) {
    if (done || messages.isEmpty()) {
      return;
    }
    var frames = new ArrayList<Buffer>(2 * messages.size());
    long length = 0;
    for (Buffer message : messages) {
      frame(message, frames);
      length += message.length();
    }
    if (outflow.offer(frames, begun, this::writeHead)) {
      begun |= length > SendBudget.EXEMPT_BYTES;
    } else {
      fail(SendBudget.exhausted());
    }
  }

  /** Adds a message with its prefix. Only a small one is copied. */
  private static void frame(Buffer message, List<Buffer> frames) {
    int length = message.length();
    // With one byte the prefix has six, which base64 does not pad.
    int copied = length <= SendBudget.EXEMPT_BYTES ? length : 1;
    frames.add(
        Buffer.buffer(PREFIX_BYTES + copied)
            .appendByte((byte) 0)
            .appendInt(length)
            .appendBuffer(message, 0, copied));
    if (copied < length) {
      frames.add(message.slice(copied, length));
    }
  }

  private void writeHead() {
    if (!headWritten) {
      headWritten = true;
      response.writeHead();
    }
  }

  public void write(Buffer message) {
    write(List.of(message));
  }

  public void write(MessageLite message) {
    write(Buffer.buffer(message.toByteArray()));
  }

  /** Sends the one message of a unary response. */
  void end(Buffer message) {
    // The response to a write is never rejected, since the change is already committed.
    if (message.length() > SendBudget.EXEMPT_BYTES && !LeaderMethod.changes(transport.path())) {
      write(message);
      end();
    } else if (tryFinish(GrpcStatus.OK)) {
      outflow.end(() -> response.end(message), false, stalls);
    }
  }

  public void end(MessageLite message) {
    audit.succeeded(message);
    end(Buffer.buffer(message.toByteArray()));
  }

  /** Sends a response that describes a refusal. Metrics and the audit log record a failure. */
  @Internal
  public void endRefused(MessageLite message) {
    if (tryFinish(GrpcStatus.INVALID_ARGUMENT)) {
      outflow.end(() -> response.end(Buffer.buffer(message.toByteArray())), false, stalls);
    }
  }

  public void end() {
    if (tryFinish(GrpcStatus.OK)) {
      if (profile != null) {
        long nanos = System.nanoTime() - startedNanos;
        trailers().set(ReadProfile.HEADER, profile.serverTiming(nanos, caller.scope().isAll()));
      }
      outflow.end(response::end, JsonResponseHandler.isJson(transport.response()), stalls);
    }
  }

  public void fail(Throwable failure) {
    if (done) {
      return;
    }
    if ((failure instanceof CompletionException ? failure.getCause() : failure)
            instanceof ApiException e
        && e.isDenial()) {
      audit.refused(e);
    }
    StatusException status = status(failure);
    if (tryFinish(status.status())) {
      if (failure instanceof ApiException e && e.reason() == ApiException.Reason.OVERLOADED) {
        response.trailers().set(RETRY_AFTER, Long.toString(retryAfterMillis()));
      }
      if (status.status() == GrpcStatus.INVALID_ARGUMENT
          && !(failure instanceof StatusException)
          && Refusal.of(failure).reason() == ApiException.Reason.TOO_LARGE) {
        response.trailers().set(TOO_LARGE, "true");
      }
      String notice = NoticeCodec.trailer(failure);
      if (notice != null) {
        response.trailers().set(NoticeCodec.TRAILER, notice);
      }
      StatusException sent = fitted(status.status(), text(failure, status));
      outflow.end(() -> response.fail(sent), false, stalls);
    }
  }

  /**
   * Allows INVALID messages up to the client's header limit, for calls whose errors quote a file.
   */
  public void allowLongErrors() {
    longErrors = true;
  }

  /**
   * Sets a long message directly as a trailer, because Vert.x percent-encodes every space and never
   * truncates.
   */
  private StatusException fitted(GrpcStatus status, String text) {
    if (text.length() <= SHORT_MESSAGE_CHARS) {
      return new StatusException(status, text);
    }
    response.trailers().set(RawStatus.MESSAGE, StatusMessage.encode(text, transport));
    return new StatusException(status);
  }

  private String text(Throwable failure, StatusException status) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    String text =
        longErrors && cause instanceof ApiException e && e.reason() == ApiException.Reason.INVALID
            ? e.getMessage()
            : status.message();
    return text == null ? status.status().name() : text;
  }

  /** Returns a retry delay with jitter, so that rejected clients do not retry together. */
  public static long retryAfterMillis() {
    return ThreadLocalRandom.current().nextLong(RETRY_MS_MIN, 3 * RETRY_MS_MIN);
  }

  public static StatusException status(Throwable failure) {
    if (failure instanceof StatusException status) {
      return status;
    }
    Statuses.Failure mapped = Statuses.of(failure);
    return new StatusException(mapped.status(), mapped.description());
  }

  /** Fails the call as INVALID. */
  public void refuse(String message) {
    fail(ApiException.invalid(message));
  }

  private void onDisconnect() {
    tryFinish(GrpcStatus.CANCELLED);
    outflow.close();
  }

  /** Marks the call as ended and releases its resources; returns false if it had already ended. */
  private boolean tryFinish(GrpcStatus status) {
    if (done) {
      return false;
    }
    done = true;
    if (deadlineTimer >= 0) {
      vertx.cancelTimer(deadlineTimer);
    }
    stalls.end();
    audit.ended(status);
    metrics.ended(method, status, System.nanoTime() - startedNanos);
    request.messageHandler(null);
    request.endHandler(null);
    transport.release();
    request.resume();
    resumeTransport();
    cleanups.run();
    return true;
  }
}
