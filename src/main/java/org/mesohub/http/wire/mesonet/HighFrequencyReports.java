package org.mesohub.http.wire.mesonet;

import java.util.BitSet;
import java.util.List;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;

/**
 * Recognises the five-minute airport reports that {@code hfmetars=0} excludes. IEM marks them in
 * the report's text. MesoWest files have no mark, so there they are inferred from their cadence,
 * which leaves AWOS stations their routine reports at minutes 15, 35 and 55.
 */
final class HighFrequencyReports {
  private static final String AIRPORT_NETWORK = "1";
  private static final String REPORT = "raw_report";
  private static final String SEA_LEVEL_PRESSURE = "air_pressure_at_mean_sea_level";
  private static final long STEP_MICROS = 300_000_000L;

  /** Variables to read besides the requested ones. */
  static final List<String> VARIABLES = List.of(REPORT, SEA_LEVEL_PRESSURE);

  /** Greatest distance of a neighbour in the cadence; one report between them may be missing. */
  static final long NEIGHBOUR_MICROS = 2 * STEP_MICROS;

  /** How far before a station's last row its latest official report is searched. */
  static final long LOOKBACK_MICROS = 86_400_000_000L;

  /** What a row shows by itself. */
  enum Evidence {
    OFFICIAL,
    MARKED,
    /** High-frequency if it has a neighbour on the five-minute grid. */
    ON_GRID
  }

  private HighFrequencyReports() {}

  static boolean mayOccurAt(Site site) {
    return site.key().network().equals(AIRPORT_NETWORK) || site.variables().contains(REPORT);
  }

  static Evidence evidence(ObservationBatch batch, int row) {
    boolean official =
        !isOnGrid(batch.timeMicros()[row])
            || !batch.stationAt(row).network().equals(AIRPORT_NETWORK);
    for (ColumnVector cells : batch.columns()) {
      if (!cells.isPresent(row)) {
        continue;
      }
      String variable = cells.column().variable();
      official |= variable.equals(SEA_LEVEL_PRESSURE);
      if (variable.equals(REPORT) && cells instanceof ColumnVector.Texts texts) {
        String report = texts.dictionary()[texts.codes()[row]];
        if (report.contains("MADISHF")) {
          return Evidence.MARKED;
        }
        official |= report.startsWith("SPECI");
      }
    }
    return official ? Evidence.OFFICIAL : Evidence.ON_GRID;
  }

  /** Removes them, and the rows that were only read to recognise them. */
  static void remove(StationColumns series, MesonetRequest request) {
    var keep = new BitSet(series.rows);
    TimeRange range = request.inputRange();
    long readFrom = request.readRange().fromMicros(); // earlier rows are those of a gauge's outage
    boolean oneRow = request.isAnyAge() && request.wanted().asked().isEmpty();
    for (int row = series.rows - 1; row >= 0; row--) {
      long age = series.time[series.rows - 1] - series.time[row];
      boolean requested =
          request.isAnyAge()
              ? age <= LOOKBACK_MICROS
              : (range.contains(series.time[row]) || series.time[row] < readFrom);
      keep.set(row, requested && !isHighFrequency(series, row));
      if (keep.get(row) && oneRow) {
        break;
      }
    }
    series.retain(keep);
  }

  private static boolean isHighFrequency(StationColumns series, int row) {
    return switch (series.evidence.get(row)) {
      case OFFICIAL -> false;
      case MARKED -> true;
      case ON_GRID -> hasNeighbour(series, row, -1) || hasNeighbour(series, row, 1);
    };
  }

  private static boolean hasNeighbour(StationColumns series, int row, int direction) {
    for (int other = row + direction; other >= 0 && other < series.rows; other += direction) {
      if (Math.abs(series.time[other] - series.time[row]) > NEIGHBOUR_MICROS) {
        return false;
      }
      if (isOnGrid(series.time[other])) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOnGrid(long micros) {
    return micros % STEP_MICROS == 0;
  }
}
