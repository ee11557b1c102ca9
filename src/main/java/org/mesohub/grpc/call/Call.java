package org.mesohub.grpc.call;

import com.google.protobuf.MessageLite;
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
import org.mesohub.admission.SendBudget;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Statuses;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.http.Outflow;
import org.mesohub.http.StallWatch;
import org.mesohub.query.ReadProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server-side gRPC call, confined to its context. It ends exactly once, by whichever comes
 * first: success (OK), a failure (its status), the deadline (DEADLINE_EXCEEDED) or the client's
 * disconnect (no status). It then runs its clean-up, ignores later events and drains the rest of
 * the request.
 */
public final class Call {
  private static final Logger LOG = LoggerFactory.getLogger(Call.class);

  /** Trailer of gRPC's own that tells clients after how many milliseconds to try again. */
  public static final String RETRY_AFTER = "grpc-retry-pushback-ms";

  /** Trailer of a request that is too large, for which gRPC has no status of its own. */
  public static final String TOO_LARGE = "mesohub-too-large";

  /** A message of this length fits any client's headers, however it is encoded. */
  private static final int SHORT_MESSAGE_CHARS = 300;

  private static final long RETRY_MS_MIN = 500;

  /** The flag and the length before each message. */
  private static final int PREFIX_BYTES = 5;

  /** Deadlines further away than this are no deadlines, in milliseconds. */
  private static final long DEADLINE_MS_MAX = 24L * 60 * 60 * 1000;

  /**
   * The HTTP request whose call is being opened on this thread: gRPC requests do not tell theirs.
   */
  private static final ThreadLocal<@Nullable FramedRequest> ARRIVING = new ThreadLocal<>();

  private final Vertx vertx;
  private final GrpcServerRequest<Buffer, Buffer> request;
  private final GrpcServerResponse<Buffer, Buffer> response;
  private final SendBudget.Account account;
  private final Outflow outflow;
  private final GrpcMetrics metrics;
  private final String method;
  private final Principal principal;
  private final long startedNanos = System.nanoTime();
  private final Caller caller;
  private final CallAudit audit;
  private final StallWatch stalls;
  private long deadlineTimer = -1;
  private boolean done;

  private boolean headWritten;

  /** Whether more than a few bytes were written, which a rejection would waste. */
  private boolean begun;

  /** The HTTP request below the call. */
  private final FramedRequest bytes =
      Objects.requireNonNull(ARRIVING.get(), "calls arrive through GrpcHandler");

  private boolean bytesPaused;

  /** Whether a message is waited for, so that the bytes must stay paused. */
  private boolean bytesWait;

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
    this.account = bytes.openAccount(caller.name());
    // Below the gRPC response, which would copy every message.
    this.outflow = new Outflow(bytes.response(), account);
    this.stalls =
        new StallWatch(
            vertx,
            bytes::stalledMillis,
            () -> outflow.sentBytes() + bytes.response().bytesWritten(),
            this::cut);
  }

  /** Watches over the call from now on; it may have to end at once. */
  void open() {
    metrics.started();
    request.errorHandler(error -> gone());
    request.exceptionHandler(error -> gone());
    response.exceptionHandler(error -> gone());
    request.invalidMessageHandler(
        error ->
            fail(
                error instanceof MessageSizeOverflowException
                    ? new StatusException(GrpcStatus.RESOURCE_EXHAUSTED, Messages.TOO_LARGE)
                    : new StatusException(GrpcStatus.INVALID_ARGUMENT, Messages.UNREADABLE)));
    bytes.onFault(this::fail);
    Inbound.guarded(this, () -> bytes.enter(caller.name()));
    long timeoutMs = request.timeout();
    if (!done && timeoutMs > 0 && timeoutMs < DEADLINE_MS_MAX) {
      deadlineTimer = vertx.setTimer(timeoutMs, id -> fail(deadlineExceeded()));
    }
  }

  /** When a timeout that has just arrived is over; Long.MAX_VALUE: there is none. */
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

  /** Opens the call of a request: what the server does with it finds its bytes. */
  public static void arriving(FramedRequest request, Handler<HttpServerRequest> server) {
    ARRIVING.set(request);
    try {
      server.handle(new PauseSafeRequest(request));
    } finally {
      ARRIVING.remove();
    }
  }

  /** Stops reading bytes of the request. */
  void pauseBytes() {
    if (!bytes.isEnded()) {
      bytesPaused = true;
      bytesWait = true;
      bytes.pause();
    }
  }

  /** Goes on reading bytes of the request, unless the messages read already stop it again. */
  void resumeBytes() {
    if (!bytesPaused) {
      return;
    }
    bytesWait = false;
    vertx
        .getOrCreateContext()
        .runOnContext(
            turn -> {
              if (!bytesWait && bytesPaused && !bytes.isEnded()) {
                bytesPaused = false;
                bytes.resume();
              }
            });
  }

  /** Who takes turns with others: a principal, or, where nobody has to prove who it is, a host. */
  public Caller caller() {
    return caller;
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

  public MultiMap trailers() {
    return response.trailers();
  }

  /**
   * Whether the client reads more slowly than is written; {@link #onDrain} tells when it caught up.
   */
  public boolean isFull() {
    return outflow.isFull();
  }

  public void onDrain(Runnable action) {
    outflow.onDrain(
        () -> {
          stalls.end();
          action.run();
        });
    stalls.begin();
  }

  /**
   * Takes the call back from a client that does not read: a status would only wait behind what it
   * has not read.
   */
  private void cut(long stalledMillis) {
    LOG.info("{} cancelled: the client has not read for {} ms", method, stalledMillis);
    gone();
    bytes.response().reset(bytes.stalledResetCode());
    StallWatch.letGo(bytes.connection());
  }

  /** Ends the call without a status: whoever called may be gone. */
  public void reset() {
    if (done(GrpcStatus.CANCELLED)) {
      outflow.close();
      response.cancel();
    }
  }

  /**
   * Charges memory that the call holds until its response is sent.
   *
   * @return false when there is no room; the call has failed then
   */
  public boolean hold(SendBudget.Charge charge) {
    if (!account.tryAdd(List.of(charge), false)) {
      fail(SendBudget.exhausted());
    }
    return !done;
  }

  /**
   * Sends messages, or fails the call when the send buffers have no room for them; without effect
   * once the call is done. The messages are not copied, and must not change.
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

  /** Sends the one message of a unary answer. */
  void end(Buffer message) {
    // What reports a change is never rejected: the change has happened.
    if (message.length() > SendBudget.EXEMPT_BYTES && !LeaderMethod.changes(bytes.path())) {
      write(message);
      end();
    } else if (done(GrpcStatus.OK)) {
      outflow.end(() -> response.end(message), false, stalls);
    }
  }

  public void end(MessageLite message) {
    audit.succeeded(message);
    end(Buffer.buffer(message.toByteArray()));
  }

  public void end() {
    if (done(GrpcStatus.OK)) {
      if (profile != null) {
        long nanos = System.nanoTime() - startedNanos;
        trailers().set(ReadProfile.HEADER, profile.serverTiming(nanos, caller.scope().isAll()));
      }
      outflow.end(response::end, JsonResponseHandler.isJson(bytes.response()), stalls);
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
    if (done(status.status())) {
      if (failure instanceof ApiException e && e.reason() == ApiException.Reason.OVERLOADED) {
        response.trailers().set(RETRY_AFTER, Long.toString(retryAfterMillis()));
      }
      if (status.status() == GrpcStatus.INVALID_ARGUMENT
          && !(failure instanceof StatusException)
          && Refusal.of(failure).reason() == ApiException.Reason.TOO_LARGE) {
        response.trailers().set(TOO_LARGE, "true");
      }
      StatusException sent = fitted(status.status(), text(failure, status));
      outflow.end(() -> response.fail(sent), false, stalls);
    }
  }

  /** Sends INVALID messages as long as the client takes, for calls whose errors quote a file. */
  public void allowLongErrors() {
    longErrors = true;
  }

  /** Vert.x triples every blank and cuts nothing, so a long message goes in as a trailer. */
  private StatusException fitted(GrpcStatus status, String text) {
    if (text.length() <= SHORT_MESSAGE_CHARS) {
      return new StatusException(status, text);
    }
    response.trailers().set(RawStatus.MESSAGE, StatusMessage.encode(text, bytes));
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

  /** Different for each, so that those who were turned away do not come back together. */
  public static long retryAfterMillis() {
    return ThreadLocalRandom.current().nextLong(RETRY_MS_MIN, 3 * RETRY_MS_MIN);
  }

  public static StatusException status(Throwable failure) {
    if (failure instanceof StatusException status) {
      return status;
    }
    Statuses.Failure told = Statuses.of(failure);
    return new StatusException(told.status(), told.description());
  }

  /** Fails as the request being wrong. */
  public void refuse(String message) {
    fail(new ApiException(ApiException.Reason.INVALID, message));
  }

  private void gone() {
    done(GrpcStatus.CANCELLED);
    outflow.close();
  }

  /** Whether this call of the method is the one that ends the call. */
  private boolean done(GrpcStatus status) {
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
    bytes.leave();
    request.resume();
    resumeBytes();
    cleanups.run();
    return true;
  }
}
