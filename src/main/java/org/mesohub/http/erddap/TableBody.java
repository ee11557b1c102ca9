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
import org.mesohub.http.body.RowPieces;
import org.mesohub.http.wire.erddap.ErrorText;
import org.mesohub.http.wire.erddap.TableAnswer;
import org.mesohub.observation.Column;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;

/** The response body of a table. A result without rows gives an error response instead. */
public final class TableBody implements BodySource {
  /** Small at first: thousands of requests may wait for a query slot. */
  private static final int BUFFER_BYTES = 1024;

  private final Vertx vertx;
  private final PreparedRead read;
  private final Function<List<Column>, TableAnswer> tables;
  private final BodyEncoder encoder;
  private final RowMemory.Share memory;
  private final Notices notices;
  private final ByteBuilder text = new ByteBuilder(BUFFER_BYTES);
  private final Map<String, String> trailers = new LinkedHashMap<>();
  private @Nullable TableAnswer table;
  private @Nullable AnswerStream result;
  private @Nullable RowPieces pieces;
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
      RowMemory.Share memory,
      Notices notices) {
    this.notices = notices;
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
    RowPieces rows = pieces;
    if (current == null || begun == null || rows == null) {
      return open();
    }
    if (inputEnded) {
      return vertx.executeBlocking(() -> finish(begun, current), false);
    }
    return rows.next()
        .map(bytes -> {
          inputEnded = bytes == null;
          return bytes == null ? Buffer.buffer() : bytes;
        });
  }

  /** Runs on a worker. */
  private Buffer write(TableAnswer target, AnswerBatch piece) {
    target.add(piece, text);
    account(target);
    return encode(false);
  }

  private Future<@Nullable Buffer> open() {
    return read.begin()
        .map(opened -> {
          if (closed) {
            opened.close();
          }
          result = opened;
          TableAnswer target = tables.apply(opened.header().columns());
          table = target;
          target.begin(opened.header().columns());
          pieces = new RowPieces(vertx, opened, target::pieceRows, piece -> write(target, piece));
          return Buffer.buffer();
        });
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
              // A function may spare the scan the rows whose values it would count.
              if (!table.hasFunctions()) {
                ResponseMetadata.addRemovedValues(result.removedValues(), trailers, attributes);
              }
              notices.addAll(table.notices());
              ResponseMetadata.addNotices(notices.warnings(), trailers, attributes);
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
