package org.mesohub.http.edr;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.wire.edr.EdrResult;
import org.mesohub.query.context.Notices;

/**
 * The body of a data query. It reads one group of stations, sends it, and then reads the next.
 * Without any value it fails as NOT_FOUND before its first byte.
 */
final class EdrBody implements BodySource {
  private final Vertx vertx;
  private final Iterator<PreparedRead> reads;
  private final EdrResult result;
  private final BodyEncoder encoder;
  private final RowMemory.Share memory;
  private final Notices notices;
  private Map<String, String> trailers = Map.of();
  private @Nullable AnswerStream reading;
  private long removedValues;
  private boolean ended;
  private boolean closed;

  /**
   * @param reads of the plan's queries
   */
  EdrBody(Exchange exchange, List<PreparedRead> reads, EdrResult result, BodyEncoder encoder) {
    this.vertx = exchange.vertx();
    this.reads = reads.iterator();
    this.result = result;
    this.encoder = encoder;
    this.notices = exchange.notices();
    this.memory = exchange.memory();
  }

  @Override
  public Future<@Nullable Buffer> next() {
    if (result.hasNext()) {
      return onWorker(() -> encoder.encode(PieceBody.part(result)));
    }
    if (result.wantsMore()) {
      return reads.next().begin().compose(this::read);
    }
    return ended ? Future.succeededFuture(null) : onWorker(this::tail);
  }

  private Future<@Nullable Buffer> onWorker(Callable<@Nullable Buffer> task) {
    return vertx.<@Nullable Buffer>executeBlocking(task, false);
  }

  private Future<@Nullable Buffer> read(AnswerStream stream) {
    if (closed) {
      stream.close();
      return Future.succeededFuture(null);
    }
    reading = stream;
    result.begin(stream.header().columns());
    return ResultDrain.into(stream, batch -> memory.holdBytes(result.add(batch)))
        .compose(done -> {
          removedValues += stream.removedValues();
          return onWorker(this::end);
        });
  }

  private Buffer end() {
    result.end();
    return Buffer.buffer();
  }

  private Buffer tail() {
    if (result.isEmpty()) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, "no observations match the query");
    }
    ended = true;
    List<PeerOutcome> peers = notices.failures();
    trailers = ResponseMetadata.trailers(result.sources(), peers);
    Map<String, String> attributes = ResponseMetadata.attributes(result.sources(), peers);
    ResponseMetadata.addRemovedValues(removedValues, trailers, attributes);
    ResponseMetadata.addNotices(notices.warnings(), trailers, attributes);
    var text = new ByteBuilder(PART_BYTES);
    text.append(result.tail(attributes));
    return encoder.finish(text);
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    closed = true;
    memory.close();
    if (reading != null) {
      reading.close();
    }
  }
}
