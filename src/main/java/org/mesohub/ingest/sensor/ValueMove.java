package org.mesohub.ingest.sensor;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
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
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Trace;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.SetSensorsResponse;
import org.mesohub.segment.Origin;
import org.mesohub.segment.RowKey;
import org.mesohub.segment.ShownCells;
import org.mesohub.segment.Sorter;
import org.mesohub.segment.VersionBatch;
import org.mesohub.segment.VersionRank;
import org.mesohub.settings.RecordedTable;
import org.mesohub.station.Renames;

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
  record Route(Column from, @Nullable Column to, BigDecimal factor) {}

  private record Source(
      Correction correction, Correction.Readings readings, Set<Column> columns, boolean isJoined) {}

  /**
   * @param twin the own column in which a logger's everyday name has a copy of the value
   */
  private record Cell(Route route, ColumnVector cells, int version, Column twin) {}

  final Map<Route, Moved> moved = new LinkedHashMap<>();

  /** By station, the columns that have values in the period afterwards without having moved. */
  final Map<StationKey, Set<Column>> remaining = new HashMap<>();

  /** By their cause, the values that stay where they are, or that need a look. */
  final Map<String, Long> doubts = new LinkedHashMap<>();

  /** The first value that would replace another; null for none. */
  @Nullable String collision;

  private final List<Correction> corrections;
  private final String station;
  private final String sources;
  private final Renames renames;
  private final VersionRank rank;
  private final Map<String, List<Source>> byStation = new HashMap<>();

  /**
   * @param station its present id; empty for all that follow the network
   * @param sources a pattern; empty for all
   */
  ValueMove(
      List<Correction> corrections,
      String station,
      String sources,
      Renames renames,
      VersionRank rank) {
    this.corrections = corrections;
    this.station = station;
    this.sources = sources;
    this.renames = renames;
    this.rank = rank;
  }

  /** The new versions of some stored ones, in key order; null for none. */
  @Nullable VersionBatch next(VersionBatch stored) {
    var shown = new ShownCells(stored, rank);
    var rows = new BatchBuilder(0);
    Map<Origin, Integer> origins = new LinkedHashMap<>();
    IntStream.Builder origin = IntStream.builder();
    for (int key = 0; key < shown.keys(); key++) {
      RowKey row = shown.key(key);
      StationKey current = renames.current(row.station(), row.timeMicros());
      List<Cell> cells =
          station.isEmpty() || station.equals(current.station())
              ? moving(shown, key, current)
              : List.of();
      if (!cells.isEmpty()) {
        // Moved values keep their source and licence.
        Origin first = shown.origin(cells.get(0).version);
        origin.add(
            origins.computeIfAbsent(
                Origin.local(first.source(), first.licence()), added -> origins.size()));
        rows.addRow(rows.station(row.station()), row.timeMicros());
        write(shown, key, current, cells, rows);
      }
    }
    return rows.rows() == 0
        ? null
        : new VersionBatch(
            Sorter.concat(List.of(rows.build())),
            List.copyOf(origins.keySet()),
            origin.build().toArray());
  }

  private List<Source> sources(String id) {
    List<Source> found = new ArrayList<>();
    for (Correction correction : corrections) {
      Correction.Readings readings = correction.of(id);
      if (readings != null) {
        found.add(
            new Source(
                correction,
                readings,
                readings.columns(),
                correction.table().joinsDifferentRecords(id)));
      }
    }
    return found;
  }

  private List<Cell> moving(ShownCells shown, int key, StationKey current) {
    long micros = shown.key(key).timeMicros();
    Map<Column, Cell> cells = new LinkedHashMap<>();
    for (Source source : byStation.computeIfAbsent(current.station(), this::sources)) {
      if (station.isEmpty() && source.readings.isOwn(micros)) {
        continue;
      }
      for (Column column : source.columns) {
        int position = shown.position(column);
        int version = shown.versionWithValue(position, key);
        Route route =
            version == ShownCells.NONE
                ? null
                : route(source, column, micros, shown.origin(version));
        if (route != null) {
          var twin =
              Column.decimal(
                  CustomNames.of(source.correction.next().heading()),
                  column.intervalSeconds(),
                  column.unit());
          cells.putIfAbsent(column, new Cell(route, shown.columns().get(position), version, twin));
        }
      }
    }
    Set<Column> others = remaining.computeIfAbsent(current, any -> new HashSet<>());
    for (int position = 0; position < shown.columns().size(); position++) {
      Column column = shown.columns().get(position).column();
      if (shown.versionWithValue(position, key) != ShownCells.NONE && !cells.containsKey(column)) {
        others.add(column);
      }
    }
    return List.copyOf(cells.values());
  }

  /** Null for a value that stays. */
  private @Nullable Route route(Source source, Column column, long micros, Origin origin) {
    SensorRecord read = null;
    for (SensorRecord one : source.readings.at(micros, origin.originTimeMicros())) {
      read = column.equals(one.column()) ? one : read;
    }
    if (read == null || !(sources.isEmpty() || Glob.matches(sources, origin.source()))) {
      return null;
    }
    SensorRecord next = source.correction.next().withTableSeconds(read.tableSeconds());
    Column to = next.column();
    BigDecimal factor =
        next.scale().divide(read.scale(), MathContext.DECIMAL64).stripTrailingZeros();
    if (column.equals(to) && factor.equals(BigDecimal.ONE)) {
      return null;
    }
    RecordedTable table = source.correction.table();
    if (!table.isField()
        && sources.isEmpty()
        && FieldChanges.SENDER_SOURCES.contains(origin.source())) {
      doubts.merge(
          "come from a console or InfluxDB lines, and stay; correct their field", 1L, Long::sum);
      return null;
    }
    if (!factor.equals(BigDecimal.ONE)
        && table.hadOwnFactor(source.readings.station(), read.heading(), origin.source())) {
      doubts.merge(
          "were put with a factor of their own, and stay; if that is wrong, put their files again",
          1L,
          Long::sum);
      return null;
    }
    if (!factor.equals(BigDecimal.ONE) && source.isJoined) {
      doubts.merge(
          "are of joined stations whose files were read differently, and stay; put their files again",
          1L,
          Long::sum);
      return null;
    }
    if (!origin.cluster().isEmpty()) {
      doubts.merge("are copies from another cluster, and stay; correct them there", 1L, Long::sum);
      return null;
    }
    if (to != null && (to.kind() == ValueKind.TEXT) != (column.kind() == ValueKind.TEXT)) {
      doubts.merge(
          "stay, because text and numbers cannot become each other; put their files again",
          1L,
          Long::sum);
      return null;
    }
    return new Route(column, to, factor);
  }

  private void write(
      ShownCells shown, int key, StationKey current, List<Cell> cells, BatchBuilder rows) {
    Set<Column> leaving =
        cells.stream()
            .flatMap(
                cell ->
                    hasCopy(shown, key, cell)
                        ? Stream.of(cell.route.from, cell.twin)
                        : Stream.of(cell.route.from))
            .collect(Collectors.toSet());
    for (Column column : leaving) {
      rows.missing(rows.column(column));
      if (shown.versionWithValue(shown.position(VariableDictionary.flags(column)), key)
          != ShownCells.NONE) {
        rows.missing(rows.column(VariableDictionary.flags(column)));
      }
    }
    Set<Column> written = new HashSet<>();
    for (Cell cell : cells) {
      Column to = cell.route.to;
      String value = to == null ? "" : write(cell, to, rows);
      count(cell, value, current, shown, key);
      if (to != null) {
        int flags = shown.position(VariableDictionary.flags(cell.route.from));
        int version = shown.versionWithValue(flags, key);
        if (version != ShownCells.NONE) {
          rows.text(
              rows.column(VariableDictionary.flags(to)),
              StationValues.text(shown.columns().get(flags), version));
        }
        if (collision == null
            && (!written.add(to.withUnit("")) || isTaken(shown, key, to, value, leaving))) {
          collision =
              "%s already has another value of %s at %s"
                  .formatted(
                      current,
                      ColumnText.everyday(to.withUnit("")),
                      Timestamps.format(shown.key(key).timeMicros()));
        }
      }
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
    BigDecimal factor = cell.route.factor;
    Decimal number =
        cell.cells instanceof ColumnVector.Decimals decimals
            ? new Decimal(decimals.unscaled()[cell.version], decimals.states()[cell.version])
            : new Decimal(1, 0).times(new BigDecimal(text));
    Trace trace = Trace.is(cell.route.from, number.toDouble()) ? Trace.of(to) : null;
    if (trace != null) {
      number = trace.code();
    } else if (!factor.equals(BigDecimal.ONE)) {
      number = number.times(factor);
    }
    double value = number.toDouble();
    if (VariableDictionary.range(to).filter(range -> !range.contains(value)).isPresent()) {
      doubts.merge(
          "are impossible as " + ColumnText.everyday(to) + "; check the unit", 1L, Long::sum);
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
    Moved tally = moved.computeIfAbsent(cell.route, any -> new Moved());
    SetSensorsResponse.Move.Builder summary = tally.summary;
    if (summary.getValues() == 0) {
      summary
          .setFrom(ColumnText.everyday(cell.route.from))
          .setTo(cell.route.to == null ? "" : ColumnText.everyday(cell.route.to))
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
