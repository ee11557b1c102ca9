package org.mesohub.input.ingest.commit;

/**
 * A write conflict: concurrent commits have invalidated a {@code PreparedCommit}. Nothing was
 * committed.
 */
public final class WriteConflictException extends RuntimeException {
  private static final long serialVersionUID = 1;

  WriteConflictException() {
    super("write conflict with concurrent commits", null, false, false);
  }
}
