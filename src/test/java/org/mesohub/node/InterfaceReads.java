package org.mesohub.node;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Selection;

/** Reads one selection through each interface of a node, with default options. */
public record InterfaceReads(NodeFixture node) {
  /**
   * A response and the oracle's rows in a common form.
   *
   * @param incomplete how the response showed that it may lack rows; empty if it did not
   */
  public record Read(String name, List<String> actual, List<String> expected, String incomplete) {}

  /**
   * @param checked the rows without failed values
   */
  public List<Read> all(Selection selection, List<Row> rows, List<Row> checked) throws Exception {
    QueryRequest query =
        QueryRequest.newBuilder().setSelection(selection).setQuality(Quality.QUALITY_KEEP).build();
    var reads = new ArrayList<Read>();
    reads.add(values(query.toBuilder().setQuality(Quality.QUALITY_REMOVE).build(), checked));
    reads.add(grpc("Query", query(query), rows));
    reads.add(
        grpc(
            "Query of one variable with a limit",
            query(query.toBuilder().addVariables("RELH").setLimit(5).build()),
            rows.stream().limit(5).map(row -> only("RELH", row)).toList()));
    reads.add(
        grpc(
            "Latest",
            NodeFixture.await(
                node.call(
                    ObservationServiceGrpcClient.Latest,
                    List.of(
                        LatestRequest.newBuilder()
                            .setSelection(selection)
                            .setQuality(Quality.QUALITY_KEEP)
                            .build()))),
            UnionOracle.latest(rows)));
    List<QueryResponse> count = query(query.toBuilder().setCountOnly(true).build());
    reads.add(
        new Read(
            "count",
            List.of("" + count.get(0).getHeader().getCount()),
            List.of("" + rows.size()),
            incomplete(count)));
    if (selection.getNetworksCount() + selection.getStationsCount() + selection.getWhereCount() == 0
        && !selection.hasBbox()
        && selection.getFromUs() % Day.MICROS + selection.getToUs() % Day.MICROS == 0) {
      reads.add(days(selection, rows));
    }
    if (!selection.hasBbox()) {
      reads.addAll(new TextReads(node, selection, rows, checked).all());
    }
    return reads;
  }

  private Read days(Selection selection, List<Row> rows) {
    List<DaysResponse> response =
        NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Days,
                List.of(
                    DaysRequest.newBuilder()
                        .setFromUs(selection.getFromUs())
                        .setToUs(selection.getToUs())
                        .build())));
    var counts = new TreeMap<Day, Integer>();
    rows.forEach(row -> counts.merge(Day.of(row.key().time()), 1, Integer::sum));
    return new Read(
        "Days",
        response.stream()
            .flatMap(part -> part.getDaysList().stream())
            .map(day -> day.getDay() + "=" + day.getRows())
            .toList(),
        counts.entrySet().stream().map(Object::toString).toList(),
        failures(response.stream().flatMap(part -> part.getPeersList().stream())));
  }

  private List<QueryResponse> query(QueryRequest query) {
    return NodeFixture.await(node.call(ObservationServiceGrpcClient.Query, List.of(query)));
  }

  /** Compares only the rows of a query. */
  public Read values(QueryRequest query, List<Row> rows) {
    List<QueryResponse> response = query(query);
    return new Read(
        query.toString(), NodeFixture.rowsOf(response), texts(rows), incomplete(response));
  }

  private static Row only(String label, Row row) {
    var cells = new TreeMap<>(row.cells());
    cells.keySet().retainAll(List.of(label, "adjusted"));
    return new Row(row.key(), cells);
  }

  private static List<String> texts(List<Row> rows) {
    return rows.stream()
        .map(row ->
            "%s/%s@%d%s"
                .formatted(row.key().network(), row.key().station(), row.key().time(), row.cells()))
        .toList();
  }

  private static Read grpc(String name, List<QueryResponse> response, List<Row> rows) {
    var actual = new ArrayList<>(NodeFixture.rowsOf(response));
    var expected = new ArrayList<>(texts(rows));
    // The decimals of a value name its source; a row without values does not show its own.
    if (rows.stream().noneMatch(row -> row.cells().isEmpty())) {
      response.get(response.size() - 1).getEnd().getSourcesList().stream()
          .map(source -> source.getSource())
          .sorted()
          .forEach(actual::add);
      rows.stream()
          .flatMap(row -> row.cells().values().stream())
          .filter(value -> value.contains("."))
          .map(value -> value.substring(value.indexOf('.') + 1))
          .distinct()
          .sorted()
          .forEach(expected::add);
    }
    return new Read(name, actual, expected, incomplete(response));
  }

  private static String incomplete(List<QueryResponse> response) {
    return failures(response.get(response.size() - 1).getEnd().getPeersList().stream());
  }

  private static String failures(Stream<PeerOutcome> outcomes) {
    return outcomes
        .filter(peer ->
            peer.getState() != PeerOutcome.State.OK
                && peer.getState() != PeerOutcome.State.DUPLICATE)
        .map(Object::toString)
        .collect(Collectors.joining());
  }
}
