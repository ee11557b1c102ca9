package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.time.Periods;

/** The days of a station's amounts, for a stored table. {@link StoredAmounts} reads its block. */
final class RecordedAmounts extends RecordedSeries {
  private final AmountInput input;
  private final Periods periods;
  private final TimeRange period;
  private final AmountDays days;
  private final StationAmounts amounts;

  /** The days with stored reports, and not only with those that a text implies. */
  private final DaySet valued = new DaySet();

  private final GaugeLevel level = new GaugeLevel();

  private @Nullable String unit;
  private boolean needsRows;

  /**
   * @param period the days for which the block will stand in
   */
  RecordedAmounts(AmountInput input, Periods periods, TimeRange period, PeriodStore store) {
    this.input = input;
    this.periods = periods;
    this.period = period;
    this.days = new AmountDays(input.reports.kinds(), periods, table);
    this.amounts = new StationAmounts(input, periods, store, days);
  }

  @Override
  public void add(int from, int to) {
    long[] times = input.reports.times();
    for (int row = from; row < to; row++) {
      String own = input.reports.storedUnitOfFirst(row, row + 1);
      if (own != null) {
        needsRows |= unit != null && !unit.equals(own);
        unit = own;
        valued.add(times[row]);
      }
    }
    level.add(input, from, to);
    amounts.add(from, to);
  }

  @Override
  public void end() {
    amounts.drainTo(days);
    days.finish();
  }

  @Override
  @Nullable DayBlock block() {
    if (needsRows || amounts.dependsOnRead(period, level.isConstant())) {
      return null;
    }
    var doubts = new PeriodDoubts();
    amounts.addDoubts(TimeRange.ALL, doubts);
    doubts.writeTo(table);
    amounts.removed().forEach((day, count) -> table.append(DayColumn.REMOVED, day, count));
    table.append(DayColumn.VALUED, valued.column());
    var keys = new ArrayList<>(Collections.nCopies(input.kindKeys.size(), ""));
    amounts.usedKinds().forEach(kind -> keys.set(kind, input.kindKeys.get(kind)));
    return table.pack(
        StoredAmounts.texts(Objects.requireNonNullElse(unit, ""), level, keys, periods));
  }

  @Override
  public long bytes() {
    return amounts.bytes() + days.bytes() + table.bytes();
  }
}
