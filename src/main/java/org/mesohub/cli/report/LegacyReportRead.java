package org.mesohub.cli.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.analysis.ReportQuery;
import org.mesohub.api.NodeApi;
import org.mesohub.catalog.EditCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.grpc.ListCodec;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.query.AnswerSources;
import org.mesohub.report.Report;
import org.mesohub.report.ReportRequest;
import org.mesohub.report.ReportStation;
import org.mesohub.station.Edit;
import org.mesohub.station.NetworkDescription;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRow;

/** Fetches the inputs of a report from a node of 0.3.0, which lacks the call Report. */
final class LegacyReportRead {
  private final NodeClient client;
  private final Scope scope;

  /** By cluster; a failure prevails over a success in another call. */
  private final Map<String, PeerOutcome> peers = new LinkedHashMap<>();

  LegacyReportRead(NodeClient client, Scope scope) {
    this.client = client;
    this.scope = scope;
  }

  /** The outcomes of the clusters that have been queried. */
  List<PeerOutcome> peers() {
    return List.copyOf(peers.values());
  }

  private void add(List<PeerOutcome> outcomes) {
    for (PeerOutcome peer : outcomes) {
      peers.merge(peer.getCluster(), peer, (before, now) -> hasFailed(before) ? before : now);
    }
  }

  private static boolean hasFailed(PeerOutcome peer) {
    return PeerOutcomeText.isIncomplete(List.of(peer));
  }

  Report report(ReportRequest request) {
    ReportStation site = ReportQuery.station(request, sites(request.station()));
    var rows = new ArrayList<StatisticsRow>();
    var notices = new ArrayList<String>();
    long removed = 0;
    QueryEnd end = null;
    long commit;
    try (var messages =
        ResponseReader.open(
            client, ObservationServiceGrpcClient.Stats, statistics(request, site))) {
      for (StatsResponse message = messages.next(); message != null; message = messages.next()) {
        removed += message.getHeader().getRemovedValues();
        notices.addAll(message.getHeader().getNoticesList());
        message.getRows().getRowsList().forEach(row -> rows.add(StatisticsCodec.read(row)));
        end = message.hasEnd() ? message.getEnd() : end;
      }
      commit = messages.commit();
    }
    if (end == null) {
      throw CallException.lost("the response ended before its last message; try again");
    }
    add(end.getPeersList());
    return Report.of(
        request,
        rows,
        new Report.Provenance(
            site,
            StationCalls.networks(client)
                .getOrDefault(site.key().network(), NetworkDescription.NONE),
            rules(site, commit),
            end.getSourcesList().stream()
                .map(
                    one ->
                        new AnswerSources.Source(
                            one.getCluster(), one.getSource(), one.getLicence()))
                .toList(),
            removed,
            peers().stream()
                .filter(LegacyReportRead::hasFailed)
                .map(PeerOutcome::getCluster)
                .toList(),
            notices,
            List.of()));
  }

  private List<NodeApi.StationInfo> sites(String station) {
    var request = StationsRequest.newBuilder().addStations(station).setScope(scope).build();
    var sites = new ArrayList<NodeApi.StationInfo>();
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      for (StationsResponse page = pages.next(); page != null; page = pages.next()) {
        page.getStationsList().forEach(info -> sites.add(ListCodec.station(info)));
        add(page.getPeersList());
      }
    }
    return sites;
  }

  private StatsRequest statistics(ReportRequest request, ReportStation site) {
    StatisticsOptions daily = request.statistics(site);
    return StatisticsCodec.request(daily)
        .setSelection(Selection.newBuilder().addStations(site.key().toString()))
        .setScope(scope)
        .build();
  }

  /** Null for a reader without a token. */
  private @Nullable List<Edit> rules(ReportStation site, long commit) {
    var request =
        ListEditsRequest.newBuilder()
            .addStations(site.key().toString())
            .addAllKinds(List.of("flag", "adjust"))
            .setAsOfCommit(commit);
    try {
      return StationCalls.list(client, request.build()).stream().map(EditCodec::read).toList();
    } catch (CallException e) {
      if (e.isCallerRefused()) {
        return null;
      }
      throw e;
    }
  }
}
