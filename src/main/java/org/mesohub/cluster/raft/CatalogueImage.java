package org.mesohub.cluster.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.server.protocol.TermIndex;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Snapshots;

/**
 * The catalogue at one position of the log: what a snapshot and a checkpoint hold.
 *
 * @param history the entries that produced the state
 */
public record CatalogueImage(LogHistory history, CatalogueState state) {
  /** The image of a log without entries. */
  public static final CatalogueImage EMPTY =
      new CatalogueImage(LogHistory.EMPTY, CatalogueState.empty(""));

  /**
   * Serializes the catalogue snapshot, followed by the history in a field that older releases skip.
   */
  public ByteString encode() {
    return Snapshots.pieces(state).concat(history.toProto().toByteString());
  }

  /** Fails with IllegalStateException for damaged bytes and for an unknown format. */
  public static CatalogueImage decode(byte[] bytes) {
    return new CatalogueImage(LogHistory.parse(bytes), Snapshots.decode(bytes));
  }

  /** Returns this state at a log position, for a snapshot that records no history. */
  CatalogueImage at(TermIndex position) {
    return new CatalogueImage(LogHistory.at(position.getTerm(), position.getIndex()), state);
  }

  /** Applies one encoded catalogue entry to a state. */
  static Catalogue.Transition apply(
      CatalogueState state, long index, long timeMicros, byte[] entry) {
    try {
      return Catalogue.apply(state, timeMicros, Entry.parseFrom(entry));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("log entry " + index + " is damaged", e);
    }
  }
}
