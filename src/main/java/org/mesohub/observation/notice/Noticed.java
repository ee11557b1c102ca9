package org.mesohub.observation.notice;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** An exception whose message may be the text of a {@link Notice}. */
public interface Noticed {
  /** Null if the message has no code. */
  @Nullable Notice notice();

  /** The notice of any failure; null for none. */
  static @Nullable Notice of(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof Noticed noticed ? noticed.notice() : null;
  }

  /** The notice of a failure, or else its message as one. */
  static Notice orPlain(Throwable failure) {
    Notice notice = of(failure);
    return notice != null
        ? notice
        : Notice.plain(Severity.ERROR, String.valueOf(failure.getMessage()));
  }

  static boolean has(Throwable failure, Code code) {
    Notice notice = of(failure);
    return notice != null && notice.code().equals(code);
  }
}
