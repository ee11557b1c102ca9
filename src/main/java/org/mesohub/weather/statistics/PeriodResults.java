package org.mesohub.weather.statistics;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;

/**
 * The statistics of consecutive periods of one series, as columns. Their meanings are those of
 * {@link StatisticsRow}. One thread fills it, and then any may read it.
 */
public final class PeriodResults {
  /** The rows after which a series whose length is unlimited begins another part. */
  public static final int PART_ROWS = 4_096;

  private int size;
  private long[] starts;
  private long[] ends;

  /** By row, the bounds of a series that has days of its own; null while no row has any. */
  private @Nullable TimeRange @Nullable [] ownBounds;

  /** By statistic; null while none of its values is known. */
  private final double[] @Nullable [] values;

  private double[] coverages;
  private String[] bases;
  private @Nullable String[] labels;

  /**
   * @param width the number of statistics
   * @param capacity the expected number of rows
   */
  public PeriodResults(int width, int capacity) {
    starts = new long[capacity];
    ends = new long[capacity];
    values = new double[width][];
    coverages = new double[capacity];
    bases = new String[capacity];
    labels = new String[capacity];
  }

  /** The parts of a series that has only one; none if that is null or empty. */
  public static Supplier<@Nullable PeriodResults> once(@Nullable PeriodResults part) {
    var parts = new ArrayDeque<PeriodResults>(1);
    if (part != null && part.size > 0) {
      parts.add(part);
    }
    return parts::poll;
  }

  /** Appends a period without values or coverage, and returns its row. */
  public int add(long start, long end) {
    if (size == starts.length) {
      grow(2 * size + 1);
    }
    starts[size] = start;
    ends[size] = end;
    bases[size] = "";
    return size++;
  }

  /** Appends a row of other results, but not its values, and returns the new row. */
  public int addLike(PeriodResults other, int row) {
    int added = add(other.starts[row], other.ends[row]);
    coverages[added] = other.coverages[row];
    bases[added] = other.bases[row];
    labels[added] = other.labels[row];
    if (other.ownBounds != null && other.ownBounds[row] != null) {
      setBounds(added, other.ownBounds[row]);
    }
    return added;
  }

  /** Appends a row of other results, and returns the new row. */
  public int addCopy(PeriodResults other, int row) {
    int added = addLike(other, row);
    for (int statistic = 0; statistic < values.length; statistic++) {
      setValue(added, statistic, other.value(row, statistic));
    }
    return added;
  }

  private void grow(int capacity) {
    starts = Arrays.copyOf(starts, capacity);
    ends = Arrays.copyOf(ends, capacity);
    ownBounds = ownBounds == null ? null : Arrays.copyOf(ownBounds, capacity);
    coverages = Arrays.copyOf(coverages, capacity);
    bases = Arrays.copyOf(bases, capacity);
    labels = Arrays.copyOf(labels, capacity);
    for (int statistic = 0; statistic < values.length; statistic++) {
      double[] known = values[statistic];
      if (known != null) {
        values[statistic] = null;
        System.arraycopy(known, 0, column(statistic), 0, size);
      }
    }
  }

  public int size() {
    return size;
  }

  /** The number of statistics. */
  public int width() {
    return values.length;
  }

  /** The period of the request that a row stands for. */
  public TimeRange period(int row) {
    return new TimeRange(starts[row], ends[row]);
  }

  /** The start of a row's period, or of its own days. */
  public long from(int row) {
    TimeRange own = ownBounds == null ? null : ownBounds[row];
    return own == null ? starts[row] : own.fromMicros();
  }

  /** The end of a row's period, or of its own days. */
  public long to(int row) {
    TimeRange own = ownBounds == null ? null : ownBounds[row];
    return own == null ? ends[row] : own.toMicros();
  }

  /** Gives a row other bounds than those of its period. */
  public void setBounds(int row, TimeRange bounds) {
    ownBounds = ownBounds == null ? new TimeRange[starts.length] : ownBounds;
    ownBounds[row] = bounds;
  }

  /** NaN where there is none. */
  public double value(int row, int statistic) {
    double[] column = values[statistic];
    return column == null ? Double.NaN : column[row];
  }

  /** Writes the values of a row to the start of an array, and returns that. */
  public double[] values(int row, double[] into) {
    for (int statistic = 0; statistic < values.length; statistic++) {
      into[statistic] = value(row, statistic);
    }
    return into;
  }

  public void setValue(int row, int statistic, double value) {
    if (values[statistic] != null || !Double.isNaN(value)) {
      column(statistic)[row] = value;
    }
  }

  public void setValues(int row, double[] all) {
    for (int statistic = 0; statistic < values.length; statistic++) {
      setValue(row, statistic, all[statistic]);
    }
  }

  /** The values of a statistic, to be filled. It may be replaced when a row is added. */
  public double[] column(int statistic) {
    double[] column = values[statistic];
    if (column == null) {
      column = new double[starts.length];
      Arrays.fill(column, Double.NaN);
      values[statistic] = column;
    }
    return column;
  }

  /** Copies the values of a statistic in the rows {@code from} to {@code to - 1}. */
  public void copyValues(int statistic, int from, int to, double[] into, int at) {
    double[] column = values[statistic];
    if (column == null) {
      Arrays.fill(into, at, at + to - from, Double.NaN);
    } else {
      System.arraycopy(column, from, into, at, to - from);
    }
  }

  public double coverage(int row) {
    return coverages[row];
  }

  /** As {@link #copyValues}. */
  public void copyCoverages(int from, int to, double[] into, int at) {
    System.arraycopy(coverages, from, into, at, to - from);
  }

  public void setCoverage(int row, double coverage) {
    coverages[row] = coverage;
  }

  public String basis(int row) {
    return bases[row];
  }

  public void setBasis(int row, String basis) {
    bases[row] = basis;
  }

  /** Empty until it is set. */
  public String label(int row) {
    String label = labels[row];
    return label == null ? "" : label;
  }

  public void setLabel(int row, String label) {
    labels[row] = label;
  }
}
