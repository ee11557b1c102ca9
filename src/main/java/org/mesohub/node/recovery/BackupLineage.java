package org.mesohub.node.recovery;

import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.storage.catalog.Retention;
import org.mesohub.storage.catalog.Snapshots;

/**
 * Relates a catalogue to earlier backups by their commit journals. A record has its commit's time
 * in microseconds, so it identifies the commit even if a recovery has reused its number.
 */
public final class BackupLineage {
  /** How a catalogue relates to a backup. */
  public enum Relation {
    /** It has the backup's last commit. */
    CONTINUES,
    /** It has another commit of that number, or a restore has lost it. */
    DIVERGES,
    /** It does not record that number, or a catalogue cannot be read by this release. */
    UNKNOWN
  }

  private final @Nullable Retention history;

  /** For a serialized catalogue. */
  public BackupLineage(byte[] catalogue) {
    this.history = history(catalogue);
  }

  /** Compares it with the serialized catalogue and last commit of a backup. */
  public Relation to(byte[] backup, long commit) {
    if (history != null && history.restorations().hasLost(commit)) {
      return Relation.DIVERGES;
    }
    CommitRecord own = history == null ? null : history.journal().get(commit);
    Retention other = own == null ? null : history(backup);
    CommitRecord last = other == null ? null : other.journal().get(commit);
    if (own == null || last == null) {
      return Relation.UNKNOWN;
    }
    return own.equals(last) ? Relation.CONTINUES : Relation.DIVERGES;
  }

  private static @Nullable Retention history(byte[] catalogue) {
    try {
      return Snapshots.decode(catalogue).retention();
    } catch (RuntimeException e) {
      return null;
    }
  }
}
