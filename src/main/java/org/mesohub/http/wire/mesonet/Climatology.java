package org.mesohub.http.wire.mesonet;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ScanHint;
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
    return inYears(year(site.firstMicros()) - 1, year(site.lastMicros()))
        .filter(range ->
            site.rows() > 0 && range.overlapsClosed(site.firstMicros(), site.lastMicros()));
  }

  private static int year(long micros) {
    return Times.at(micros, Times.UTC).getYear();
  }

  private Stream<TimeRange> inYears(int from, int to) {
    return IntStream.rangeClosed(from, to)
        .mapToObj(year ->
            new TimeRange(
                time(year, first, 0), time(first <= last ? year : year + 1, last, Times.MINUTE)));
  }

  @Override
  public double share() {
    long micros =
        inYears(2000, 2000).mapToLong(range -> range.toMicros() - range.fromMicros()).sum();
    return Math.min(1, (micros + 2.0 * HighFrequencyReports.NEIGHBOUR_MICROS) / (365 * Times.DAY));
  }

  /** Leaves out the times between the seasons of the years in which the stations have rows. */
  @Override
  public ScanHint hint(List<Found> stations) {
    List<Site> sites = stations.stream().map(Found::site).filter(site -> site.rows() > 0).toList();
    int from = sites.stream().mapToInt(site -> year(site.firstMicros())).min().orElse(0);
    int to = sites.stream().mapToInt(site -> year(site.lastMicros())).max().orElse(0);
    long reach = HighFrequencyReports.NEIGHBOUR_MICROS;
    List<TimeRange> seasons = inYears(from - 1, to + 1).toList();
    var needed = new ArrayList<TimeRange>();
    long start = TimeRange.TIME_MIN_MICROS;
    for (int i = 1; i < seasons.size(); i++) {
      long end = seasons.get(i - 1).toMicros() + reach;
      long next = seasons.get(i).fromMicros() - reach;
      if (start < end && end < next && next < TimeRange.TIME_END_MICROS) {
        needed.add(new TimeRange(start, end));
        start = next;
      }
    }
    needed.add(new TimeRange(start, TimeRange.TIME_END_MICROS));
    return new ScanHint.During(needed);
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
