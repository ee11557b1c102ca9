package org.mesohub.storage.scan;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;

/**
 * A query that cannot be answered as written; the message names the part and says what would be
 * right.
 */
public final class InvalidQueryException extends RuntimeException implements Noticed {
  private static final long serialVersionUID = 1;

  private final boolean tooLarge;
  private final transient @Nullable Notice notice;

  public InvalidQueryException(String message) {
    this(message, false, null);
  }

  public InvalidQueryException(Notice notice) {
    this(notice.text(), false, notice);
  }

  private InvalidQueryException(String message, boolean tooLarge, @Nullable Notice notice) {
    super(message);
    this.notice = notice;
    this.tooLarge = tooLarge;
  }

  /** Of a query that is right, but whose answer has to be held as a whole and is too large. */
  public static InvalidQueryException tooLarge(String message) {
    return new InvalidQueryException(message, true, null);
  }

  public static InvalidQueryException tooLarge(Notice notice) {
    return new InvalidQueryException(notice.text(), true, notice);
  }

  @Override
  public @Nullable Notice notice() {
    return notice;
  }

  public boolean isTooLarge() {
    return tooLarge;
  }
}
