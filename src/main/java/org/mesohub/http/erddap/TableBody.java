package org.mesohub.http.erddap;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.observation.Column;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.BatchConsumer;
import org.mesohub.web.erddap.ErrorText;
import org.mesohub.web.erddap.TableAnswer;

/** The response body of a table. A result without rows gives an error response instead. */
public final class TableBody implements BodySource {
  /** Small at first: thousands of requests may wait for a query slot. */
  private static final int BUFFER_BYTES = 1024;

  private final Vertx vertx;
  private final PreparedRead read;
  private final Function<List<Column>, TableAnswer> tables;
  private final BodyEncoder encoder;
  private final RowMemory.Share memory;
  private final ByteBuilder text = new ByteBuilder(BUFFER_BYTES);
  private final Map<String, String> trailers = new LinkedHashMap<>();
  private @Nullable TableAnswer table;
  private @Nullable AnswerStream result;
  private @Nullable Wide wide;

  /** Set for good by the first wide batch, which later ones must not overtake. */
  private boolean defers;

  private boolean inputEnded;
  private boolean ended;
  private boolean closed;

  /**
   * @param tables creates the table for the columns of the read
   */
  public TableBody(
      Vertx vertx,
      PreparedRead read,
      Function<List<Column>, TableAnswer> tables,
      BodyEncoder encoder,
      RowMemory.Share memory) {
    this.vertx = vertx;
    this.read = read;
    this.tables = tables;
    this.encoder = encoder;
    this.memory = memory;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    AnswerStream current = result;
    if (ended) {
      return Future.succeededFuture(null);
    }
    TableAnswer begun = table;
    if (current == null || begun == null) {
      return open();
    }
    if (inputEnded) {
      return vertx.executeBlocking(() -> finish(begun, current), false);
    }
    Wide rest = wide;
    if (rest != null) {
      return vertx.executeBlocking(() -> nextPiece(begun, rest), false);
    }
    return current.next(new RowEncoder(begun)).map(this::take);
  }

  private Buffer take(@Nullable Part part) {
    inputEnded = part == null;
    wide = part instanceof Wide rows ? rows : null;
    return part instanceof Encoded encoded ? encoded.bytes() : Buffer.buffer();
  }

  /** Runs on a worker. */
  private Buffer nextPiece(TableAnswer target, Wide rest) {
    int rows = rest.batch().rows().rows();
    int to = Math.min(rows, rest.from() + rest.pieceRows());
    wide = to < rows ? new Wide(rest.batch(), to, rest.pieceRows()) : null;
    return write(target, rest.batch().part(rest.from(), to));
  }

  private Buffer write(TableAnswer target, AnswerBatch piece) {
    target.add(piece, text);
    account(target);
    return encode(false);
  }

  private Future<@Nullable Buffer> open() {
    return read.begin()
        .map(
            opened -> {
              if (closed) {
                opened.close();
              }
              result = opened;
              table = tables.apply(opened.header().columns());
              table.begin(opened.header().columns());
              return Buffer.buffer();
            });
  }

  /** What becomes of a batch while the read runs ahead. */
  private sealed interface Part {}

  private record Encoded(Buffer bytes) implements Part {}

  /** A batch whose rows from {@code from} on are written in pieces, at the client's pace. */
  private record Wide(AnswerBatch batch, int from, int pieceRows) implements Part {}

  /** Runs on a worker. */
  private final class RowEncoder implements BatchConsumer<Part> {
    private final TableAnswer target;

    RowEncoder(TableAnswer target) {
      this.target = target;
    }

    @Override
    public Part apply(AnswerBatch batch) {
      int pieceRows = target.pieceRows(batch.rows());
      defers |= batch.rows().rows() > pieceRows;
      return defers ? new Wide(batch, 0, pieceRows) : new Encoded(write(target, batch));
    }

    @Override
    public boolean isEmpty(Part part) {
      return part instanceof Encoded encoded && encoded.bytes().length() == 0;
    }
  }

  /** Runs on a worker. */
  private Buffer finish(TableAnswer table, AnswerStream result) {
    ended =
        table.finishWith(
            text,
            () -> {
              AnswerSources sources = table.sources(result.sources());
              trailers.putAll(ResponseMetadata.trailers(sources, result.peers()));
              var attributes = ResponseMetadata.attributes(sources, result.peers());
              ResponseMetadata.addNotices(table.notices(), trailers, attributes);
              return attributes;
            });
    account(table);
    if (ended && table.isEmpty()) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, ErrorText.nothingFound());
    }
    return encode(ended);
  }

  private void account(TableAnswer target) {
    if (!memory.tryHold(target.cells())) {
      target.shrink();
      memory.hold(target.cells());
    }
  }

  private Buffer encode(boolean last) {
    Buffer bytes = last ? encoder.finish(text) : encoder.encode(text);
    text.clear();
    return bytes;
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    closed = true;
    if (table != null) {
      table.cancel();
    }
    memory.close();
    if (result != null) {
      result.close();
    }
  }
}
