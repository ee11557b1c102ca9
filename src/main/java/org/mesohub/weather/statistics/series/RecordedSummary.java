package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The days of a daily summary, for a stored table. The texts of its block are the unit of its
 * numbers, and then the name and the unit of each source.
 */
final class RecordedSummary extends RecordedSeries {
  private final DayInput input;
  private final @Nullable String[] units;
  private final SummaryDays days;
  private final List<DaySet> valued;

  /** That of the table; null until it has a day. */
  private @Nullable String unit;

  /** Values are rounded to the first unit of a read, so no block has a source in several. */
  private boolean hasMixedUnits;

  RecordedSummary(DayInput input, Periods periods) {
    this.input = input;
    this.units = new String[input.cells.size()];
    this.days = new SummaryDays(input, periods, units, Long.MIN_VALUE);
    this.valued = Stream.generate(DaySet::new).limit(units.length).toList();
  }

  @Override
  public void add(int from, int to) {
    days.add(from, to);
    long[] times = input.cells.get(0).times();
    for (int source = 0; source < units.length; source++) {
      String own = units[source];
      if (own != null) {
        hasMixedUnits |= input.cells.get(source).hasOtherUnit(own, from, to);
        ColumnVector cells = input.cells.get(source).in(own);
        for (int row = from; row < to; row++) {
          if (cells.isPresent(row)) {
            valued.get(source).add(times[row]);
          }
        }
      }
    }
    finish(times[to - 1]);
  }

  private void finish(long time) {
    unit =
        table.size() == 0 || unit == null
            ? SummaryDays.storedUnit(input, units).orElse(input.unit)
            : unit;
    days.finish(time, table, unit);
  }

  @Override
  public void end() {
    finish(Long.MAX_VALUE);
  }

  @Override
  @Nullable DayBlock block() {
    var texts = new ArrayList<>(List.of(Objects.requireNonNull(unit)));
    for (int source = 0; source < units.length; source++) {
      texts.add(units[source] == null ? "" : input.sourceNames.get(source));
      texts.add(Objects.requireNonNullElse(units[source], ""));
      long[] column = valued.get(source).column();
      table.append(DayColumn.VALUED, column.length);
      table.append(DayColumn.VALUED, column);
    }
    return hasMixedUnits ? null : table.pack(texts);
  }

  @Override
  public long bytes() {
    return days.bytes() + table.bytes();
  }
}
