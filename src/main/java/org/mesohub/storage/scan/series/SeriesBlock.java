package org.mesohub.storage.scan.series;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.filter.ZoneMap;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.tile.Tile;
import org.mesohub.storage.scan.tile.TileBlock;

/** Consecutive rows of one station, whose columns are decoded on first use. Not thread-safe. */
final class SeriesBlock implements ColumnarRows, ZoneMap {
  final OpenTile tile;
  private final int number;
  private final @Nullable TileBlock[] decoded;
  private @Nullable TileBlock keys;

  SeriesBlock(OpenTile tile, int number) {
    this.tile = tile;
    this.number = number;
    this.decoded = new TileBlock[tile.cells.length];
  }

  /**
   * @param earlier the same block with fewer columns, whose decoded ones are reused; null for none
   */
  SeriesBlock(OpenTile tile, int number, @Nullable SeriesBlock earlier) {
    this(tile, number);
    if (earlier != null) {
      keys = earlier.keys;
      for (int i = 0; i < earlier.decoded.length; i++) {
        decoded[tile.columns.indexOf(earlier.tile.columns.get(i))] = earlier.decoded[i];
      }
    }
  }

  StationKey key() {
    return tile.keys.station(number);
  }

  int rows() {
    return tile.keys.rows(number);
  }

  long firstMicros() {
    return tile.keys.firstMicros(number);
  }

  long lastMicros() {
    return tile.keys.lastMicros(number);
  }

  TileBlock keys() {
    if (keys == null) {
      keys = Objects.requireNonNull(tile.keys.decode(number));
    }
    return keys;
  }

  /** Null if all cells are absent. */
  @Nullable TileBlock cells(int column) {
    if (decoded[column] == null) {
      decoded[column] = tile.cells[column].decode(number);
    }
    return decoded[column];
  }

  /** The first row at or after a time. */
  int rowAt(long micros) {
    if (micros <= firstMicros() || micros > lastMicros()) {
      return micros <= firstMicros() ? 0 : rows();
    }
    int found = Arrays.binarySearch(timeMicros(), micros);
    return found < 0 ? -found - 1 : found;
  }

  @Override
  public long[] timeMicros() {
    return keys().values();
  }

  @Override
  public StationKey stationAt(int row) {
    return key();
  }

  @Override
  public int[] station() {
    return new int[rows()];
  }

  /** Per row whether it lies in a range and satisfies a predicate. */
  boolean[] matches(TimeRange range, RowPredicate predicate) {
    var keep = new boolean[rows()];
    Arrays.fill(keep, rowAt(range.fromMicros()), rowAt(range.toMicros()), true);
    predicate.narrow(this, keep.length, keep);
    return keep;
  }

  /** The rules of its rows. */
  RuleCoverage cover(Review review) {
    return review.rules().isEmpty()
        ? RuleCoverage.NONE
        : review.rules().cover(key(), timeMicros()).withContext(review.context(), this::column);
  }

  @Override
  public Bounds reviewed(Bounds stored, Column column, Rules rules) {
    return rules.bounds(stored, column, key(), key(), firstMicros(), lastMicros());
  }

  @Override
  public @Nullable ColumnVector column(Column column) {
    int position = tile.columns.indexOf(column);
    TileBlock cells = position < 0 ? null : cells(position);
    if (cells == null) {
      return null;
    }
    var states = new byte[cells.values().length];
    cells.states(0, states.length, states, 0);
    return vector(column, states.length, states, cells.values(), tile.indexes[position].texts());
  }

  @Override
  public @Nullable ColumnVector numbers(Column column) {
    int position = tile.columns.indexOf(column);
    TileBlock cells = position < 0 ? null : cells(position);
    if (cells == null || cells.isUniform()) {
      return column(column);
    }
    var states = new byte[cells.scaled().length];
    for (int span = 0, from = 0; span < cells.spans(); from = cells.spanEnd(span++)) {
      byte state = cells.spanHasValues(span) ? (byte) cells.scale() : cells.state(span, from);
      Arrays.fill(states, from, cells.spanEnd(span), state);
    }
    return new ColumnVector.Decimals(column, states.length, states, cells.scaled());
  }

  /** Interprets the numbers of tile blocks. */
  static ColumnVector vector(
      Column column, int rows, byte[] states, long[] numbers, List<String> texts) {
    return switch (column.kind()) {
      case DECIMAL -> new ColumnVector.Decimals(column, rows, states, numbers);
      case FLOAT32 -> ColumnVector.Floats.ofBits(column, rows, states, numbers);
      case TEXT -> {
        var used = new LinkedHashMap<String, Integer>();
        var codes = new int[rows];
        for (int row = 0; row < rows; row++) {
          if (states[row] >= 0) {
            codes[row] = used.computeIfAbsent(texts.get((int) numbers[row]), text -> used.size());
          }
        }
        yield new ColumnVector.Texts(
            column, rows, states, codes, used.keySet().toArray(String[]::new));
      }
    };
  }

  @Override
  public StationKey onlyStation() {
    return key();
  }

  @Override
  public boolean isAbsent(Column column) {
    return tileOf(column).isAbsent(number);
  }

  @Override
  public boolean isFull(Column column) {
    return tileOf(column).isFull(number);
  }

  @Override
  public double min(Column column) {
    return Math.nextDown(tileOf(column).min(number));
  }

  @Override
  public double max(Column column) {
    return Math.nextUp(tileOf(column).max(number));
  }

  @Override
  public ValueRange bounds(Column column) {
    return bounds(tile.columns.indexOf(column));
  }

  /** NaN if the column has no value. */
  ValueRange bounds(int column) {
    return new ValueRange(tile.cells[column].min(number), tile.cells[column].max(number));
  }

  private Tile tileOf(Column column) {
    return tile.cells[tile.cells.length == 1 ? 0 : tile.columns.indexOf(column)];
  }
}
