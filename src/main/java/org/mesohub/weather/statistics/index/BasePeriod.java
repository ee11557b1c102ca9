package org.mesohub.weather.statistics.index;

import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.time.Micros;

/** The years of normals and percentiles, both inclusive. */
public record BasePeriod(int first, int last) {
  /** WMO's current climatological standard normals. */
  static final BasePeriod STANDARD = new BasePeriod(1991, 2020);

  /** With fewer years, a day would mostly be compared with itself. */
  private static final int OWN_YEARS_MIN = 3;

  /** WMO lets a standard normal lack six of its thirty years. */
  private static final int LACKING_YEARS = 6;

  private static final int YEARS_MAX = 200;
  private static final Pattern FORM = Pattern.compile("([12][0-9]{3})[-/:]([12][0-9]{3})");

  /** Throws {@link InvalidQueryException}. */
  public static BasePeriod parse(String text) {
    if (text.isEmpty()) {
      return STANDARD;
    }
    Matcher years = FORM.matcher(text);
    var parsed =
        years.matches()
            ? new BasePeriod(Integer.parseInt(years.group(1)), Integer.parseInt(years.group(2)))
            : null;
    if (parsed == null || parsed.years() < 2 || parsed.years() > YEARS_MAX) {
      throw new InvalidQueryException(
          "base-period: '%s' is not 2 to %d years such as 1961-1990".formatted(text, YEARS_MAX));
    }
    return parsed;
  }

  /**
   * The years of a station's normals, unless its reader chooses others: the standard period if the
   * record spans enough of it, else the last whole years. Empty if those are too few.
   */
  public static Optional<BasePeriod> ofRecord(TimeRange rows, long nowMicros) {
    if (STANDARD.isSpannedBy(rows)) {
      return Optional.of(STANDARD);
    }
    BasePeriod whole = wholeYears(rows);
    int last = Math.min(whole.last, year(nowMicros) - 1);
    var recent = new BasePeriod(Math.max(whole.first, last + 1 - STANDARD.years()), last);
    return Optional.of(recent).filter(years -> years.years() >= OWN_YEARS_MIN);
  }

  /** The years of which a record lacks at most a month; the last may be before the first. */
  static BasePeriod wholeYears(TimeRange rows) {
    long almostYear = (365 - 32) * Micros.DAY;
    return new BasePeriod(year(rows.fromMicros() + almostYear), year(rows.toMicros() - almostYear));
  }

  boolean isSpannedBy(TimeRange rows) {
    var range = new TimeRange(days().from() * Micros.DAY, days().to() * Micros.DAY);
    long shared = Math.max(0, Micros.length(range.intersect(rows)));
    return suffices(shared + 7 * Micros.DAY, Micros.length(range));
  }

  static int year(long micros) {
    return Micros.local(micros, ZoneOffset.UTC).getYear();
  }

  public int years() {
    return last - first + 1;
  }

  Span days() {
    return Span.ofYears(first, last);
  }

  /**
   * The complete years that a normal needs: WMO's 80 % of thirty years or more. A shorter period
   * may lack as many years as thirty may, but no more than half, and one year is no normal.
   */
  public int yearsOfNormal() {
    int lacking = Math.min(Math.max(LACKING_YEARS, years() / 5), years() / 2);
    return Math.max(2, years() - lacking);
  }

  /** Whether a record reaches into enough of these years for a normal, in any zone. */
  public boolean allowsNormals(TimeRange rows) {
    int from = Math.max(first, year(rows.fromMicros() - 2 * Micros.DAY));
    int to = Math.min(last, year(rows.toMicros() + 2 * Micros.DAY));
    return to - from + 1 >= yearsOfNormal();
  }

  /** WMO asks for 80 % of the years. */
  static boolean suffices(long present, long possible) {
    return 5 * present >= 4 * possible;
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
