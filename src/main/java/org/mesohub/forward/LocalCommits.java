package org.mesohub.forward;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOutcome;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.query.QueryEngine;
import org.mesohub.segment.Tombstone;
import org.mesohub.segment.VersionBatch;
import org.mesohub.station.Edit;

/** What passing rows on needs of this cluster. Thread-safe. */
public interface LocalCommits {
  /** Whether this node is the one that passes on, and all others know how that is noted. */
  boolean leads();

  /** The catalogue as this node has it. */
  CatalogueState now();

  /** The same, and its rows can be read until it is closed. */
  Kept keep();

  /** A state whose rows stay. */
  interface Kept extends AutoCloseable {
    CatalogueState state();

    /** Idempotent. */
    @Override
    void close();
  }

  /** Reads rows; blocks. */
  QueryEngine engine();

  /**
   * Sets a register and waits until that is agreed on; false when somebody else has set it since.
   *
   * @param basis version of the value that it takes the place of; 0: there was none
   */
  boolean set(String register, long basis, ByteString value);

  /**
   * Stores rows of other clusters with their origins, as one commit.
   *
   * @param rows in any order; commits of their origins are {@link org.mesohub.segment.Origin#OWN}
   */
  Future<PutOutcome> take(VersionBatch rows, String principal);

  /**
   * Applies another cluster's deletion to the copies stored here; blocks. Idempotent. Fails as
   * UNAVAILABLE when it cannot be applied now.
   */
  default void deleteCopies(Tombstone deletion) {
    throw new ApiException(
        ApiException.Reason.UNAVAILABLE, "this store does not apply deletions of other clusters");
  }

  /** The edits that were committed after a commit, in {@link Edit#ORDER}; blocks. */
  @Internal(shared = true)
  default List<Edit> editsAfter(long commit) {
    return List.of();
  }

  /**
   * Stores edits of other clusters with their stamps; blocks, unless there are none. Idempotent.
   *
   * @return false if a member of this cluster cannot store edits
   */
  @Internal(shared = true)
  default boolean takeEdits(List<Edit> edits, String from) {
    return false;
  }
}
