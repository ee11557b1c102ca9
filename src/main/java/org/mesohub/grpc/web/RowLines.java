package org.mesohub.grpc.web;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.NdjsonWriter;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Provenance;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.storage.scan.HistoryColumns;

/**
 * Converts a stream of {@code mesohub.v1.QueryResponse} to JSON lines: headers and ends in
 * protobuf's JSON mapping, and each row as a line of {@link NdjsonWriter}.
 */
final class RowLines {
  /** A piece ends with the rows that bring it to this length. */
  static final int PIECE_BYTES = 256 << 10;

  private static final int STEP_ROWS = 256;

  private List<Column> columns = List.of();
  private NdjsonWriter writer = new NdjsonWriter(columns);

  /**
   * Returns a lazy iterator over the lines of one message, for one thread at a time.
   *
   * @param message the serialized message, which must not change afterwards
   */
  Iterator<Buffer> of(byte[] message) throws InvalidProtocolBufferException {
    AnswerMessage read = AnswerMessage.read(message);
    if (read.isBatch()) {
      ObservationBatch rows = HistoryColumns.with(read.batch(columns));
      // A put of null would replace the value that the read has removed.
      return new Pieces(read.isReviewed() ? rows.withoutMissing() : rows);
    }
    if (read.header() != null) {
      columns = BatchCodec.columns(read.header().getColumnsList());
      var shown = new ArrayList<>(Provenance.COLUMNS);
      shown.addAll(columns);
      writer = new NdjsonWriter(shown);
    }
    String line = JsonResponse.PRINTER.print(QueryResponse.parseFrom(message));
    return Collections.singleton(Buffer.buffer(line + "\n")).iterator();
  }

  private final class Pieces implements Iterator<Buffer> {
    private final ObservationBatch rows;
    private int at;

    Pieces(ObservationBatch rows) {
      this.rows = rows;
    }

    @Override
    public boolean hasNext() {
      return at < rows.rows();
    }

    @Override
    public Buffer next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      var text = new ByteBuilder(PIECE_BYTES);
      while (hasNext() && text.size() < PIECE_BYTES) {
        int to = Math.min(rows.rows(), at + STEP_ROWS);
        writer.rows(rows, at, to, text);
        at = to;
      }
      return Buffer.buffer(text.size()).appendBytes(text.array(), 0, text.size());
    }
  }
}
