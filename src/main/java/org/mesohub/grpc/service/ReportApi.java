package org.mesohub.grpc.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.access.NetworkDescriptions;
import org.mesohub.access.NetworkView;
import org.mesohub.analysis.ReportQuery;
import org.mesohub.analysis.WorkbookQuery;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Right;
import org.mesohub.cache.Page;
import org.mesohub.cache.Pages;
import org.mesohub.cache.ResultCache;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ReportCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.ReportResponse;
import org.mesohub.proto.v1.ReportServiceGrpcService;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.proto.v1.WorkbookResponse;
import org.mesohub.query.Selection;
import org.mesohub.report.Report;
import org.mesohub.report.ReportRequest;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.Workspace;

/** Serves {@code mesohub.v1.ReportService}. */
public record ReportApi(
    ResultCache results,
    WebGuard guard,
    NetworkDescriptions networks,
    @Nullable FederationApi federation) {

  public Service service(ServiceContext context, NodeApi node) {
    var reads = new ObservationReads(node, results, guard.followers());
    return context
        .service(ReportServiceGrpcService.SERVICE_DESCRIPTOR)
        .serverStream(
            "Report",
            Right.READ,
            org.mesohub.proto.v1.ReportRequest.parser(),
            (call, message) -> serve(call, reads, message))
        .serverStream(
            "Workbook",
            Right.READ,
            WorkbookRequest.parser(),
            (call, message) ->
                workbook(
                    call,
                    reads.reading(call, message.getMaxStalenessMs(), message.getScope()),
                    message))
        .build();
  }

  private void workbook(Call call, NodeApi node, WorkbookRequest message) {
    var options = new StatisticsOptions();
    var stations = message.getStationsList().stream().map(StationSelector::parse).toList();
    options.selection =
        new Selection(
            TimeRange.ALL, stations, Set.copyOf(message.getNetworksList()), null, List.of());
    options.from = message.getLocalFrom();
    options.to = message.getLocalTo();
    options.units = message.getUnits();
    options.zone = message.getZone();
    NetworkView view = NetworkView.of(call.caller().scope(), federation);
    Supplier<Workspace> spaces = () -> guard.workspace(call.caller().name());
    long now = System.currentTimeMillis() * 1_000;
    var query =
        new WorkbookQuery(node, options, now, call.caller(), spaces, id -> networks.of(id, view));
    call.cleanup(query::close);
    Outbound.<ByteString>pumpEach(
        call,
        () -> query.next(ByteString::copyFrom),
        data -> WorkbookResponse.newBuilder().setData(data).setAppliesZoneAndScope(true).build());
  }

  private void serve(
      Call call, ObservationReads reads, org.mesohub.proto.v1.ReportRequest message) {
    var request =
        new ReportRequest(
            message.getStation(),
            message.getMonth(),
            message.getYear(),
            message.getUnits(),
            message.getZone(),
            message.getDayStarts(),
            message.getBasePeriod(),
            message.getMaxMissing(),
            System.currentTimeMillis() * 1_000);
    request.validate();
    NodeApi node = reads.reading(call, message.getMaxStalenessMs(), message.getScope());
    NetworkView view = NetworkView.of(call.caller().scope(), federation);
    Supplier<Workspace> spaces = () -> guard.workspace(call.caller().name());
    Future<Listed<NodeApi.StationInfo>> listing = node.listStations(request.selection());
    listing
        .compose(
            listed -> ReportQuery.of(node, request, listed, networks, view, call.caller(), spaces))
        .onComplete(
            query -> write(call, query),
            e -> fail(call, listing.succeeded() ? listing.result().peers() : List.of(), e));
  }

  private void write(Call call, ReportQuery query) {
    String caller = call.caller().name();
    query
        .prepare()
        .compose(
            read -> {
              Supplier<Pages> make =
                  () ->
                      new ReportPages(
                          query, query.open(call.vertx(), read, () -> guard.workspace(caller)));
              return StatsCall.cached(call, results, read, "mesohub.v1.Report", make);
            })
        .onComplete(
            pages -> Outbound.pump(call, pages, e -> fail(call, query.peers(), e)), call::fail);
  }

  /** Reports failed peers first, because they may have the data that was not found. */
  private static void fail(Call call, List<PeerOutcome> peers, Throwable failure) {
    if (!PeerFailures.among(peers).isEmpty()) {
      call.write(response(peers).build());
    }
    call.fail(failure);
  }

  private static ReportResponse.Builder response(List<PeerOutcome> peers) {
    return ReportResponse.newBuilder()
        .addAllPeers(peers.stream().map(FederationCodec::write).toList());
  }

  /** An empty page, then one with the report. */
  private static final class ReportPages implements Pages {
    private final ReportQuery query;
    private final ReportQuery.Result result;
    private int position;

    ReportPages(ReportQuery query, ReportQuery.Result result) {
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
      var message = response(query.peers()).setReport(ReportCodec.write(report)).build();
      return new Page(List.of(Buffer.buffer(message.toByteArray())), 0);
    }

    @Override
    public void close() {
      result.close();
    }
  }
}
