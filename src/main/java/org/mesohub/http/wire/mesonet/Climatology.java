package org.mesohub.http.wire.mesonet;

import java.time.LocalDate;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.AmountNotices;

/**
 * The observations of the same part of every year.
 *
 * @param first MMDDhhmm in UTC, as a number
 * @param last inclusive; less than {@code first} across New Year
 */
record Climatology(int first, int last) implements Product {
  private static final String LEAP_YEAR = "2000";

  static Climatology parse(Params params) {
    return new Climatology(bound(params, "startclim"), bound(params, "endclim"));
  }

  private static int bound(Params params, String name) {
    String text = params.get(name);
    String message = "%s: '%s' is not MMDDhhmm in UTC, such as 04260000".formatted(name, text);
    Products.refuse(!text.matches("[0-9]{8}"), message);
    try {
      return position(MesonetRequest.time(name, LEAP_YEAR + text));
    } catch (InvalidQueryException e) {
      throw new InvalidQueryException(message);
    }
  }

  private static int position(long micros) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(micros, Times.DAY));
    int minutes = (int) (Math.floorMod(micros, Times.DAY) / Times.MINUTE);
    return ((date.getMonthValue() * 100 + date.getDayOfMonth()) * 100 + minutes / 60) * 100
        + minutes % 60;
  }

  private boolean contains(long micros) {
    int at = position(micros);
    return first <= last ? at >= first && at <= last : at >= first || at <= last;
  }

  @Override
  public TimeRange range() {
    return TimeRange.ALL;
  }

  @Override
  public int find(boolean needed, long[] times, int from, int to) {
    int row = from;
    while (row < to && needs(times[row]) != needed) {
      // Months have at least 28 days, so the start is no nearer than this.
      int yesterday = shortDay(position(times[row] - Times.DAY));
      int days = Math.floorMod(shortDay(first) - yesterday, 12 * 28) - 3;
      row = needed ? RunBounds.after(times, row + 1, to, times[row] + days * Times.DAY) : row + 1;
    }
    return row;
  }

  /** The day of a position in a year whose months end on the 28th. */
  private static int shortDay(int position) {
    return position / 1_000_000 * 28 + Math.min(28, position / 10_000 % 100);
  }

  /** Includes the neighbours by which five-minute reports are recognised. */
  private boolean needs(long micros) {
    long reach = HighFrequencyReports.NEIGHBOUR_MICROS;
    for (long shift = -reach; shift <= reach; shift += reach / 2) {
      if (contains(micros + shift)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public StationColumns observations(
      MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
    return series.retainTimes(this::contains);
  }
}
