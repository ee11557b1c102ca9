package org.mesohub.api;

import java.util.List;
import org.mesohub.api.routing.Choice;
import org.mesohub.storage.segment.Tombstone;

/** Replicates deletions between clusters. Tombstones are in their exported form. Methods block. */
public interface PeerDeletions {
  /** Accepts none and has none. */
  PeerDeletions NONE =
      new PeerDeletions() {
        @Override
        public boolean take(String from, List<Tombstone> deletions) {
          return false;
        }

        @Override
        public List<Tombstone> pull(String by, Choice choice, long after, boolean accepts) {
          return List.of();
        }
      };

  /** Applies a peer's deletions to the local copies; false if its deletions are not accepted. */
  boolean take(String from, List<Tombstone> deletions);

  /**
   * Records that a cluster pulls rows, and returns the deletions among them after a commit.
   *
   * @param accepts whether it applies them
   */
  List<Tombstone> pull(String by, Choice choice, long after, boolean accepts);
}
