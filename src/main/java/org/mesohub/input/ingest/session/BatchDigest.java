package org.mesohub.input.ingest.session;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * Hashes the content of a batch, so that a retried put of batches is recognized whatever its
 * encoding.
 */
final class BatchDigest {
  /** Input is buffered, because one digest call per number costs more than the hashing. */
  private static final int BUFFER_BYTES = 4 << 10;

  private final MessageDigest digest;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

  private BatchDigest(MessageDigest digest) {
    this.digest = digest;
  }

  static void update(MessageDigest digest, ObservationBatch batch) {
    var content = new BatchDigest(digest);
    content.keys(batch);
    batch.columns().forEach(cells -> content.cells(cells, batch.rows()));
    content.flush();
  }

  private void keys(ObservationBatch batch) {
    List<StationKey> stations = batch.stations();
    var texts = new byte[stations.size()][];
    for (int row = 0; row < batch.rows(); row++) {
      int station = batch.station()[row];
      byte[] text = texts[station];
      if (text == null) {
        StationKey key = stations.get(station);
        text = (key.network() + '\0' + key.station() + '\0').getBytes(StandardCharsets.UTF_8);
        texts[station] = text;
      }
      bytes(text, text.length);
      reserve(Long.BYTES).putLong(batch.timeMicros()[row]);
    }
  }

  private void cells(ColumnVector cells, int rows) {
    text(cells.column().toString());
    bytes(cells.states(), rows);
    for (int row = 0; row < rows; row++) {
      if (!cells.isPresent(row)) {
        continue;
      }
      if (cells instanceof ColumnVector.Decimals decimals) {
        reserve(Long.BYTES).putLong(decimals.unscaled()[row]);
      } else if (cells instanceof ColumnVector.Floats floats) {
        reserve(Float.BYTES).putFloat(floats.values()[row]);
      } else if (cells instanceof ColumnVector.Texts texts) {
        text(texts.dictionary()[texts.codes()[row]]);
      }
    }
  }

  private void text(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    bytes(bytes, bytes.length);
    reserve(1).put((byte) 0);
  }

  private void bytes(byte[] bytes, int length) {
    if (length > BUFFER_BYTES) {
      flush();
      digest.update(bytes, 0, length);
    } else {
      reserve(length).put(bytes, 0, length);
    }
  }

  private ByteBuffer reserve(int bytes) {
    if (buffer.remaining() < bytes) {
      flush();
    }
    return buffer;
  }

  private void flush() {
    digest.update(buffer.array(), 0, buffer.position());
    buffer.clear();
  }
}
