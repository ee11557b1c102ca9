package org.mesohub.cli.export;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.export.dataset.ExportException;
import org.mesohub.cli.export.dataset.MonthSorter;
import org.mesohub.cli.export.dataset.Snapshot;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.catalog.Restorations;
import org.mesohub.storage.scan.AnswerBatch;

/** Reads the selected rows of one cluster, range by range, as of one commit. */
final class ExportSource {
  private final NodeClient client;
  private final QueryRequest query;

  ExportSource(NodeClient client, QueryRequest query) {
    this.client = client;
    this.query = query.toBuilder().setScope(Scope.SCOPE_LOCAL).build();
  }

  /** The selected times. */
  TimeRange range() {
    return RangeCodec.read(query.getSelection());
  }

  /** Everything else that decides the rows and their values, unambiguously. */
  String options() {
    // Manifests record this text, which has never named the quality that keeps everything.
    QueryRequest.Builder options = query.toBuilder();
    if (query.getQuality() == Quality.QUALITY_KEEP) {
      options.clearQuality();
    }
    return options
        .setSelection(query.getSelection().toBuilder().clearFromUs().clearToUs().clearRange())
        .toString();
  }

  /** The days of a range at the latest commit. */
  Snapshot snapshot(TimeRange range) {
    DaysRequest request =
        RangeCodec.write(range, DaysRequest.newBuilder())
            .setScope(Scope.SCOPE_LOCAL)
            .setFingerprints(true)
            .build();
    var days = new TreeMap<LocalDate, Snapshot.DayState>();
    DaysResponse last = DaysResponse.getDefaultInstance();
    try (var response = ResponseReader.open(client, ObservationServiceGrpcClient.Days, request)) {
      for (DaysResponse some = response.next(); some != null; some = response.next()) {
        for (DayInfo day : some.getDaysList()) {
          days.put(
              LocalDate.parse(day.getDay()),
              new Snapshot.DayState(day.getVersion(), day.getFingerprint()));
        }
        last = some;
      }
    }

    return new Snapshot(
        last.getCluster(), last.getCommit(), days, new Restorations(last.getRestorationsList()));
  }

  /** The other clusters that have named stations or networks, or that could not be queried. */
  List<String> otherHolders() {
    Selection named = query.getSelection();
    if (named.getNetworksCount() + named.getStationsCount() == 0) {
      return List.of();
    }
    var request = StationCalls.stations(named).setScope(Scope.SCOPE_AUTO);
    var clusters = new ArrayList<String>();
    try (var pages =
        ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request.build())) {
      for (var page = pages.next(); page != null; page = pages.next()) {
        FederationCodec.outcomes(page.getPeersList()).stream()
            .filter(peer -> peer.rows() > 0 || peer.isIncomplete())
            .forEach(peer -> clusters.add(peer.cluster()));
      }
    } catch (CallException e) {
      // The export itself needs no station list.
    }
    return clusters;
  }

  /** The node's warnings about the selected copies of other clusters' rows. */
  List<String> warnings() {
    try (QueryResultReader result = open(query.toBuilder().setLimit(1))) {
      while (result.next() != null) {
        // Only the end is needed.
      }
      return FederationCodec.outcomes(result.end().getPeersList()).stream()
          .flatMap(peer -> peer.warnings().stream())
          .map(Notice::text)
          .toList();
    }
  }

  /** The commit whose rows are read: the one requested, else that of the snapshot. */
  long commit(Snapshot snapshot) {
    return query.getAsOfCommit() == 0 ? snapshot.commit() : query.getAsOfCommit();
  }

  /** The columns of the whole selection. */
  List<Column> columns() {
    try (QueryResultReader result = open(query.toBuilder().setLimit(1))) {
      return result.columns();
    }
  }

  /** The same with the columns that do not leave the organisation. */
  List<Column> ownColumns() {
    return new ExportSource(client, query.toBuilder().clearOutside().build()).columns();
  }

  /**
   * Reads a range as the snapshot has it, or fails. If the cluster no longer keeps that commit, the
   * latest one serves, provided that the range has not changed.
   *
   * @param observer also receives each batch
   */
  QueryEnd read(
      Snapshot snapshot, TimeRange range, MonthSorter sorter, Consumer<ObservationBatch> observer)
      throws IOException {
    long commit;
    QueryEnd end;
    try (QueryResultReader result = openAsOf(commit(snapshot), range)) {
      // A requested commit is read exactly or not at all, so later changes do not matter.
      commit = query.getAsOfCommit() == 0 ? result.header().getCommit() : snapshot.commit();
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        sorter.add(batch.rows());
        observer.accept(batch.rows());
      }
      end = result.end();
    }
    snapshot.checkRead(range, commit, snapshot(range));
    return end;
  }

  /** The end of a read of a range, which has its sources. */
  QueryEnd credits(Snapshot snapshot, TimeRange range) {
    try (QueryResultReader result = openAsOf(commit(snapshot), range)) {
      while (result.next() != null) {
        // Only the end is needed.
      }
      return result.end();
    }
  }

  /** Starts the package of the selected rows. */
  DataPackage dataPackage(Snapshot snapshot) {
    if (commit(snapshot) == 0) {
      throw new ExportException("the cluster has no commit to cite; put some rows first");
    }
    return new DataPackage(
        client, query.toBuilder().setAsOfCommit(commit(snapshot)).build(), range());
  }

  private QueryResultReader openAsOf(long commit, TimeRange range) {
    QueryRequest.Builder request = query.toBuilder();
    RangeCodec.write(range, request.getSelectionBuilder());
    try {
      return open(request.setAsOfCommit(commit));
    } catch (CallException e) {
      if (!e.status().equals("OUT_OF_RANGE") || query.getAsOfCommit() != 0) {
        throw e;
      }
      return open(request.clearAsOfCommit());
    }
  }

  private QueryResultReader open(QueryRequest.Builder request) {
    return QueryResultReader.query(client, request.build());
  }
}
