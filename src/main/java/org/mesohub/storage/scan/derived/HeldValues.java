package org.mesohub.storage.scan.derived;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Completes the reports of stations that send a value only when it changes, each in a row of its
 * own. The rows of one report become its first row, which also has the unchanged values. Rows of
 * other stations stay as they are. One thread at a time; each station's rows must be in time order.
 */
public final class HeldValues {
  /** Home Assistant writes the entities of one report within milliseconds. */
  private static final long REPORT_MICROS = 1_000_000;

  private record Cell(ColumnVector cells, int row) {
    Column column() {
      return cells.column();
    }

    @Override
    public String toString() {
      return column() + "=" + value();
    }

    private Object value() {
      if (cells.states()[row] < 0) {
        return "";
      }
      if (cells instanceof ColumnVector.Decimals numbers) {
        return numbers.unscaled()[row] + "/" + cells.states()[row];
      }
      if (cells instanceof ColumnVector.Texts texts) {
        return texts.dictionary()[texts.codes()[row]];
      }
      return ((ColumnVector.Floats) cells).values()[row];
    }
  }

  /** The cells of one result row, by quantity. */
  private static final class Report {
    final Map<Column, Cell> cells = new HashMap<>();
    final Set<Column> sent = new HashSet<>();
    long endMicros;
  }

  private static final class Station {
    final Set<Column> quantities = new HashSet<>();
    final Map<Column, Cell> last = new HashMap<>();

    /** The time of the last row that a report has taken. */
    long takenMicros = Long.MIN_VALUE;

    /** Adds a row to a report, unless it is too late or repeats one of its quantities. */
    boolean add(Report report, ObservationBatch batch, int row) {
      List<ColumnVector> sent =
          batch.columns().stream()
              .filter(cells -> cells.states()[row] != CellState.ABSENT)
              .toList();
      long micros = batch.timeMicros()[row];
      if (micros >= report.endMicros
          || sent.stream().anyMatch(cells -> report.sent.contains(quantity(cells.column())))) {
        return false;
      }
      report
          .cells
          .values()
          .removeIf(
              old ->
                  sent.stream()
                      .anyMatch(cells -> quantity(cells.column()).equals(quantity(old.column()))));
      for (ColumnVector cells : sent) {
        Column quantity = quantity(cells.column());
        var cell = new Cell(cells, row);
        report.sent.add(quantity);
        report.cells.put(cells.column(), cell);
        if (quantities.contains(quantity)) {
          last.put(quantity, cell);
        }
      }
      takenMicros = micros;
      return true;
    }
  }

  private final Map<StationKey, Station> stations = new TreeMap<>();

  /**
   * @param held by station, the columns whose values hold
   */
  public HeldValues(Map<StationKey, Set<Column>> held) {
    held.forEach(
        (key, columns) -> {
          var station = new Station();
          columns.forEach(column -> station.quantities.add(quantity(column)));
          stations.put(key, station);
        });
  }

  private static Column quantity(Column column) {
    return column.withUnit("");
  }

  /** A copy for one read, with the values that hold so far. */
  public HeldValues copy() {
    var copy = new HeldValues(Map.of());
    stations.forEach(
        (key, station) -> {
          var same = new Station();
          same.quantities.addAll(station.quantities);
          same.last.putAll(station.last);
          copy.stations.put(key, same);
        });
    return copy;
  }

  /** Takes rows from before the read. A later value replaces an earlier one. */
  public void begin(ObservationBatch earlier) {
    for (int row = 0; row < earlier.rows(); row++) {
      Station station = stations.get(earlier.stationAt(row));
      for (ColumnVector cells : station == null ? List.<ColumnVector>of() : earlier.columns()) {
        if (station != null
            && cells.states()[row] != CellState.ABSENT
            && station.quantities.contains(quantity(cells.column()))) {
          station.last.put(quantity(cells.column()), new Cell(cells, row));
        }
      }
    }
  }

  /** By station, the columns that hold and have no value yet, without their units. */
  public Map<StationKey, Set<Column>> lacking() {
    var lacking = new TreeMap<StationKey, Set<Column>>();
    stations.forEach(
        (key, station) -> {
          var quantities = new HashSet<>(station.quantities);
          quantities.removeAll(station.last.keySet());
          if (!quantities.isEmpty()) {
            lacking.put(key, quantities);
          }
        });
    return lacking;
  }

  /** Takes the values that a search for the {@link #lacking} ones has found. */
  public void addAll(HeldValues found) {
    found.stations.forEach(
        (key, station) -> Objects.requireNonNull(stations.get(key)).last.putAll(station.last));
  }

  /** A text that changes with the values that hold. */
  public String state() {
    return stations.entrySet().stream()
        .map(
            one ->
                one.getKey()
                    + " "
                    + one.getValue().quantities.stream()
                        .map(quantity -> quantity + ":" + one.getValue().last.get(quantity))
                        .sorted()
                        .toList())
        .toList()
        .toString();
  }

  /** The columns of a result, and after them those that have only values from before it. */
  public List<Column> columns(List<Column> header) {
    Stream<Column> earlier =
        stations.values().stream()
            .flatMap(one -> one.last.values().stream())
            .map(Cell::column)
            .sorted(Comparator.comparing(Column::toString));
    return Stream.concat(header.stream(), earlier).distinct().toList();
  }

  /**
   * The reports that begin in a batch; possibly none.
   *
   * @param following the next batch, in which they may end; null for none
   */
  public AnswerBatch reports(
      AnswerBatch batch, @Nullable ObservationBatch following, List<Column> columns) {
    ObservationBatch rows = batch.rows();
    Map<Integer, Report> byRow = new HashMap<>();
    Map<Station, Report> open = new HashMap<>();
    IntStream.Builder kept = IntStream.builder();
    for (int row = 0; row < rows.rows(); row++) {
      Station station = stations.get(rows.stationAt(row));
      if (station == null) {
        kept.add(row);
      } else if (rows.timeMicros()[row] > station.takenMicros
          && !(open.containsKey(station) && station.add(open.get(station), rows, row))) {
        var report = new Report();
        report.endMicros = rows.timeMicros()[row] + REPORT_MICROS;
        station.last.values().forEach(cell -> report.cells.put(cell.column(), cell));
        station.add(report, rows, row);
        open.put(station, report);
        byRow.put(row, report);
        kept.add(row);
      }
    }
    for (int row = 0; following != null && row < following.rows() && !open.isEmpty(); row++) {
      Station station = stations.get(following.stationAt(row));
      Report report = open.get(station);
      if (station != null && report != null && !station.add(report, following, row)) {
        open.remove(station);
      }
    }
    List<Column> read = rows.columns().stream().map(ColumnVector::column).toList();
    return filled(
        batch.align(columns, AnswerBatch.positions(columns, read)), kept.build().toArray(), byRow);
  }

  private static AnswerBatch filled(AnswerBatch batch, int[] kept, Map<Integer, Report> byRow) {
    if (byRow.isEmpty() && kept.length == batch.rows().rows()) {
      return batch;
    }
    List<ColumnVector> vectors = new ArrayList<>();
    for (ColumnVector stored : batch.rows().columns()) {
      var cells = new ColumnBuilder(stored.column(), kept.length);
      for (int at = 0; at < kept.length; at++) {
        Report report = byRow.get(kept[at]);
        Cell cell = report == null ? new Cell(stored, kept[at]) : report.cells.get(stored.column());
        if (cell != null) {
          cells.copy(at, cell.cells, cell.row);
        }
      }
      vectors.add(cells.vector(kept.length));
    }
    AnswerBatch keys = batch.gather(kept);
    return new AnswerBatch(
        keys.rows().withColumns(vectors),
        keys.flags(),
        keys.origins(),
        keys.origin(),
        keys.sources());
  }
}
