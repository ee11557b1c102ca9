package org.mesohub.format.table.heading;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.ZoneNames;

/** Recognizes the headings of the columns that identify a row: station, network and time. */
public final class KeyHeadings {
  /** Headings of station ids, the most certain first. */
  public static final List<String> STATION =
      List.of(
          "station",
          "stationid",
          "stid",
          "stn",
          "stnid",
          "stationsid",
          "stationcode",
          "stationnumber",
          "wigosstationidentifier",
          "wigosid",
          "primaryid",
          "siteid",
          "sitecode",
          "icao",
          "wmoid",
          Heading.of("지점", "").key());

  /** Headings that name the station only for lack of a better one. */
  public static final List<String> STATION_FALLBACK =
      List.of("site", "id", "stationname", "sitename", "location", "name");

  /** Keys of further station ids, which show whether a name or an option would merge stations. */
  public static final Pattern OTHER_ID =
      Pattern.compile(
          "(?:climate|wmo|coop|.*station|stn|site)(?:id|identifier|no|nr|num|number|code|abbr)"
              + "|wban|usaf|numposte|indicativo|stationsnummer|fmisid");

  public static final List<String> NETWORK =
      List.of("network", "networkid", "mnet", "mnetid", "mesonet", "mesowestnetworkid");

  private static final Set<String> TIME_WORDS =
      Set.of(
          "time",
          "date",
          "timestamp",
          "datetime",
          "valid",
          "when",
          "epoch",
          "ts",
          "dt",
          "utc",
          "dateutc",
          "obstime",
          "validtime",
          "unixtime",
          "datum",
          "zeit",
          "uhrzeit",
          "zeitstempel",
          "tijd",
          "heure",
          "fecha",
          "hora",
          "yyyymmdd",
          "yyyymmddhh",
          "aaaammjj",
          "aaaammjjhh");

  private static final Pattern ZONE_NAME = Pattern.compile("[A-Z][a-z]+/[A-Za-z_/]+");

  private KeyHeadings() {}

  /** Whether a heading speaks of a date or a time. */
  public static boolean isTime(Heading heading) {
    return TIME_WORDS.contains(heading.key())
        || heading.words().stream().anyMatch(TIME_WORDS::contains);
  }

  /** Whether a heading says "time" and nothing else but its zone. */
  public static boolean isOnlyTime(Heading heading) {
    return TIME_WORDS.contains(heading.key())
        || (!heading.words().isEmpty() && TIME_WORDS.containsAll(heading.words()));
  }

  /** The zone that a heading states: {@code time_utc}, {@code Date Time, GMT-07:00}; or null. */
  public static @Nullable ZoneId zone(Heading heading) {
    String unit = heading.unit();
    if (ZONE_NAME.matcher(unit).matches() && ZoneId.getAvailableZoneIds().contains(unit)) {
      return ZoneId.of(unit);
    }
    String name = heading.name();
    int prefix = Math.max(name.lastIndexOf("GMT"), name.lastIndexOf("UTC"));
    int offset =
        ZoneNames.offsetSeconds(
            unit.isEmpty() && prefix >= 0 ? name.substring(prefix) : unit, false);
    // "CET" often means the zone with its summer time, so only UTC and offsets count.
    boolean exact = (unit.isEmpty() ? name : unit).matches(".*[0-9].*") || offset == 0;
    if (exact && offset != ClockTime.NO_OFFSET && offset != ZoneNames.AMBIGUOUS) {
      return ZoneOffset.ofTotalSeconds(offset);
    }
    boolean utc = heading.key().endsWith("utc") || heading.key().startsWith("utc");
    return utc && !heading.key().matches(".*[0-9].*") ? ZoneOffset.UTC : null;
  }
}
