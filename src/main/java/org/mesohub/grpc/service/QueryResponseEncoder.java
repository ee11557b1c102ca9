package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.http.wire.table.GenericWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Provenance;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.cache.Form;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;

/** Encodes a result as {@code mesohub.v1.QueryResponse} messages: a header, batches, an end. */
final class QueryResponseEncoder implements Form {
  private final boolean asArrow;
  private final boolean history;
  private final Quality quality;
  private final Notices notices;

  /** Null for column batches, and until the header has given the columns. */
  private @Nullable BatchWriter arrow;

  private QueryResponseEncoder(boolean asArrow, Query query, Notices notices) {
    this.asArrow = asArrow;
    this.history = query.history();
    this.quality = query.quality();
    this.notices = notices;
  }

  static Form.Kind kind(boolean asArrow, Query query, Notices notices) {
    return new Form.Kind(
        asArrow ? "mesohub.v1.arrow" : "mesohub.v1",
        () -> new QueryResponseEncoder(asArrow, query, notices));
  }

  /** The bytes that a writer appends. */
  static ByteString written(Consumer<ByteBuilder> writer) {
    var bytes = new ByteBuilder(1_024);
    writer.accept(bytes);
    return UnsafeByteOperations.unsafeWrap(bytes.array(), 0, bytes.size());
  }

  @Override
  public Future<List<Buffer>> head(AnswerStream result) {
    var header = ResponseCodec.header(result.header()).toBuilder();
    header.getHeaderBuilder().addAllPeers(PeerFailures.among(result.peers()));
    if (asArrow) {
      var columns = new ArrayList<>(history ? Provenance.COLUMNS : List.of());
      columns.addAll(result.header().columns());
      arrow = new GenericWriter(OutputFormat.arrow, columns, FormulaGuard.OFF, RowStyle.DEFAULT);
      header.setArrow(written(arrow::head));
    }
    return Future.succeededFuture(List.of(Buffer.buffer(header.build().toByteArray())));
  }

  @Override
  public List<Buffer> rows(AnswerBatch batch) {
    BatchWriter writer = arrow;
    if (writer == null) {
      return List.of(BatchCodec.queryResponse(batch, quality));
    }
    ByteString rows = written(out -> writer.rows(HistoryColumns.with(batch), out));
    return List.of(Buffer.buffer(QueryResponse.newBuilder().setArrow(rows).build().toByteArray()));
  }

  @Override
  public int step() {
    return 1;
  }

  @Override
  public Buffer end(AnswerStream result) {
    var end = QueryResponse.newBuilder().setEnd(Ends.of(result.sources(), result.peers(), notices));
    end.getEndBuilder().setRemovedValues(result.removedValues());
    if (arrow != null) {
      end.setArrow(written(arrow::tail));
    }
    return Buffer.buffer(end.build().toByteArray());
  }
}
