package org.mesohub.cluster.raft;

import org.jspecify.annotations.Nullable;

/** An expected failure of the replicated log. */
public final class LogException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The kind of failure, which determines whether the entry may have been appended. */
  public enum Reason {
    /** This node is not the leader; nothing was appended. */
    NOT_LEADER,
    /** Too many entries are queued; nothing was appended. */
    OVERLOADED,
    /** The outcome is unknown, as after a timeout: the entry may be applied, now or later. */
    INDETERMINATE,
    /** The entry exceeds the size limit; nothing was appended, and a retry cannot succeed. */
    TOO_LARGE,
    /** The log is closed; nothing was appended. */
    CLOSED
  }

  private final Reason reason;

  public LogException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
