package org.mesohub.storage.catalog;

import org.mesohub.storage.segment.ChunkId;

/**
 * A reference to the runs that one commit added. Each day lists the references that have rows in
 * it. A run may span several days, but its rows count only on the days that list it.
 *
 * @param commit the commit that added the runs. Chunks are encoded before their commit is known, so
 *     this replaces their {@link org.mesohub.storage.segment.Origin#OWN} placeholders. After a
 *     compaction, it is the newest commit of the inputs.
 * @param commitTimeMicros leader-stamped time of that commit
 */
public record RunRef(long commit, long commitTimeMicros, Body body) {
  /** Where the rows are. */
  public sealed interface Body {
    /** In chunks named by a stored manifest. */
    record Stored(ChunkId manifest) implements Body {}

    /**
     * In the catalogue itself: one encoded chunk of a small put, until compaction moves it to the
     * store.
     *
     * @param id hash of the bytes
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Inline(ChunkId id, byte[] chunk) implements Body {
      @Override
      public boolean equals(Object other) {
        return other instanceof Inline inline && id.equals(inline.id);
      }

      @Override
      public int hashCode() {
        return id.hashCode();
      }
    }
  }
}
