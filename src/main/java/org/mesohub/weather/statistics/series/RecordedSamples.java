package org.mesohub.weather.statistics.series;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The days of a series of samples, for a stored table. The text of its block is the stored unit.
 */
final class RecordedSamples extends RecordedSeries {
  private final ValueInput input;
  private final String unit;
  private final SampleDays days;
  private boolean needsRows;

  RecordedSamples(ValueInput input, String unit, Periods periods) {
    ValuePlan plan = input.plan(unit);
    this.input = input;
    this.unit = unit;
    this.days = new SampleDays(periods, plan.shift);
    this.needsRows = input.holdsMeans || !SampleDays.suit(plan);
  }

  @Override
  public void add(int from, int to) {
    ColumnVector.Decimals cells = input.cells.in(unit);
    needsRows |=
        input.cells.hasOtherUnit(unit, from, to)
            || input.dates.statesAny(cells::isPresent, from, to);
    if (input.isHeld(to - 1)) {
      days.hold();
    }
    if (!needsRows) {
      days.add(input.cells.times(), cells, from, to, table);
    }
  }

  @Override
  public void end() {
    days.finish(table);
  }

  @Override
  @Nullable DayBlock block() {
    return needsRows || days.hasOverflow() ? null : table.pack(List.of(unit));
  }

  @Override
  public long bytes() {
    return days.bytes() + table.bytes();
  }
}
