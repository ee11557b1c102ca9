package org.mesohub.grpc.service;

import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import org.mesohub.analysis.CheckQuery;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Right;
import org.mesohub.grpc.CheckCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.TimeExpression;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckResponse;
import org.mesohub.proto.v1.CheckServiceGrpcService;
import org.mesohub.proto.v1.QueryRequest;

/** Serves {@code mesohub.v1.CheckService}. */
public record CheckApi(NodeApi node, WebGuard guard) {
  /** Clients give up on a silent call. */
  private static final long HEARTBEAT_MS = 500;

  public Service service(ServiceContext context) {
    return context
        .service(CheckServiceGrpcService.SERVICE_DESCRIPTOR)
        .serverStream("Check", Right.READ, CheckRequest.parser(), this::serve)
        .build();
  }

  private void serve(Call call, CheckRequest request) {
    CheckQuery query = query(request);
    NodeApi view =
        ObservationReads.allowing(node, request.getMaxStalenessMs())
            .calledBy(call.reader())
            .reaching(ReadCalls.reach(call, request.getScope()));
    var done = new CompletableFuture<Void>();
    call.cleanup(() -> done.complete(null));
    long timer = call.vertx().setPeriodic(HEARTBEAT_MS, id -> sendHeartbeat(call));
    query
        .start(view, call.caller(), () -> guard.workspace(call.caller().name()), done)
        .andThen(ended -> call.vertx().cancelTimer(timer))
        .onComplete(result -> write(call, result, request.getUnchecked()), call::fail);
  }

  private static void sendHeartbeat(Call call) {
    if (!call.isDone() && !call.isFull()) {
      call.write(CheckResponse.getDefaultInstance());
    }
  }

  private static CheckQuery query(CheckRequest request) {
    var rows =
        QueryRequest.newBuilder()
            .setSelection(request.getSelection())
            .addAllVariables(request.getVariablesList())
            .setUnits(request.getUnits().isEmpty() ? "dictionary" : request.getUnits())
            .setAsOfCommit(request.getAsOfCommit())
            .setQualityValue(request.getQualityValue())
            .setRaw(request.getRaw());
    ZoneId zone =
        TimeExpression.zone(request.getZone().isEmpty() ? "UTC" : request.getZone())
            .orElseThrow(
                () -> ApiException.invalid("zone: expected one such as America/Denver or -07:00"));
    return new CheckQuery(
        RequestCodec.query(rows.build()), zone, false, System.currentTimeMillis() * 1_000);
  }

  private static void write(Call call, CheckQuery.Result result, boolean withUnchecked) {
    var events = result.events().iterator();
    var unchecked = result.unchecked().iterator();
    var end = ResponseCodec.end(result.sources(), result.peers()).getEnd().toBuilder();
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
                .setEnd(end.addAllNotices(result.notices()))
                .addAllWarnings(result.warnings())
                .addAllFailures(result.failures())
            ::build);
  }
}
