package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.http.wire.statistics.StatisticsTable;
import org.mesohub.http.wire.table.ArrowWriter;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.context.Notices;
import org.mesohub.query.question.StatisticsResult;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * The messages of a {@code Stats} response, one to a page. An empty page comes first, by which a
 * reader of the result cache sees that the response has restarted.
 */
final class StatsPages implements Pages {
  /** Length from which a message takes no further row, so that it fits a page of the cache. */
  private static final int MESSAGE_BYTES = 128 << 10;

  private final StatisticsResult stream;
  private final Notices notices;

  private final long asOfCommit;
  private final Deque<Page> ready = new ArrayDeque<>(List.of(new Page(List.of(), 0)));

  private final boolean asArrow;

  /** The layout of Arrow's rows, from the first rows on; null for {@code StatsRows}. */
  private @Nullable StatisticsTable table;

  private boolean begun;
  private boolean ended;

  StatsPages(StatisticsResult stream, Notices notices, long asOfCommit, boolean asArrow) {
    this.asArrow = asArrow;
    this.asOfCommit = asOfCommit;
    this.stream = stream;
    this.notices = notices;
  }

  @Override
  public Future<@Nullable Page> next() {
    return ended || !ready.isEmpty()
        ? Future.succeededFuture(ready.poll())
        : stream.next(this::encode).map(page -> page);
  }

  private Page encode(List<StatisticsRow> rows) {
    if (!begun) {
      begun = true;
      table = asArrow ? StatisticsTable.of(stream.columns(), stream.indexColumns()) : null;
      addHeader();
    }
    StatisticsTable layout = table;
    if (rows.isEmpty()) {
      ended = true;
      add(
          StatsResponse.newBuilder()
              .setEnd(Ends.of(stream.sources(), stream.peers(), notices))
              .setArrow(arrow((writer, out) -> writer.tail(out, Map.of()))));
    } else if (layout == null) {
      addRows(rows);
    } else {
      ByteString batch = arrow((writer, out) -> writer.rows(layout.rows(rows), out));
      for (int from = 0; from < batch.size(); from += MESSAGE_BYTES) {
        int to = Math.min(batch.size(), from + MESSAGE_BYTES);
        add(StatsResponse.newBuilder().setArrow(batch.substring(from, to)));
      }
    }
    return ready.remove();
  }

  /** A part of the Arrow stream; empty if none was requested. */
  private ByteString arrow(BiConsumer<ArrowWriter, ByteBuilder> part) {
    StatisticsTable layout = table;
    return layout == null
        ? ByteString.EMPTY
        : QueryResponseEncoder.written(out -> part.accept(new ArrowWriter(layout.columns()), out));
  }

  private void addRows(List<StatisticsRow> rows) {
    for (Iterator<StatisticsRow> remaining = rows.iterator(); remaining.hasNext(); ) {
      var response = StatsResponse.newBuilder();
      for (int bytes = 0; remaining.hasNext() && bytes < MESSAGE_BYTES; ) {
        var row = StatisticsCodec.write(remaining.next(), stream.columns());
        response.getRowsBuilder().addRows(row);
        bytes += row.getSerializedSize();
      }
      add(response);
    }
  }

  private void addHeader() {
    var response = StatsResponse.newBuilder().setArrow(arrow(ArrowWriter::head));
    var header = response.getHeaderBuilder().addAllPeers(PeerFailures.among(stream.peers()));
    header
        .setRemovedValues(stream.removedValues())
        .addAllNotices(Notice.texts(stream.notices()))
        .setAsOfCommit(asOfCommit);
    if (stream.indexColumns().isEmpty()) {
      stream
          .columns()
          .forEach(one ->
              header.addColumnsBuilder().setName(one.name()).setIsTime(one.measure().isTime()));
    } else {
      stream.indexColumns().forEach(one -> header.addColumns(StatisticsCodec.column(one)));
    }
    add(response);
  }

  private void add(StatsResponse.Builder response) {
    ready.add(new Page(List.of(Buffer.buffer(response.build().toByteArray())), 0));
  }

  @Override
  public void close() {
    stream.close();
  }
}
