package org.mesohub.ingest;

import org.mesohub.observation.ObservationBatch;

/** A piece of the input of a put. */
sealed interface Piece {
  @SuppressWarnings("ArrayRecordComponent")
  record Bytes(byte[] data, int from, int length) implements Piece {}

  @SuppressWarnings("ArrayRecordComponent")
  record Message(byte[] data) implements Piece {}

  record Rows(ObservationBatch rows) implements Piece {}
}
