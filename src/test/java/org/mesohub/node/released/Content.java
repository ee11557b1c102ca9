package org.mesohub.node.released;

import static java.util.Comparator.comparing;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;

/**
 * A summary of all that a node stores.
 *
 * @param times digest of the rows' networks, stations and times
 * @param values digest of the rows' cells and of the stations' descriptions
 * @param columns those with at least one value
 */
record Content(long rows, String times, String values, SortedSet<String> columns) {

  static Content of(NodeFixture node) {
    var times = new Digest();
    var values = new Digest();
    var filled = new TreeSet<String>();
    long rows = 0;
    List<Column> columns = List.of();
    var query = QueryRequest.newBuilder().setRaw(true).build();
    for (QueryResponse part :
        NodeFixture.await(node.call(ObservationServiceGrpcClient.Query, List.of(query)))) {
      if (part.hasHeader()) {
        columns = BatchCodec.columns(part.getHeader().getColumnsList());
      } else if (part.hasBatch()) {
        ObservationBatch batch = AnswerMessage.read(part.toByteArray()).batch(columns).rows();
        add(batch, times, values, filled);
        rows += batch.rows();
      }
    }
    var all = List.of(StationsRequest.getDefaultInstance());
    NodeFixture.await(node.call(ObservationServiceGrpcClient.Stations, all)).stream()
        .flatMap(page -> page.getStationsList().stream())
        .map(Content::description)
        .sorted()
        .forEach(values::add);
    return new Content(rows, times.hex(), values.hex(), filled);
  }

  private static void add(
      ObservationBatch batch, Digest times, Digest values, SortedSet<String> filled) {
    List<ColumnVector> vectors =
        batch.columns().stream().sorted(comparing(vector -> name(vector.column()))).toList();
    List<String> names = vectors.stream().map(vector -> name(vector.column())).toList();
    var hasValue = new boolean[vectors.size()];
    for (int row = 0; row < batch.rows(); row++) {
      var station = batch.stationAt(row);
      times.add(station.network() + "/" + station.station() + "@" + batch.timeMicros()[row]);
      var cells = new StringBuilder();
      for (int column = 0; column < vectors.size(); column++) {
        ColumnVector vector = vectors.get(column);
        if (vector.states()[row] != CellState.ABSENT) {
          cells.append(names.get(column)).append('=').append(cell(vector, row)).append('\t');
          hasValue[column] |= vector.isPresent(row);
        }
      }
      values.add(cells);
    }
    for (int column = 0; column < hasValue.length; column++) {
      if (hasValue[column]) {
        filled.add(names.get(column));
      }
    }
  }

  /** All parts of a column's identity, in a notation that no release can change. */
  private static String name(Column column) {
    var name = new StringBuilder(column.variable().replace(' ', '␣'));
    if (!column.level().isEmpty()) {
      name.append('@').append(column.level());
    }
    if (column.sensor() != 0) {
      name.append('#').append(column.sensor());
    }
    if (column.intervalSeconds() != 0) {
      name.append('/').append(column.intervalSeconds()).append('s');
    }
    String unit = column.unit().replace(' ', '␣');
    return switch (column.kind()) {
      case DECIMAL -> name + "[" + unit + "]";
      case FLOAT32 -> name + "[" + unit + "]:float";
      case TEXT -> name + ":text";
    };
  }

  private static String cell(ColumnVector vector, int row) {
    if (!vector.isPresent(row)) {
      return "";
    }
    if (vector instanceof ColumnVector.Texts texts) {
      return texts.dictionary()[texts.codes()[row]];
    }
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString();
    }
    return Integer.toHexString(Float.floatToIntBits(((ColumnVector.Floats) vector).values()[row]));
  }

  private static String description(StationInfo info) {
    return String.join(
        "\t",
        info.getStation().getNetwork(),
        info.getStation().getId(),
        info.getName(),
        info.getLatitude(),
        info.getLongitude(),
        info.getElevationM(),
        info.getTimeZone());
  }
}
