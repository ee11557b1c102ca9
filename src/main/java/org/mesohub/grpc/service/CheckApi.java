package org.mesohub.grpc.service;

import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.concurrent.CompletableFuture;
import org.mesohub.api.Right;
import org.mesohub.grpc.CheckCodec;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckResponse;
import org.mesohub.proto.v1.Checks;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.CheckQuery;
import org.mesohub.query.question.Question;

/** Serves {@code mesohub.v1.CheckService}. */
public record CheckApi(CallContexts contexts) {
  /** Clients give up on a silent call. */
  private static final long HEARTBEAT_MS = 500;

  public Service service(ServiceContext context) {
    return context
        .service(Checks.getDescriptor().findServiceByName("CheckService"))
        .serverStream("Check", Right.READ, CheckRequest.parser(), this::serve)
        .build();
  }

  private void serve(Call call, CheckRequest request) {
    Question.Check question = QuestionCodec.read(request, System.currentTimeMillis() * 1_000);
    ReadContext context = contexts.open(call, request.getMaxStalenessMs(), request.getScope());
    context.notices().addAll(RequestCodec.notices(request.getSelection()));
    var done = new CompletableFuture<Void>();
    call.cleanup(() -> done.complete(null));
    long timer = call.vertx().setPeriodic(HEARTBEAT_MS, id -> sendHeartbeat(call));
    contexts
        .answerer(context)
        .check(question, done)
        .andThen(ended -> call.vertx().cancelTimer(timer))
        .onComplete(
            result -> write(call, result, context.notices(), request.getUnchecked()), call::fail);
  }

  private static void sendHeartbeat(Call call) {
    if (!call.isDone() && !call.isFull()) {
      call.write(CheckResponse.getDefaultInstance());
    }
  }

  private static void write(
      Call call, CheckQuery.Result result, Notices notices, boolean withUnchecked) {
    var events = result.events().iterator();
    var unchecked = result.unchecked().iterator();
    var end = Ends.of(result.sources(), result.peers(), notices).toBuilder();
    ResponseCodec.peers(call.trailers(), end.getPeersList());
    Outbound.pump(
        call,
        () -> {
          var message = CheckResponse.newBuilder();
          if (events.hasNext()) {
            message.addEvents(CheckCodec.write(events.next()));
          } else if (withUnchecked && unchecked.hasNext()) {
            message.addUnchecked(CheckCodec.write(unchecked.next()));
          } else {
            return null;
          }
          return Buffer.buffer(message.build().toByteArray());
        },
        CheckResponse.newBuilder()
                .setEnd(end.addAllNotices(Notice.texts(result.notices())))
                .addAllWarnings(Notice.texts(result.warnings()))
                .addAllFailures(result.failures())
            ::build);
  }
}
