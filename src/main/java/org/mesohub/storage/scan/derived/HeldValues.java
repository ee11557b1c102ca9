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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.VariableNames;

/**
 * Completes the reports of stations that send a value only when it changes, each in a row of its
 * own. The rows of one report become its first row, which also has the unchanged values. Rows of
 * other stations stay as they are. One thread at a time; each station's rows must be in time order.
 */
public final class HeldValues {
  /** Home Assistant writes the entities of one report within milliseconds. */
  public static final long REPORT_MICROS = 1_000_000;

  /**
   * The column that a read for means has: in each report, the names of the variables that hold, and
   * then the {@link #endMicros}. A query asks for it with {@link #forMeans}. Such a read also has
   * the reports before its range that may hold into it.
   */
  public static final Column COLUMN = Column.text("(held)");

  /** The columns that describe the values of a row. They follow those values into a report. */
  private static final List<Column> MARKS = List.of(Quality.FAILED_CHECKS, Quality.ADJUSTED);

  /**
   * @param row -1 for a missing value
   * @param marks its entries in the {@link #MARKS} of its row
   */
  private record Cell(ColumnVector cells, int row, Map<Column, String> marks) {
    static Cell of(ObservationBatch batch, ColumnVector cells, int row) {
      Map<Column, String> marks = Map.of();
      for (Column column : MARKS) {
        String all = text(batch, column, row);
        if (!all.isEmpty()) {
          String label = VariableDictionary.label(cells.column());
          marks = new TreeMap<>(marks);
          marks.put(
              column,
              Stream.of(all.split(" ", -1))
                  .filter(entry -> entry.equals(label) || entry.startsWith(label + ":"))
                  .collect(Collectors.joining(" ")));
        }
      }
      return new Cell(cells, row, marks);
    }

    /** What later reports have of it. A value that has failed leaves them without one. */
    Cell held() {
      boolean hasFailed =
          ValueMark.parse(marks.getOrDefault(Quality.FAILED_CHECKS, "")).stream()
              .anyMatch(ValueMark::isFailed);
      return hasFailed || !cells.isPresent(row) ? missing() : this;
    }

    /** All that later reports have of it; {@link #parse} is the inverse for a decimal number. */
    String stored() {
      return row < 0
          ? column().unit()
          : String.join(
              "\t",
              column().unit(),
              value().toString(),
              marks.getOrDefault(Quality.FAILED_CHECKS, ""),
              marks.getOrDefault(Quality.ADJUSTED, ""));
    }

    static Cell parse(Column quantity, String stored) {
      String[] parts = stored.split("\t", -1);
      String[] number = (parts.length == 1 ? "0/0" : parts[1]).split("/", -1);
      var cells =
          new ColumnVector.Decimals(
              quantity.withUnit(parts[0]),
              1,
              new byte[] {Byte.parseByte(number[1])},
              new long[] {Long.parseLong(number[0])});
      return parts.length == 1
          ? new Cell(cells, -1, Map.of())
          : new Cell(cells, 0, Map.of(Quality.FAILED_CHECKS, parts[2], Quality.ADJUSTED, parts[3]));
    }

    Cell missing() {
      return new Cell(cells, -1, Map.of());
    }

    Column column() {
      return cells.column();
    }

    @Override
    public String toString() {
      return column() + "=" + value() + marks;
    }

    private Object value() {
      if (row < 0) {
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
    final String held;
    final long endMicros;

    Report(Station station, long startMicros, long readEndMicros) {
      this.held = station.names + " " + readEndMicros;
      this.endMicros = startMicros + REPORT_MICROS;
      station.reach(startMicros);
      station.heldAt(startMicros).forEach(cell -> cells.put(cell.column(), cell));
    }

    /** Writes its cell of a column. */
    void write(Column column, List<Column> columns, ColumnBuilder out, int at) {
      Cell cell = cells.get(column);
      if (column.equals(COLUMN)) {
        out.text(at, held);
      } else if (MARKS.contains(column)) {
        String marks =
            columns.stream()
                .flatMap(one -> Stream.ofNullable(cells.get(one)))
                .map(one -> one.marks.getOrDefault(column, ""))
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining(" "));
        if (!marks.isEmpty()) {
          out.text(at, marks);
        }
      } else if (cell != null && cell.row < 0) {
        out.missing(at);
      } else if (cell != null) {
        out.copy(at, cell.cells, cell.row);
      }
    }
  }

  private static final class Station {
    final StationKey key;
    final Rules flags;
    final Set<Column> quantities;
    final String names;
    final Map<Column, Cell> last = new HashMap<>();

    /** The time of the last row that a report has taken. */
    long takenMicros = Long.MIN_VALUE;

    /** The time of the last row before the read. */
    long earlierMicros = Long.MIN_VALUE;

    /** By quantity, the time of its last value before the read. */
    final Map<Column, Long> sentMicros = new HashMap<>();

    /** Null unless its days are stored, or taken from stored ones. */
    @Nullable HeldHistory history;

    /** The end of the UTC day of the last row, unless the history has that day. */
    long dayEnd = Long.MIN_VALUE;

    /** Whether rows were left out, so that the next one finds its values in the history. */
    boolean isInterrupted;

    /** Whether a report depends on the variables that are read, or holds what no text restores. */
    boolean needsRows;

    Station(StationKey key, Set<Column> columns, Rules flags) {
      this.key = key;
      this.flags = flags;
      this.quantities = columns.stream().map(HeldValues::quantity).collect(Collectors.toSet());
      this.names =
          columns.stream().map(VariableNames::of).sorted().collect(Collectors.joining(" "));
    }

    /** Prepares for a row, and keeps the history. */
    void reach(long micros) {
      HeldHistory known = history;
      if (known == null || micros < dayEnd) {
        return;
      }
      endDay(known);
      dayEnd = Day.of(micros).endMicros();
      for (Column quantity : isInterrupted ? quantities : Set.<Column>of()) {
        String stored = Objects.requireNonNull(known.at(quantity.toString(), micros));
        last.compute(
            quantity,
            (any, old) -> stored.equals(HeldHistory.NONE) ? null : Cell.parse(quantity, stored));
      }
      isInterrupted = false;
    }

    void endDay(HeldHistory known) {
      if (dayEnd != Long.MIN_VALUE) {
        last.forEach((quantity, cell) -> known.put(quantity.toString(), dayEnd, cell.stored()));
        needsRows |=
            last.values().stream().anyMatch(cell -> !(cell.cells instanceof ColumnVector.Decimals));
      }
      dayEnd = Long.MIN_VALUE;
    }

    /** The last values as a report has them: missing if its time is flagged as bad. */
    Stream<Cell> heldAt(long micros) {
      var coverage = flags.cover(key, new long[] {micros});
      return last.values().stream()
          .map(cell -> {
            @Nullable Grade[] grades = coverage.grades(cell.column());
            return grades != null && grades[0] == Grade.BAD ? cell.missing() : cell;
          });
    }

    /** Adds a row to a report, unless it is too late or repeats one of its quantities. */
    boolean add(Report report, ObservationBatch batch, int row) {
      long micros = batch.timeMicros()[row];
      if (micros >= report.endMicros) {
        return false;
      }
      List<ColumnVector> sent = sent(batch, row);
      if (sent.stream().anyMatch(cells -> report.sent.contains(quantity(cells.column())))) {
        needsRows = true;
        return false;
      }
      reach(micros);
      report
          .cells
          .values()
          .removeIf(old ->
              sent.stream()
                  .anyMatch(cells -> quantity(cells.column()).equals(quantity(old.column()))));
      for (ColumnVector cells : sent) {
        Column quantity = quantity(cells.column());
        Cell cell = Cell.of(batch, cells, row);
        report.sent.add(quantity);
        report.cells.put(cells.column(), cell);
        if (quantities.contains(quantity)) {
          last.put(quantity, cell.held());
        }
      }
      takenMicros = micros;
      return true;
    }
  }

  private final Map<StationKey, Station> stations = new TreeMap<>();

  /**
   * @param held by station, the columns whose values hold
   * @param flags a report in a period that they flag as bad has no held value
   */
  public HeldValues(Map<StationKey, Set<Column>> held, Rules flags) {
    held.forEach((key, columns) -> stations.put(key, new Station(key, columns, flags)));
  }

  /**
   * The query of a table that computes means, whose result has {@link #COLUMN} if a value holds.
   */
  public static Query forMeans(Query query) {
    List<String> variables =
        Stream.concat(query.variables().stream(), Stream.of(COLUMN.variable())).toList();
    return query.toBuilder().variables(variables).hint(query.hint()).build();
  }

  /** The query from which {@link #forMeans} has made one; any other stays as it is. */
  public static Query plain(Query query) {
    List<String> variables =
        query.variables().stream().filter(name -> !name.equals(COLUMN.variable())).toList();
    return query.toBuilder().variables(variables).hint(query.hint()).build();
  }

  /**
   * Whether the values of a column hold at the station of a row, by {@link #COLUMN}. Those that are
   * derived from its reports do too.
   */
  public static boolean holds(ObservationBatch batch, int row, Column column) {
    String names = text(batch, COLUMN, row);
    return !names.isEmpty()
        && (List.of(names.split(" ", -1)).contains(VariableNames.of(column))
            || (batch.indexOf(Derivation.MARKS).isPresent()
                && Derived.named(VariableNames.of(column)).isPresent()));
  }

  /**
   * The present, or the end of the read if that is earlier. No last report holds beyond it.
   *
   * @param row one that has {@link #COLUMN}
   */
  public static long endMicros(ObservationBatch batch, int row) {
    String cell = text(batch, COLUMN, row);
    return Long.parseLong(cell.substring(cell.lastIndexOf(' ') + 1));
  }

  /** Empty if the batch lacks the column, or the row a value. */
  private static String text(ObservationBatch batch, Column column, int row) {
    int position = batch.indexOf(column).orElse(-1);
    return position >= 0
            && batch.columns().get(position) instanceof ColumnVector.Texts cells
            && cells.isPresent(row)
        ? cells.dictionary()[cells.codes()[row]]
        : "";
  }

  /** Whether a column describes the other values of its row, and so comes after them. */
  static boolean describesRow(Column column) {
    return MARKS.contains(column) || column.equals(COLUMN);
  }

  private static Column quantity(Column column) {
    return column.withUnit("");
  }

  /** The cells of a row, without its marks. */
  static List<ColumnVector> sent(ObservationBatch batch, int row) {
    return batch.columns().stream()
        .filter(cells -> cells.states()[row] != CellState.ABSENT && !MARKS.contains(cells.column()))
        .toList();
  }

  /** By station, those of some held columns that a query reads. */
  public static Map<StationKey, Set<Column>> selected(
      Map<StationKey, Set<Column>> declared, Query query) {
    Map<StationKey, Set<Column>> held = new TreeMap<>();
    declared.forEach((station, columns) -> {
      Set<Column> read = ReportFilter.named(query, columns);
      if (query.selection().covers(station) && !read.isEmpty()) {
        held.put(station, read);
      }
    });
    return held;
  }

  /** Selects the rows of some stations. */
  public static Selection rows(Set<StationKey> stations, TimeRange range) {
    return Selection.ALL
        .withRange(range)
        .withStations(
            stations.stream()
                .map(key -> new StationSelector(key.network(), key.station()))
                .toList());
  }

  /** Whether flags remove held values from the result of a query. */
  public static boolean heedsFlags(Query query) {
    return query.rules() != RuleMode.RAW
        && (query.quality() != Quality.KEEP || query.rules().removesBad());
  }

  /** Those of some flags that concern the range of a query. */
  public static Rules flags(List<Edit> all, Query query) {
    Rules flags = Rules.of(new Ledger(all)).select(query.selection().range(), List.of(), Set.of());
    return query.rules() == RuleMode.FOR_TOTALS ? flags.forTotals() : flags;
  }

  /** Starts a history for each station, from the values before the read. */
  void keepHistories(boolean builds) {
    for (Station station : stations.values()) {
      var history = new HeldHistory(builds);
      for (Column quantity : station.quantities) {
        Cell cell = station.last.get(quantity);
        String first = cell == null ? HeldHistory.NONE : builds ? cell.stored() : HeldHistory.ANY;
        history.put(quantity.toString(), TimeRange.TIME_MIN_MICROS, first);
        if (cell != null) {
          history.put(
              quantity.toString(),
              Day.of(Objects.requireNonNull(station.sentMicros.get(quantity))).endMicros(),
              cell.stored());
        }
      }
      station.history = history;
    }
  }

  /** That of a station whose last day so far is complete. */
  HeldHistory history(StationKey key) {
    Station station = Objects.requireNonNull(stations.get(key));
    HeldHistory history = Objects.requireNonNull(station.history);
    station.endDay(history);
    return history;
  }

  /** Whether days that were made of a station's reports serve every read. After the last row. */
  boolean isStorable(StationKey key) {
    history(key);
    return !Objects.requireNonNull(stations.get(key)).needsRows;
  }

  /** The next row of a station is the first of its UTC day, which is in its history. */
  void interrupt(StationKey key) {
    Station station = Objects.requireNonNull(stations.get(key));
    station.isInterrupted = true;
    station.takenMicros = Long.MIN_VALUE;
  }

  /** Whether some values of a station hold. */
  public boolean has(StationKey station) {
    return stations.containsKey(station);
  }

  /** A copy for one read, with the values that hold so far. */
  public HeldValues copy() {
    var copy = new HeldValues(Map.of(), Rules.NONE);
    stations.forEach((key, station) -> {
      var same = new Station(key, station.quantities, station.flags);
      same.last.putAll(station.last);
      same.sentMicros.putAll(station.sentMicros);
      copy.stations.put(key, same);
    });
    return copy;
  }

  /** Takes rows from before the read. A later value replaces an earlier one. */
  public void begin(ObservationBatch earlier) {
    for (int row = 0; row < earlier.rows(); row++) {
      Station station = stations.get(earlier.stationAt(row));
      if (station == null) {
        continue;
      }
      station.earlierMicros = earlier.timeMicros()[row];
      for (ColumnVector cells : earlier.columns()) {
        if (cells.states()[row] != CellState.ABSENT
            && station.quantities.contains(quantity(cells.column()))) {
          station.last.put(quantity(cells.column()), Cell.of(earlier, cells, row).held());
          station.sentMicros.put(quantity(cells.column()), station.earlierMicros);
        }
      }
    }
  }

  /** By station, the columns that hold and have no value yet, without their units. */
  public Map<StationKey, Set<Column>> lacking() {
    var lacking = new TreeMap<StationKey, Set<Column>>();
    stations.forEach((key, station) -> {
      var quantities = new HashSet<>(station.quantities);
      quantities.removeAll(station.last.keySet());
      if (!quantities.isEmpty()) {
        lacking.put(key, quantities);
      }
    });
    return lacking;
  }

  /** The stations whose last report before the read has none of the values that hold. */
  public Set<StationKey> emptied() {
    return stations.entrySet().stream()
        .filter(one -> !one.getValue().last.isEmpty())
        .filter(one ->
            one.getValue().heldAt(one.getValue().earlierMicros).allMatch(cell -> cell.row < 0))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Takes the values that a search for the {@link #lacking} ones has found. */
  public void addAll(HeldValues found) {
    found.stations.forEach((key, station) -> {
      Station own = Objects.requireNonNull(stations.get(key));
      own.last.putAll(station.last);
      own.sentMicros.putAll(station.sentMicros);
      own.earlierMicros = Math.max(own.earlierMicros, station.earlierMicros);
    });
  }

  /** A text that changes with the values that hold. */
  public String state() {
    return stations.entrySet().stream()
        .map(one ->
            one.getKey()
                + " "
                + one.getValue().quantities.stream()
                    .map(quantity -> quantity + ":" + one.getValue().last.get(quantity))
                    .sorted()
                    .toList())
        .toList()
        .toString();
  }

  /**
   * The columns of a result, then those that have only values from before it.
   *
   * @param forMeans whether to add {@link #COLUMN}
   */
  public List<Column> columns(List<Column> header, boolean forMeans) {
    Stream<Column> earlier =
        stations.values().stream()
            .flatMap(one -> one.last.values().stream())
            .flatMap(cell -> Stream.concat(Stream.of(cell.column()), cell.marks.keySet().stream()))
            .sorted(Comparator.comparing(Column::toString));
    return Stream.of(header.stream(), earlier, Stream.ofNullable(forMeans ? COLUMN : null))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  /**
   * The reports that begin in a batch; possibly none.
   *
   * @param following the next batch, in which they may end; null for none
   * @param endMicros the {@link #endMicros}
   */
  public AnswerBatch reports(
      AnswerBatch batch,
      @Nullable ObservationBatch following,
      List<Column> columns,
      long endMicros) {
    ObservationBatch rows = batch.rows();
    if (rows.stations().stream().noneMatch(stations::containsKey)) {
      return batch.alignedWith(columns);
    }
    Map<Integer, Report> byRow = new HashMap<>();
    Map<Station, Report> open = new HashMap<>();
    IntStream.Builder kept = IntStream.builder();
    for (int row = 0; row < rows.rows(); row++) {
      Station station = stations.get(rows.stationAt(row));
      if (station == null) {
        kept.add(row);
      } else if (rows.timeMicros()[row] > station.takenMicros
          && !(open.containsKey(station) && station.add(open.get(station), rows, row))) {
        var report = new Report(station, rows.timeMicros()[row], endMicros);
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
    return filled(batch.alignedWith(columns), kept.build().toArray(), byRow);
  }

  private static AnswerBatch filled(AnswerBatch batch, int[] kept, Map<Integer, Report> byRow) {
    if (byRow.isEmpty() && kept.length == batch.rows().rows()) {
      return batch;
    }
    List<Column> columns = batch.rows().columns().stream().map(ColumnVector::column).toList();
    List<ColumnVector> vectors = new ArrayList<>();
    for (ColumnVector stored : batch.rows().columns()) {
      var cells = new ColumnBuilder(stored.column(), kept.length);
      for (int at = 0; at < kept.length; at++) {
        Report report = byRow.get(kept[at]);
        if (report == null) {
          cells.copy(at, stored, kept[at]);
        } else {
          report.write(stored.column(), columns, cells, at);
        }
      }
      vectors.add(cells.vector(kept.length));
    }
    AnswerBatch keys = batch.gather(kept);
    return keys.withRows(keys.rows().withColumns(vectors));
  }
}
