package org.mesohub.storage.segment;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/**
 * A row version as an object, for oracles.
 *
 * @param cells {@link Decimal}, Float, String or {@link #MISSING}; absent cells are not in the map
 */
record Version(RowKey key, TreeMap<Column, Object> cells, Origin origin) {
  /** An explicit missing mark. */
  static final Object MISSING =
      new Object() {
        @Override
        public String toString() {
          return "missing";
        }
      };

  /** Key order, then ascending commit; not told apart otherwise. */
  static final Comparator<Version> ORDER =
      Comparator.comparing((Version v) -> v.key()).thenComparingLong(v -> v.origin().commit());

  /** Whether two cells say the same; null is absent. */
  static boolean same(Object a, Object b) {
    if (a instanceof Decimal x && b instanceof Decimal y) {
      return BigDecimal.valueOf(x.unscaled(), x.scale())
              .compareTo(BigDecimal.valueOf(y.unscaled(), y.scale()))
          == 0;
    }
    if (a instanceof Float x && b instanceof Float y) {
      return x + 0f == y + 0f;
    }
    return a == b || (a != null && a.equals(b));
  }

  /** Whether a row says what a cell does, be it in the other unit of temperature. */
  static boolean says(Map<Column, Object> row, Column column, Object cell) {
    if (cell == null || row.containsKey(column) || column.kind() == ValueKind.TEXT) {
      return same(cell, row.get(column));
    }
    return row.entrySet().stream()
        .filter(other -> replaces(other.getKey(), column))
        .anyMatch(other ->
            column.unit().equals("Cel")
                ? areOneTemperature(cell, other.getValue())
                : areOneTemperature(other.getValue(), cell));
  }

  /** As far as the coarser of the two tells. */
  private static boolean areOneTemperature(Object celsius, Object fahrenheit) {
    if (!(celsius instanceof Decimal c && fahrenheit instanceof Decimal f)) {
      return celsius == fahrenheit;
    }
    BigDecimal factor = new BigDecimal("1.8");
    BigDecimal converted =
        BigDecimal.valueOf(c.unscaled(), c.scale()).multiply(factor).add(new BigDecimal(32));
    BigDecimal step =
        BigDecimal.valueOf(1, c.scale()).multiply(factor).max(BigDecimal.valueOf(1, f.scale()));
    BigDecimal apart = converted.subtract(BigDecimal.valueOf(f.unscaled(), f.scale())).abs();
    return apart.add(apart).compareTo(step) <= 0;
  }

  /**
   * Lays newer cells over those of a row: a number goes, in whatever unit it is, and what was said
   * of it, where the same sensor tells another.
   */
  static void lay(Map<Column, Object> newer, Map<Column, Object> row) {
    row.keySet().removeIf(old -> newer.keySet().stream().anyMatch(c -> replaces(c, old)));
    row.putAll(newer);
  }

  static boolean replaces(Column newer, Column older) {
    String variable = newer.variable();
    boolean isNumber = older.kind() != ValueKind.TEXT;
    return newer.kind() != ValueKind.TEXT
        && newer.sensor() == older.sensor()
        && newer.level().equals(older.level())
        && older.variable().equals(isNumber ? variable : variable + "_qc");
  }

  /** The versions as a batch, in the order given, with ascending stations and columns. */
  static VersionBatch batch(List<Version> versions) {
    var stations = new HashSet<StationKey>();
    var columns = new HashSet<Column>();
    for (Version version : versions) {
      stations.add(version.key().station());
      columns.addAll(version.cells().keySet());
    }
    return batch(versions, stations.stream().sorted().toList(), columns.stream().sorted().toList());
  }

  /** The versions as a batch whose stations and columns come in the order given. */
  static VersionBatch batch(
      List<Version> versions, List<StationKey> stations, List<Column> columns) {
    var builder = new BatchBuilder(0);
    stations.forEach(builder::station);
    columns.forEach(builder::column);
    var origins = new LinkedHashMap<Origin, Integer>();
    var origin = new int[versions.size() + 3];
    for (int row = 0; row < versions.size(); row++) {
      Version version = versions.get(row);
      builder.addRow(builder.station(version.key().station()), version.key().timeMicros());
      version.cells().forEach((column, cell) -> set(builder, builder.column(column), cell));
      origin[row] = origins.computeIfAbsent(version.origin(), added -> origins.size());
    }
    return new VersionBatch(builder.build(), List.copyOf(origins.keySet()), origin);
  }

  private static void set(BatchBuilder builder, int column, Object cell) {
    if (cell instanceof Decimal decimal) {
      builder.decimal(column, decimal.unscaled(), decimal.state());
    } else if (cell instanceof Float number) {
      builder.float32(column, number);
    } else if (cell instanceof String text) {
      builder.text(column, text);
    } else {
      builder.missing(column);
    }
  }

  /** The rows of a batch as versions. */
  static List<Version> list(VersionBatch batch) {
    var versions = new ArrayList<Version>();
    for (int row = 0; row < batch.rows().rows(); row++) {
      versions.add(
          new Version(
              key(batch.rows(), row),
              cells(batch.rows(), row),
              batch.origins().get(batch.origin()[row])));
    }
    return versions;
  }

  /** Folded rows by key. */
  static TreeMap<RowKey, Map<Column, Object>> map(ObservationBatch rows) {
    var map = new TreeMap<RowKey, Map<Column, Object>>();
    for (int row = 0; row < rows.rows(); row++) {
      map.put(key(rows, row), cells(rows, row));
    }
    return map;
  }

  static RowKey key(ObservationBatch rows, int row) {
    return new RowKey(rows.stationAt(row), rows.timeMicros()[row]);
  }

  static TreeMap<Column, Object> cells(ObservationBatch rows, int row) {
    var cells = new TreeMap<Column, Object>();
    for (ColumnVector vector : rows.columns()) {
      byte state = vector.states()[row];
      if (state == CellState.MISSING) {
        cells.put(vector.column(), MISSING);
      } else if (state != CellState.ABSENT) {
        cells.put(vector.column(), value(vector, row, state));
      }
    }
    return cells;
  }

  private static Object value(ColumnVector vector, int row, byte state) {
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], state);
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return floats.values()[row];
    }
    var texts = (ColumnVector.Texts) vector;
    return texts.dictionary()[texts.codes()[row]];
  }
}
