package org.mesohub.api;

import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.InvalidQueryException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An error as reported to clients, independent of the protocol.
 *
 * @param text a message that names the next step
 * @param notice the message as data; null if it has no code
 */
public record Refusal(Reason reason, String text, @Nullable Notice notice) {
  /** Longest text, in characters: it travels in headers, and clients limit those to 8 KiB. */
  public static final int TEXT_LENGTH_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(Refusal.class);

  public Refusal {}

  public Refusal(Reason reason, String text) {
    this(reason, text, null);
  }

  /**
   * Maps any throwable to a refusal. An unexpected one is logged here, once, with a reference that
   * the refusal quotes.
   */
  public static Refusal of(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof ApiException api && api.reason() != Reason.INTERNAL) {
      return of(api.reason(), api.getMessage()).with(api.notice());
    }
    if (cause instanceof InvalidQueryException query) {
      return of(query.isTooLarge() ? Reason.TOO_LARGE : Reason.INVALID, query.getMessage())
          .with(query.notice());
    }
    if (cause instanceof RejectedExecutionException) { // the workers have ended during the call
      return of(
          Reason.INDETERMINATE,
          "the node is shutting down; retry on another node, with the same token for a put");
    }
    // Raised below the API, and often wrapped as an internal failure on the way up.
    for (Throwable inner = cause; inner != null; inner = inner.getCause()) {
      if (inner instanceof CellLimitException) {
        return of(Reason.TOO_LARGE, inner.getMessage());
      }
    }
    String reference = "%08x".formatted(ThreadLocalRandom.current().nextInt());
    LOG.error("request failed reference={}", reference, cause);
    return of(
        Reason.INTERNAL,
        "internal error, reference " + reference + ": search the node's log for this reference");
  }

  /** The refusal for an expected reason. */
  public static Refusal of(Reason reason, @Nullable String text) {
    return new Refusal(reason, truncate(text == null ? reason.name() : text));
  }

  private Refusal with(@Nullable Notice other) {
    return new Refusal(reason, text, other);
  }

  public int httpStatus() {
    return switch (reason) {
      case INVALID -> 400;
      case UNAUTHENTICATED -> 401;
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case TOKEN_CONFLICT -> 409;
      case HISTORY_EXPIRED -> 410;
      case TOKEN_EXPIRED -> 412;
      case TOO_LARGE -> 413;
      case OVERLOADED -> 429;
      case UNAVAILABLE -> 503;
      case INDETERMINATE -> 504;
      case CORRUPT, INTERNAL -> 500;
    };
  }

  private static String truncate(String text) {
    return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "…";
  }
}
