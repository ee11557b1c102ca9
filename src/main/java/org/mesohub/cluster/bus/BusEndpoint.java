package org.mesohub.cluster.bus;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's RPC endpoint on the event bus, addressed by the configured cluster and node ids. A
 * request gets a response or fails after the timeout of its {@link FrameKind}; it fails at once if
 * the peer's send window is full.
 *
 * <p>Expired frames are dropped ({@link PeerClock}), because their sender has timed out. A message
 * larger than a frame is fragmented, and the response goes to its last fragment.
 *
 * <p>Thread-safe. Futures complete on threads of the bus, which must not be blocked.
 */
public final class BusEndpoint {
  /** Handles requests from peers. Runs on the executor of the frame kind, which it may block. */
  interface Handler {
    CompletionStage<byte[]> handle(FrameKind kind, byte[] message);
  }

  /** Failure codes on the bus. */
  private enum Refusal {
    UNREADABLE,
    NOT_A_MEMBER,
    NOT_READY,
    BUSY,
    FAILED
  }

  private static final Logger LOG = LoggerFactory.getLogger(BusEndpoint.class);

  private final Vertx vertx;
  private final EventBus bus;
  private final SendingLoop loop;
  private final String clusterId;
  private final String selfId;
  private final long bootId = new SecureRandom().nextLong();
  private final LongSupplier clockNanos;
  private final long originNanos;
  private final Function<FrameKind, Duration> timeouts;
  private final AtomicLong requestIds = new AtomicLong();
  private final Map<String, BusPeerState> peers = new ConcurrentHashMap<>();
  private final InboundExecutors executors;
  private final Map<FrameKind, Handler> handlers = new ConcurrentHashMap<>();
  private volatile @Nullable LongSupplier ownTerm;
  private volatile Function<String, Optional<String>> exclusion = peerId -> Optional.empty();
  private @Nullable MessageConsumer<Frame> consumer;

  /**
   * @param peerIds the other nodes of the cluster; {@link #meet} adds more
   */
  public BusEndpoint(Vertx vertx, String clusterId, String selfId, Collection<String> peerIds) {
    this(vertx, clusterId, selfId, peerIds, System::nanoTime, FrameKind::timeout);
  }

  BusEndpoint(
      Vertx vertx,
      String clusterId,
      String selfId,
      Collection<String> peerIds,
      LongSupplier clockNanos,
      Function<FrameKind, Duration> timeouts) {
    this.timeouts = timeouts;
    this.clockNanos = clockNanos;
    this.originNanos = clockNanos.getAsLong();
    this.vertx = vertx;
    this.bus = vertx.eventBus();
    this.loop = new SendingLoop(vertx);
    this.clusterId = clusterId;
    this.selfId = selfId;
    this.executors = new InboundExecutors(selfId);
    peerIds.forEach(this::meet);
  }

  static String address(String clusterId, String nodeId) {
    return "raft." + clusterId + "." + nodeId;
  }

  String selfId() {
    return selfId;
  }

  /** Ids of the peers, in no order. */
  public Collection<String> peerIds() {
    return List.copyOf(peers.keySet());
  }

  /** Adds a peer. Idempotent. */
  public void meet(String peerId) {
    if (!peerId.equals(selfId)) {
      peers.computeIfAbsent(peerId, id -> new BusPeerState(id, address(clusterId, id)));
    }
  }

  /** Removes a peer; its messages are rejected from now on. */
  public void forget(String peerId) {
    peers.remove(peerId);
  }

  /** Sets the source of the reason, if any, why a peer may neither send nor get Raft messages. */
  public void excludeBy(Function<String, Optional<String>> reasonByPeer) {
    exclusion = reasonByPeer;
  }

  private Optional<String> exclusion(String peerId, FrameKind kind) {
    return FrameKind.RAFT.contains(kind) ? exclusion.apply(peerId) : Optional.empty();
  }

  /** Starts receiving. Only pings are served until handlers are set. */
  public synchronized Future<Void> start() {
    try {
      bus.registerCodec(new FrameCodec());
    } catch (IllegalStateException e) {
      LOG.debug("another endpoint on this bus has registered the codec", e);
    }
    MessageConsumer<Frame> registered = bus.consumer(address(clusterId, selfId));
    consumer = registered;
    registered.handler(this::receive);
    return registered.completion();
  }

  /** Sets the handler of Raft messages; null removes it. */
  void serve(@Nullable Handler handler) {
    FrameKind.RAFT.forEach(kind -> serve(kind, handler));
  }

  private void serve(FrameKind kind, @Nullable Handler handler) {
    if (handler == null) {
      handlers.remove(kind);
    } else {
      handlers.put(kind, handler);
    }
  }

  public synchronized Future<Void> close() {
    handlers.clear();
    ownTerm = null;
    executors.close();
    MessageConsumer<Frame> old = consumer;
    return old == null ? Future.succeededFuture() : old.unregister();
  }

  /** Sends a request to a peer; fails with {@link BusException}. */
  CompletableFuture<byte[]> call(String peerId, FrameKind kind, long term, byte[] message) {
    BusPeerState peer = peers.get(peerId);
    if (peer == null) {
      return CompletableFuture.failedFuture(new BusException("unknown node " + peerId));
    }
    Optional<String> excluded = exclusion(peerId, kind);
    if (excluded.isPresent()) {
      return CompletableFuture.failedFuture(new BusException(excluded.get()));
    }
    return send(peer, kind, term, message).thenApply(response -> response.payload().getBytes());
  }

  /** Sends a join handshake; the peer's log need not be open. Fails with {@link BusException}. */
  public CompletableFuture<byte[]> greet(String peerId, byte[] message) {
    return call(peerId, FrameKind.GREETING, 0, message);
  }

  /** Sets the handler of join handshakes, which may block; null removes it. */
  public void answerGreetings(@Nullable UnaryOperator<byte[]> responder) {
    serve(
        FrameKind.GREETING,
        responder == null
            ? null
            : (kind, message) -> CompletableFuture.completedFuture(responder.apply(message)));
  }

  /** Requests a peer's confirmation of the leader's crash; fails with {@link BusException}. */
  public CompletableFuture<byte[]> suspect(String peerId, byte[] message) {
    return call(peerId, FrameKind.SUSPICION, 0, message);
  }

  /** Sets the handler of {@link #suspect} requests; null removes it. */
  public void answerSuspicions(@Nullable Function<byte[], CompletableFuture<byte[]>> responder) {
    serve(
        FrameKind.SUSPICION,
        responder == null ? null : (kind, message) -> responder.apply(message));
  }

  /** A peer's Raft term, read after this call began; fails with {@link BusException}. */
  public CompletableFuture<Long> term(String peerId) {
    return call(peerId, FrameKind.TERM, 0, new byte[0])
        .thenApply(response -> Buffer.buffer(response).getLong(0));
  }

  /** Sets the source of the term returned to peers, called on an event loop; null removes it. */
  public void answerTerms(@Nullable LongSupplier term) {
    ownTerm = term;
  }

  /** Measures the round-trip time in microseconds; concurrent calls share one ping. */
  CompletableFuture<Long> ping(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null
        ? CompletableFuture.failedFuture(new BusException("unknown node " + peerId))
        : ping(peer);
  }

  private CompletableFuture<Long> ping(BusPeerState peer) {
    CompletableFuture<Long> candidate = new CompletableFuture<>();
    CompletableFuture<Long> shared = peer.pingOnce(candidate);
    if (shared == candidate) {
      long requestMicros = nowMicros();
      send(peer, FrameKind.PING, 0, new byte[0])
          .whenComplete((response, failure) -> {
            if (failure == null) {
              candidate.complete(nowMicros() - requestMicros);
            } else {
              candidate.completeExceptionally(failure);
            }
          });
    }
    return shared;
  }

  private CompletableFuture<Frame> send(
      BusPeerState peer, FrameKind kind, long term, byte[] message) {
    CompletableFuture<Frame> response = new CompletableFuture<>();
    if (!peer.sendWindow.tryAcquire(message.length)) {
      response.completeExceptionally(
          new BusException(
              "the send window to node %s is full: %s".formatted(peer.id, peer.sendWindow)));
      return response;
    }
    long requestMicros = nowMicros();
    List<Frame> frames =
        Frame.split(
            kind, selfId, bootId, requestIds.incrementAndGet(), requestMicros, term, message);
    DeliveryOptions options =
        new DeliveryOptions()
            .setCodecName(FrameCodec.NAME)
            .setSendTimeout(timeouts.apply(kind).toMillis());
    request(peer.address, frames, options)
        .onComplete(outcome -> {
          peer.sendWindow.release(message.length);
          if (outcome.succeeded()) {
            peer.onResponse(outcome.result().body(), requestMicros, nowMicros());
            response.complete(outcome.result().body());
          } else {
            response.completeExceptionally(peer.callFailure(outcome.cause()));
          }
        });
    return response;
  }

  private Future<Message<Frame>> request(
      String address, List<Frame> frames, DeliveryOptions options) {
    Promise<Message<Frame>> response = Promise.promise();
    loop.run(
            () -> {
              for (Frame fragment : frames.subList(0, frames.size() - 1)) {
                bus.send(address, fragment, options);
              }
              bus.<Frame>request(address, frames.getLast(), options).onComplete(response);
            })
        .onFailure(response::tryFail);
    return response.future();
  }

  private void receive(Message<Frame> message) {
    Frame frame;
    try {
      frame = message.body();
    } catch (RuntimeException e) {
      refuse(message, Refusal.UNREADABLE, String.valueOf(e.getMessage()));
      return;
    }
    BusPeerState peer = peers.get(frame.sender());
    Optional<String> excluded = exclusion(frame.sender(), frame.kind());
    if (peer == null) {
      refuse(
          message,
          Refusal.NOT_A_MEMBER,
          "node " + frame.sender() + " is not a member of this cluster");
    } else if (excluded.isPresent()) {
      refuse(message, Refusal.NOT_A_MEMBER, excluded.get());
    } else if (frame.kind() == FrameKind.PING) {
      reply(message, frame, new byte[0]);
    } else if (frame.kind() == FrameKind.TERM) {
      replyWithTerm(message, frame);
    } else {
      acceptIfFresh(message, frame, peer, true);
    }
  }

  private void replyWithTerm(Message<Frame> message, Frame frame) {
    LongSupplier term = ownTerm;
    if (term == null) {
      refuse(message, Refusal.NOT_READY, "the log of node " + selfId + " is not open");
    } else {
      reply(message, frame, Buffer.buffer().appendLong(term.getAsLong()).getBytes());
    }
  }

  private void acceptIfFresh(
      Message<Frame> message, Frame frame, BusPeerState peer, boolean mayPing) {
    switch (peer.classify(frame, nowMicros())) {
      case FRESH -> peer.assemble(message).ifPresent(complete -> dispatch(complete, frame));
      case LATE -> peer.lateFrames.incrementAndGet();
      case UNKNOWN_BOOT -> {
        if (mayPing) {
          ping(peer)
              .thenRun(() -> acceptIfFresh(message, frame, peer, false))
              .exceptionally(failure -> countLate(peer));
        } else {
          countLate(peer);
        }
      }
    }
  }

  private static @Nullable Void countLate(BusPeerState peer) {
    peer.lateFrames.incrementAndGet();
    return null;
  }

  private void dispatch(BusPeerState.Complete complete, Frame frame) {
    Handler current = handlers.get(frame.kind());
    if (current == null) {
      refuse(complete.last(), Refusal.NOT_READY, "the log of node " + selfId + " is not open");
      return;
    }
    boolean accepted =
        executors.run(
            frame.kind().lane(),
            () ->
                handle(current, frame.kind(), complete.bytes())
                    .whenComplete((response, failure) -> {
                      if (failure == null) {
                        reply(complete.last(), frame, response);
                      } else {
                        refuse(complete.last(), Refusal.FAILED, failure.toString());
                      }
                    }));
    if (!accepted) {
      refuse(complete.last(), Refusal.BUSY, "node " + selfId + " is busy");
    }
  }

  private static CompletionStage<byte[]> handle(Handler handler, FrameKind kind, byte[] message) {
    try {
      return handler.handle(kind, message);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void reply(Message<Frame> message, Frame request, byte[] payload) {
    var reply =
        new Frame(
            FrameKind.REPLY,
            selfId,
            bootId,
            request.requestId(),
            nowMicros(),
            request.ttlMillis(),
            0,
            0,
            1,
            Buffer.buffer(payload));
    loop.run(() -> message.reply(reply, new DeliveryOptions().setCodecName(FrameCodec.NAME)));
  }

  private void refuse(Message<Frame> message, Refusal reason, String text) {
    loop.run(() -> message.fail(reason.ordinal() + 1, text));
  }

  /** The number of frames from a peer that were dropped as stale. */
  public long lateFrames(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null ? 0 : peer.lateFrames.get();
  }

  /** Milliseconds since a peer's last response; -1 if it never responded. */
  public long silentMillis(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null ? -1 : peer.silentMillis();
  }

  /** Sets the reason that failed calls to a peer report; null if it is unknown. */
  void setDiagnosis(String peerId, @Nullable String reason) {
    BusPeerState peer = peers.get(peerId);
    if (peer != null) {
      peer.setDiagnosis(reason);
    }
  }

  Vertx vertx() {
    return vertx;
  }

  SendingLoop loop() {
    return loop;
  }

  String clusterId() {
    return clusterId;
  }

  /** The monotonic clock of this process, microseconds. */
  private long nowMicros() {
    return (clockNanos.getAsLong() - originNanos) / 1_000;
  }
}
