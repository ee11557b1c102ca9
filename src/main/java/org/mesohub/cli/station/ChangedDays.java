package org.mesohub.cli.station;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;

/** The days of a station to which some of its values belong. */
final class ChangedDays {
  private final ZoneId zone;
  private final NavigableSet<LocalDate> dates = new TreeSet<>();
  private long values;

  ChangedDays(ZoneId zone) {
    this.zone = zone;
  }

  void add(Column column, long time, @Nullable LocalDate tableDate) {
    add(Assignment.of(column, time, tableDate, zone));
  }

  void add(long instant) {
    dates.add(Assignment.date(instant, zone));
    values++;
  }

  boolean isEmpty() {
    return values == 0;
  }

  long values() {
    return values;
  }

  /**
   * {@code the day 2024-06-02 (UTC)}, or {@code the days 2024-06-01 through 2024-06-03
   * (America/Denver)}.
   */
  @Override
  public String toString() {
    String between = dates.size() == 2 ? " and " : " through ";
    String days =
        dates.size() == 1
            ? "the day " + dates.first()
            : "the days " + dates.first() + between + dates.last();
    return days + " (" + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.getId()) + ")";
  }
}
