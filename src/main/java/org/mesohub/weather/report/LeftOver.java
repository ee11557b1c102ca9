package org.mesohub.weather.report;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.index.IndexRequest;

/** Rain that fell at an unknown time within several days. It is in their month, but in no day. */
record LeftOver(double millimetres, LocalDate since) {
  /**
   * @param day a row of the {@link IndexRequest#statistics} of a request
   */
  static Optional<LeftOver> of(StatisticsRow day, IndexRequest request) {
    int sum = request.position(Measure.LONG_SUM);
    if (!day.variable().equals(Subject.PRECIPITATION) || !(day.values()[sum] > 0)) {
      return Optional.empty();
    }
    long start = (long) day.values()[request.position(Measure.LONG_START)];
    return Optional.of(
        new LeftOver(
            Units.convert(day.values()[sum], day.unit(), "mm"),
            Assignment.date(start, ZoneId.of(day.zone()))));
  }

  /** {@code 30.0 mm since 2024-06-10}. */
  String text(boolean inInches) {
    return inInches
        ? String.format(
            Locale.ROOT, "%.2f in since %s", Units.convert(millimetres, "mm", "[in_i]"), since)
        : String.format(Locale.ROOT, "%.1f mm since %s", millimetres, since);
  }
}
