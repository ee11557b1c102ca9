package org.mesohub.grpc.proxy;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.StreamResetException;
import io.vertx.grpc.common.GrpcStatus;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.Leadership;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.JsonResponseHandler;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.call.StatusMessage;
import org.mesohub.grpc.wire.GrpcTimeout;
import org.mesohub.http.Outflow;
import org.mesohub.http.StallWatch;
import org.mesohub.storage.placement.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call proxied to the leader, or to a given member. Confined to its event loop.
 *
 * <p>It finds a leader, opens a stream, and streams until the leader, the client, the deadline or a
 * lost connection ends it. It retries if the leader is unreachable, or no longer leads and the
 * request is short. It is served locally if this node turns out to lead, and fails as UNAVAILABLE
 * if there is no leader in time.
 *
 * <p>Only the flow-control windows of its two streams and a short request are buffered. Once the
 * first byte may have reached a leader, the call goes to another only if that one rejected it, or
 * if it is a read and that one is lost before it responds.
 */
final class ProxiedCall {
  private static final Logger LOG = LoggerFactory.getLogger(ProxiedCall.class);

  /** Delay before a retry after the leader was unreachable or refused the call. */
  private static final long RETRY_MS = 20;

  /** Pause between checks that a busy leader is still alive, in milliseconds. */
  private static final long RECHECK_MS = 500;

  /** Timeouts of this length or more are treated as no deadline. */
  private static final long DEADLINE_MS_MAX = 24L * 60 * 60 * 1000;

  /** HTTP/2 error code: the sender does not need the stream any more. */
  private static final long CANCEL = 8;

  /** HTTP/2 error code: the receiver has not processed the stream. */
  private static final long REFUSED_STREAM = 7;

  private static final String UNAVAILABLE = Integer.toString(GrpcStatus.UNAVAILABLE.code);

  private final LeaderProxy proxy;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final LeaderMethod call;
  private final Principal principal;

  /** The only member that may serve the call; null for the leader. */
  private final @Nullable Member target;

  /** The name under which the call holds its slot. */
  private final String caller;

  private final LeaderProxyClient.Window window;
  private final Outflow outflow;
  private final StallWatch stalls;
  private final String path;
  private final long startedNanos = System.nanoTime();
  private final long timeoutNanos;
  private final Context context;
  private final ReplayBuffer replay = new ReplayBuffer();

  /** Whether an attempt has failed and the request is yet to be replayed to a leader. */
  private boolean retrying;

  /** Whether the last attempt to connect failed for a reason that load does not explain. */
  private boolean connectFailed;

  /** The follower that is tried before the leader; null once it has failed. */
  private @Nullable Member delegate;

  private boolean done;
  private boolean waiting;
  private boolean sent;
  private boolean requestEnded;
  private boolean responseEnded;

  /** Whether the leader has sent everything, and only the client is waited for. */
  private boolean finishing;

  private long leaderWaitTimer = -1;
  private long deadlineTimer = -1;
  private @Nullable HttpClientRequest upstream;
  private @Nullable Member leader;

  ProxiedCall(
      LeaderProxy proxy,
      HttpServerRequest request,
      LeaderMethod call,
      Principal principal,
      LeaderProxyClient.Window window,
      @Nullable Member target) {
    this.target = target;
    this.window = window;
    this.outflow = window.outflow(request.response());
    this.proxy = proxy;
    this.request = request;
    this.response = request.response();
    this.call = call;
    this.principal = principal;
    this.caller = ProxyHeaders.caller(request, principal);
    this.stalls = proxy.stallWatch(response, this::resetStalled);
    this.path = String.valueOf(request.path());
    this.timeoutNanos = GrpcTimeout.nanos(request.getHeader(GrpcTimeout.HEADER));
    this.context = proxy.vertx().getOrCreateContext();
  }

  /** Fails as OVERLOADED when too many calls are in progress, of this client or of all. */
  void start() {
    proxy.guard().enter(caller);
    proxy.metrics().started();
    request.pause();
    request.exceptionHandler(ignored -> onClientDisconnect());
    response.exceptionHandler(ignored -> onClientDisconnect());
    startWaiting();
    long timeoutMs = timeoutNanos / 1_000_000;
    if (timeoutMs < DEADLINE_MS_MAX) {
      deadlineTimer =
          proxy.vertx().setTimer(Math.max(1, timeoutMs), id -> fail(Call.deadlineExceeded()));
    }
    findLeader();
  }

  /** Starts a read that returns to the leader if the follower fails before it responds. */
  void startAt(Member follower) {
    delegate = follower;
    start();
  }

  private void findLeader() {
    if (done) {
      return;
    }
    Member chosen = target != null ? target : delegate;
    if (chosen != null) {
      open(chosen);
      return;
    }
    Leadership leadership = proxy.options().leadership();
    if (leadership.isSelf() && !requestEnded) {
      serveLocally();
      return;
    }
    Optional<Member> known = leadership.leader();
    if (known.isEmpty()) {
      leadership
          .awaitKnown(Duration.ofMillis(proxy.leaderWaitMillis()))
          .onSuccess(found -> context.runOnContext(ignored -> findLeader()));
    } else if ("true".equals(request.getHeader(ProxyHeaders.REDIRECT))) {
      redirect(known.get());
    } else {
      open(known.get());
    }
  }

  private void serveLocally() {
    done = true;
    release();
    proxy.metrics().handedBack();
    request.exceptionHandler(null);
    response.exceptionHandler(null);
    proxy.local().handle(request);
    request.resume();
  }

  private void redirect(Member to) {
    end(
        GrpcStatus.FAILED_PRECONDITION,
        "the leader is " + to.id() + " at " + to.publicAddress() + ": call it there",
        Map.of(ProxyHeaders.LEADER, to.publicAddress()));
  }

  private void onLeaderTimeout() {
    long waitedMillis = (System.nanoTime() - startedNanos) / 1_000_000;
    if (!connectFailed
        && waitedMillis < LeaderProxyClient.BUSY_LEADER_MS
        && proxy.client().isLeaderAlive()) {
      leaderWaitTimer = proxy.vertx().setTimer(RECHECK_MS, id -> onLeaderTimeout());
      return;
    }
    String cause =
        leader == null
            ? proxy.options().leadership().unknown()
            : "the leader " + leader.id() + " cannot be reached from here";
    end(
        GrpcStatus.UNAVAILABLE,
        cause
            + " and none was found within "
            + waitedMillis
            + " ms; nothing was stored. A majority of the nodes must be up and connected: try"
            + " again, or try another node",
        Map.of());
  }

  private void open(Member to) {
    leader = to;
    proxy
        .client()
        .open(to, window, path)
        .onComplete(
            opened -> {
              if (done) {
                opened.reset(CANCEL);
              } else {
                stream(opened);
              }
            },
            unreachable -> {
              delegate = null;
              connectFailed =
                  unreachable instanceof SocketException
                      && !(unreachable instanceof ConnectTimeoutException);
              if (target != null) {
                onUpstreamFailure(unreachable);
              } else if (!done) {
                proxy.vertx().setTimer(RETRY_MS, id -> findLeader());
              }
            });
  }

  private void stream(HttpClientRequest opened) {
    upstream = opened;
    stopWaiting();
    opened.setChunked(true);
    Handler<Throwable> lost =
        failure -> {
          if (opened == upstream) { // ignore failures of an earlier attempt
            onUpstreamFailure(failure);
          }
        };
    opened.exceptionHandler(lost);
    opened.response().onComplete(this::onResponse, lost);
    ProxyHeaders.copyForwardable(request.headers(), opened.headers());
    ProxyHeaders.set(
        opened.headers(), principal, proxy.options().nodeId(), ProxyHeaders.host(request));
    if (timeoutNanos != Long.MAX_VALUE) {
      long remaining = timeoutNanos - (System.nanoTime() - startedNanos);
      opened.putHeader(GrpcTimeout.HEADER, GrpcTimeout.header(Math.max(1, remaining)));
    }
    Buffer body = replay.bytes();
    if (retrying && body != null) {
      retrying = false;
      opened.end(body);
      return;
    }
    if (request.isEnded()) {
      onRequestEnd(opened);
      return;
    }
    opened.drainHandler(drained -> request.resume());
    request.handler(bytes -> {
      sent = true;
      bufferForReplay(bytes);
      if (retrying) {
        return;
      }
      opened.write(bytes);
      if (opened.writeQueueFull()) {
        request.pause();
      }
    });
    request.endHandler(end -> onRequestEnd(opened));
    request.resume();
    if (!sent) {
      opened.writeHead();
    }
  }

  private void bufferForReplay(Buffer bytes) {
    replay.add(bytes);
    if (retrying && replay.bytes() == null) {
      end(GrpcStatus.UNAVAILABLE, "the leader changed; nothing was stored, try again", Map.of());
    }
  }

  /**
   * Schedules a retry for when the request is complete. Returns false if it is too long to replay,
   * or the wait for a leader has expired.
   */
  private boolean tryRetry() {
    HttpClientRequest before = upstream;
    boolean expired = System.nanoTime() - startedNanos > proxy.leaderWaitMillis() * 1_000_000L;
    if ((expired && delegate == null) || replay.bytes() == null || before == null) {
      return false;
    }
    delegate = null;
    retrying = true;
    upstream = null;
    startWaiting();
    if (requestEnded) {
      proxy.vertx().setTimer(RETRY_MS, ignored -> findLeader());
    } else {
      before.reset(CANCEL);
      request.resume();
    }
    return true;
  }

  /** Half-closes the stream to the leader, or starts the pending retry. */
  private void onRequestEnd(HttpClientRequest opened) {
    if (done) {
      return; // a cancelled request must not look complete to the leader
    }
    sent = true;
    requestEnded = true;
    if (retrying) {
      findLeader();
    } else {
      opened.end();
    }
  }

  private void onResponse(HttpClientResponse reply) {
    boolean declined =
        reply.headers().contains(ProxyHeaders.MOVED)
            || (delegate != null && UNAVAILABLE.equals(reply.getHeader(RawStatus.STATUS)));
    if (done || (declined && tryRetry())) {
      return;
    }
    reply.exceptionHandler(this::onUpstreamFailure);
    boolean trailersOnly = reply.headers().contains(RawStatus.STATUS);
    if (!trailersOnly && reply.statusCode() != 200) {
      onUpstreamFailure(new IllegalStateException("HTTP status " + reply.statusCode()));
      return;
    }
    copy(reply.headers(), response.headers());

    reply.handler(bytes -> {
      if (!done) {
        outflow.write(bytes);
        if (!done && outflow.isFull()) {
          reply.pause();
          stalls.begin();
          outflow.onDrain(() -> {
            stalls.end();
            reply.resume();
          });
        }
      }
    });
    reply.endHandler(end -> onResponseEnd(reply, trailersOnly));
    if (!trailersOnly) {
      response.writeHead();
    }
  }

  private void onResponseEnd(HttpClientResponse reply, boolean trailersOnly) {
    responseEnded = true;
    if (done) {
      return;
    }
    String status = (trailersOnly ? reply.headers() : reply.trailers()).get(RawStatus.STATUS);
    if (status == null) {
      onUpstreamFailure(new IllegalStateException("no status received"));
      return;
    }
    if (status.equals("0") && JsonResponseHandler.isJson(response)) {
      finishing = true;
      outflow.end(() -> finish(reply, status), true, stalls);
    } else {
      finish(reply, status);
    }
  }

  private void finish(HttpClientResponse reply, String status) {
    done(status);
    // After a status in the headers, even empty trailers make some clients report UNKNOWN.
    if (!reply.trailers().isEmpty()) {
      copy(reply.trailers(), response.trailers());
    }
    response.end();
    stopSending();
  }

  /**
   * Copies headers, truncating the status message to the client's limit, which may be lower than
   * this node's.
   */
  private void copy(MultiMap from, MultiMap to) {
    from.forEach((name, value) ->
        to.add(name, name.equals(RawStatus.MESSAGE) ? StatusMessage.refit(value, request) : value));
  }

  /** Handles a failure of the stream to the leader, with a retry if that is safe. */
  private void onUpstreamFailure(Throwable failure) {
    if (done || finishing) {
      return;
    }
    boolean unprocessed =
        failure instanceof StreamResetException e && e.getCode() == REFUSED_STREAM;
    boolean retryableRead = requestEnded && !call.changes() && response.headers().isEmpty();
    boolean lost = delegate != null || failure instanceof HttpClosedException;
    if ((unprocessed || (retryableRead && lost)) && tryRetry()) {
      return;
    }
    if (failure instanceof StreamResetException reset && !unprocessed) {
      done("RESET");
      response.reset(reset.getCode());
      stopSending();
      return;
    }
    if (target != null) {
      fail(ApiException.unavailable("its member " + target.id() + " does not respond"));
      return;
    }
    String role = delegate == null ? "the leader" : "the follower";
    String leaderName = leader == null ? role : role + " " + leader.id();
    String cause =
        leaderName + " was lost before its response was complete (" + failure.getMessage() + ")";
    fail(call.lost(cause, sent && !unprocessed));
  }

  private void onClientDisconnect() {
    if (!done) {
      done(GrpcStatus.CANCELLED.name());
      HttpClientRequest stream = upstream;
      if (stream != null) {
        LeaderProxyClient.cancel(context, stream);
      }
    }
  }

  /**
   * Resets a stalled client's stream. The leader may have finished long ago, so nothing else would
   * release the buffered response.
   */
  private void resetStalled(long stalledMillis) {
    LOG.info("{} cancelled: the client has not read for {} ms", path, stalledMillis);
    onClientDisconnect();
    response.reset(proxy.guard().stalledResetCode());
    StallWatch.letGo(request.connection());
  }

  private void fail(Throwable failure) {
    io.vertx.grpc.server.StatusException status = Call.status(failure);
    end(status.status(), String.valueOf(status.message()), Map.of());
  }

  /** Ends the call with a status of this node's own. */
  private void end(GrpcStatus status, String message, Map<String, String> trailers) {
    if (!done) {
      done(status.name());
      RawStatus.end(request, status, message, trailers);
      stopSending();
    }
  }

  /** Cancels an unfinished stream to the leader, and drains the client's request. */
  private void stopSending() {
    HttpClientRequest stream = upstream;
    if (stream != null && !(requestEnded && responseEnded)) {
      LeaderProxyClient.cancel(context, stream);
    }
    if (!response.closed()) {
      RawStatus.drain(request);
    }
  }

  private void done(String status) {
    done = true;
    release();
    proxy.metrics().relayed(path, status, System.nanoTime() - startedNanos);
  }

  private void release() {
    proxy.guard().leave(caller, request);
    outflow.close();
    stalls.end();
    stopWaiting();
    proxy.vertx().cancelTimer(deadlineTimer);
  }

  private void startWaiting() {
    waiting = true;
    proxy.addWaiter();
    leaderWaitTimer = proxy.vertx().setTimer(proxy.leaderWaitMillis(), id -> onLeaderTimeout());
  }

  private void stopWaiting() {
    if (waiting) {
      waiting = false;
      proxy.removeWaiter();
      proxy.vertx().cancelTimer(leaderWaitTimer);
    }
  }

  /** Buffers a request body for retries, up to a size limit. */
  private static final class ReplayBuffer {
    private static final int BYTES_MAX = 64 << 10;

    private @Nullable Buffer bytes = Buffer.buffer();

    void add(Buffer more) {
      Buffer before = bytes;
      if (before != null) {
        bytes = before.length() + more.length() <= BYTES_MAX ? before.appendBuffer(more) : null;
      }
    }

    /** Returns the body received so far; null if it has exceeded the limit. */
    @Nullable Buffer bytes() {
      return bytes;
    }
  }
}
