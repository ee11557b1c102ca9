package org.mesohub.storage.scan.filter;

import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.scan.result.Moves;

/**
 * Tests whether a row lies inside a bounding box: by its own coordinates (the first of several
 * columns that has a value) after any move, else by its station's record of its time. Rows without
 * any are outside, unless {@link #keepsUnplaced}.
 *
 * @param latitudes columns of the latitude in degrees
 * @param longitudes columns of the longitude in degrees
 * @param inside decides for rows without coordinates
 * @param keepsUnplaced whether all rows without a position pass, as another cluster may list their
 *     stations
 * @param isEntered whether a move leads into the box, whatever the bounds of stored coordinates
 */
public record BoundingBoxPredicate(
    BoundingBox box,
    List<Column> latitudes,
    List<Column> longitudes,
    InsideStations inside,
    boolean keepsUnplaced,
    Moves moves,
    boolean isEntered) {
  public static final String LATITUDE = "latitude";
  public static final String LONGITUDE = "longitude";

  /** The test over those columns of a plan that hold positions. */
  static BoundingBoxPredicate of(BoundingBox box, List<Column> columns, InsideStations inside) {
    return new BoundingBoxPredicate(
        box,
        degrees(LATITUDE, columns),
        degrees(LONGITUDE, columns),
        inside,
        false,
        Moves.NONE,
        false);
  }

  BoundingBoxPredicate keepingUnplaced() {
    return new BoundingBoxPredicate(box, latitudes, longitudes, inside, true, moves, isEntered);
  }

  BoundingBoxPredicate after(Moves others) {
    return new BoundingBoxPredicate(
        box, latitudes, longitudes, inside, keepsUnplaced, others, others.enters(box));
  }

  private static List<Column> degrees(String variable, List<Column> columns) {
    return columns.stream()
        .filter(c -> c.variable().equals(variable) && c.unit().equals("deg"))
        .toList();
  }

  boolean mayMatch(ZoneMap stats) {
    StationKey station = stats.onlyStation();
    boolean placed =
        (!keepsUnplaced && (station == null ? inside.isEmpty() : !inside.contains(station)))
            || (latitudes.stream().anyMatch(stats::isFull)
                && longitudes.stream().anyMatch(stats::isFull));
    return !placed || (isEntered && moves.covers(station)) || mayBeInside(stats);
  }

  private boolean mayBeInside(ZoneMap stats) {
    boolean latitude = false;
    for (Column column : latitudes) {
      latitude |= stats.min(column) <= box.north() && stats.max(column) >= box.south();
    }
    boolean longitude = false;
    for (Column column : longitudes) {
      longitude |=
          box.west() > box.east()
              ? !stats.isAbsent(column)
              : stats.min(column) <= box.east() && stats.max(column) >= box.west();
    }
    return latitude && longitude;
  }

  /** Whether every row of one station is surely inside. */
  private boolean allMatch(ZoneMap stats) {
    StationKey station = stats.onlyStation();
    if (station == null || moves.covers(station)) {
      return false;
    }
    for (int i = 0; i < latitudes.size() + longitudes.size(); i++) {
      boolean isLatitude = i < latitudes.size();
      Column column = isLatitude ? latitudes.get(i) : longitudes.get(i - latitudes.size());
      if (stats.min(column) < (isLatitude ? box.south() : box.west())
          || stats.max(column) > (isLatitude ? box.north() : box.east())) {
        return false;
      }
    }
    return (inside.always().contains(station) && !inside.moved().containsKey(station))
        || (latitudes.stream().anyMatch(stats::isFull)
            && longitudes.stream().anyMatch(stats::isFull));
  }

  void narrow(ColumnarRows cells, int rows, boolean[] keep) {
    if (cells instanceof ZoneMap stats && allMatch(stats)) {
      return;
    }
    double[] latitude = values(latitudes, cells, rows);
    double[] longitude = values(longitudes, cells, rows);
    for (int row = 0; row < rows; row++) {
      keep[row] = keep[row] && isInside(cells, row, longitude[row], latitude[row]);
    }
  }

  private boolean isInside(ColumnarRows cells, int row, double longitude, double latitude) {
    if (Double.isNaN(longitude) || Double.isNaN(latitude)) {
      return keepsUnplaced || (!inside.isEmpty() && isRecordedInside(cells, row));
    }
    return box.contains(longitude, latitude);
  }

  /** Decodes times only if some station has moved. */
  private boolean isRecordedInside(ColumnarRows cells, int row) {
    StationKey station = cells.stationAt(row);
    return inside.moved().isEmpty()
        ? inside.contains(station)
        : inside.contains(station, cells.timeMicros()[row]);
  }

  private double[] values(List<Column> columns, ColumnarRows cells, int rows) {
    var values = new double[rows];
    Arrays.fill(values, Double.NaN);
    for (int i = columns.size() - 1; i >= 0; i--) {
      ColumnVector stored = cells.column(columns.get(i));
      ColumnVector vector = stored == null ? null : moves.apply(stored, rows, cells, null);
      if (vector instanceof ColumnVector.Decimals decimals) {
        long[] digits = decimals.unscaled();
        // A station repeats its position.
        for (int from = 0, to; from < rows; from = to) {
          int equal = Arrays.mismatch(digits, from, rows - 1, digits, from + 1, rows);
          to = RunBounds.end(decimals.states(), from, equal < 0 ? rows : from + equal + 1);
          if (decimals.isPresent(from)) {
            Arrays.fill(values, from, to, Decimal.toDouble(digits[from], decimals.states()[from]));
          }
        }
      } else if (vector instanceof ColumnVector.Floats floats) {
        for (int row = 0; row < rows; row++) {
          if (floats.isPresent(row)) {
            values[row] = floats.values()[row];
          }
        }
      }
    }
    return values;
  }
}
