package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.mesohub.api.AnswerStream;
import org.mesohub.cache.Form;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.query.AnswerBatch;

/** Encodes a result as {@code mesohub.v1.QueryResponse} messages: a header, batches, an end. */
final class QueryResponseEncoder implements Form {
  static final Form.Kind KIND = new Form.Kind("mesohub.v1", QueryResponseEncoder::new);

  private QueryResponseEncoder() {}

  @Override
  public Future<List<Buffer>> head(AnswerStream result) {
    var header = ResponseCodec.header(result.header()).toBuilder();
    header.getHeaderBuilder().addAllPeers(PeerFailures.among(result.peers()));
    return Future.succeededFuture(List.of(Buffer.buffer(header.build().toByteArray())));
  }

  @Override
  public List<Buffer> rows(AnswerBatch batch) {
    return List.of(Buffer.buffer(BatchCodec.queryResponse(batch)));
  }

  @Override
  public int step() {
    return 1;
  }

  @Override
  public Buffer end(AnswerStream result) {
    return Buffer.buffer(ResponseCodec.end(result).toByteArray());
  }
}
