package org.mesohub.grpc;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcError;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.call.ConnectionTracker;
import org.mesohub.http.StallWatch;

/**
 * Enforces the resource quotas of a port's clients; shared by all instances of the port.
 * Thread-safe.
 */
public final class PortGuard {
  @Internal
  public static final String TOO_MANY =
      "too many calls are in progress, for this client or for the node; nothing was stored, try"
          + " again when some have finished";

  /** Most concurrent health and metrics requests; each may buffer the text of all metrics. */
  private static final int PROBES_MAX = 64;

  private final PortLimits limits;
  private final boolean partialAllowed;
  private final SendBudget sendBudget;
  private final Shares partialMessages;
  private final Shares calls;
  private final Shares probes = new Shares(PROBES_MAX);
  private final List<Shares> proxies = new CopyOnWriteArrayList<>();
  private final ConnectionTracker connections;
  private final BooleanSupplier saturated;
  private final ToLongFunction<String> queueDelayNanos;

  /**
   * @param partialAllowed whether JSON calls may lack rows of other clusters unless the request
   *     says otherwise
   */
  public PortGuard(
      PortLimits limits,
      BooleanSupplier saturated,
      ToLongFunction<String> queueDelayNanos,
      SendBudget sendBudget,
      boolean partialAllowed) {
    this.partialAllowed = partialAllowed;
    this.sendBudget = sendBudget;
    this.saturated = saturated;
    this.queueDelayNanos = queueDelayNanos;
    this.limits = limits;
    this.partialMessages = new Shares(limits.unfinishedBytesMax());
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
   * The HTTP/2 error code for a client that does not read: gRPC clients see RESOURCE_EXHAUSTED if
   * the node is saturated, else CANCELLED.
   */
  @Internal
  public long stalledResetCode() {
    return (saturated.getAsBoolean() ? GrpcError.RESOURCE_EXHAUSTED : GrpcError.CANCELLED)
        .http2ResetCode;
  }

  /** Returns how long a client may leave a response unread at the current load. */
  @Internal
  public long stalledMillis() {
    return StallWatch.allowedMillis(limits.stalledMillis(), saturated.getAsBoolean());
  }

  /** Estimates the wait for admission of a caller's next query. */
  long expectedNanos(String caller) {
    return queueDelayNanos.applyAsLong(caller);
  }

  /** Returns the per-caller quota of bytes in partially received messages. */
  @Internal
  public Shares unfinished() {
    return partialMessages;
  }

  /**
   * Acquires a call slot, which {@link #leave} releases. Fails as OVERLOADED if none is available.
   */
  @Internal
  public void enter(String caller) {
    if (!calls.tryTake(caller, 1)) {
      throw ApiException.overloaded(TOO_MANY);
    }
  }

  /** Releases a call slot once the request's response has been delivered or abandoned. */
  @Internal
  public void leave(String caller, HttpServerRequest request) {
    connections.onRequestEnd(request, () -> calls.give(caller, 1));
  }

  public long activeCalls() {
    return calls.taken();
  }

  /** Includes the streams of a connection to the leader in {@link #proxiedCalls}. */
  @Internal
  public void addProxy(Shares streams) {
    proxies.add(streams);
  }

  /** The number of calls in progress that are proxied to the leader. */
  public long proxiedCalls() {
    return proxies.stream().mapToLong(Shares::taken).sum();
  }

  /** The memory of messages that have not arrived completely. */
  public long unfinishedBytes() {
    return partialMessages.taken();
  }

  /** Returns the per-caller quota of call slots. */
  @Internal
  public Shares calls() {
    return calls;
  }

  /** Returns the separate quota of health and metrics requests, which calls cannot exhaust. */
  Shares probes() {
    return probes;
  }

  @Internal
  public ConnectionTracker connections() {
    return connections;
  }
}
