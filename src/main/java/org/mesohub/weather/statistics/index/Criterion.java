package org.mesohub.weather.statistics.index;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The condition that an index puts on the days of its element.
 *
 * @param sign one of {@code < <= > >=}
 * @param threshold in the element's unit, or a percentage
 * @param isPercentile whether the threshold is that percentile of the base period
 */
record Criterion(String sign, double threshold, boolean isPercentile) {
  /** Neither number may be NaN. */
  boolean holds(double value, double limit) {
    return holds(side(), sign.length() == 2, value, limit);
  }

  /**
   * @param side 1 if the value must be above the limit, -1 if below
   */
  static boolean holds(int side, boolean orEqual, double value, double limit) {
    return value == limit ? orEqual : (value < limit) == (side < 0);
  }

  private int side() {
    return sign.charAt(0) == '<' ? -1 : 1;
  }

  /**
   * For each day 1 if it meets a criterion, and 0 if not; without a criterion, 1 for each known
   * day.
   *
   * @param bootstrap whether a day of the base period gets the share of its resampled percentiles
   *     that it meets
   * @param bounds whether incomplete days are tested too; they never enter a percentile
   */
  static Daily hits(
      @Nullable Criterion criterion,
      Element element,
      StationDays days,
      boolean bootstrap,
      boolean bounds) {
    Daily complete = element.of(days);
    Daily values = bounds ? complete.measured() : complete;
    if (criterion == null) {
      return days.memo(element.name() + " known " + bounds, same -> known(values));
    }
    String name =
        List.of(element.name(), criterion, bootstrap && criterion.isPercentile, bounds).toString();
    return days.memo(
        name,
        same -> {
          if (criterion.isPercentile && element.kind() != Element.Kind.AMOUNT) {
            return days.percentiles(element).hits(values, criterion, bootstrap);
          }
          return criterion.against(
              values,
              criterion.isPercentile
                  ? BasePercentiles.ofWetDays(complete, criterion, days.request.base)
                  : criterion.threshold);
        });
  }

  /** Whether a bound on one side that meets it shows that the true value does. */
  boolean follows(int bound) {
    return (sign.charAt(0) == '>') == (bound > 0);
  }

  private static Daily known(Daily values) {
    return new Criterion(">", 0, false).against(values, Double.NEGATIVE_INFINITY);
  }

  /** All days are unknown if the limit is NaN. */
  Daily against(Daily values, double limit) {
    return values.compared(side(), sign.length() == 2, limit);
  }
}
