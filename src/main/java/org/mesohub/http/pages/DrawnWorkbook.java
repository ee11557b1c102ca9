package org.mesohub.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.StallWatch;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.wire.pages.DrawnTable;
import org.mesohub.http.wire.table.XlsxWriter;
import org.mesohub.storage.scan.InvalidQueryException;

/** Serves {@code POST /pages/workbook}, whose body is a {@link DrawnTable}. */
final class DrawnWorkbook {
  private static final int BYTES_MAX = 16 << 20;
  private static final long STALL_MS = 20_000;

  /** The heap of the writer, beside the request's body. */
  private static final long WRITER_BYTES = 4 << 20;

  private DrawnWorkbook() {}

  static void serve(Exchange exchange) {
    exchange.params().allow(Set.of("token"));
    RowMemory.Share memory = exchange.memory();
    Future<ByteBuilder> received =
        receive(exchange, memory)
            .map(json -> {
              memory.holdBytes(2L * json.size() + WRITER_BYTES);
              return json;
            })
            .onFailure(failure -> memory.close());
    exchange.then(
        received,
        json -> {
          var content =
              new Content(
                  new PreparedReads(List.of()),
                  (reads, encoder) -> body(exchange, new DrawnTable(json), encoder, memory));
          exchange
              .respond()
              .serve(XlsxWriter.MEDIA_TYPE, "", null, () -> Future.succeededFuture(content));
        });
  }

  /** After a failure, the rest of the request is discarded. */
  private static Future<ByteBuilder> receive(Exchange exchange, RowMemory.Share memory) {
    HttpServerRequest request = exchange.request();
    String length = request.getHeader("content-length");
    requireSize(length == null ? 0 : Long.parseLong(length));
    var json = new ByteBuilder(4_096);
    Promise<ByteBuilder> received = Promise.promise();
    var watch =
        new StallWatch(
            exchange.vertx(),
            () -> STALL_MS,
            json::size,
            millis ->
                received.tryFail(
                    ApiException.unavailable(
                        "the table stopped arriving; check the connection and try again")));
    watch.begin();
    request
        .exceptionHandler(
            failure -> received.tryFail(ApiException.unavailable("the client has disconnected")))
        .endHandler(end -> received.tryComplete(json))
        .handler(bytes -> {
          try {
            long size = (long) json.size() + bytes.length();
            requireSize(size);
            memory.holdBytes(2 * size); // the builder grows by doubling
            json.append(bytes.getBytes());
          } catch (ApiException | InvalidQueryException e) {
            received.tryFail(e);
          }
        })
        .resume();
    return received
        .future()
        .andThen(ended -> {
          watch.end();
          if (!request.isEnded()) {
            request.handler(null).endHandler(null);
          }
        });
  }

  private static void requireSize(long bytes) {
    if (bytes > BYTES_MAX) {
      throw InvalidQueryException.tooLarge(
          "the table is too large for a workbook, which is made of at most %d MiB; choose a shorter period, or save it as CSV"
              .formatted(BYTES_MAX >> 20));
    }
  }

  private static BodySource body(
      Exchange exchange, DrawnTable table, BodyEncoder encoder, RowMemory.Share memory) {
    return new BodySource() {
      private volatile boolean ended;

      @Override
      public Future<@Nullable Buffer> next() {
        if (ended) {
          return Future.succeededFuture(null);
        }
        return exchange
            .vertx()
            .<@Nullable Buffer>executeBlocking(
                () -> {
                  var out = new ByteBuilder(PART_BYTES);
                  ended = !table.next(out);
                  return ended ? encoder.finish(out) : encoder.encode(out);
                },
                false);
      }

      @Override
      public void close() {
        memory.close();
      }
    };
  }
}
