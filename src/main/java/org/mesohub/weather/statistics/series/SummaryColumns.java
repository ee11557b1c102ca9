package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;

/** All finished days of a daily summary in time order, as arrays. Times count from 1970. */
final class SummaryColumns {
  /** The low, the mean or the high of each day. */
  static final class Element {
    /** NaN where there is none. */
    final double[] values;

    /** The same, but NaN on the days without enough coverage. */
    final double[] complete;

    /** As the table has them. */
    final long[] coverages;

    /** Empty unless times are needed. */
    final long[] times;

    private Element(double[] values, long[] coverages, long needed, long[] times) {
      this.values = values;
      this.coverages = coverages;
      this.times = times;
      this.complete = new double[values.length];
      for (int day = 0; day < values.length; day++) {
        complete[day] = coverages[day] >= needed ? values[day] : Double.NaN;
      }
    }
  }

  final int size;

  /** Each assigns its day to a period. */
  final long[] instants;

  final long[] starts;
  final long[] ends;

  /** As {@link DailySummary.Value#sources}, with the bits of the request. */
  final long[] sources;

  /** All three are the same unless the summary has both extremes. */
  final Element low;

  final Element mean;
  final Element high;

  /** The coverage from which a day is complete, as the table has it. */
  final long needed;

  private final List<DayLog.Part> parts = new ArrayList<>();

  /**
   * @param unit of the values
   */
  SummaryColumns(DayInput input, String unit, Supplier<DayLog.@Nullable Part> logged) {
    int days = 0;
    for (DayLog.Part part; (part = logged.get()) != null; ) {
      if (part.from() < part.to()) {
        parts.add(part);
        days += part.to() - part.from();
      }
    }
    size = days;
    needed = (long) Math.ceil(input.request.dayCoverage() * SummaryDays.WHOLE - 1e-6);
    instants = cells(DayColumn.INSTANT);
    starts = times(DayColumn.FIRST);
    ends = times(DayColumn.LAST);
    sources = sources();

    boolean isTimed = input.request.computes(Measure::isTime);
    boolean hasBoth = input.daily.hasBothExtremes();
    mean =
        element(
            unit, DayColumn.MEAN, DayColumn.MEAN_COVERAGE, isTimed ? DayColumn.MEAN_TIME : null);
    low =
        hasBoth
            ? element(
                unit, DayColumn.LOW, DayColumn.LOW_COVERAGE, isTimed ? DayColumn.LOW_TIME : null)
            : mean;
    high =
        hasBoth
            ? element(
                unit, DayColumn.HIGH, DayColumn.HIGH_COVERAGE, isTimed ? DayColumn.HIGH_TIME : null)
            : mean;
    parts.clear();
  }

  private Element element(
      String unit, DayColumn number, DayColumn coverage, @Nullable DayColumn time) {
    var values = new double[size];
    int at = 0;
    for (DayLog.Part part : parts) {
      convert(part, part.table().get(number), Units.conversion(part.unit(), unit), values, at);
      at += part.to() - part.from();
    }
    return new Element(values, cells(coverage), needed, time == null ? new long[0] : times(time));
  }

  private static void convert(
      DayLog.Part part, long[] cells, Units.Conversion conversion, double[] into, int at) {
    for (int row = part.from(); row < part.to(); row++) {
      into[at + row - part.from()] = conversion.apply(DayTable.number(cells[row]));
    }
  }

  private long[] cells(DayColumn column) {
    var cells = new long[size];
    int at = 0;
    for (DayLog.Part part : parts) {
      System.arraycopy(part.table().get(column), part.from(), cells, at, part.to() - part.from());
      at += part.to() - part.from();
    }
    return cells;
  }

  private long[] times(DayColumn column) {
    long[] times = cells(column);
    for (int day = 0; day < size; day++) {
      times[day] += instants[day];
    }
    return times;
  }

  private long[] sources() {
    long[] bits = cells(DayColumn.SOURCES);
    int day = 0;
    for (DayLog.Part part : parts) {
      for (int end = day + part.to() - part.from(), next; day < end; day = next) {
        next = day + 1;
        while (next < end && bits[next] == bits[day]) {
          next++;
        }
        Arrays.fill(bits, day, next, part.requested(bits[day]));
      }
    }
    return bits;
  }
}
