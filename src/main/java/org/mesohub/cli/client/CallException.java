package org.mesohub.cli.client;

import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.grpc.StatusText;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;

/** A failed call, classified by what the failure means for the caller. */
public final class CallException extends RuntimeException implements Noticed {
  private static final long serialVersionUID = 1;

  private static final Set<String> OF_REQUEST =
      Set.of("INVALID_ARGUMENT", "ALREADY_EXISTS", "FAILED_PRECONDITION", "OUT_OF_RANGE");

  private static final Set<String> OF_CALLER = Set.of("UNAUTHENTICATED", "PERMISSION_DENIED");

  /** What is known about the effect of the call. */
  public enum Kind {
    /** Nothing was sent: no connection. */
    UNREACHABLE(ExitCode.UNAVAILABLE, true),
    /** Nothing happened; the node cannot serve now. */
    UNAVAILABLE(ExitCode.UNAVAILABLE, true),
    /** It may have happened. */
    INDETERMINATE(ExitCode.INDETERMINATE, true),
    /** The node said no. */
    REFUSED(ExitCode.REFUSED, false);

    private final int exitCode;
    private final boolean retryable;

    Kind(int exitCode, boolean retryable) {
      this.exitCode = exitCode;
      this.retryable = retryable;
    }

    /** Of a call that changes something. */
    public int exitCode() {
      return exitCode;
    }

    public boolean retryable() {
      return retryable;
    }
  }

  private final Kind kind;

  /** Name of the status for statistics, such as UNAVAILABLE. */
  private final String status;

  private final transient @Nullable Notice notice;
  private final boolean tooLarge;

  public CallException(Kind kind, String status, String message) {
    this(kind, status, message, null, false);
  }

  private CallException(
      Kind kind, String status, String message, @Nullable Notice notice, boolean tooLarge) {
    super(message);
    this.notice = notice;
    this.tooLarge = tooLarge;
    this.kind = kind;
    this.status = status;
  }

  /** A failure that the node stated. */
  static CallException of(GrpcStatus status, String text) {
    return of(status, text, null, false);
  }

  /** The failure that ended a response, with what its trailers say. */
  static CallException of(GrpcStatus status, GrpcClientResponse<?, ?> response) {
    boolean tooLarge = StatusText.trailer(response, StatusText.TOO_LARGE) != null;
    return of(status, StatusText.of(response), StatusText.notice(response), tooLarge);
  }

  private static CallException of(
      GrpcStatus status, String text, @Nullable Notice notice, boolean tooLarge) {
    Kind kind =
        switch (status) {
          case UNAVAILABLE, RESOURCE_EXHAUSTED, ABORTED -> Kind.UNAVAILABLE;
          case DEADLINE_EXCEEDED, UNKNOWN, CANCELLED -> Kind.INDETERMINATE;
          default -> Kind.REFUSED;
        };
    return new CallException(
        kind,
        status.name(),
        text.isEmpty() ? "the node returned " + status.name() : text,
        notice,
        tooLarge);
  }

  /** The connection broke, or nothing came in time, after something had been sent. */
  public static CallException lost(String message) {
    return new CallException(Kind.INDETERMINATE, "LOST", message);
  }

  /** Whether the same request will fail again, while another one may not. */
  public boolean isRequestWrong() {
    return OF_REQUEST.contains(status);
  }

  /** Whether no request of this caller will do until its token or its rights have changed. */
  public boolean isCallerRefused() {
    return OF_CALLER.contains(status);
  }

  /** Whether the request is valid, but its input or result exceeds a limit of the node. */
  public boolean isTooLarge() {
    return tooLarge;
  }

  @Override
  public @Nullable Notice notice() {
    return notice;
  }

  public Kind kind() {
    return kind;
  }

  public String status() {
    return status;
  }

  /** How a command ends whose call was to change something, and may have. */
  public CliException ofChange() {
    String text = String.valueOf(getMessage());
    return new CliException(
        kind.exitCode(), kind == Kind.INDETERMINATE ? text + "; it may have been committed" : text);
  }

  /** Exit code when the call changes nothing, so that repeating it is always safe. */
  public int exitCodeOfRead() {
    return kind == Kind.REFUSED ? ExitCode.REFUSED : ExitCode.UNAVAILABLE;
  }
}
