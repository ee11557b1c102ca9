package org.mesohub.http.wire.table;

/**
 * Temporary storage for the rows of one response. Calls block, and throw when there is no room or
 * the response is cancelled. The implementation deletes what is left when the response ends.
 */
public interface SpillSpace {
  /** A new, empty file. */
  File create();

  /** Written, then read, by one thread at a time. */
  interface File {
    void append(byte[] bytes);

    /** Exactly {@code count} bytes. */
    byte[] read(long offset, int count);

    /** Idempotent. */
    void delete();
  }
}
