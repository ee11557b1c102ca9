package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.precipitation.Amount;
import org.mesohub.weather.statistics.precipitation.Amounts;
import org.mesohub.weather.statistics.precipitation.RegularRun;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Finishes the days of a station's amounts. Consecutive measured amounts of one kind become one row
 * of the table; an estimate, or an amount that is too long for its day, has a row of its own.
 */
final class AmountDays implements AmountSink {
  private static final int ROW_BYTES = 100;

  private static final class Row {
    /** The first of its amounts. */
    final Amount first;

    final long instant;
    long count = 1;
    long last;
    long covered;
    long lastLength;
    double millimetres;
    boolean hasTrace;

    Row(Amount first, long instant) {
      this.first = first;
      this.instant = instant;
      this.last = first.end();
      this.covered = first.length();
      this.lastLength = covered;
      addDepth(first.millimetres());
    }

    void addDepth(double depth) {
      hasTrace |= depth == Amounts.TRACE;
      millimetres += depth == Amounts.TRACE ? 0 : depth;
    }
  }

  private final List<Column> kinds;
  private final Periods periods;
  private final DayTable out;

  /** The instants of the days that it finishes. */
  private TimeRange wanted;

  private TimeRange day = new TimeRange(Long.MIN_VALUE, Long.MIN_VALUE);
  private final List<Row> rows = new ArrayList<>(1);

  /** The last of the {@link #rows}, if further amounts may join it. */
  private @Nullable Row open;

  AmountDays(List<Column> kinds, Periods periods, DayTable out) {
    this.kinds = kinds;
    this.periods = periods;
    this.out = out;
    this.wanted = periods.range();
  }

  @Override
  public void add(long start, long end, double millimetres, int kind) {
    Row row = open;
    if (row == null
        || row.first.kind() != kind
        || isLong(end - start)
        || Micros.anchor(start, end) >= day.toMicros()) {
      begin(new Amount(start, end, millimetres, kind, null));
      return;
    }
    row.count++;
    row.covered += end - Math.max(start, row.last);
    row.last = end;
    row.lastLength = end - start;
    row.addDepth(millimetres);
  }

  @Override
  public void add(RegularRun amounts, int kind) {
    long step = amounts.step();
    double[] depths = amounts.millimetres();
    for (int i = amounts.from(); i < amounts.to(); ) {
      long end = amounts.time(i);
      add(end - step, end, depths[i++], kind);
      Row row = open;
      int until = amounts.indexAt(day.toMicros() + 1);
      if (row != null && row.last == end && step <= Micros.HOUR && until > i) {
        row.count += until - i;
        row.covered += (until - i) * step;
        row.last = amounts.time(until - 1);
        for (; i < until; i++) {
          if (depths[i] != 0) {
            row.addDepth(depths[i]);
          }
        }
      }
    }
  }

  @Override
  public void add(Amount amount) {
    AmountSink.divide(amount, time -> periods.partOfDay(time).toMicros(), this::addPart);
  }

  private void addPart(Amount amount) {
    if (amount.isEstimate()) {
      begin(amount);
    } else {
      add(amount.start(), amount.end(), amount.millimetres(), amount.kind());
    }
  }

  private boolean isLong(long micros) {
    return micros > Micros.length(day) / 2 * 3;
  }

  private void begin(Amount amount) {
    long instant = amount.instant(kinds);
    open = null;
    if (!wanted.contains(instant)) {
      return;
    }
    if (instant >= day.toMicros()) {
      finish();
      day = periods.partOfDay(instant);
    }
    // The table needs ascending instants, which a long amount between short ones may not have.
    long earliest = rows.isEmpty() ? day.fromMicros() : rows.getLast().instant;
    var row = new Row(amount, Math.max(earliest, instant));
    rows.add(row);
    open = amount.isEstimate() || isLong(amount.length()) ? null : row;
  }

  /** Adds the open day to the table. */
  void finish() {
    rows.forEach(this::write);
    rows.clear();
    open = null;
  }

  private void write(Row row) {
    out.add(row.instant);
    out.setTime(DayColumn.FIRST, row.first.start());
    out.setTime(DayColumn.LAST, row.last);
    out.set(DayColumn.COUNT, row.count);
    out.set(DayColumn.COVERED, row.covered);
    out.set(DayColumn.STEP, row.lastLength);
    out.set(DayColumn.SUM, DayTable.cell(row.millimetres));
    out.set(DayColumn.TRACE, row.hasTrace && row.millimetres == 0 ? 1 : 0);
    out.set(DayColumn.SOURCES, row.first.kind());
    TimeRange spread = row.first.spread();
    if (spread != null && row.first.isEstimate()) {
      out.setTime(DayColumn.SPREAD_FIRST, spread.fromMicros());
      out.setTime(DayColumn.SPREAD_LAST, spread.toMicros());
      out.set(DayColumn.FINER, DayTable.cell(row.first.finer()));
    }
  }

  /** Takes no further amount of some days, and returns the time from which it lacks them. */
  long stopAt(TimeRange days) {
    if (day.fromMicros() >= days.fromMicros()) {
      rows.clear();
      open = null;
    }
    long from = Math.max(wanted.fromMicros(), Math.max(days.fromMicros(), day.fromMicros()));
    wanted = new TimeRange(wanted.fromMicros(), Math.min(wanted.toMicros(), from));
    return from;
  }

  /** Goes on with the days from a time. */
  void resumeAt(long time) {
    wanted =
        new TimeRange(Math.max(time, periods.range().fromMicros()), periods.range().toMicros());
  }

  long bytes() {
    return (long) ROW_BYTES * (1 + rows.size());
  }
}
