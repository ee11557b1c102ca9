package org.mesohub.cli.bench;

import io.vertx.core.Future;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/** Issues the requests of a load test by {@code mesohub.v1}. */
record NativeBenchCalls(
    BenchTargets targets, BenchRows rows, BenchObjects objects, BenchQuerySampler choice)
    implements BenchCalls {
  @Override
  public Future<Long> run(BenchMix.Op op, BenchCall call) {
    return switch (op) {
      case put -> put(call);
      case ping -> LegacyBenchCalls.ping(call);
      case upload -> objects.put(call);
      case download -> objects.get(call, choice.next());
      case latest ->
          call.stream(
              AnswerMessage.of(ObservationServiceGrpcClient.Latest),
              targets.latest(choice.next()),
              AnswerMessage::rows);
      default ->
          call.stream(
              AnswerMessage.of(ObservationServiceGrpcClient.Query),
              targets.query(op, choice.next()),
              AnswerMessage::rows);
    };
  }

  private Future<Long> put(BenchCall call) {
    PutRequest header = PutRequest.newBuilder().setHeader(rows.header()).build();
    PutRequest batch = PutRequest.newBuilder().setBatch(rows.batch()).build();
    return call.<PutRequest, PutResponse>open(ObservationServiceGrpcClient.Put)
        .compose(request -> {
          Future<PutResponse> answer = call.answer(request);
          request.write(header);
          request.end(batch);
          return answer;
        })
        .map(done -> done.getStored() + done.getUnchanged() + done.getCorrected());
  }
}
