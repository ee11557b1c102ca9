package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Isolation;
import org.mesohub.catalog.EditCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.proto.v1.StatsRow;
import org.mesohub.quality.check.FailedRead;
import org.mesohub.quality.check.Observations;
import org.mesohub.query.AnswerBatch;
import org.mesohub.station.Edit;

/** The reads of {@code check}, with the options of one query. */
final class NodeObservations implements Observations {
  /**
   * For more stations than this, a request names none, unless it must avoid one that has failed.
   */
  private static final int NAMED_MAX = 2_000;

  private final NodeClient client;
  private final QueryRequest query;
  private final ResultContents contents;
  private final Map<String, PeerOutcome> failedPeers = new LinkedHashMap<>();
  private final Set<String> queriedPeers = new TreeSet<>();
  private final Set<String> absentPeers = new TreeSet<>();
  private final Map<StationKey, RuntimeException> failedStations = new TreeMap<>();

  /** Why the list of stations may be incomplete; null if it is complete. */
  private @Nullable String damage;

  private QueryEnd end = QueryEnd.getDefaultInstance();

  /**
   * @param contents receives the selected rows
   */
  NodeObservations(NodeClient client, QueryRequest query, ResultContents contents) {
    this.client = client;
    this.query = query;
    this.contents = contents;
  }

  /**
   * All stations, after {@link #hasRows}. The failure of a peer that the query does not need is
   * only a warning, here and in later reads.
   */
  Map<StationKey, StationInfo> neighbours(Consumer<String> warn) {
    Set<String> needed = Set.copyOf(queriedPeers);
    Map<StationKey, StationInfo> all = stations(Selection.getDefaultInstance());
    failedPeers.keySet().stream().filter(peer -> !needed.contains(peer)).forEach(absentPeers::add);
    for (String peer : absentPeers) {
      failedPeers.remove(peer);
      warn.accept(
          "warning: cluster "
              + peer
              + " did not respond, so its stations were not used as neighbours");
    }
    return all;
  }

  /** The stations of a selection, whatever its times and its box. */
  Map<StationKey, StationInfo> stations(Selection selection) {
    StationsRequest.Builder request =
        StationsRequest.newBuilder()
            .addAllStations(selection.getStationsList())
            .addAllNetworks(selection.getNetworksList())
            .setMaxStalenessMs(query.getMaxStalenessMs())
            .setScope(query.getScope());
    var stations = new LinkedHashMap<StationKey, StationInfo>();
    try {
      list(request.build(), stations);
    } catch (CallException e) {
      requireDamage(e);
      damage = e.getMessage();
      try {
        list(request.setSkipDamaged(true).build(), stations);
      } catch (CallException afterIntactStations) {
        requireDamage(afterIntactStations);
      }
    }
    return stations;
  }

  private static void requireDamage(CallException e) {
    if (!e.status().equals("DATA_LOSS")) {
      throw e;
    }
  }

  private void list(StationsRequest request, Map<StationKey, StationInfo> stations) {
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      for (StationsResponse page = pages.next(); page != null; page = pages.next()) {
        page.getStationsList().forEach(one -> stations.put(StationSites.key(one), one));
        note(page.getPeersList());
      }
    }
  }

  /** Records the stations for which a read fails. Throws its cause if it has another. */
  void isolate(FailedRead failed) {
    if (!concernsStations(failed.failure())) {
      throw failed.failure();
    }
    failedStations.putAll(
        failed.culprits(
            (stations, read) -> Isolation.run(stations, read, NodeObservations::concernsStations)));
  }

  private static boolean concernsStations(RuntimeException e) {
    return e instanceof CallException call
        && Set.of("INVALID_ARGUMENT", "DATA_LOSS", "INTERNAL").contains(call.status());
  }

  boolean hasFailed(StationKey station) {
    return failedStations.containsKey(station);
  }

  /** Lines that say what could not be read. */
  List<String> failures() {
    var lines = new ArrayList<String>();
    if (damage != null) {
      lines.add(
          "INCOMPLETE: only this cluster's stations with intact rows were checked: " + damage);
    }
    failedStations.forEach(
        (station, e) ->
            lines.add(
                "INCOMPLETE: %s was neither checked nor used as a neighbour: %s"
                    .formatted(station, e.getMessage())));
    return lines;
  }

  /** Reads the query's rows to find their stations, with the times and variables of each. */
  Map<StationKey, StationInfo> stationsOfRows() {
    var found = new HashMap<StationKey, StationInfo.Builder>();
    read(
        query.toBuilder().clearUnits().build(),
        batch -> {
          for (int row = 0; row < batch.rows(); row++) {
            long time = batch.timeMicros()[row];
            StationInfo.Builder station =
                found.computeIfAbsent(
                    batch.stationAt(row), absent -> StationInfo.newBuilder().setFirstUs(time));
            station.setLastUs(time).setRows(station.getRows() + 1);
            for (ColumnVector cells : batch.columns()) {
              String variable = cells.column().variable();
              if (cells.isPresent(row) && !station.getVariablesList().contains(variable)) {
                station.addVariables(variable);
              }
            }
          }
        });
    var stations = new HashMap<StationKey, StationInfo>();
    found.forEach(
        (key, station) -> {
          station.getStationBuilder().setNetwork(key.network()).setId(key.station());
          stations.put(key, station.build());
        });
    return stations;
  }

  /** The flags that apply to the query. */
  List<Edit> flags() {
    if (query.getRaw()) {
      return List.of();
    }
    var request = ListEditsRequest.newBuilder().addKinds("flag");
    try {
      return StationCalls.list(client, request.setAsOfCommit(query.getAsOfCommit()).build())
          .stream()
          .map(EditCodec::read)
          .toList();
    } catch (CliException olderRelease) {
      if (olderRelease.exitCode() != ExitCode.REFUSED) {
        throw olderRelease;
      }
      return List.of();
    }
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    read(selection(stations, range).build(), variables, rows);
  }

  @Override
  public void readSelected(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    Selection.Builder selection = selection(stations, range);
    selection.addAllNetworks(query.getSelection().getNetworksList());
    if (query.getSelection().hasBbox()) {
      selection.setBbox(query.getSelection().getBbox());
    }
    // The notices explain each requested variable that the rows lack.
    var named = new TreeSet<>(variables);
    named.addAll(query.getVariablesList());
    end = read(selection.build(), named, rows.andThen(contents::add));
  }

  /** Whether the query may have a row. The node thereby validates it. */
  boolean hasRows() {
    var rows = new ResultContents(query);
    QueryRequest.Builder first = query.toBuilder().setLimit(1);
    try {
      read(first.build(), rows::add);
      return rows.rows() > 0;
    } catch (CallException e) {
      if (!concernsStations(e)) {
        throw e;
      }
      // An invalid query fails again without any station's rows.
      first.getSelectionBuilder().clearNetworks().clearStations().addStations("(none)");
      read(first.build(), rows::add);
      return true;
    }
  }

  private QueryEnd read(
      Selection selection, Set<String> variables, Consumer<ObservationBatch> rows) {
    var request = query.toBuilder().setSelection(selection).clearVariables();
    return read(request.addAllVariables(variables).build(), rows);
  }

  private QueryEnd read(QueryRequest request, Consumer<ObservationBatch> rows) {
    try (var result = QueryResultReader.query(client, request)) {
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        rows.accept(batch.rows());
      }
      note(result.peers());
      return result.end();
    }
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    // An amount at midnight closes the day before, which the local range allows for.
    StatsRequest request =
        StatsRequest.newBuilder()
            .setSelection(selection(stations, TimeRange.ALL))
            .setLocalFrom(range.firstDay().toString())
            .setLocalTo(Day.of(range.toMicros()).toString())
            .addVariables("precipitation")
            .addStatistics("sum")
            .setEvery("day")
            .setUnits("metric")
            .setRaw(query.getRaw())
            .setAsOfCommit(query.getAsOfCommit())
            .setMaxStalenessMs(query.getMaxStalenessMs())
            .setScope(query.getScope())
            .build();
    try (var pages = ResponseReader.open(client, ObservationServiceGrpcClient.Stats, request)) {
      for (StatsResponse page = pages.next(); page != null; page = pages.next()) {
        note(page.getEnd().getPeersList());
        for (StatsRow row : page.getRows().getRowsList()) {
          if (row.getValues(0).hasNumber() && Units.convertible(row.getUnit(), "mm")) {
            var station = new StationKey(row.getStation().getNetwork(), row.getStation().getId());
            double sum = Units.convert(row.getValues(0).getNumber(), row.getUnit(), "mm");
            totals.accept(
                new DailyTotal(station, Day.of(row.getStartUs()), sum, row.getCoverage()));
          }
        }
      }
    }
  }

  private Selection.Builder selection(Set<StationKey> stations, TimeRange range) {
    var selection = Selection.newBuilder().setFromUs(range.fromMicros()).setToUs(range.toMicros());
    // A selector cannot name a network with a slash.
    if ((stations.size() <= NAMED_MAX || !failedStations.isEmpty())
        && stations.stream().noneMatch(station -> station.network().contains("/"))) {
      stations.forEach(station -> selection.addStations(station.toString()));
    }
    return selection;
  }

  private void note(List<PeerOutcome> peers) {
    peers.forEach(peer -> queriedPeers.add(peer.getCluster()));
    peers.stream()
        .filter(peer -> !absentPeers.contains(peer.getCluster()))
        .filter(peer -> PeerOutcomeText.isIncomplete(List.of(peer)))
        .forEach(peer -> failedPeers.putIfAbsent(peer.getCluster(), peer));
  }

  /** The end of the selected rows, with the peers that failed in any read. */
  QueryEnd end() {
    return end.toBuilder()
        .clearPeers()
        .addAllPeers(
            end.getPeersList().stream()
                .filter(peer -> !failedPeers.containsKey(peer.getCluster()))
                .toList())
        .addAllPeers(failedPeers.values())
        .build();
  }
}
