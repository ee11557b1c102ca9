package org.mesohub.node.model;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.Collected;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Variable;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;

/** Rows through gRPC and in exports. */
final class GrpcQuestions {
  private static final Pattern CELL = Pattern.compile("([^ {]+)=(-?[0-9.]+)");

  private GrpcQuestions() {}

  static void raw(Inquiry inquiry) {
    inquiry.rows().forEach(row -> inquiry.expected().putAll(row.name(), row.raw()));
    read(
        inquiry,
        inquiry
            .client()
            .call(ObservationServiceGrpcClient.Query, query(inquiry).setRaw(true).build()));
  }

  static void kept(Inquiry inquiry) {
    inquiry.rows().forEach(row -> inquiry.expected().putAll(row.name(), row.values()));
    QueryRequest query = query(inquiry).setQuality(Quality.QUALITY_KEEP).build();
    read(inquiry, inquiry.client().call(ObservationServiceGrpcClient.Query, query));
  }

  static void rows(Inquiry inquiry) {
    inquiry.rows().forEach(row -> inquiry.expected().putAll(row.name(), row.good()));
    read(
        inquiry, inquiry.client().call(ObservationServiceGrpcClient.Query, query(inquiry).build()));
  }

  /** A condition tests the values after adjustments and quality control. */
  static void frost(Inquiry inquiry) {
    inquiry.rows().stream()
        .filter(row -> row.good().getOrDefault(TEMPERATURE, Double.NaN) < -0.05)
        .forEach(row -> inquiry.expected().putAll(row.name(), row.good()));
    QueryRequest.Builder query = query(inquiry);
    query
        .getSelectionBuilder()
        .addWhereBuilder()
        .setVariable(TEMPERATURE.id)
        .setOp(Condition.Op.LT)
        .addValues("-0.05");
    read(inquiry, inquiry.client().call(ObservationServiceGrpcClient.Query, query.build()));
  }

  static void count(Inquiry inquiry) {
    String name = Objects.requireNonNullElse(inquiry.filter().id(), "all") + " rows";
    inquiry.expected().put(name, inquiry.rows().size());
    List<QueryResponse> result =
        inquiry
            .client()
            .call(ObservationServiceGrpcClient.Query, query(inquiry).setCountOnly(true).build());
    inquiry.actual().put(name, result.get(0).getHeader().getCount());
  }

  /** A row whose measurements are all bad gives way to an earlier one that has any. */
  static void latest(Inquiry inquiry) {
    var latest = new HashMap<String, Row>();
    for (Row row : inquiry.rows()) {
      latest.merge(
          row.station(),
          row,
          (earlier, later) ->
              earlier.hasGoodMeasurement() && !later.hasGoodMeasurement() ? earlier : later);
    }
    latest.values().forEach(row -> inquiry.expected().putAll(row.name(), row.good()));
    var request =
        LatestRequest.newBuilder()
            .setSelection(inquiry.filter().selection())
            .setScope(inquiry.client().scope());
    read(inquiry, inquiry.client().call(ObservationServiceGrpcClient.Latest, request.build()));
  }

  static void export(Inquiry inquiry) throws IOException {
    inquiry.rows().forEach(row -> inquiry.expected().putAll(row.name(), row.good()));
    Path folder = inquiry.client().exportFolder();
    RecoveryRig.run(inquiry.client().node(), "export", "--qc", "remove", folder.toString())
        .succeeded();
    for (Path file : RecoveryRig.files(folder)) {
      if (file.endsWith("data.parquet")) {
        for (String row : parquetRows(folder.resolve(file))) {
          readCells(inquiry, row.substring(0, row.indexOf('Z') + 1), row);
        }
      }
    }
  }

  /** The reader refuses a column {@code adjusted}, so that gets another name of the same length. */
  private static List<String> parquetRows(Path file) throws IOException {
    String bytes = Files.readString(file, ISO_8859_1).replace("adjusted", "reviewed");
    return Collected.of(bytes.getBytes(ISO_8859_1)).rows();
  }

  private static QueryRequest.Builder query(Inquiry inquiry) {
    return QueryRequest.newBuilder()
        .setSelection(inquiry.filter().selection())
        .setScope(inquiry.client().scope());
  }

  private static void read(Inquiry inquiry, List<QueryResponse> result) {
    for (String row : NodeFixture.rowsOf(result)) {
      String[] parts = row.split("@(?=\\d)|\\{", 3);
      readCells(
          inquiry, parts[0] + " " + Instant.ofEpochMilli(Long.parseLong(parts[1]) / 1_000), row);
    }
  }

  private static void readCells(Inquiry inquiry, String name, String row) {
    CELL.matcher(row)
        .results()
        .forEach(cell -> inquiry.actual().put(name + " " + id(cell.group(1)), cell.group(2)));
  }

  private static String id(String label) {
    return Stream.of(Variable.values())
        .filter(one -> one.label.equals(label))
        .map(one -> one.id)
        .findFirst()
        .orElse(label);
  }
}
