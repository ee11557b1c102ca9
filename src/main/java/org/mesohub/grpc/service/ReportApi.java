package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Right;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.ReportCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.proto.v1.ReportResponse;
import org.mesohub.proto.v1.Reports;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.proto.v1.WorkbookResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.PastState;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ReportAnswer;
import org.mesohub.query.question.WorkbookQuery;
import org.mesohub.weather.report.Report;

/** Serves {@code mesohub.v1.ReportService}. */
public record ReportApi(CallContexts contexts, ResultCache results) {
  public Service service(ServiceContext context) {
    return context
        .service(Reports.getDescriptor().findServiceByName("ReportService"))
        .serverStream(
            "Report", Right.READ, org.mesohub.proto.v1.ReportRequest.parser(), this::serve)
        .serverStream("Workbook", Right.READ, WorkbookRequest.parser(), this::workbook)
        .build();
  }

  private void workbook(Call call, WorkbookRequest message) {
    ReadContext context =
        contexts.redirectable(call, message.getMaxStalenessMs(), message.getScope());
    Question.Workbook question = QuestionCodec.read(message, System.currentTimeMillis() * 1_000);
    PastState.find(context, message.getAsOf(), message.getZone(), question.nowMicros())
        .compose(past -> contexts.answerer(call, context).workbook(question.asOf(past.commit())))
        .onComplete(query -> write(call, query, context.notices()), call::fail);
  }

  private static void write(Call call, WorkbookQuery query, Notices notices) {
    call.cleanup(query::close);
    Outbound.<ByteString>pumpEach(
        call,
        () -> query.next(ByteString::copyFrom),
        data ->
            WorkbookResponse.newBuilder()
                .setData(data)
                .setAppliesZoneAndScope(true)
                .setAppliesAsOf(true)
                .addAllTypedNotices(NoticeCodec.write(query.hasEnded() ? notices.all() : List.of()))
                .build());
  }

  private void serve(Call call, org.mesohub.proto.v1.ReportRequest message) {
    long nowMicros = System.currentTimeMillis() * 1_000;
    Question.Report question = QuestionCodec.read(message, nowMicros);
    Answerer answerer =
        contexts.answerer(
            call, contexts.redirectable(call, message.getMaxStalenessMs(), message.getScope()));
    Notices notices = answerer.context().notices();
    PastState.find(answerer.context(), message.getAsOf(), message.getZone(), nowMicros)
        .compose(past -> answerer.report(new Question.Report(question.request().asOf(past))))
        .compose(query -> pages(call, answerer, query))
        .onComplete(
            pages -> Outbound.pump(call, pages, e -> fail(call, notices, e)),
            e -> fail(call, notices, e));
  }

  private Future<Pages> pages(Call call, Answerer answerer, ReportAnswer query) {
    ReadContext context = answerer.context();
    return query
        .prepare()
        .map(context::shared)
        .compose(read -> {
          Supplier<Pages> make =
              () ->
                  new ReportPages(
                      query,
                      query.open(call.vertx(), read, answerer.workspaces()),
                      context.notices());
          return StatsCall.cached(call, results, read, "mesohub.v1.Report", make);
        });
  }

  /** Reports failed peers first, because they may have the data that was not found. */
  private static void fail(Call call, Notices notices, Throwable failure) {
    if (!notices.reported().isEmpty()) {
      call.write(response(notices.reported(), notices).build());
    }
    call.fail(failure);
  }

  private static ReportResponse.Builder response(List<PeerOutcome> peers, Notices notices) {
    return ReportResponse.newBuilder()
        .addAllTypedNotices(NoticeCodec.write(notices.own()))
        .addAllPeers(peers.stream().map(FederationCodec::write).toList());
  }

  /** An empty page, then one with the report. */
  private static final class ReportPages implements Pages {
    private final ReportAnswer query;
    private final ReportAnswer.Result result;
    private final Notices notices;
    private int position;

    ReportPages(ReportAnswer query, ReportAnswer.Result result, Notices notices) {
      this.notices = notices;
      this.query = query;
      this.result = result;
    }

    @Override
    public Future<@Nullable Page> next() {
      return switch (position++) {
        case 0 -> Future.succeededFuture(new Page(List.of(), 0));
        case 1 -> result.encode(this::page).map(page -> page);
        default -> Future.succeededFuture();
      };
    }

    private Page page(Report report) {
      var message = response(query.peers(), notices).setReport(ReportCodec.write(report)).build();
      return new Page(List.of(Buffer.buffer(message.toByteArray())), 0);
    }

    @Override
    public void close() {
      result.close();
    }
  }
}
