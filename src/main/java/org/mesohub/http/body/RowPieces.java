package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BatchConsumer;

/**
 * Writes a result as a table that may have more columns than the result. A batch is small only for
 * its own columns, so it is written in pieces, at the client's pace. At most one {@link #next} is
 * in flight.
 */
public final class RowPieces {
  private final Vertx vertx;
  private final AnswerStream result;
  private final ToIntFunction<ObservationBatch> pieceRows;
  private final Function<AnswerBatch, Buffer> write;
  private final Encoder encoder = new Encoder();
  private @Nullable Wide wide;

  /** Set for good by the first wide batch, which later ones must not overtake. */
  private boolean defers;

  /** What becomes of a batch while the read runs ahead. */
  private sealed interface Part {}

  private record Encoded(Buffer bytes) implements Part {}

  /** A batch whose rows from {@code from} on are still to be written. */
  private record Wide(AnswerBatch batch, int from, int pieceRows) implements Part {}

  /**
   * @param pieceRows how many rows of a batch may be written at once; called on any thread
   * @param write called on workers, for one piece at a time and in order
   */
  public RowPieces(
      Vertx vertx,
      AnswerStream result,
      ToIntFunction<ObservationBatch> pieceRows,
      Function<AnswerBatch, Buffer> write) {
    this.vertx = vertx;
    this.result = result;
    this.pieceRows = pieceRows;
    this.write = write;
  }

  /** The next bytes, which may be empty; null at the end of the result. */
  public Future<@Nullable Buffer> next() {
    Wide rest = wide;
    return rest == null
        ? result.next(encoder).map(this::take)
        : vertx.<@Nullable Buffer>executeBlocking(() -> nextPiece(rest), false);
  }

  private @Nullable Buffer take(@Nullable Part part) {
    if (part instanceof Wide rows) {
      wide = rows;
      return Buffer.buffer();
    }
    return part instanceof Encoded encoded ? encoded.bytes() : null;
  }

  private Buffer nextPiece(Wide rest) {
    int rows = rest.batch().rows().rows();
    int to = Math.min(rows, rest.from() + rest.pieceRows());
    wide = to < rows ? new Wide(rest.batch(), to, rest.pieceRows()) : null;
    return write.apply(rest.batch().part(rest.from(), to));
  }

  /** Runs on a worker. */
  private final class Encoder implements BatchConsumer<Part> {
    @Override
    public Part apply(AnswerBatch batch) {
      int rows = pieceRows.applyAsInt(batch.rows());
      defers |= batch.rows().rows() > rows;
      return defers ? new Wide(batch, 0, rows) : new Encoded(write.apply(batch));
    }

    @Override
    public boolean isEmpty(Part part) {
      return part instanceof Encoded encoded && encoded.bytes().length() == 0;
    }
  }
}
