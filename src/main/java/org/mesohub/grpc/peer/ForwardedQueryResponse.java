package org.mesohub.grpc.peer;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.CountedResult;
import org.mesohub.api.PeerOutcome;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.service.ObservationReads;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.PeerOutcomes;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Writes the response to a query forwarded by another cluster. Failures of clusters behind this one
 * precede the rows that they affect, since a caller with a limit never reads the end.
 */
final class ForwardedQueryResponse {
  private final AnswerStream result;
  private final Function<AnswerBatch, Page> encode;
  private long failuresSent;

  private ForwardedQueryResponse(AnswerStream result, boolean stamped, boolean packs) {
    this.result = new CountedResult(result);
    this.encode =
        batch -> {
          List<Buffer> messages = BatchCodec.queryResponses(stamped ? batch : batch.unstamped());
          return new Page(
              packs ? messages.stream().map(AnswerMessage::packed).toList() : messages,
              batch.rows().rows());
        };
  }

  static void write(Call call, AnswerStream result, boolean stamped, boolean packs) {
    call.cleanup(result::close);
    if (call.isDone()) {
      return;
    }
    var response = new ForwardedQueryResponse(result, stamped, packs);
    call.trailers().set(ObservationReads.COMMIT_TRAILER, Long.toString(result.header().commit()));
    QueryResponse.Builder header = ResponseCodec.header(result.header()).toBuilder();
    header.getHeaderBuilder().addAllPeers(response.outcomes().getPeersList());
    call.write(header.build());
    Outbound.pumpPages(call, response::next, response::end);
  }

  private QueryResponse end() {
    QueryResponse.Builder end = ResponseCodec.end(result).toBuilder();
    end.getEndBuilder().setRemovedValues(result.removedValues());
    return end.build();
  }

  private Future<@Nullable Page> next() {
    return result
        .next(encode)
        .map(page -> {
          if (page == null || failures() == failuresSent) {
            return page;
          }
          var messages = new ArrayList<>(page.messages());
          messages.add(
              0,
              Buffer.buffer(
                  QueryResponse.newBuilder().setProgress(outcomes()).build().toByteArray()));
          return new Page(messages, page.rows());
        });
  }

  private long failures() {
    return result.peers().stream().filter(PeerOutcome::isIncomplete).count();
  }

  private PeerOutcomes outcomes() {
    failuresSent = failures();
    return PeerOutcomes.newBuilder()
        .addAllPeers(result.peers().stream().map(FederationCodec::write).toList())
        .build();
  }
}
