package org.mesohub.grpc.service;

import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Right;
import org.mesohub.grpc.OverviewCodec;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.OverviewHeader;
import org.mesohub.proto.v1.OverviewResponse;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.weather.overview.Overview;

/** Serves {@code mesohub.v1.OverviewService}. */
public final class OverviewApi {
  private static final int MESSAGE_ROWS = 250;

  private OverviewApi() {}

  public static Service of(ServiceContext context, CallContexts contexts) {
    return context
        .service(org.mesohub.proto.v1.Overview.getDescriptor().findServiceByName("OverviewService"))
        .serverStream(
            "List",
            Right.READ,
            org.mesohub.proto.v1.OverviewRequest.parser(),
            (call, message) -> list(call, contexts, message))
        .build();
  }

  private static void list(
      Call call, CallContexts contexts, org.mesohub.proto.v1.OverviewRequest message) {
    ReadContext context = contexts.open(call, 0, message.getScope());
    contexts
        .answerer(context)
        .overview(QuestionCodec.read(message))
        .onComplete(overview -> write(call, overview, context.notices()), call::fail);
  }

  private static void write(Call call, Overview overview, Notices notices) {
    var begun = new AtomicBoolean();
    Iterator<List<@Nullable Object>> remaining = overview.rows().iterator();
    Callable<@Nullable Buffer> next =
        () -> {
          var response = OverviewResponse.newBuilder();
          if (!begun.getAndSet(true)) {
            response.setHeader(header(overview, notices));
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

  private static OverviewHeader header(Overview overview, Notices notices) {
    return OverviewCodec.header(overview).toBuilder()
        .clearIncomplete()
        .addAllIncomplete(notices.failures().stream().map(PeerOutcome::cluster).toList())
        .addAllRequestNotices(NoticeCodec.write(notices.all()))
        .build();
  }
}
