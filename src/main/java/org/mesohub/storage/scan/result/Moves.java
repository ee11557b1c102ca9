package org.mesohub.storage.scan.result;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.Change.Describe;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.BoundingBox;

/**
 * Replaces the coordinates in rows with those of recorded moves, where {@code StationPositions}
 * says that these prevail. Cells without a value stay so. Immutable.
 */
public final class Moves {
  /** In the order of {@link Field}. */
  public static final List<Column> COLUMNS =
      List.of(
          Column.decimal("latitude", 0, "deg"),
          Column.decimal("longitude", 0, "deg"),
          Column.decimal("surface_altitude", 0, "m"));

  public static final Moves NONE = new Moves(List.of(), UnaryOperator.identity());

  /** Leaves room in a cell for the digits of a conversion. */
  private static final int SCALE_MAX = 10;

  private final Map<StationKey, List<Edit>> byStation = new HashMap<>();
  private final UnaryOperator<StationKey> currentId;

  /**
   * @param edits only descriptions count; where clusters disagree, the one that begins later
   * @param currentId maps any id of a station to its current one
   */
  public Moves(List<Edit> edits, UnaryOperator<StationKey> currentId) {
    this.currentId = currentId;
    edits.stream()
        .filter(edit -> edit.change() instanceof Describe)
        .sorted(Comparator.comparingLong(edit -> edit.period().fromMicros()))
        .forEach(edit ->
            byStation
                .computeIfAbsent(currentId.apply(edit.station()), absent -> new ArrayList<>())
                .add(edit));
  }

  public boolean isEmpty() {
    return byStation.isEmpty();
  }

  /** {@link #NONE} unless one of some columns is a coordinate. */
  Moves covering(Collection<Column> columns) {
    return concern(columns) ? this : NONE;
  }

  /** Whether one of some columns is a coordinate. */
  public static boolean concern(Collection<Column> columns) {
    return columns.stream().anyMatch(column -> field(column) != null);
  }

  /** Whether the rows of a station may change; null stands for any station. */
  public boolean covers(@Nullable StationKey station) {
    return !isEmpty() && (station == null || !of(station).isEmpty());
  }

  /** Whether the stored bounds of a column may not hold for a station; null stands for any. */
  public boolean covers(@Nullable StationKey station, Column column) {
    return covers(station) && field(column) != null;
  }

  /** Whether some move leads into a box. */
  public boolean enters(BoundingBox box) {
    return byStation.values().stream()
        .flatMap(List::stream)
        .map(edit -> ((Describe) edit.change()).values())
        .anyMatch(site ->
            !site.get(Field.LATITUDE).isEmpty()
                && box.contains(
                    Double.parseDouble(site.get(Field.LONGITUDE)),
                    Double.parseDouble(site.get(Field.LATITUDE))));
  }

  private List<Edit> of(StationKey station) {
    return byStation.getOrDefault(currentId.apply(station), List.of());
  }

  private static @Nullable Field field(Column column) {
    for (int i = 0; i < COLUMNS.size(); i++) {
      if (COLUMNS.get(i).variable().equals(column.variable())
          && column.kind() != ValueKind.TEXT
          && Units.convertible(COLUMNS.get(i).unit(), column.unit())) {
        return Field.values()[i];
      }
    }
    return null;
  }

  /**
   * The cells after the moves; the same object if none covers them.
   *
   * @param picks the row of {@code keys} for each cell; null if they correspond
   */
  @SuppressWarnings("ReferenceEquality") // the cells are copied before their first change
  public ColumnVector apply(
      ColumnVector cells, int rows, ColumnarRows keys, int @Nullable [] picks) {
    Field field = isEmpty() ? null : field(cells.column());
    if (field == null) {
      return cells;
    }
    IntUnaryOperator key = row -> picks == null ? row : picks[row];
    int[] codes = keys.station();
    long[] times = keys.timeMicros();
    ColumnVector result = cells;
    for (int from = 0, to = 0; from < rows; from = to) {
      long first = Long.MAX_VALUE;
      long last = Long.MIN_VALUE;
      for (; to < rows && codes[key.applyAsInt(to)] == codes[key.applyAsInt(from)]; to++) {
        first = Math.min(first, times[key.applyAsInt(to)]);
        last = Math.max(last, times[key.applyAsInt(to)]);
      }
      for (Edit edit : of(keys.stationAt(key.applyAsInt(from)))) {
        if (edit.period().toMicros() <= first || edit.period().fromMicros() > last) {
          continue;
        }
        var move = (Describe) edit.change();
        Decimal value = value(move, field, cells.column());
        boolean replaces = value != null || move.cleared().contains(field);
        for (int row = from; replaces && row < to; row++) {
          if (cells.isPresent(row) && edit.period().contains(times[key.applyAsInt(row)])) {
            result = result == cells ? cells.copyNumbers(rows) : result;
            set(result, row, value);
          }
        }
      }
    }
    return result;
  }

  private static @Nullable Decimal value(Describe move, Field field, Column column) {
    String text = move.values().get(field);
    if (text.isEmpty()) {
      return null;
    }
    var exact = new BigDecimal(text);
    int scale = Math.clamp(exact.scale(), 0, SCALE_MAX);
    var value =
        new Decimal(
            exact.setScale(scale, RoundingMode.HALF_EVEN).unscaledValue().longValueExact(), scale);
    return Units.convert(value, COLUMNS.get(field.ordinal()).unit(), column.unit());
  }

  private static void set(ColumnVector cells, int row, @Nullable Decimal value) {
    if (value == null) {
      cells.states()[row] = CellState.MISSING;
    } else if (cells instanceof ColumnVector.Decimals decimals) {
      decimals.states()[row] = (byte) value.state();
      decimals.unscaled()[row] = value.unscaled();
    } else {
      ((ColumnVector.Floats) cells).values()[row] = (float) value.toDouble();
    }
  }
}
