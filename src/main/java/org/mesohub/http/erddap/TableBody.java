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
  private final BodyEncoder packer;
  private final RowMemory.Share memory;
  private final ByteBuilder text = new ByteBuilder(BUFFER_BYTES);
  private final Map<String, String> trailers = new LinkedHashMap<>();
  private @Nullable TableAnswer table;
  private @Nullable AnswerStream answer;
  private boolean whole;
  private boolean ended;
  private boolean closed;

  /**
   * @param tables makes the table for the columns of the read
   */
  public TableBody(
      Vertx vertx,
      PreparedRead read,
      Function<List<Column>, TableAnswer> tables,
      BodyEncoder packer,
      RowMemory.Share memory) {
    this.vertx = vertx;
    this.read = read;
    this.tables = tables;
    this.packer = packer;
    this.memory = memory;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    AnswerStream current = answer;
    if (ended) {
      return Future.succeededFuture(null);
    }
    TableAnswer begun = table;
    if (current == null || begun == null) {
      return open();
    }
    if (whole) {
      return vertx.executeBlocking(() -> finish(begun, current), false);
    }
    return current
        .next(new RowEncoder(begun))
        .map(
            piece -> {
              if (piece == null) {
                whole = true;

                return Buffer.buffer();
              }
              return piece;
            });
  }

  private Future<@Nullable Buffer> open() {
    return read.begin()
        .map(
            opened -> {
              if (closed) {
                opened.close();
              }
              answer = opened;
              table = tables.apply(opened.header().columns());
              table.begin(opened.header().columns());
              return Buffer.buffer();
            });
  }

  /** Runs on a worker. */
  private final class RowEncoder implements BatchConsumer<Buffer> {
    private final TableAnswer target;

    RowEncoder(TableAnswer target) {
      this.target = target;
    }

    @Override
    public Buffer apply(AnswerBatch batch) {
      target.add(batch, text);
      account(target);
      return packed(false);
    }

    @Override
    public boolean isEmpty(Buffer piece) {
      return piece.length() == 0;
    }
  }

  /** On a worker. */
  private Buffer finish(TableAnswer table, AnswerStream answer) {
    ended =
        table.finishWith(
            text,
            () -> {
              AnswerSources sources = table.sources(answer.sources());
              trailers.putAll(ResponseMetadata.trailers(sources, answer.peers()));
              return ResponseMetadata.attributes(sources, answer.peers());
            });
    account(table);
    if (ended && table.isEmpty()) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, ErrorText.nothingFound());
    }
    return packed(ended);
  }

  private void account(TableAnswer target) {
    if (!memory.tryHold(target.cells())) {
      target.shrink();
      memory.hold(target.cells());
    }
  }

  private Buffer packed(boolean last) {
    Buffer piece = last ? packer.last(text) : packer.pack(text);
    text.clear();
    return piece;
  }

  @Override
  public Map<String, String> notes() {
    return trailers;
  }

  @Override
  public void close() {
    closed = true;
    if (table != null) {
      table.cancel();
    }
    memory.close();
    AnswerStream current = answer;
    if (current != null) {
      current.close();
    }
  }
}
