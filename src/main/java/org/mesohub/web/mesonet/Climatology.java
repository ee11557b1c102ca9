package org.mesohub.web.mesonet;

import java.time.LocalDate;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.Params;
import org.mesohub.web.Site;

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

  /** Includes the neighbours by which five-minute reports are recognised. */
  @Override
  public boolean needs(long micros) {
    long reach = HighFrequencyReports.NEIGHBOUR_MICROS;
    for (long shift = -reach; shift <= reach; shift += reach / 2) {
      if (contains(micros + shift)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public StationColumns observations(MesonetRequest request, Site site, StationColumns series) {
    return series.retainTimes(this::contains);
  }
}
