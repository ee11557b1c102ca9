package org.mesohub.grpc;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcError;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.mesohub.Internal;
import org.mesohub.admission.SendBudget;
import org.mesohub.admission.Shares;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.call.ConnectionTracker;
import org.mesohub.http.StallWatch;

/** Watches over what clients take of the public port; one for all instances of it. Thread-safe. */
public final class PortGuard {
  @Internal
  public static final String TOO_MANY =
      "too many calls are in progress, for this client or for the node; nothing was stored, try"
          + " again when some have finished";

  /** Requests for health and metrics at once; each may hold a text of all counters. */
  private static final int PROBES_MAX = 64;

  private final PortLimits limits;
  private final boolean partialAllowed;
  private final SendBudget sendBudget;
  private final Shares unfinished;
  private final Shares calls;
  private final Shares probes = new Shares(PROBES_MAX);
  private final List<Shares> proxies = new CopyOnWriteArrayList<>();
  private final ConnectionTracker connections;
  private final BooleanSupplier crowded;
  private final ToLongFunction<String> expected;

  /** One that knows of nobody who waits. */
  public PortGuard(PortLimits limits) {
    this(limits, () -> false, caller -> 0);
  }

  /**
   * @param crowded whether readers wait for others to end
   * @param expected nanoseconds that the next query of a caller will wait for its turn
   */
  public PortGuard(PortLimits limits, BooleanSupplier crowded, ToLongFunction<String> expected) {
    this(limits, crowded, expected, new SendBudget(Long.MAX_VALUE));
  }

  /**
   * @param sendBudget shared by all ports of the node
   */
  public PortGuard(
      PortLimits limits,
      BooleanSupplier crowded,
      ToLongFunction<String> expected,
      SendBudget sendBudget) {
    this(limits, crowded, expected, sendBudget, false);
  }

  /**
   * @param partialAllowed whether JSON calls may lack rows of other clusters unless the request
   *     says otherwise
   */
  public PortGuard(
      PortLimits limits,
      BooleanSupplier crowded,
      ToLongFunction<String> expected,
      SendBudget sendBudget,
      boolean partialAllowed) {
    this.partialAllowed = partialAllowed;
    this.sendBudget = sendBudget;
    this.crowded = crowded;
    this.expected = expected;
    this.limits = limits;
    this.unfinished = new Shares(limits.unfinishedBytesMax());
    this.calls = new Shares(limits.callsMax());
    this.connections = new ConnectionTracker(limits);
  }

  @Internal
  public boolean isPartialAllowed() {
    return partialAllowed;
  }

  @Internal
  public PortLimits limits() {
    return limits;
  }

  @Internal
  public SendBudget sendBudget() {
    return sendBudget;
  }

  /**
   * The HTTP/2 error code for a client that does not read: gRPC clients see RESOURCE_EXHAUSTED when
   * others needed the room, else CANCELLED.
   */
  @Internal
  public long stalledResetCode() {
    return (crowded.getAsBoolean() ? GrpcError.RESOURCE_EXHAUSTED : GrpcError.CANCELLED)
        .http2ResetCode;
  }

  /** How long a client may leave an answer unread as things are now. */
  @Internal
  public long stalledMillis() {
    return StallWatch.allowedMillis(limits.stalledMillis(), crowded.getAsBoolean());
  }

  /** How long the next query of a caller will wait for its turn. */
  long expectedNanos(String caller) {
    return expected.applyAsLong(caller);
  }

  /** Bytes held of messages that have begun and are not whole, by caller. */
  @Internal
  public Shares unfinished() {
    return unfinished;
  }

  /**
   * Takes a place among the calls in progress, to be given back by {@link #leave}. Fails as
   * OVERLOADED without any.
   */
  @Internal
  public void enter(String caller) {
    if (!calls.tryTake(caller, 1)) {
      throw new ApiException(ApiException.Reason.OVERLOADED, TOO_MANY);
    }
  }

  /** Gives a place back, as soon as the client has taken the answer to its request. */
  @Internal
  public void leave(String caller, HttpServerRequest request) {
    connections.whenOver(request, () -> calls.give(caller, 1));
  }

  /** The number of calls in progress. */
  @Internal(shared = true)
  public long activeCalls() {
    return calls.taken();
  }

  /** Includes the streams of a connection to the leader in {@link #proxiedCalls}. */
  @Internal
  public void addProxy(Shares streams) {
    proxies.add(streams);
  }

  /** The number of calls in progress that are proxied to the leader. */
  @Internal(shared = true)
  public long proxiedCalls() {
    return proxies.stream().mapToLong(Shares::taken).sum();
  }

  /** The memory of messages that have not arrived completely. */
  @Internal(shared = true)
  public long unfinishedBytes() {
    return unfinished.taken();
  }

  /** Calls in progress, by caller. */
  @Internal
  public Shares calls() {
    return calls;
  }

  /** Requests for health and metrics, which find a place when calls have taken all of theirs. */
  Shares probes() {
    return probes;
  }

  @Internal
  public ConnectionTracker connections() {
    return connections;
  }
}
