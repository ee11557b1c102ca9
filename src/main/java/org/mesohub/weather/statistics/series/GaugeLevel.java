package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;

/**
 * Finds whether a station's running totals have had only one reading. Stored days without a change
 * could lie within a false reading that is taken back later, but not if no change precedes them.
 */
final class GaugeLevel {
  private static final String VARIED = "varied";

  /** The gauge and its only reading; empty before the first. */
  private String level = "";

  /** Takes the rows that an input has selected. */
  void add(AmountInput input, int from, int to) {
    for (int kind = 0; kind < input.kindKeys.size() && !level.equals(VARIED); kind++) {
      if (EarlierReadings.appliesTo(List.of(input.reports.kinds().get(kind).variable()))) {
        DoubleSummaryStatistics readings =
            Arrays.stream(input.reports.millimetres(kind), from, to)
                .filter(one -> !Double.isNaN(one))
                .summaryStatistics();
        if (readings.getCount() > 0) {
          add(
              readings.getMin() < readings.getMax() || input.hasRules(from, to)
                  ? VARIED
                  : input.kindKeys.get(kind) + readings.getMin());
        }
      }
    }
  }

  /** Takes the {@link #text} of later readings. */
  void add(String later) {
    if (!later.isEmpty()) {
      level = level.isEmpty() || level.equals(later) ? later : VARIED;
    }
  }

  String text() {
    return level;
  }

  boolean isConstant() {
    return isConstant(level);
  }

  private static boolean isConstant(String text) {
    return !text.isEmpty() && !text.equals(VARIED);
  }

  /** Whether stored days with a {@link #text} may follow its readings. */
  boolean admits(String later) {
    return !isConstant(later) || level.isEmpty() || level.equals(later);
  }
}
