package org.mesohub.cluster.replication;

import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;

/** Translates store failures to and from the gRPC statuses sent between nodes. */
final class ReplicaErrors {
  private ReplicaErrors() {}

  static StoreException unavailable(String message) {
    return new StoreException(Reason.UNAVAILABLE, message, null);
  }

  /** Converts any failure to a {@code StoreException}; other types become UNAVAILABLE. */
  static StoreException of(Throwable cause) {
    return cause instanceof StoreException storeError
        ? storeError
        : new StoreException(Reason.UNAVAILABLE, String.valueOf(cause.getMessage()), cause);
  }

  /** The gRPC status with which a failure is returned to the calling member. */
  static StatusException status(Throwable cause) {
    if (cause instanceof StatusException statusError) {
      return statusError;
    }
    if (cause instanceof IllegalArgumentException) {
      return new StatusException(GrpcStatus.INVALID_ARGUMENT, String.valueOf(cause.getMessage()));
    }
    StoreException failure = of(cause);
    GrpcStatus status =
        switch (failure.reason()) {
          case NOT_FOUND -> GrpcStatus.NOT_FOUND;
          case CORRUPT -> GrpcStatus.DATA_LOSS;
          case UNAVAILABLE -> GrpcStatus.UNAVAILABLE;
          case FULL -> GrpcStatus.RESOURCE_EXHAUSTED;
          case FOREIGN -> GrpcStatus.FAILED_PRECONDITION;
        };
    return new StatusException(status, String.valueOf(failure.getMessage()));
  }

  static StoreException fromStatus(String member, GrpcStatus status, @Nullable String text) {
    Reason reason =
        switch (status) {
          case NOT_FOUND -> Reason.NOT_FOUND;
          case DATA_LOSS -> Reason.CORRUPT;
          case RESOURCE_EXHAUSTED -> Reason.FULL;
          case FAILED_PRECONDITION -> Reason.FOREIGN;
          default -> Reason.UNAVAILABLE;
        };
    String message = text == null || text.isEmpty() ? status.name() : text;
    return new StoreException(reason, "member " + member + ": " + message, null);
  }
}
