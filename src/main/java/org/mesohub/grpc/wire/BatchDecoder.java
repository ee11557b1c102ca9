package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Reads and checks column batches; a batch that breaks a rule fails as INVALID with the field's
 * name.
 */
public final class BatchDecoder {
  /** Most cells of a batch: a few bytes can expand to many cells. */
  public static final long CELLS_MAX = 1 << 25;

  private BatchDecoder() {}

  /** Stations and times of a batch whose columns are those of the header, without its cells. */
  static ObservationBatch keys(WireBatch batch, List<Column> columns) {
    int rows = batch.rows;
    if (rows < 0 || rows > WireBatch.ROWS_MAX) {
      throw invalid("batch.rows: " + rows + " is not in 0.." + WireBatch.ROWS_MAX);
    }
    if (batch.columnsGiven != columns.size()) {
      throw invalid(
          "batch.columns: " + batch.columnsGiven + " given, the header names " + columns.size());
    }
    if ((long) rows * columns.size() > CELLS_MAX) {
      throw invalid(
          "batch.rows: %d rows of %d columns are more than %d cells: put fewer rows into a batch"
              .formatted(rows, columns.size(), CELLS_MAX));
    }
    List<StationKey> stations = batch.stations;
    check(stations);
    int[] station = station(batch.station, rows, stations.size());
    return new ObservationBatch(rows, stations, station, times(batch.timeDelta, rows), List.of());
  }

  /** Rows of a batch whose columns are those of the header. */
  public static ObservationBatch rows(WireBatch batch, List<Column> columns) {
    ObservationBatch keys = keys(batch, columns);
    int rows = keys.rows();
    List<StationKey> stations = keys.stations();
    int[] station = keys.station();
    long[] times = keys.timeMicros();
    if (batch.hasColumnsAsBytes()) {
      return new ObservationBatch(
          rows,
          stations,
          station,
          times,
          new WireColumns(columns, batch, new WireColumns.Keys(stations, station, times)));
    }
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      vectors.add(
          CellsDecoder.vector(
              batch.columns.get(i), columns.get(i), rows, "batch.columns[" + i + "]"));
    }
    return new ObservationBatch(rows, stations, station, times, vectors);
  }

  /**
   * Validates station ids and rejects duplicates. A set is needed only if they are not ascending,
   * as they are in results.
   */
  private static void check(List<StationKey> stations) {
    Set<StationKey> seen = null;
    for (int i = 0; i < stations.size(); i++) {
      StationKey key = stations.get(i);
      check(key.network(), true, i, "network");
      check(key.station(), false, i, "id");
      if (seen == null && i > 0 && stations.get(i - 1).compareTo(key) >= 0) {
        seen = new HashSet<>(stations.subList(0, i));
      }
      if (seen != null && !seen.add(key)) {
        throw invalid("batch.stations[" + i + "]: " + key + " is a duplicate; list each once");
      }
    }
  }

  private static void check(String id, boolean mayBeEmpty, int index, String field) {
    if (StationKey.isTooLong(id) || (id.isEmpty() && !mayBeEmpty)) {
      throw invalid(
          "batch.stations[%d].%s: %d to %d UTF-8 bytes are required"
              .formatted(index, field, mayBeEmpty ? 0 : 1, StationKey.ID_BYTES_MAX));
    }
  }

  private static int[] station(WireNumbers given, int rows, int stations) {
    length("batch.station", given.size(), rows);
    int[] station = new int[rows];
    for (int i = 0; i < rows; i++) {
      int index = given.intAt(i);
      if (index < 0 || index >= stations) {
        throw invalid(
            "batch.station[" + i + "]: no such station, there are " + stations + " in stations");
      }
      station[i] = index;
    }
    return station;
  }

  private static long[] times(WireNumbers deltas, int rows) {
    length("batch.time_delta_us", deltas.size(), rows);
    long[] times = new long[rows];
    long time = 0;
    for (int i = 0; i < rows; i++) {
      time += deltas.values()[i];
      if (!TimeRange.ALL.contains(time)) {
        throw invalid(
            "batch.time_delta_us[" + i + "]: gives a time outside of the years 1800 to 2199");
      }
      times[i] = time;
    }
    return times;
  }

  public static void length(String field, int count, int expected) {
    if (count != expected) {
      throw invalid(field + ": " + count + " values given, " + expected + " are required");
    }
  }
}
