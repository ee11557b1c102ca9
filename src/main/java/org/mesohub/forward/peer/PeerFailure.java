package org.mesohub.forward.peer;

import io.vertx.grpc.common.GrpcStatus;
import org.mesohub.api.PeerOutcome.State;

/** The failure of a call to a peer cluster. */
public final class PeerFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final State state;
  private final boolean peerFault;
  private final boolean connectFailed;

  /**
   * @param peerFault whether the failure counts towards opening the peer's circuit breaker
   */
  public PeerFailure(State state, String text, boolean peerFault) {
    this(state, text, peerFault, false);
  }

  /** Creates a failure that counts against the peer only if its state is UNREACHABLE. */
  public PeerFailure(State state, String text) {
    this(state, text, state == State.UNREACHABLE, false);
  }

  private PeerFailure(State state, String text, boolean peerFault, boolean connectFailed) {
    super(text, null, false, false);
    this.state = state;
    this.peerFault = peerFault;
    this.connectFailed = connectFailed;
  }

  /** A failure to connect to the peer, which is not retryable. */
  static PeerFailure connectFailed(String text) {
    return new PeerFailure(State.UNREACHABLE, text, true, true);
  }

  /** Whether the peer does not implement the RPC. */
  public boolean isOfOlderRelease() {
    return String.valueOf(getMessage()).startsWith(GrpcStatus.UNIMPLEMENTED.name());
  }

  /** Whether the peer refuses the key or token of this cluster because it has removed it. */
  public boolean isRemoval() {
    String text = String.valueOf(getMessage());
    return text.contains("it has removed this cluster") || text.contains("was removed as a peer");
  }

  public State state() {
    return state;
  }

  public boolean isPeerFault() {
    return peerFault;
  }

  public boolean isRetryable() {
    return state == State.DUPLICATE || (state == State.UNREACHABLE && !connectFailed);
  }
}
