package org.mesohub.cluster.bus;

import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that a {@code BusEndpoint} keeps for one other member. Thread-safe. */
final class BusPeerState {
  private static final Logger LOG = LoggerFactory.getLogger(BusPeerState.class);

  /** Fits a second of heartbeats, votes and an append; snapshot chunks are sent one at a time. */
  private static final int MESSAGES_MAX = 64;

  private static final long BYTES_MAX = 2L * Frame.MESSAGE_BYTES_MAX;

  /** A reassembled message, and its last fragment, which receives the response. */
  record Complete(Message<Frame> last, byte[] bytes) {}

  final String id;
  final String address;
  final SendWindow sendWindow = new SendWindow(MESSAGES_MAX, BYTES_MAX);
  final AtomicLong lateFrames = new AtomicLong();
  private final PeerClock clock = new PeerClock();
  private final FrameReassembler reassembler = new FrameReassembler();
  private @Nullable Message<Frame> lastFragment;
  private @Nullable CompletableFuture<Long> pingInFlight;
  private volatile long lastResponseNanos;
  private volatile boolean hasResponded;

  /** Why the peer is unreachable; null if unknown. */
  private volatile @Nullable String diagnosis;

  BusPeerState(String id, String address) {
    this.id = id;
    this.address = address;
  }

  synchronized PeerClock.Verdict classify(Frame frame, long nowMicros) {
    return clock.classify(frame, nowMicros);
  }

  synchronized void onResponse(Frame response, long requestMicros, long nowMicros) {
    clock.onRoundTrip(response.bootId(), response.sentMicros(), requestMicros, nowMicros);
    lastResponseNanos = System.nanoTime();
    hasResponded = true;
    diagnosis = null;
  }

  void setDiagnosis(@Nullable String reason) {
    if (reason != null && !reason.equals(diagnosis)) {
      LOG.warn("node {} is unreachable: {}", id, reason);
    }
    diagnosis = reason;
  }

  /** The exception for a failed call. It cites the diagnosis unless the peer rejected the call. */
  BusException callFailure(Throwable cause) {
    boolean refused =
        cause instanceof ReplyException reply
            && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE;
    String reason = refused ? null : diagnosis;
    return new BusException(
        "node %s does not respond: %s".formatted(id, reason == null ? cause.getMessage() : reason),
        cause);
  }

  /** Adds a fragment; returns the message once it is complete. */
  synchronized Optional<Complete> assemble(Message<Frame> message) {
    Frame frame = message.body();
    if (frame.isLastFragment()) {
      lastFragment = message;
    }
    Message<Frame> last = lastFragment;
    return reassembler.add(frame).map(bytes -> new Complete(last == null ? message : last, bytes));
  }

  /** Returns the ping in flight; if there is none, registers and returns {@code next}. */
  synchronized CompletableFuture<Long> pingOnce(CompletableFuture<Long> next) {
    CompletableFuture<Long> current = pingInFlight;
    if (current != null && !current.isDone()) {
      return current;
    }
    pingInFlight = next;
    return next;
  }

  /** Milliseconds since the peer's last response; -1 if it never responded. */
  long silentMillis() {
    return hasResponded ? (System.nanoTime() - lastResponseNanos) / 1_000_000 : -1;
  }
}
