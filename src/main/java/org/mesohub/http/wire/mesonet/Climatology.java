package org.mesohub.http.wire.mesonet;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  /** Its times in each year in which a station has rows. */
  Stream<TimeRange> ranges(Site site) {
    int from = Times.at(site.firstMicros(), Times.UTC).getYear() - 1;
    int to = Times.at(site.lastMicros(), Times.UTC).getYear();
    return IntStream.rangeClosed(from, to)
        .mapToObj(year ->
            new TimeRange(
                time(year, first, 0), time(first <= last ? year : year + 1, last, Times.MINUTE)))
        .filter(range ->
            site.rows() > 0 && range.overlapsClosed(site.firstMicros(), site.lastMicros()));
  }

  /** In a year without 29 February, every time of that day is the start of March. */
  private static long time(int year, int position, long laterMicros) {
    var month = YearMonth.of(year, position / 1_000_000);
    int day = position / 10_000 % 100;
    long midnight = Times.start(month.atDay(1).plusDays(day - 1), Times.UTC);
    return month.isValidDay(day)
        ? midnight + position / 100 % 100 * Times.HOUR + position % 100 * Times.MINUTE + laterMicros
        : midnight;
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
