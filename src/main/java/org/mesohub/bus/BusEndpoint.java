package org.mesohub.bus;

import io.vertx.core.Future;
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
 * A node's place on the bus: asks peers and answers them, under addresses made of the cluster's and
 * the nodes' configured ids. A question is answered, or fails after the time of its {@link
 * FrameKind}; beyond a peer's credit it fails at once.
 *
 * <p>What comes late is dropped ({@link PeerClock}); whoever sent it has given up. A message that
 * is larger than a frame travels in pieces, the last of which is the one that is answered.
 *
 * <p>Threading: any. Futures complete on threads of the bus, which must not be blocked.
 */
public final class BusEndpoint {
  /** Works off what peers ask. Called on the lane of the kind, which it may block. */
  interface Handler {
    CompletionStage<byte[]> handle(FrameKind kind, byte[] message);
  }

  /** Failure codes on the bus. */
  private enum Refusal {
    UNREADABLE,
    STRANGER,
    NOT_READY,
    BUSY,
    FAILED
  }

  private static final Logger LOG = LoggerFactory.getLogger(BusEndpoint.class);

  private final Vertx vertx;
  private final EventBus bus;
  private final String clusterId;
  private final String selfId;
  private final long boot = new SecureRandom().nextLong();
  private final LongSupplier clockNanos;
  private final long originNanos;
  private final Function<FrameKind, Duration> timeouts;
  private final AtomicLong requestIds = new AtomicLong();
  private final Map<String, BusPeerState> peers = new ConcurrentHashMap<>();
  private final InboundExecutors lanes;
  private final Map<FrameKind, Handler> handlers = new ConcurrentHashMap<>();
  private volatile @Nullable LongSupplier ownTerm;
  private @Nullable MessageConsumer<Frame> consumer;

  /**
   * @param peerIds the other nodes of the cluster; more can be met later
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
    this.clusterId = clusterId;
    this.selfId = selfId;
    this.lanes = new InboundExecutors(selfId);
    peerIds.forEach(this::meet);
  }

  /** Where a node of a cluster is to be found on the bus. */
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

  /** Lets a node take part that was not known at first. */
  public void meet(String peerId) {
    if (!peerId.equals(selfId)) {
      peers.computeIfAbsent(peerId, id -> new BusPeerState(id, address(clusterId, id)));
    }
  }

  /** Takes a node for a stranger from now on. */
  public void forget(String peerId) {
    peers.remove(peerId);
  }

  /** Begins to answer; pings only, until there is a handler. */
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

  /** Works off Raft's messages from now on; null: no longer. */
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
    lanes.close();
    MessageConsumer<Frame> old = consumer;
    return old == null ? Future.succeededFuture() : old.unregister();
  }

  /** Asks a peer; fails with {@link BusException}. */
  CompletableFuture<byte[]> ask(String peerId, FrameKind kind, long term, byte[] message) {
    BusPeerState peer = peers.get(peerId);
    if (peer == null) {
      return CompletableFuture.failedFuture(new BusException("unknown node " + peerId));
    }
    return send(peer, kind, term, message).thenApply(answer -> answer.payload().getBytes());
  }

  /** Greets a peer, whose log need not be open; fails with {@link BusException}. */
  public CompletableFuture<byte[]> greet(String peerId, byte[] message) {
    return ask(peerId, FrameKind.GREETING, 0, message);
  }

  /** Answers greetings from now on, on a thread that may be blocked; null: no longer. */
  public void answerGreetings(@Nullable UnaryOperator<byte[]> answers) {
    serve(
        FrameKind.GREETING,
        answers == null
            ? null
            : (kind, message) -> CompletableFuture.completedFuture(answers.apply(message)));
  }

  /** Asks a peer whether the leader has ended for it, too; fails with {@link BusException}. */
  public CompletableFuture<byte[]> suspect(String peerId, byte[] message) {
    return ask(peerId, FrameKind.SUSPICION, 0, message);
  }

  /** Answers suspicions from now on; null: no longer. */
  public void answerSuspicions(@Nullable Function<byte[], CompletableFuture<byte[]>> answers) {
    serve(FrameKind.SUSPICION, answers == null ? null : (kind, message) -> answers.apply(message));
  }

  /** The term of a peer, now or later than this call; fails with {@link BusException}. */
  public CompletableFuture<Long> term(String peerId) {
    return ask(peerId, FrameKind.TERM, 0, new byte[0])
        .thenApply(answer -> Buffer.buffer(answer).getLong(0));
  }

  /** Tells peers the own term from now on, on an event loop; null: no longer. */
  public void answerTerms(@Nullable LongSupplier term) {
    ownTerm = term;
  }

  /** Round trip to a peer, microseconds; a ping under way is shared. */
  CompletableFuture<Long> ping(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null
        ? CompletableFuture.failedFuture(new BusException("unknown node " + peerId))
        : ping(peer);
  }

  private CompletableFuture<Long> ping(BusPeerState peer) {
    CompletableFuture<Long> mine = new CompletableFuture<>();
    CompletableFuture<Long> shared = peer.pingOnce(mine);
    if (shared == mine) {
      long askedMicros = nowMicros();
      send(peer, FrameKind.PING, 0, new byte[0])
          .whenComplete(
              (answer, failure) -> {
                if (failure == null) {
                  mine.complete(nowMicros() - askedMicros);
                } else {
                  mine.completeExceptionally(failure);
                }
              });
    }
    return shared;
  }

  private CompletableFuture<Frame> send(
      BusPeerState peer, FrameKind kind, long term, byte[] message) {
    CompletableFuture<Frame> answer = new CompletableFuture<>();
    if (!peer.credit.take(message.length)) {
      answer.completeExceptionally(
          new BusException(
              "the send window to node %s is full: %s".formatted(peer.id, peer.credit)));
      return answer;
    }
    long askedMicros = nowMicros();
    List<Frame> frames =
        Frame.cut(kind, selfId, boot, requestIds.incrementAndGet(), askedMicros, term, message);
    DeliveryOptions options =
        new DeliveryOptions()
            .setCodecName(FrameCodec.NAME)
            .setSendTimeout(timeouts.apply(kind).toMillis());
    request(peer.address, frames, options)
        .onComplete(
            outcome -> {
              peer.credit.giveBack(message.length);
              if (outcome.succeeded()) {
                peer.answered(outcome.result().body(), askedMicros, nowMicros());
                answer.complete(outcome.result().body());
              } else {
                answer.completeExceptionally(peer.silence(outcome.cause()));
              }
            });
    return answer;
  }

  private Future<Message<Frame>> request(
      String address, List<Frame> frames, DeliveryOptions options) {
    try {
      for (Frame piece : frames.subList(0, frames.size() - 1)) {
        bus.send(address, piece, options);
      }
      return bus.request(address, frames.get(frames.size() - 1), options);
    } catch (IllegalStateException e) {
      return Future.failedFuture(e); // the bus is closing
    }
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
    if (peer == null) {
      refuse(
          message, Refusal.STRANGER, "node " + frame.sender() + " is not a member of this cluster");
    } else if (frame.kind() == FrameKind.PING) {
      answer(message, frame, new byte[0]);
    } else if (frame.kind() == FrameKind.TERM) {
      tellTerm(message, frame);
    } else {
      judge(message, frame, peer, true);
    }
  }

  private void tellTerm(Message<Frame> message, Frame frame) {
    LongSupplier term = ownTerm;
    if (term == null) {
      refuse(message, Refusal.NOT_READY, "the log of node " + selfId + " is not open");
    } else {
      answer(message, frame, Buffer.buffer().appendLong(term.getAsLong()).getBytes());
    }
  }

  private void judge(Message<Frame> message, Frame frame, BusPeerState peer, boolean mayAsk) {
    switch (peer.judge(frame, nowMicros())) {
      case FRESH -> peer.assemble(message).ifPresent(whole -> work(whole, frame));
      case LATE -> peer.late.incrementAndGet();
      case NOT_MET -> {
        if (mayAsk) {
          ping(peer)
              .thenRun(() -> judge(message, frame, peer, false))
              .exceptionally(failure -> countLate(peer));
        } else {
          countLate(peer);
        }
      }
    }
  }

  private static @Nullable Void countLate(BusPeerState peer) {
    peer.late.incrementAndGet();
    return null;
  }

  private void work(BusPeerState.Complete whole, Frame frame) {
    Handler current = handlers.get(frame.kind());
    if (current == null) {
      refuse(whole.last(), Refusal.NOT_READY, "the log of node " + selfId + " is not open");
      return;
    }
    boolean taken =
        lanes.run(
            frame.kind().lane(),
            () ->
                handle(current, frame.kind(), whole.bytes())
                    .whenComplete(
                        (answer, failure) -> {
                          if (failure == null) {
                            answer(whole.last(), frame, answer);
                          } else {
                            refuse(whole.last(), Refusal.FAILED, failure.toString());
                          }
                        }));
    if (!taken) {
      refuse(whole.last(), Refusal.BUSY, "node " + selfId + " is busy");
    }
  }

  private static CompletionStage<byte[]> handle(Handler handler, FrameKind kind, byte[] message) {
    try {
      return handler.handle(kind, message);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void answer(Message<Frame> message, Frame asked, byte[] payload) {
    message.reply(
        new Frame(
            FrameKind.REPLY,
            selfId,
            boot,
            asked.requestId(),
            nowMicros(),
            asked.ttlMillis(),
            0,
            0,
            1,
            Buffer.buffer(payload)),
        new DeliveryOptions().setCodecName(FrameCodec.NAME));
  }

  private static void refuse(Message<Frame> message, Refusal why, String text) {
    message.fail(why.ordinal() + 1, text);
  }

  /** Frames of the peer that came too late and were dropped. */
  public long lateFrames(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null ? 0 : peer.late.get();
  }

  /** Since the peer last answered, milliseconds; -1 when it never did. */
  public long silentMillis(String peerId) {
    BusPeerState peer = peers.get(peerId);
    return peer == null ? -1 : peer.silentMillis().orElse(-1L);
  }

  /** Notes why a peer cannot answer, for whoever asks it; null: nothing is known. */
  void explain(String peerId, @Nullable String why) {
    BusPeerState peer = peers.get(peerId);
    if (peer != null) {
      peer.explain(why);
    }
  }

  Vertx vertx() {
    return vertx;
  }

  String clusterId() {
    return clusterId;
  }

  /** The monotonic clock of this process, microseconds. */
  private long nowMicros() {
    return (clockNanos.getAsLong() - originNanos) / 1_000;
  }
}
