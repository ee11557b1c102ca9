package org.mesohub.federation;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOutcome;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/** The local catalogue and storage, as replication between clusters needs them. Thread-safe. */
public interface LocalCommits {
  /** Whether this node runs replication: it is the leader, and all voters support registers. */
  boolean leads();

  /** The catalogue state that this node has applied. */
  CatalogueState now();

  /** Pins the current state, so that its rows stay readable until the result is closed. */
  Kept keep();

  /** A pinned snapshot, whose chunks are protected from garbage collection. */
  interface Kept extends AutoCloseable {
    CatalogueState state();

    /** Releases the pin. Idempotent. */
    @Override
    void close();
  }

  /** The query engine, whose reads block. */
  QueryEngine engine();

  /**
   * Compares and sets a register, and blocks until that commits; false on a version conflict.
   *
   * @param basis the version of the value to replace; 0 if the register is absent
   */
  boolean set(String register, long basis, ByteString value);

  /** Sets a register unless it has changed since the command was made. */
  @Internal
  default boolean set(SetRegister change) {
    return set(change.getName(), change.getBasis(), change.getValue());
  }

  /**
   * Stores rows of other clusters with their origins, as one commit.
   *
   * @param rows in any order; commits of their origins are {@link
   *     org.mesohub.storage.segment.Origin#OWN}
   */
  Future<PutOutcome> take(VersionBatch rows, String principal);

  /**
   * The corrections among taken rows that a source has undone meanwhile by repeating itself, with
   * the present time; null for none. Blocks.
   */
  default @Nullable VersionBatch undoneCorrections(VersionBatch taken) {
    return null;
  }

  /** Whether the sensor records have the meaning that a curator has given to a stored value. */
  default boolean isRecorded(StationKey station, FieldMeaning stored) {
    return true;
  }

  /**
   * Applies another cluster's deletion to the copies stored here; blocks. Idempotent. Fails as
   * UNAVAILABLE when it cannot be applied now.
   */
  default void deleteCopies(Tombstone deletion) {
    throw ApiException.unavailable("this store does not apply deletions of other clusters");
  }

  /** Adds to the weather variables that a network withholds outside the organisation; blocks. */
  default void withhold(String network, List<String> variables) {}

  /** Whether every member is known to hide the private parts of copies from its readers. */
  default boolean guardsCopies() {
    return false;
  }

  /** Sets the copies of a partner's networks aside, because its history has changed; blocks. */
  default void archiveCopies(String partner) {}

  /** The edits that were committed after a commit, in {@link Edit#ORDER}; blocks. */
  default List<Edit> editsAfter(long commit) {
    return List.of();
  }

  /**
   * Stores edits of other clusters with their stamps; blocks, unless there are none. Idempotent.
   *
   * @return false if a member of this cluster cannot store edits
   */
  default boolean takeEdits(List<Edit> edits, String from) {
    return false;
  }
}
