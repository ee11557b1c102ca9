package org.mesohub.cli.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.catalog.EditCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.grpc.ListCodec;
import org.mesohub.grpc.PeerStatisticsCodec;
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
import org.mesohub.query.StationTimeline;
import org.mesohub.station.Edit;
import org.mesohub.station.NetworkDescription;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.web.Site;
import org.mesohub.web.report.Report;
import org.mesohub.web.report.ReportRequest;

/** The calls that one report needs: its station, the daily statistics, and the rules of those. */
final class ReportRead {
  private final NodeClient client;
  private final Scope scope;

  /** By cluster; a failure prevails over a success in another call. */
  private final Map<String, PeerOutcome> peers = new LinkedHashMap<>();

  ReportRead(NodeClient client, Scope scope) {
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
    Site site = request.only(sites(request.station()));
    var rows = new ArrayList<StatisticsRow>();
    long removed = 0;
    QueryEnd end = null;
    long commit;
    try (var messages =
        ResponseReader.open(
            client, ObservationServiceGrpcClient.Stats, statistics(request, site))) {
      for (StatsResponse message = messages.next(); message != null; message = messages.next()) {
        removed += message.getHeader().getRemovedValues();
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
            peers().stream().filter(ReportRead::hasFailed).map(PeerOutcome::getCluster).toList()));
  }

  private List<Site> sites(String station) {
    var request = StationsRequest.newBuilder().addStations(station).setScope(scope).build();
    var sites = new ArrayList<Site>();
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      for (StationsResponse page = pages.next(); page != null; page = pages.next()) {
        page.getStationsList().forEach(info -> sites.add(site(ListCodec.station(info))));
        add(page.getPeersList());
      }
    }
    return sites;
  }

  private static Site site(NodeApi.StationInfo info) {
    return new Site(
        info.key(),
        info.description(),
        info.firstMicros(),
        info.lastMicros(),
        info.rows(),
        info.variables(),
        StationTimeline.of(info.history(), info.description(), info.places()));
  }

  private StatsRequest statistics(ReportRequest request, Site site) {
    StatisticsOptions daily = request.statistics(site);
    return PeerStatisticsCodec.write(daily).toBuilder()
        .setSelection(Selection.newBuilder().addStations(site.key().toString()))
        .setScope(scope)
        .build();
  }

  /** Null for a reader without a token. */
  private @Nullable List<Edit> rules(Site site, long commit) {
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
