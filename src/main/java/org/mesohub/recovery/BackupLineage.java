package org.mesohub.recovery;

import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.catalog.Journal;
import org.mesohub.catalog.Snapshots;
import org.mesohub.proto.internal.v1.CommitRecord;

/**
 * Relates a catalogue to earlier backups by their commit journals. A record has its commit's time
 * in microseconds, so it identifies the commit across restores, which reuse numbers.
 */
@Internal(shared = true)
public final class BackupLineage {
  /** How a catalogue relates to a backup. */
  public enum Relation {
    /** It has the backup's last commit. */
    CONTINUES,
    /** It has another commit of that number. */
    DIVERGES,
    /** It does not record that number, or a catalogue cannot be read by this release. */
    UNKNOWN
  }

  private final @Nullable Journal journal;

  /** For a serialized catalogue. */
  public BackupLineage(byte[] catalogue) {
    this.journal = journal(catalogue);
  }

  /** Compares it with the serialized catalogue and last commit of a backup. */
  public Relation to(byte[] backup, long commit) {
    CommitRecord own = journal == null ? null : journal.get(commit);
    Journal other = own == null ? null : journal(backup);
    CommitRecord last = other == null ? null : other.get(commit);
    if (own == null || last == null) {
      return Relation.UNKNOWN;
    }
    return own.equals(last) ? Relation.CONTINUES : Relation.DIVERGES;
  }

  private static @Nullable Journal journal(byte[] catalogue) {
    try {
      return Snapshots.decode(catalogue).retention().journal();
    } catch (RuntimeException e) {
      return null;
    }
  }
}
