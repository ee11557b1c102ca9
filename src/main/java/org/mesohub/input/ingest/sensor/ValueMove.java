package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.input.ingest.sensor.StationCorrection.Move;
import org.mesohub.input.ingest.sensor.StationCorrection.Outcome;
import org.mesohub.input.ingest.sensor.StationCorrection.Stay;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.SetSensorsResponse;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.ShownCells;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionRank;

/** Turns stored rows into the versions that give their values the columns of some corrections. */
final class ValueMove {
  private static final int SOURCES_MAX = 5;

  /** What has moved between two columns. */
  static final class Moved {
    final SetSensorsResponse.Move.Builder summary = SetSensorsResponse.Move.newBuilder();
    final Map<StationKey, TimeRange> stations = new TreeMap<>();
  }

  /**
   * @param to null for values that are withdrawn
   */
  record Route(Column from, @Nullable Column to, BigDecimal read, BigDecimal factor) {}

  /**
   * @param twin the own column in which a logger's everyday name has a copy of the value
   */
  private record Cell(Move move, ColumnVector cells, int version, Column twin) {}

  /** What decides the outcome of a value. */
  private record Reading(
      StationCorrection correction,
      Column column,
      Meanings meanings,
      String source,
      String cluster) {}

  final Map<Route, Moved> moved = new LinkedHashMap<>();

  /** By station, the columns that have values in the period afterwards without having moved. */
  final Map<StationKey, Set<Column>> remaining = new HashMap<>();

  /** By their cause, the values that stay where they are, or that need a look. */
  final Map<Notice, Long> doubts = new LinkedHashMap<>();

  /** The first value that would replace another; null for none. */
  @Nullable Notice collision;

  private final ValueCorrector.Job job;
  private final Renames renames;
  private final VersionRank rank;
  private final Map<String, List<StationCorrection>> byStation = new HashMap<>();
  private final Map<Reading, Outcome> outcomes = new HashMap<>();

  ValueMove(ValueCorrector.Job job, Renames renames, VersionRank rank) {
    this.job = job;
    this.renames = renames;
    this.rank = rank;
  }

  /** The new versions of some stored ones, in key order; null for none. */
  @Nullable VersionBatch next(VersionBatch stored) {
    var shown = new ShownCells(stored, rank);
    outcomes.clear();
    var rows = new BatchBuilder(0);
    Map<Origin, Integer> origins = new LinkedHashMap<>();
    IntStream.Builder origin = IntStream.builder();
    for (int key = 0; key < shown.keys(); key++) {
      RowKey row = shown.key(key);
      StationKey current = renames.current(row.station(), row.timeMicros());
      List<Cell> cells =
          job.station().isEmpty() || current.hasId(job.station())
              ? moving(shown, key, current)
              : List.of();
      if (cells.isEmpty()) {
        continue;
      }
      Set<Column> leaving = leaving(shown, key, cells);
      Set<Column> written = new HashSet<>();
      for (List<Cell> own : bySource(shown, cells)) {
        origin.add(origins.computeIfAbsent(origin(shown, own), added -> origins.size()));
        rows.addRow(rows.station(row.station()), row.timeMicros());
        withdraw(shown, key, own, cells, rows);
        for (Cell cell : own) {
          write(shown, key, current, cell, rows, leaving, written);
        }
      }
    }
    return rows.rows() == 0
        ? null
        : new VersionBatch(
            Sorter.concat(List.of(rows.build())),
            List.copyOf(origins.keySet()),
            origin.build().toArray());
  }

  /** Moved values keep their source and licence. */
  private static Collection<List<Cell>> bySource(ShownCells shown, List<Cell> cells) {
    return cells.stream()
        .collect(
            Collectors.groupingBy(
                cell ->
                    List.of(
                        shown.origin(cell.version).source(), shown.origin(cell.version).licence()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values();
  }

  private static Origin origin(ShownCells shown, List<Cell> cells) {
    Origin first = shown.origin(cells.get(0).version);
    return Origin.local(first.source(), first.licence())
        .with(Meanings.of(cells.stream().flatMap(cell -> cell.move.meanings().stream()).toList()));
  }

  private List<StationCorrection> corrections(String id) {
    String station = StationKey.unicodeForms(id).get(0);
    return job.corrections().stream()
        .filter(one -> one.table().mayHave(station))
        .map(one -> new StationCorrection(job, one, station))
        .toList();
  }

  private List<Cell> moving(ShownCells shown, int key, StationKey current) {
    long micros = shown.key(key).timeMicros();
    List<StationCorrection> corrections =
        byStation.computeIfAbsent(current.station(), this::corrections).stream()
            .filter(one -> one.appliesAt(micros))
            .toList();
    Set<Column> others = remaining.computeIfAbsent(current, any -> new HashSet<>());
    List<Cell> cells = new ArrayList<>();
    for (int position = 0; position < shown.columns().size(); position++) {
      ColumnVector values = shown.columns().get(position);
      Column column = values.column();
      int version = shown.versionWithValue(position, key);
      if (version == ShownCells.NONE) {
        continue;
      }
      Origin origin = shown.origin(version);
      Outcome outcome =
          job.selects().test(column, origin)
              ? outcome(corrections, column, origin)
              : Stay.IS_UNRELATED;
      if (outcome instanceof Move move) {
        cells.add(
            new Cell(
                move,
                values,
                version,
                Column.decimal(
                    CustomNames.of(move.heading()), column.intervalSeconds(), column.unit())));
      } else {
        others.add(column);
        if (outcome instanceof Stay stay && stay.doubt != null) {
          doubts.merge(stay.doubt, 1L, Long::sum);
        }
      }
    }
    return cells;
  }

  /** That of the correction which names the value's heading. */
  private Outcome outcome(List<StationCorrection> corrections, Column column, Origin origin) {
    Outcome found = Stay.IS_UNRELATED;
    for (StationCorrection correction : corrections) {
      Outcome outcome =
          outcomes.computeIfAbsent(
              new Reading(correction, column, origin.meanings(), origin.source(), origin.cluster()),
              added ->
                  job.sources().isEmpty() || Glob.matches(job.sources(), origin.source())
                      ? correction.of(column, origin)
                      : Stay.IS_UNRELATED);
      if (outcome instanceof Move) {
        return outcome;
      }
      if (outcome != Stay.IS_UNRELATED
          && (found == Stay.IS_UNRELATED || found == Stay.OTHER_HEADING)) {
        found = outcome;
      }
    }
    return found;
  }

  private static Set<Column> leaving(ShownCells shown, int key, List<Cell> cells) {
    return cells.stream()
        .flatMap(cell ->
            hasCopy(shown, key, cell)
                ? Stream.of(cell.move.from(), cell.twin)
                : Stream.of(cell.move.from()))
        .collect(Collectors.toSet());
  }

  /** Marks the former cells as missing, unless a value of another source takes their place. */
  private static void withdraw(
      ShownCells shown, int key, List<Cell> own, List<Cell> all, BatchBuilder rows) {
    for (Column column : leaving(shown, key, own)) {
      if (all.stream()
          .filter(cell -> !own.contains(cell))
          .map(cell -> cell.move.to())
          .anyMatch(to -> to != null && (to.equals(column) || to.supersedes(column)))) {
        continue;
      }
      rows.missing(rows.column(column));
      if (shown.versionWithValue(shown.position(VariableDictionary.flags(column)), key)
          != ShownCells.NONE) {
        rows.missing(rows.column(VariableDictionary.flags(column)));
      }
    }
  }

  /**
   * @param written the quantities that the row has got so far
   */
  private void write(
      ShownCells shown,
      int key,
      StationKey current,
      Cell cell,
      BatchBuilder rows,
      Set<Column> leaving,
      Set<Column> written) {
    Column to = cell.move.to();
    String value = to == null ? "" : write(cell, to, rows);
    count(cell, value, current, shown, key);
    if (to == null) {
      return;
    }
    int flags = shown.position(VariableDictionary.flags(cell.move.from()));
    int version = shown.versionWithValue(flags, key);
    if (version != ShownCells.NONE) {
      rows.text(
          rows.column(VariableDictionary.flags(to)),
          StationValues.text(shown.columns().get(flags), version));
    }
    if (collision == null
        && (!written.add(to.withUnit("")) || isTaken(shown, key, to, value, leaving))) {
      collision =
          ChangeCode.VALUE_EXISTS.of(
              current,
              ColumnText.everyday(to.withUnit("")),
              new Argument.Time(shown.key(key).timeMicros()));
    }
  }

  private static boolean hasCopy(ShownCells shown, int key, Cell cell) {
    int position = shown.position(cell.twin);
    int version = shown.versionWithValue(position, key);
    return version != ShownCells.NONE
        && VariableDictionary.variable(cell.twin.variable()).isEmpty()
        && StationValues.text(shown.columns().get(position), version)
            .equals(StationValues.text(cell.cells, cell.version));
  }

  /** Writes the value, and returns it. */
  private String write(Cell cell, Column to, BatchBuilder rows) {
    int slot = rows.column(to);
    String text = StationValues.text(cell.cells, cell.version);
    if (to.kind() == ValueKind.TEXT) {
      rows.text(slot, text);
      return text;
    }

    Decimal number =
        cell.cells instanceof ColumnVector.Decimals decimals
            ? new Decimal(decimals.unscaled()[cell.version], decimals.states()[cell.version])
            : new Decimal(1, 0).times(new BigDecimal(text));
    Trace trace = Trace.is(cell.move.from(), number.toDouble()) ? Trace.of(to) : null;
    if (trace != null) {
      number = trace.code();
    } else if (cell.move.scales()) {
      // The number as it was read, so that no correction leaves a rounding error to the next.
      BigDecimal read = new BigDecimal(text).divide(cell.move.read(), MathContext.DECIMAL64);
      number = new Decimal(1, 0).times(read.multiply(cell.move.factor(), MathContext.DECIMAL64));
    }
    double value = number.toDouble();
    if (VariableDictionary.range(to).filter(range -> !range.contains(value)).isPresent()) {
      doubts.merge(
          Notice.warning("are impossible as " + ColumnText.everyday(to) + "; check the unit"),
          1L,
          Long::sum);
    }
    if (to.kind() == ValueKind.DECIMAL) {
      rows.decimal(slot, number.unscaled(), number.state());
    } else {
      rows.float32(slot, (float) value);
    }
    return number.toString();
  }

  /** Whether a row keeps another value of the quantity, which the moved one would hide. */
  private static boolean isTaken(
      ShownCells shown, int key, Column to, String value, Set<Column> leaving) {
    for (int position = 0; position < shown.columns().size(); position++) {
      ColumnVector other = shown.columns().get(position);
      int version = shown.versionWithValue(position, key);
      if (version != ShownCells.NONE
          && !leaving.contains(other.column())
          && other.column().withUnit("").equals(to.withUnit(""))
          && !(other.column().equals(to) && StationValues.text(other, version).equals(value))) {
        return true;
      }
    }
    return false;
  }

  private void count(Cell cell, String value, StationKey current, ShownCells shown, int key) {
    long micros = shown.key(key).timeMicros();
    var route = new Route(cell.move.from(), cell.move.to(), cell.move.read(), cell.move.factor());
    Moved tally = moved.computeIfAbsent(route, any -> new Moved());
    SetSensorsResponse.Move.Builder summary = tally.summary;
    if (summary.getValues() == 0) {
      summary
          .setFrom(ColumnText.everyday(route.from))
          .setTo(route.to == null ? "" : ColumnText.everyday(route.to))
          .setExampleFrom(StationValues.text(cell.cells, cell.version))
          .setExampleTo(value)
          .setFirstUs(micros)
          .setLastUs(micros);
    }
    summary
        .setValues(summary.getValues() + 1)
        .setFirstUs(Math.min(micros, summary.getFirstUs()))
        .setLastUs(Math.max(micros, summary.getLastUs()));
    String source = shown.origin(cell.version).source();
    if (summary.getSourcesCount() < SOURCES_MAX && !summary.getSourcesList().contains(source)) {
      summary.addSources(source);
    }
    tally.stations.merge(current, new TimeRange(micros, micros + 1), TimeRange::span);
  }
}
