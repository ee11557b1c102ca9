package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;

/**
 * Sorts the rows of one query into series, and drops those that were observed outside the request's
 * region. The columns of a series are the plan's parameters, then {@link #NOTES}. Not thread-safe.
 */
final class SeriesGroup {
  /** Texts that name the adjusted and the failed values of a row. */
  static final List<Column> NOTES = List.of(Quality.ADJUSTED, Quality.FAILED_CHECKS);

  private static final List<Column> POSITION =
      List.of(Column.decimal("longitude", 0, "deg"), Column.decimal("latitude", 0, "deg"));

  /** Heap of a cell, and of a run with its series and its pieces of text. */
  private static final long CELL_BYTES = 12;

  private static final long RUN_BYTES = 256;

  private final EdrRequest request;
  private final @Nullable Shape shape;
  private final int parameters;
  private final Channels values;
  private final Channels positions;
  private final Map<StationKey, Station> stations = new LinkedHashMap<>();
  private long bytes;

  private record Station(Location location, Map<@Nullable Point, PositionSeries> series) {
    Station(Location location) {
      this(location, new LinkedHashMap<>());
    }
  }

  /**
   * @param header the columns of the query's result
   */
  SeriesGroup(EdrPlan plan, List<Location> group, List<Column> header) {
    request = plan.request;
    shape = plan.request.shape;
    parameters = plan.parameters.size();
    Stream<Column> columns = plan.parameters.stream().map(Parameter::column);
    values = new Channels(header, Stream.concat(columns, NOTES.stream()).toList());
    positions = new Channels(header, POSITION);
    group.forEach(one -> stations.put(one.site().key(), new Station(one)));
  }

  /** The heap that it holds. */
  long bytes() {
    return bytes;
  }

  /** The series of each station that has values, in the order of the group. */
  Stream<List<PositionSeries>> stations() {
    return stations.values().stream()
        .map(station -> station.series.values().stream().filter(this::hasValues).toList())
        .filter(series -> !series.isEmpty());
  }

  private boolean hasValues(PositionSeries series) {
    return series.present.previousSetBit(parameters - 1) >= 0;
  }

  void add(AnswerBatch result) {
    ObservationBatch rows = result.rows();
    List<ColumnVector> vectors = values.apply(rows).columns();
    var cells = new ArrayList<@Nullable Cells>();
    vectors.forEach(vector -> cells.add(cells(vector, rows.rows())));
    var batch =
        new PositionSeries.Batch(new Cells.Times(rows.timeMicros()), cells, result.sources());
    var locator = new Locator(rows);
    List<ColumnVector> reported = vectors.subList(0, parameters);
    long before = bytes;
    PositionSeries open = null;
    int from = 0;
    for (int row = 0; row <= rows.rows(); row++) {
      PositionSeries series =
          row < rows.rows() && isReported(reported, row) && request.includes(rows.timeMicros()[row])
              ? locator.seriesOf(row)
              : null;
      if (!Objects.equals(series, open)) {
        if (open != null) {
          open.add(new PositionSeries.Run(batch, from, row));
          bytes += RUN_BYTES;
        }
        open = series;
        from = row;
      }
    }
    if (bytes > before) {
      bytes += CELL_BYTES * rows.rows() * (1 + cells.stream().filter(Objects::nonNull).count());
      bytes += vectors.stream().mapToLong(SeriesGroup::textBytes).sum();
    }
  }

  /** Whether a row has a value, or says that one is missing. */
  private static boolean isReported(List<ColumnVector> vectors, int row) {
    for (ColumnVector vector : vectors) {
      if (vector.states()[row] != CellState.ABSENT) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Cells cells(ColumnVector vector, int rows) {
    if (IntStream.range(0, rows).noneMatch(vector::isPresent)) {
      return null;
    }
    if (vector instanceof ColumnVector.Texts texts) {
      return Cells.texts(
          rows, row -> texts.isPresent(row) ? texts.dictionary()[texts.codes()[row]] : "");
    }
    return new Cells.Numbers(vector.states(), ((ColumnVector.Decimals) vector).unscaled());
  }

  /** Each text is held as a string and as encoded bytes. */
  private static long textBytes(ColumnVector vector) {
    return vector instanceof ColumnVector.Texts texts
        ? Arrays.stream(texts.dictionary()).mapToLong(text -> 64 + 2L * text.length()).sum()
        : 0;
  }

  /** Finds the series of the rows of a batch, which mostly have that of the row before. */
  private final class Locator {
    private final ObservationBatch rows;
    private final @Nullable Cells longitudes;
    private final @Nullable Cells latitudes;
    private int last = -1;
    private long untilMicros;
    private @Nullable Point lastOwn;
    private @Nullable PositionSeries series;

    Locator(ObservationBatch rows) {
      this.rows = rows;
      List<ColumnVector> coordinates = positions.apply(rows).columns();
      longitudes = cells(coordinates.get(0), rows.rows());
      latitudes = cells(coordinates.get(1), rows.rows());
    }

    /** Null for a row outside the region. Rows must be ascending. */
    @Nullable PositionSeries seriesOf(int row) {
      long time = rows.timeMicros()[row];
      Point own =
          longitudes != null && latitudes != null && longitudes.has(row) && latitudes.has(row)
              ? new Point(longitudes.number(row), latitudes.number(row))
              : null;
      if (rows.station()[row] != last || time >= untilMicros || !Objects.equals(own, lastOwn)) {
        last = rows.station()[row];
        lastOwn = own;
        // A station that was renamed after the plan was made has a key of its own.
        Station station =
            stations.computeIfAbsent(
                rows.stationAt(row), key -> new Station(new Location(Site.of(key), List.of())));
        untilMicros = station.location.nextChange(time);
        Point position = own == null ? station.location.at(time) : own;
        series =
            shape == null || (position != null && shape.contains(position))
                ? station.series.computeIfAbsent(
                    position, at -> new PositionSeries(station.location, at))
                : null;
      }
      return series;
    }
  }
}
