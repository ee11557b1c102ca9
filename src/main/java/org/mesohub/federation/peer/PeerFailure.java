package org.mesohub.federation.peer;

import io.vertx.grpc.common.GrpcStatus;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.observation.notice.Code;
import org.mesohub.observation.notice.FailureCode;
import org.mesohub.observation.notice.Notice;

/** The failure of a call to a peer cluster. */
public final class PeerFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The cause and the next step for a cluster that has no protocol in common with this one. */
  public static final String INCOMPATIBLE =
      "it does not support federation protocol %d: if it runs a release before %2$s, install %2$s there first"
          .formatted(FederationApi.PROTOCOL, FederationApi.RELEASE_MIN);

  private static final String NO_CREDENTIALS_ADVICE =
      "it received no token and no client certificate that it accepts; set tokenFile for this peer, or check that tls.public here has not expired and matches the tls.authority or tls.fingerprint configured there for this cluster";

  private static final String DENIED_PREFIX = GrpcStatus.PERMISSION_DENIED.name() + ": ";

  private final State state;
  private final boolean peerFault;
  private final Kind kind;

  /** Null unless the peer has ended the call with a status. */
  private final @Nullable GrpcStatus status;

  private final String detail;

  /** What callers distinguish beside the state and the status. */
  private enum Kind {
    /** Nothing listens at the endpoint. */
    NO_LISTENER,
    /** Something listens, but no connection came about. */
    NO_CONNECTION,
    /** The peer has removed this cluster. */
    REMOVED,
    OTHER
  }

  /**
   * @param peerFault whether the failure counts towards opening the peer's circuit breaker
   */
  public PeerFailure(State state, String text, boolean peerFault) {
    this(state, text, peerFault, Kind.OTHER, null);
  }

  /** Creates a failure that counts against the peer only if its state is UNREACHABLE. */
  public PeerFailure(State state, String text) {
    this(state, text, state == State.UNREACHABLE);
  }

  private PeerFailure(
      State state, String detail, boolean peerFault, Kind kind, @Nullable GrpcStatus status) {
    super(status == null ? detail : status.name() + ": " + detail, null, false, false);
    this.state = state;
    this.detail = detail;
    this.peerFault = peerFault;
    this.kind = kind;
    this.status = status;
  }

  /** A failure to connect to the peer, which is not retryable. */
  static PeerFailure connectFailed(String text) {
    return new PeerFailure(State.UNREACHABLE, text, true, Kind.NO_CONNECTION, null);
  }

  /** As {@link #connectFailed}, where nothing listens at the endpoint. */
  static PeerFailure noListener(String text) {
    return new PeerFailure(State.UNREACHABLE, text, true, Kind.NO_LISTENER, null);
  }

  /**
   * The status with which the peer has ended a call.
   *
   * @param notice null if the call's trailers have none, or were not read
   */
  static PeerFailure stated(GrpcStatus status, String text, @Nullable Notice notice) {
    State state =
        switch (status) {
          case UNAVAILABLE -> State.UNREACHABLE;
          case DEADLINE_EXCEEDED -> State.TIMEOUT;
          case ALREADY_EXISTS -> State.DUPLICATE;
          default -> State.REFUSED;
        };
    Code code = notice == null ? null : notice.code();
    boolean anonymous =
        status == GrpcStatus.UNAUTHENTICATED
            && (code == FailureCode.NO_CREDENTIALS
                || text.equals(FailureCode.NO_CREDENTIALS.of().text()));
    boolean removed = code == FailureCode.NOT_INVITED || reportsRemoval(text);
    return new PeerFailure(
        state,
        anonymous ? NO_CREDENTIALS_ADVICE : text,
        state == State.UNREACHABLE,
        removed ? Kind.REMOVED : Kind.OTHER,
        status);
  }

  /** The refusal of a removed peer's token has no code, and a link reports only a text. */
  private static boolean reportsRemoval(String text) {
    return text.contains("it has removed this cluster") || text.contains("was removed as a peer");
  }

  /** Whether the peer has refused the protocols that this cluster offers. */
  public boolean isProtocolRefusal() {
    return status == GrpcStatus.FAILED_PRECONDITION && detail.contains("protocols");
  }

  /** Whether the peer has rejected the request as such, and so would reject it again. */
  public boolean isRejection() {
    return status == GrpcStatus.INVALID_ARGUMENT || status == GrpcStatus.NOT_FOUND;
  }

  /** Whether the peer does not implement the RPC. */
  public boolean isUnimplemented() {
    return status == GrpcStatus.UNIMPLEMENTED;
  }

  /** Whether the peer refuses the key or token of this cluster because it has removed it. */
  public boolean isRemoval() {
    // A link reports its refusal as a failure to connect.
    return kind == Kind.REMOVED || (kind == Kind.NO_CONNECTION && reportsRemoval(detail));
  }

  /** Whether the peer has denied a call, or the link that would carry it. */
  public boolean isDenied() {
    return status == GrpcStatus.PERMISSION_DENIED || (kind == Kind.NO_CONNECTION && isLinkDenied());
  }

  /** {@link LinkForwarder} reports the failure of its call only as a text with the status. */
  private boolean isLinkDenied() {
    return detail.contains(DENIED_PREFIX);
  }

  /** The message without the name of a denial's status. */
  public String withoutDenial() {
    return status == GrpcStatus.PERMISSION_DENIED
        ? detail
        : String.valueOf(getMessage()).replace(DENIED_PREFIX, "");
  }

  boolean hasNoListener() {
    return kind == Kind.NO_LISTENER;
  }

  public State state() {
    return state;
  }

  public boolean isPeerFault() {
    return peerFault;
  }

  public boolean isRetryable() {
    boolean connectFailed = kind == Kind.NO_LISTENER || kind == Kind.NO_CONNECTION;
    return state == State.DUPLICATE || (state == State.UNREACHABLE && !connectFailed);
  }
}
