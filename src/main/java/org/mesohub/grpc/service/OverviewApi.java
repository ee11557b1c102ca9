package org.mesohub.grpc.service;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Overviews;
import org.mesohub.api.Reach;
import org.mesohub.api.Right;
import org.mesohub.grpc.OverviewCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.overview.Overview;
import org.mesohub.overview.OverviewRequest;
import org.mesohub.proto.v1.OverviewResponse;
import org.mesohub.proto.v1.OverviewServiceGrpcService;
import org.mesohub.routing.Scope;

/** Serves {@code mesohub.v1.OverviewService}. */
public final class OverviewApi {
  private static final int MESSAGE_ROWS = 250;

  private OverviewApi() {}

  public static Service of(ServiceContext context, NodeApi node) {
    return context
        .service(OverviewServiceGrpcService.SERVICE_DESCRIPTOR)
        .serverStream(
            "List",
            Right.READ,
            org.mesohub.proto.v1.OverviewRequest.parser(),
            (call, message) -> list(call, node.calledBy(call.caller()), message))
        .build();
  }

  private static void list(Call call, NodeApi node, org.mesohub.proto.v1.OverviewRequest message) {
    Reach reach = ReadCalls.reach(call, message.getScope());
    var request =
        new OverviewRequest(
            RequestCodec.selection(message.getSelection()),
            OverviewRequest.parseStates(message.getStatesList()),
            message.getSearch(),
            message.getVariablesList(),
            OverviewRequest.parseUnits(message.getUnits()),
            message.getSort(),
            Integer.toUnsignedLong(message.getOffset()),
            message.hasLimit() ? Integer.toUnsignedLong(message.getLimit()) : -1,
            message.hasWaitMs() ? Integer.toUnsignedLong(message.getWaitMs()) : -1,
            reach.scope() == Scope.ALL,
            false);

    Future<String> peers =
        reach.scope() != Scope.AUTO
            ? Future.succeededFuture("")
            : node.reaching(reach).peerVersions(false);
    peers
        .compose(
            versions ->
                Overviews.of(node, request)
                    .map(own -> versions.isEmpty() ? own : own.withoutPeers()))
        .onComplete(overview -> write(call, overview), call::fail);
  }

  private static void write(Call call, Overview overview) {
    var begun = new AtomicBoolean();
    Iterator<List<@Nullable Object>> remaining = overview.rows().iterator();
    Callable<@Nullable Buffer> next =
        () -> {
          var response = OverviewResponse.newBuilder();
          if (!begun.getAndSet(true)) {
            response.setHeader(OverviewCodec.header(overview));
          } else if (!remaining.hasNext()) {
            return null;
          }
          while (remaining.hasNext() && response.getRowsCount() < MESSAGE_ROWS) {
            response.addRows(OverviewCodec.row(remaining.next()));
          }
          return Buffer.buffer(response.build().toByteArray());
        };
    Outbound.pumpLater(call, () -> call.vertx().executeBlocking(next, false));
  }
}
