package org.mesohub.grpc;

import io.vertx.grpc.common.GrpcStatus;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Refusal;

/** The one place where failures become statuses of gRPC. Total: every throwable has a status. */
public final class Statuses {
  private Statuses() {}

  /**
   * A failure as clients see it.
   *
   * @param status gRPC status, never OK
   * @param description the cause and the next step, for users
   */
  public record Failure(GrpcStatus status, String description) {}

  public static GrpcStatus grpc(Reason reason) {
    return switch (reason) {
      case INVALID, TOO_LARGE -> GrpcStatus.INVALID_ARGUMENT;
      case NOT_FOUND -> GrpcStatus.NOT_FOUND;
      case UNAUTHENTICATED -> GrpcStatus.UNAUTHENTICATED;
      case FORBIDDEN -> GrpcStatus.PERMISSION_DENIED;
      case TOKEN_CONFLICT -> GrpcStatus.ALREADY_EXISTS;
      case TOKEN_EXPIRED -> GrpcStatus.FAILED_PRECONDITION;
      case HISTORY_EXPIRED -> GrpcStatus.OUT_OF_RANGE;
      case OVERLOADED -> GrpcStatus.RESOURCE_EXHAUSTED;
      case UNAVAILABLE -> GrpcStatus.UNAVAILABLE;
      case INDETERMINATE -> GrpcStatus.UNKNOWN;
      case CORRUPT -> GrpcStatus.DATA_LOSS;
      case INTERNAL -> GrpcStatus.INTERNAL;
    };
  }

  /** Maps a failure to its status and message; see {@link Refusal#of(Throwable)}. */
  public static Failure of(Throwable failure) {
    Refusal refusal = Refusal.of(failure);
    return new Failure(grpc(refusal.reason()), refusal.text());
  }
}
