package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;

/**
 * Collects, for each station of a chunk, the variables that it has values of and the history of its
 * position.
 */
final class StationSummaryCollector {
  static final List<String> POSITION = List.of("latitude", "longitude", "surface_altitude");

  private final Chunk chunk;
  private final BitSet[] columns;
  private final List<List<StationPlace>> places = new ArrayList<>();

  /** Lists of variables, which many stations have in common. */
  private final Map<BitSet, List<String>> lists = new HashMap<>();

  StationSummaryCollector(Chunk chunk) {
    this.chunk = chunk;
    this.columns = new BitSet[chunk.stations().size() + 1];
    for (int s = 0; s < columns.length; s++) {
      columns[s] = new BitSet();
      places.add(new ArrayList<>());
    }
  }

  /**
   * Decodes only the columns that have gaps, and that some station is not yet known to have.
   *
   * @param station per row, as in {@link StationSummary#of(Chunk, int[][])}
   * @param runs the first row of each run of one station, and then the number of rows
   */
  void addVariables(Block block, int[] station, int[] runs) {
    for (int c = 0; c < chunk.columns().size(); c++) {
      if (isVariable(chunk.columns().get(c)) && !block.isAbsent(c)) {
        addVariable(block, c, station, runs);
      }
    }
  }

  private void addVariable(Block block, int column, int[] station, int[] runs) {
    boolean full = chunk.isFull(column);
    byte[] states = null;
    for (int run = 1; run < runs.length; run++) {
      BitSet own = columns[station[runs[run - 1]]];
      if (full) {
        own.set(column);
      } else if (!own.get(column)) {
        states = states == null ? block.presence(column) : states;
        if (CellState.anyPresent(states, runs[run - 1], runs[run])) {
          own.set(column);
        }
      }
    }
  }

  private static boolean isVariable(Column column) {
    return !POSITION.contains(column.variable())
        && !column.variable().endsWith(VariableDictionary.FLAGS);
  }

  /**
   * @param coordinates the position columns of a block
   */
  void addPlaces(List<ColumnVector> coordinates, int[] station, long[] time) {
    ColumnVector.Decimals[] latitudes = inDegrees(coordinates, POSITION.get(0));
    ColumnVector.Decimals[] longitudes = inDegrees(coordinates, POSITION.get(1));
    List<ColumnVector> elevations = elevations(coordinates);
    for (int row = 0; row < station.length; row++) {
      if (row == 0
          || station[row] != station[row - 1]
          || changes(latitudes, row)
          || changes(longitudes, row)) {
        StationPlace place = place(latitudes, longitudes, elevations, time[row], row);
        if (place != null) {
          place.addTo(places.get(station[row]));
        }
      }
    }
  }

  /** The place of each row that has one. */
  static List<StationPlace> placesOfRows(ObservationBatch rows) {
    ColumnVector.Decimals[] latitudes = inDegrees(rows.columns(), POSITION.get(0));
    ColumnVector.Decimals[] longitudes = inDegrees(rows.columns(), POSITION.get(1));
    List<ColumnVector> elevations = elevations(rows.columns());
    return IntStream.range(0, rows.rows())
        .boxed()
        .flatMap(row ->
            Stream.ofNullable(
                place(latitudes, longitudes, elevations, rows.timeMicros()[row], row)))
        .toList();
  }

  private static @Nullable StationPlace place(
      ColumnVector.Decimals[] latitudes,
      ColumnVector.Decimals[] longitudes,
      List<ColumnVector> elevations,
      long time,
      int row) {
    double latitude = degrees(latitudes, row);
    double longitude = degrees(longitudes, row);
    // A GPS without a fix reports 0, 0.
    return Double.isNaN(latitude) || Double.isNaN(longitude) || (latitude == 0 && longitude == 0)
        ? null
        : new StationPlace(time, latitude, longitude, metres(elevations, row));
  }

  private static List<ColumnVector> elevations(List<ColumnVector> coordinates) {
    return coordinates.stream()
        .filter(cells ->
            cells.column().variable().equals(POSITION.get(2))
                && cells.column().kind() != ValueKind.TEXT
                && Units.convertible(cells.column().unit(), "m"))
        .toList();
  }

  /** Empty if a row has no elevation. */
  private static String metres(List<ColumnVector> elevations, int row) {
    for (ColumnVector cells : elevations) {
      if (cells.isPresent(row)) {
        return StationSummary.Position.textOf(
            cells, row, Units.conversion(cells.column().unit(), "m"));
      }
    }
    return "";
  }

  private static ColumnVector.Decimals[] inDegrees(
      List<ColumnVector> coordinates, String variable) {
    return coordinates.stream()
        .filter(cells ->
            cells.column().variable().equals(variable)
                && cells.column().unit().equals("deg")
                && cells.column().kind() == ValueKind.DECIMAL)
        .map(ColumnVector.Decimals.class::cast)
        .toArray(ColumnVector.Decimals[]::new);
  }

  private static boolean changes(ColumnVector.Decimals[] columns, int row) {
    for (ColumnVector.Decimals cells : columns) {
      if (cells.unscaled()[row] != cells.unscaled()[row - 1]
          || cells.states()[row] != cells.states()[row - 1]) {
        return true;
      }
    }
    return false;
  }

  /** The value of the last column that has one; NaN if none has. */
  private static double degrees(ColumnVector.Decimals[] columns, int row) {
    for (int i = columns.length - 1; i >= 0; i--) {
      if (columns[i].isPresent(row)) {
        return Decimal.toDouble(columns[i].unscaled()[row], columns[i].states()[row]);
      }
    }
    return Double.NaN;
  }

  /** Dictionary ids of the variables that a station has values of, ascending. */
  List<String> variables(int station) {
    return lists.computeIfAbsent(
        columns[station],
        bits -> {
          var names = new TreeSet<String>();
          bits.stream().forEach(c -> names.add(chunk.columns().get(c).variable().intern()));
          return List.copyOf(names);
        });
  }

  /** Where a station was, in order of time. */
  List<StationPlace> places(int station) {
    return StationPlace.merged(places.get(station), Collections.emptyList());
  }
}
