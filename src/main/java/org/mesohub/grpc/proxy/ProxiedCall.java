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
import org.mesohub.placement.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call proxied to the leader. Confined to its event loop.
 *
 * <p>It seeks a leader, opens a stream, and streams until the leader, the client, the deadline or a
 * lost connection ends it. It seeks again if the leader is unreachable, or no longer leads and the
 * request is short. It is served locally if this node turns out to lead, and fails as UNAVAILABLE
 * if there is no leader in time.
 *
 * <p>Only the flow-control windows of its two streams and a short request are buffered. Once the
 * first byte may have reached a leader, the call goes to another only if that one rejected it, or
 * if it is a read and that one is lost before it responds.
 */
final class ProxiedCall {
  private static final Logger LOG = LoggerFactory.getLogger(ProxiedCall.class);

  /** Pause before a leader that could not be reached is looked for again, in milliseconds. */
  private static final long AGAIN_MS = 20;

  /** Pause between checks that a busy leader is still alive, in milliseconds. */
  private static final long RECHECK_MS = 500;

  /** Deadlines further away than this are no deadlines, in milliseconds. */
  private static final long DEADLINE_MS_MAX = 24L * 60 * 60 * 1000;

  /** HTTP/2 error code: the sender does not need the stream any more. */
  private static final long CANCEL = 8;

  /** HTTP/2 error code: the receiver has done nothing about the stream. */
  private static final long REFUSED_STREAM = 7;

  private final LeaderProxy relay;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final LeaderMethod call;
  private final Principal principal;

  /** Who has its place among the calls in progress. */
  private final String caller;

  private final LeaderProxyClient.Window window;
  private final Outflow outflow;
  private final StallWatch stalls;
  private final String path;
  private final long startedNanos = System.nanoTime();
  private final long timeoutNanos;
  private final Context context;
  private final ReplayBuffer kept = new ReplayBuffer();

  /** Whether a leader has refused it and no other has it yet. */
  private boolean refused;

  /** Whether the last attempt to connect failed for a reason that load does not explain. */
  private boolean connectFailed;

  private boolean done;
  private boolean waiting;
  private boolean sent;
  private boolean sentWhole;
  private boolean answeredWhole;

  /** Whether the leader has sent everything, and only the client is waited for. */
  private boolean finishing;

  private long patienceTimer = -1;
  private long deadlineTimer = -1;
  private @Nullable HttpClientRequest out;
  private @Nullable Member leader;

  ProxiedCall(
      LeaderProxy relay,
      HttpServerRequest request,
      LeaderMethod call,
      Principal principal,
      LeaderProxyClient.Window window) {
    this.window = window;
    this.outflow = window.outflow(request.response());
    this.relay = relay;
    this.request = request;
    this.response = request.response();
    this.call = call;
    this.principal = principal;
    this.caller = ProxyHeaders.caller(request, principal);
    this.stalls = relay.watch(response, this::cut);
    this.path = String.valueOf(request.path());
    this.timeoutNanos = GrpcTimeout.nanos(request.getHeader(GrpcTimeout.HEADER));
    this.context = relay.vertx().getOrCreateContext();
  }

  /** Fails as OVERLOADED when too many calls are in progress, of this client or of all. */
  void start() {
    relay.guard().enter(caller);
    relay.metrics().started();
    request.pause();
    request.exceptionHandler(gone -> clientGone());
    response.exceptionHandler(gone -> clientGone());
    startWaiting();
    long timeoutMs = timeoutNanos / 1_000_000;
    if (timeoutMs < DEADLINE_MS_MAX) {
      deadlineTimer =
          relay.vertx().setTimer(Math.max(1, timeoutMs), late -> fail(Call.deadlineExceeded()));
    }
    seek();
  }

  private void seek() {
    if (done) {
      return;
    }
    Leadership leadership = relay.options().leadership();
    if (leadership.isSelf() && !sentWhole) {
      answerHere();
      return;
    }
    Optional<Member> known = leadership.leader();
    if (known.isEmpty()) {
      leadership
          .awaitKnown(Duration.ofMillis(relay.patienceMillis()))
          .onSuccess(found -> context.runOnContext(turn -> seek()));
    } else if ("true".equals(request.getHeader(ProxyHeaders.REDIRECT))) {
      redirect(known.get());
    } else {
      open(known.get());
    }
  }

  private void answerHere() {
    done = true;
    letGo();
    relay.metrics().handedBack();
    request.exceptionHandler(null);
    response.exceptionHandler(null);
    relay.local().handle(request);
    request.resume();
  }

  private void redirect(Member to) {
    end(
        GrpcStatus.FAILED_PRECONDITION,
        "the leader is " + to.id() + " at " + to.publicAddress() + ": call it there",
        Map.of(ProxyHeaders.LEADER, to.publicAddress()));
  }

  private void noLeader() {
    long waitedMillis = (System.nanoTime() - startedNanos) / 1_000_000;
    if (!connectFailed
        && waitedMillis < LeaderProxyClient.BUSY_LEADER_MS
        && relay.client().isLeaderAlive()) {
      patienceTimer = relay.vertx().setTimer(RECHECK_MS, late -> noLeader());
      return;
    }
    String cause =
        leader == null
            ? relay.options().leadership().unknown()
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
    relay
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
              connectFailed =
                  unreachable instanceof SocketException
                      && !(unreachable instanceof ConnectTimeoutException);
              if (!done) {
                relay.vertx().setTimer(AGAIN_MS, again -> seek());
              }
            });
  }

  private void stream(HttpClientRequest opened) {
    out = opened;
    stopWaiting();
    opened.setChunked(true);
    Handler<Throwable> lost =
        failure -> {
          if (opened == out) { // else the call has gone on to another leader
            lost(failure);
          }
        };
    opened.exceptionHandler(lost);
    opened.response().onComplete(this::answered, lost);
    ProxyHeaders.pass(request.headers(), opened.headers());
    ProxyHeaders.set(opened.headers(), principal, relay.options().nodeId(), request);
    if (timeoutNanos != Long.MAX_VALUE) {
      long left = timeoutNanos - (System.nanoTime() - startedNanos);
      opened.putHeader(GrpcTimeout.HEADER, GrpcTimeout.header(Math.max(1, left)));
    }
    Buffer whole = kept.bytes();
    if (refused && whole != null) {
      refused = false;
      opened.end(whole);
      return;
    }
    if (request.isEnded()) {
      send(opened);
      return;
    }
    opened.drainHandler(drained -> request.resume());
    request.handler(
        bytes -> {
          sent = true;
          keep(bytes);
          if (refused) {
            return;
          }
          opened.write(bytes);
          if (opened.writeQueueFull()) {
            request.pause();
          }
        });
    request.endHandler(end -> send(opened));
    request.resume();
    if (!sent) {
      opened.sendHead();
    }
  }

  private void keep(Buffer bytes) {
    kept.add(bytes);
    if (refused && kept.bytes() == null) {
      end(GrpcStatus.UNAVAILABLE, "the leader changed; nothing was stored, try again", Map.of());
    }
  }

  /**
   * Looks for the leader anew once the whole request is here; false when it is too long, or nodes
   * have not agreed on a leader in time.
   */
  private boolean again() {
    HttpClientRequest before = out;
    boolean late = System.nanoTime() - startedNanos > relay.patienceMillis() * 1_000_000L;
    if (late || kept.bytes() == null || before == null) {
      return false;
    }
    refused = true;
    out = null;
    startWaiting();
    if (sentWhole) {
      relay.vertx().setTimer(AGAIN_MS, turn -> seek());
    } else {
      before.reset(CANCEL);
      request.resume();
    }
    return true;
  }

  /** The request is whole. */
  private void send(HttpClientRequest opened) {
    if (done) {
      return; // the leader must not take a cancelled request for a complete one
    }
    sent = true;
    sentWhole = true;
    if (refused) {
      seek();
    } else {
      opened.end();
    }
  }

  private void answered(HttpClientResponse answer) {
    if (done || (answer.headers().contains(ProxyHeaders.MOVED) && again())) {
      return;
    }
    answer.exceptionHandler(this::lost);
    boolean whole = answer.headers().contains(RawStatus.STATUS);
    if (!whole && answer.statusCode() != 200) {
      lost(new IllegalStateException("HTTP status " + answer.statusCode()));
      return;
    }
    copy(answer.headers(), response.headers());

    answer.handler(
        bytes -> {
          if (!done) {
            outflow.write(bytes);
            if (!done && outflow.isFull()) {
              answer.pause();
              stalls.begin();
              outflow.onDrain(
                  () -> {
                    stalls.end();
                    answer.resume();
                  });
            }
          }
        });
    answer.endHandler(end -> ended(answer, whole));
    if (!whole) {
      response.writeHead();
    }
  }

  private void ended(HttpClientResponse answer, boolean whole) {
    answeredWhole = true;
    if (done) {
      return;
    }
    String status = (whole ? answer.headers() : answer.trailers()).get(RawStatus.STATUS);
    if (status == null) {
      lost(new IllegalStateException("no status received"));
      return;
    }
    if (status.equals("0") && JsonResponseHandler.isJson(response)) {
      finishing = true;
      outflow.end(() -> finish(answer, status), true, stalls);
    } else {
      finish(answer, status);
    }
  }

  private void finish(HttpClientResponse answer, String status) {
    done(status);
    // After a status in the headers, even empty trailers make some clients report UNKNOWN.
    if (!answer.trailers().isEmpty()) {
      copy(answer.trailers(), response.trailers());
    }
    response.end();
    stopSending();
  }

  /** The client may take shorter headers than this node does. */
  private void copy(MultiMap from, MultiMap to) {
    from.forEach(
        (name, value) ->
            to.add(
                name,
                name.equals(RawStatus.MESSAGE) ? StatusMessage.refit(value, request) : value));
  }

  /** The leader's side broke. */
  private void lost(Throwable failure) {
    if (done || finishing) {
      return;
    }
    boolean undone = failure instanceof StreamResetException e && e.getCode() == REFUSED_STREAM;
    boolean unread = sentWhole && !call.changes() && response.headers().isEmpty();
    if ((undone || (unread && failure instanceof HttpClosedException)) && again()) {
      return;
    }
    if (failure instanceof StreamResetException reset && !undone) {
      done("RESET");
      response.reset(reset.getCode());
      stopSending();
      return;
    }
    String who = leader == null ? "the leader" : "the leader " + leader.id();
    String cause =
        who + " was lost before its response was complete (" + failure.getMessage() + ")";
    fail(call.lost(cause, sent && !undone));
  }

  private void clientGone() {
    if (!done) {
      done(GrpcStatus.CANCELLED.name());
      HttpClientRequest stream = out;
      if (stream != null) {
        LeaderProxyClient.cancel(context, stream);
      }
    }
  }

  /** The leader may have ended its answer long ago: nobody else would let go of the rest of it. */
  private void cut(long stalledMillis) {
    LOG.info("{} cancelled: the client has not read for {} ms", path, stalledMillis);
    clientGone();
    response.reset(relay.guard().stalledResetCode());
    StallWatch.letGo(request.connection());
  }

  private void fail(Throwable failure) {
    io.vertx.grpc.server.StatusException status = Call.status(failure);
    end(status.status(), String.valueOf(status.message()), Map.of());
  }

  /** Ends the call from here. */
  private void end(GrpcStatus status, String message, Map<String, String> trailers) {
    if (!done) {
      done(status.name());
      RawStatus.end(request, status, message, trailers);
      stopSending();
    }
  }

  /** Lets go of the leader's stream, and reads away what the client still sends. */
  private void stopSending() {
    HttpClientRequest stream = out;
    if (stream != null && !(sentWhole && answeredWhole)) {
      LeaderProxyClient.cancel(context, stream);
    }
    if (!response.closed()) {
      RawStatus.drain(request);
    }
  }

  private void done(String status) {
    done = true;
    letGo();
    relay.metrics().relayed(path, status, System.nanoTime() - startedNanos);
  }

  private void letGo() {
    relay.guard().leave(caller, request);
    outflow.close();
    stalls.end();
    stopWaiting();
    relay.vertx().cancelTimer(deadlineTimer);
  }

  private void startWaiting() {
    waiting = true;
    relay.waits();
    patienceTimer = relay.vertx().setTimer(relay.patienceMillis(), late -> noLeader());
  }

  private void stopWaiting() {
    if (waiting) {
      waiting = false;
      relay.waited();
      relay.vertx().cancelTimer(patienceTimer);
    }
  }

  /** The body of a request as far as it has come, for as long as it is short. */
  private static final class ReplayBuffer {
    private static final int BYTES_MAX = 64 << 10;

    private @Nullable Buffer bytes = Buffer.buffer();

    void add(Buffer more) {
      Buffer before = bytes;
      if (before != null) {
        bytes = before.length() + more.length() <= BYTES_MAX ? before.appendBuffer(more) : null;
      }
    }

    /** All that has come; null when that was too long. */
    @Nullable Buffer bytes() {
      return bytes;
    }
  }
}
