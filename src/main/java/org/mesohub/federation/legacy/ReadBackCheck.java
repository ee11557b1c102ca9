package org.mesohub.federation.legacy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.segment.Batches;

/**
 * Determines from a legacy peer's query results which of a set of rows it stores. A row is present
 * if some row with its station and second has its values to two decimals, since these programs
 * round. Positions are ignored: such peers have their own station lists. Not thread-safe.
 */
final class ReadBackCheck {
  private static final long SECOND = 1_000_000L;
  private static final Set<String> POSITION = Set.of("SLAT", "SLON", "SELV");

  /** Values match within the larger of this and {@link #ABSOLUTE_TOLERANCE}, to allow rounding. */
  private static final double RELATIVE_TOLERANCE = 1e-6;

  private static final double ABSOLUTE_TOLERANCE = 0.005_1;

  private record Key(StationKey station, long second) {}

  private final ObservationBatch rows;
  private final List<ColumnVector.Decimals> measured;
  private final Map<Key, List<Integer>> indexesByKey = new HashMap<>();
  private final boolean[] present;
  private int missing;

  /** By row index, a description of the differing value that the peer stores. */
  private final Map<Integer, String> mismatches = new HashMap<>();

  /**
   * @param rows the expected rows, with columns of {@link VariableDictionary#mesowest}
   */
  ReadBackCheck(ObservationBatch rows) {
    this.rows = rows;
    this.present = new boolean[rows.rows()];
    this.missing = rows.rows();
    this.measured =
        rows.columns().stream()
            .filter(vector -> !isPosition(vector.column()))
            .map(ColumnVector.Decimals.class::cast)
            .toList();
    for (int row = 0; row < rows.rows(); row++) {
      indexesByKey.computeIfAbsent(key(rows, row), key -> new ArrayList<>(1)).add(row);
    }
  }

  static boolean isPosition(Column column) {
    return POSITION.contains(VariableDictionary.label(column));
  }

  private static Key key(ObservationBatch batch, int row) {
    return new Key(batch.stationAt(row), Math.floorDiv(batch.timeMicros()[row], SECOND));
  }

  /** Marks the expected rows that match rows returned by the peer. */
  void accept(ObservationBatch returned) {
    for (int row = 0; row < returned.rows(); row++) {
      for (int index : indexesByKey.getOrDefault(key(returned, row), List.of())) {
        if (present[index]) {
          continue;
        }
        String other = difference(index, returned, row);
        if (other.isEmpty()) {
          present[index] = true;
          missing--;
          mismatches.remove(index);
        } else {
          mismatches.put(index, other);
        }
      }
    }
  }

  /** Describes the first value in which a returned row differs; empty if it matches. */
  private String difference(int index, ObservationBatch returned, int row) {
    for (ColumnVector.Decimals sent : measured) {
      int state = sent.states()[index];
      if (state == CellState.ABSENT) {
        continue; // the peer may have this value from another source
      }
      OptionalInt at = returned.indexOf(sent.column());
      double actual =
          at.isPresent() ? value(returned.columns().get(at.getAsInt()), row) : Double.NaN;
      double expected = value(sent, index);
      boolean same = isNear(expected, actual) || isFilledFromWeather(sent.column(), index, actual);
      if (!same) {
        return "%s %s in place of %s"
            .formatted(VariableDictionary.label(sent.column()), text(actual), text(expected));
      }
    }
    return "";
  }

  private static String text(double value) {
    return Double.isNaN(value) ? "none" : Double.toString(value);
  }

  private static double value(ColumnVector vector, int row) {
    return vector instanceof ColumnVector.Decimals decimals && decimals.isPresent(row)
        ? Decimal.toDouble(decimals.unscaled()[row], decimals.states()[row])
        : Double.NaN;
  }

  private static boolean isNear(double one, double other) {
    return Double.isNaN(one)
        ? Double.isNaN(other)
        : Math.abs(one - other) <= Math.max(ABSOLUTE_TOLERANCE, RELATIVE_TOLERANCE * Math.abs(one));
  }

  /** Whether P24I holds the weather code, which legacy peers return in that column. */
  private boolean isFilledFromWeather(Column column, int index, double actual) {
    return VariableDictionary.label(column).equals("P24I")
        && measured.stream()
            .filter(vector -> VariableDictionary.label(vector.column()).equals("WTHR"))
            .anyMatch(vector -> isNear(value(vector, index), actual));
  }

  /** The number of expected rows that the peer has not returned. */
  int missing() {
    return missing;
  }

  ObservationBatch missingRows() {
    int[] indexes = IntStream.range(0, present.length).filter(row -> !present[row]).toArray();
    return Batches.gather(rows, indexes, indexes.length);
  }

  /** Describes the first missing row, with the differing value if the peer has one. */
  String firstMissing() {
    int row =
        IntStream.range(0, present.length).filter(at -> !present[at]).findFirst().orElseThrow();
    String other = mismatches.get(row);
    return "%s of %s%s"
        .formatted(
            rows.stationAt(row),
            Timestamps.formatPlain(rows.timeMicros()[row]),
            other == null ? "" : ", which is stored with " + other);
  }
}
