package org.mesohub.weather.statistics.days;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * The finished days of one series in time order, as columns of integers. A day whose amounts cannot
 * be added up for every period has several rows. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // each release builds its own tables
public final class DayTable {
  private static final DayColumn[] COLUMNS = DayColumn.values();
  private static final long[] EMPTY = {};

  /** Numbers have nine decimal places. */
  private static final double SCALE = 1e9;

  /** From this size on, a number is stored by its bits instead. Its digits are below 2^53. */
  private static final double LARGE = 9e6;

  private static final long LARGE_DIGITS = (long) (LARGE * SCALE);
  private static final long LARGE_BITS = Double.doubleToLongBits(LARGE);

  /** The bits of a large number that are dropped, so that it can be packed. */
  private static final int DROPPED_BITS = 2;

  private final long[] @Nullable [] columns = new long[COLUMNS.length][];
  private final @Nullable IntFunction<long[]> stored;
  private final int[] sizes = new int[COLUMNS.length];

  /** An empty table, to be filled. */
  public DayTable() {
    this.stored = null;
  }

  /** A table to be read, which unpacks each column when it is first needed. */
  public DayTable(DayBlock block) {
    this.stored = block.reader();
    sizes[0] = column(DayColumn.INSTANT).length;
  }

  /** One list of a block, without its days. */
  public static long[] list(DayBlock block, DayColumn list) {
    return block.reader().apply(list.ordinal());
  }

  public int size() {
    return sizes[0];
  }

  private long[] column(DayColumn column) {
    long[] cells = columns[column.ordinal()];
    if (cells == null) {
      cells = stored == null ? EMPTY : stored.apply(column.ordinal());
      columns[column.ordinal()] = cells;
    }
    return cells;
  }

  /** At least {@link #size} cells, which are zero unless they were set. Not to be changed. */
  public long[] get(DayColumn column) {
    long[] cells = columns[column.ordinal()];
    return cells != null && cells.length >= size() ? cells : reserve(column, size());
  }

  /** The numbers of a list. In a table that is being filled, zeros may follow them. */
  public long[] list(DayColumn list) {
    return column(list);
  }

  private long[] reserve(DayColumn column, int size) {
    long[] cells = column(column);
    if (cells.length < size) {
      cells = Arrays.copyOf(cells, Math.max(size, 2 * cells.length));
      columns[column.ordinal()] = cells;
    }
    return cells;
  }

  /** The first row whose {@link DayColumn#INSTANT} is at or after a time. */
  public int rowAt(long time) {
    return RunBounds.after(get(DayColumn.INSTANT), 0, size(), time - 1);
  }

  /** Begins a row. */
  public void add(long instant) {
    sizes[0]++;
    set(DayColumn.INSTANT, instant);
  }

  /** Sets a cell of the last row. */
  public void set(DayColumn column, long value) {
    if (value != 0) {
      reserve(column, size())[size() - 1] = value;
      sizes[column.ordinal()] = size();
    }
  }

  /** Sets a cell of the last row to a time since 1970. */
  public void setTime(DayColumn column, long time) {
    set(column, time - get(DayColumn.INSTANT)[size() - 1]);
  }

  /** Adds to a list, and returns its length. */
  public int append(DayColumn list, long... values) {
    int at = sizes[list.ordinal()];
    System.arraycopy(values, 0, reserve(list, at + values.length), at, values.length);
    sizes[list.ordinal()] += values.length;
    return at + values.length;
  }

  /** Removes all rows and lists, and keeps their memory. */
  public void clear() {
    for (DayColumn column : COLUMNS) {
      Arrays.fill(column(column), 0, sizes[column.ordinal()], 0);
    }
    Arrays.fill(sizes, 0);
  }

  /** Of a table that was filled. */
  public DayBlock pack(List<String> texts) {
    var all = new long[COLUMNS.length][];
    for (DayColumn column : COLUMNS) {
      int size = sizes[column.ordinal()];
      all[column.ordinal()] =
          Arrays.copyOf(column(column), column.isList || size == 0 ? size : size());
    }
    return DayBlock.of(texts, all);
  }

  /** Heap in use. */
  public long bytes() {
    return (long) Long.BYTES
        * Arrays.stream(columns).mapToInt(one -> one == null ? 1 : one.length).sum();
  }

  /** The cell of a number, which may be NaN. */
  public static long cell(double number) {
    double size = Math.abs(number);
    if (size < LARGE) {
      return Math.round(number * SCALE);
    }
    long cell = LARGE_DIGITS + ((Double.doubleToLongBits(size) - LARGE_BITS) >> DROPPED_BITS);
    return number < 0 ? -cell : cell;
  }

  /** The inverse of {@link #cell}. */
  public static double number(long cell) {
    long size = Math.abs(cell);
    if (size < LARGE_DIGITS) {
      return (double) cell / SCALE;
    }
    double number = Double.longBitsToDouble(((size - LARGE_DIGITS) << DROPPED_BITS) + LARGE_BITS);
    return cell < 0 ? -number : number;
  }

  /** The cell of a number of any size, with 15 significant digits. */
  public static long bits(double number) {
    return Double.doubleToLongBits(number) >> 3;
  }

  /** The inverse of {@link #bits}. */
  public static double ofBits(long cell) {
    return Double.longBitsToDouble(cell << 3);
  }
}
