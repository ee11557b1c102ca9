package org.mesohub.storage.store;

import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.CorruptChunkException;

/** An expected failure of the store. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Precedes the cause in the message of every failure that is due to an outage of MongoDB. */
  public static final String OUTAGE = "MongoDB is unavailable: ";

  /** What happened. */
  public enum Reason {
    /** No such chunk here. */
    NOT_FOUND,
    /** The bytes do not have the hash they are stored under. */
    CORRUPT,
    /**
     * The engine cannot be reached, did not answer in time, or refused. Whether a write happened is
     * not known.
     */
    UNAVAILABLE,
    /** No space left. */
    FULL,
    /** The database belongs to another cluster or node, or to a newer release. */
    FOREIGN
  }

  private final Reason reason;

  public StoreException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  /** Whether a failure means that a chunk is missing or corrupt, which a retry does not cure. */
  public static boolean isDamage(@Nullable Throwable failure) {
    return failure instanceof CorruptChunkException
        || (failure instanceof StoreException store
            && (store.reason == Reason.NOT_FOUND || store.reason == Reason.CORRUPT));
  }

  public Reason reason() {
    return reason;
  }
}
