package org.mesohub.statistics.index;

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
    return value == limit ? sign.length() == 2 : (value < limit) == (sign.charAt(0) == '<');
  }

  /**
   * For each day 1 if it meets a criterion, and 0 if not; without a criterion, 1 for each known
   * day.
   *
   * @param bootstrap whether a day of the base period gets the share of its resampled percentiles
   *     that it meets
   */
  static Daily hits(
      @Nullable Criterion criterion, Element element, StationDays days, boolean bootstrap) {
    if (criterion == null) {
      return days.memo(element.name() + " known", same -> known(element.of(days)));
    }
    String name = element.name() + " " + criterion + " " + (bootstrap && criterion.isPercentile);
    return days.memo(
        name,
        same -> {
          Daily values = element.of(days);
          if (criterion.isPercentile) {
            return element.kind() == Element.Kind.AMOUNT
                ? BasePercentiles.ofWetDays(values, criterion, days.request.base)
                : days.percentiles(element).hits(criterion, bootstrap);
          }
          return criterion.against(values, criterion.threshold);
        });
  }

  private static Daily known(Daily values) {
    return new Criterion(">", 0, false).against(values, Double.NEGATIVE_INFINITY);
  }

  /** All days are unknown if the limit is NaN. */
  Daily against(Daily values, double limit) {
    var hits = new Daily(values.span);
    for (int day = hits.span.from(); day < hits.span.to() && !Double.isNaN(limit); day++) {
      if (values.has(day)) {
        hits.offer(day, holds(values.get(day), limit) ? 1 : 0, 0);
      }
    }
    return hits;
  }
}
