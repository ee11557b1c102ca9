package org.mesohub.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;

/**
 * An expected failure, mapped by each adapter to its own status. The message is for the client and
 * says what to do next.
 */
public final class ApiException extends RuntimeException implements Noticed {
  private static final long serialVersionUID = 1;

  /** The kind of failure, independent of the protocol. */
  public enum Reason {
    /** The request is invalid; it had no effect. */
    INVALID,
    /** The result would exceed a size limit; no effect. Request less. */
    TOO_LARGE,
    /** The requested item does not exist. */
    NOT_FOUND,
    /** No valid credentials. */
    UNAUTHENTICATED,
    /** The caller lacks the right. */
    FORBIDDEN,
    /** The idempotency token was used before with other content; no effect. */
    TOKEN_CONFLICT,
    /** The idempotency token is older than the deduplication window; no effect. */
    TOKEN_EXPIRED,
    /** The requested commit has expired; the message names the oldest readable one. */
    HISTORY_EXPIRED,
    /** Overload or no free space; no effect. Retry later. */
    OVERLOADED,
    /** Temporarily unavailable; no effect. Retry. */
    UNAVAILABLE,
    /** The request may have taken effect, or may still. Retry with the same token. */
    INDETERMINATE,
    /** Stored data is missing or failed verification. */
    CORRUPT,
    /** A bug. */
    INTERNAL
  }

  private final Reason reason;
  private final transient @Nullable Notice notice;

  public ApiException(Reason reason, String message) {
    this(reason, message, null);
  }

  public ApiException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
    // A failure that is only passed on under its own message keeps its notice.
    this.notice =
        cause != null && Objects.equals(message, cause.getMessage()) ? Noticed.of(cause) : null;
  }

  public ApiException(Reason reason, Notice notice) {
    this(reason, notice, null);
  }

  public ApiException(Reason reason, Notice notice, @Nullable Throwable cause) {
    super(notice.text(), cause);
    this.reason = reason;
    this.notice = notice;
  }

  /** For a released message that is not the text of its notice. */
  public static ApiException of(Reason reason, String message, Notice notice) {
    return new ApiException(notice, reason, message);
  }

  /** A refusal of one field of a request, whose message does not begin with the field. */
  public static ApiException invalidField(String field, Notice notice) {
    return of(Reason.INVALID, notice.text(), notice.at(field));
  }

  private ApiException(Notice notice, Reason reason, String message) {
    super(message);
    this.reason = reason;
    this.notice = notice;
  }

  public static ApiException invalid(Notice notice) {
    return new ApiException(Reason.INVALID, notice);
  }

  @Override
  public @Nullable Notice notice() {
    return notice;
  }

  public static ApiException invalid(String message) {
    return new ApiException(Reason.INVALID, message);
  }

  public static ApiException unavailable(String message) {
    return new ApiException(Reason.UNAVAILABLE, message);
  }

  public static ApiException overloaded(String message) {
    return new ApiException(Reason.OVERLOADED, message);
  }

  public static ApiException shuttingDown(@Nullable Throwable cause) {
    return new ApiException(
        Reason.UNAVAILABLE, "the node is shutting down; try another one", cause);
  }

  /** Whether a failure means that stored data is lost. */
  public static boolean isCorrupt(Throwable failure) {
    return failure instanceof ApiException api && api.reason == Reason.CORRUPT;
  }

  /** Whether the caller's credentials are missing or insufficient. */
  public boolean isDenial() {
    return reason == Reason.UNAUTHENTICATED || reason == Reason.FORBIDDEN;
  }

  public Reason reason() {
    return reason;
  }
}
