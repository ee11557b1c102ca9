package org.mesohub.cli.read;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.rules.Target;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.query.question.ResultSummary;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.VariableNames;

/**
 * The stations and variables that have contributed to a result, as far as its request names any.
 */
public final class ResultContents {
  final Set<StationKey> stations = new HashSet<>();

  /** Those with a value, named as by {@link VariableNames#of}. */
  final Set<String> variables = new HashSet<>();

  private final boolean tracksStations;
  private final boolean tracksVariables;
  private volatile long rows;

  /** Whether values are adjusted, and the output does not mark them. */
  boolean hidesAdjustments;

  /** Whether the output is a table for people. */
  boolean isTable;

  final SplitVariables split = new SplitVariables();

  /** Whether it has the running total of a gauge. */
  boolean hasCounter;

  /** What else the output format has left out or assumed, as lines for the user. */
  final List<String> losses = new ArrayList<>();

  /** The notices in the header of statistics. */
  public final List<String> sentences = new ArrayList<>();

  final Unadjustable unadjustable = new Unadjustable();

  public ResultContents(QueryRequest request) {
    tracksStations =
        request.getSelection().getStationsCount() + request.getSelection().getNetworksCount() > 0;
    tracksVariables = request.getVariablesCount() > 0;
  }

  /** Readable from any thread; one thread adds. */
  public long rows() {
    return rows;
  }

  /** Adds a row of statistics. */
  public void add(StationKey station, String variable) {
    stations.add(station);
    variables.add(variable);
    count(1);
  }

  void add(ObservationBatch batch) {
    hasCounter |= batch.columns().stream().map(ColumnVector::column).anyMatch(Target::isCounter);
    if (tracksStations) {
      var used = new BitSet();
      for (int row = 0; row < batch.rows(); row++) {
        used.set(batch.station()[row]);
      }
      used.stream().forEach(station -> stations.add(batch.stations().get(station)));
    }
    if (tracksVariables) {
      for (ColumnVector cells : batch.columns()) {
        String name = VariableNames.of(cells.column());
        if (!variables.contains(name)
            && IntStream.range(0, batch.rows()).anyMatch(cells::isPresent)) {
          variables.add(name);
        }
      }
    }
    split.add(batch);
    unadjustable.add(batch, 0, batch.rows(), TimeRange.ALL);
    count(batch.rows());
  }

  /**
   * Asks the node why this result is empty or lacks something that was named. Makes no call if
   * nothing seems to be missing.
   *
   * @param fallback see {@link ResultSummary}
   */
  List<Notice> explain(NodeClient client, QueryRequest request, ZoneId zone, String fallback) {
    List<String> named = request.getSelection().getStationsList();
    var networks = new HashSet<String>();
    Set<String> keys =
        stations.stream()
            .filter(key -> !named.isEmpty() || networks.add(key.network()))
            .map(StationKey::toString)
            .collect(Collectors.toSet());
    var result = new ResultSummary(rows, keys, variables, fallback);
    boolean hasVariables = result.absentVariables(request.getVariablesList()).isEmpty();
    boolean hasKeys =
        result.absentStations(named).isEmpty()
            && result.absentNetworks(request.getSelection().getNetworksList()).isEmpty();
    // The rows after a limit may have any station or value.
    boolean isCut = rows > 0 && rows == request.getLimit();
    if (rows > 0 && hasVariables && (hasKeys || isCut)) {
      return List.of();
    }

    QueryRequest.Builder query = request.toBuilder().clearCountOnly();
    query
        .getExplainBuilder()
        .setZone(zone.getId())
        .getReceivedBuilder()
        .setRows(rows)
        .addAllStations(keys)
        .addAllVariables(variables)
        .setFallback(fallback);
    var reasons = new ArrayList<Notice>();
    try {
      client.forEach(
          ObservationServiceGrpcClient.Query,
          query.build(),
          one -> reasons.addAll(NoticeCodec.read(one.getEnd().getTypedNoticesList())));
    } catch (CallException e) {
      // A hint must not change the exit code.
    }
    if (isCut) {
      reasons.removeIf(one ->
          one.code() != ReadCode.VARIABLE_NOT_STORED && one.code() != ReadCode.VARIABLE_DERIVABLE);
    }
    return rows == 0 && reasons.isEmpty() ? List.of(ReadCode.NO_ROWS.of()) : reasons;
  }

  private synchronized void count(int more) {
    rows += more;
  }
}
