package org.mesohub.query.local;

import io.vertx.core.Future;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Refusal;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.observation.rules.InapplicableRuleException;
import org.mesohub.storage.scan.HistoryExpiredException;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.store.StoreException;

/** Translates failures of the query engine, the store and the log into {@link ApiException}s. */
public final class ApiErrors {
  private ApiErrors() {}

  /** The same result with a translated failure. */
  public static <T extends @Nullable Object> Future<T> translated(Future<T> result) {
    return result.recover(failure -> Future.failedFuture(toApi(failure)));
  }

  /** An unknown failure becomes INTERNAL. */
  public static ApiException toApi(Throwable failure) {
    if (failure instanceof ApiException api) {
      return api;
    }
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return toApi(failure.getCause());
    }
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof InvalidQueryException query) {
      return new ApiException(
          query.isTooLarge() ? Reason.TOO_LARGE : Reason.INVALID, message, failure);
    }
    if (failure instanceof InapplicableRuleException) {
      return new ApiException(Reason.INVALID, message, failure);
    }
    if (failure instanceof HistoryExpiredException) {
      return new ApiException(Reason.HISTORY_EXPIRED, message, failure);
    }
    if (failure instanceof StoreException store) {
      return switch (store.reason()) {
        case FULL -> new ApiException(Reason.OVERLOADED, message, failure);
        case UNAVAILABLE, FOREIGN -> new ApiException(Reason.UNAVAILABLE, message, failure);
        case NOT_FOUND, CORRUPT -> new ApiException(Reason.CORRUPT, message, failure);
      };
    }
    if (failure instanceof LogException log) {
      return switch (log.reason()) {
        case NOT_LEADER, CLOSED -> new ApiException(Reason.UNAVAILABLE, message, failure);
        case OVERLOADED -> new ApiException(Reason.OVERLOADED, message, failure);
        case TOO_LARGE -> new ApiException(Reason.INVALID, message, failure);
        case INDETERMINATE -> new ApiException(Reason.INDETERMINATE, message, failure);
      };
    }
    if (failure instanceof CorruptChunkException) {
      return new ApiException(Reason.CORRUPT, message, failure);
    }
    if (failure instanceof RejectedExecutionException) {
      Refusal refusal = Refusal.of(failure);
      return new ApiException(refusal.reason(), refusal.text(), failure);
    }
    return new ApiException(Reason.INTERNAL, message, failure);
  }
}
