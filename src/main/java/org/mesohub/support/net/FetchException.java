package org.mesohub.support.net;

import java.time.Duration;

/** A download that failed; nothing of it is stored. */
public final class FetchException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean temporary;
  private final Duration retryAfter;

  private FetchException(String message, boolean temporary, Duration retryAfter) {
    super(message);
    this.temporary = temporary;
    this.retryAfter = retryAfter;
  }

  public static FetchException permanent(String message) {
    return new FetchException(message, false, Duration.ZERO);
  }

  public static FetchException temporary(String message) {
    return temporary(message, Duration.ZERO);
  }

  public static FetchException temporary(String message, Duration retryAfter) {
    return new FetchException(message, true, retryAfter);
  }

  /** Whether another attempt may succeed. */
  public boolean isTemporary() {
    return temporary;
  }

  /** How long the server asked to be left alone; zero if it did not. */
  public Duration retryAfter() {
    return retryAfter;
  }
}
