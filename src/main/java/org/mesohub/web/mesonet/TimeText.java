package org.mesohub.web.mesonet;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.observation.Timestamps;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.Site;

/**
 * How instants are written: as {@code 2015-01-03T00:05:00Z}, or by a pattern of strftime.
 *
 * @param pattern empty for the usual form
 * @param local whether in the zone of the station, where that is known
 */
record TimeText(String pattern, boolean local) {
  private static final Map<Character, String> FIELDS =
      Map.ofEntries(
          Map.entry('Y', "uuuu"),
          Map.entry('y', "uu"),
          Map.entry('m', "MM"),
          Map.entry('d', "dd"),
          Map.entry('H', "HH"),
          Map.entry('I', "hh"),
          Map.entry('M', "mm"),
          Map.entry('S', "ss"),
          Map.entry('p', "a"),
          Map.entry('b', "MMM"),
          Map.entry('B', "MMMM"),
          Map.entry('a', "EEE"),
          Map.entry('A', "EEEE"),
          Map.entry('j', "DDD"),
          Map.entry('z', "xx"),
          Map.entry('Z', "zzz"),
          Map.entry('F', "uuuu-MM-dd"),
          Map.entry('T', "HH:mm:ss"));

  /** Longest text for an instant: it stands beside every row. */
  private static final int LENGTH_MAX = 64;

  /** A day with long names, in a zone that has none. */
  private static final ZonedDateTime LONG =
      ZonedDateTime.of(2000, 9, 27, 0, 0, 0, 0, ZoneId.of("Etc/GMT+1"));

  private static final DateTimeFormatter ISO_OFFSET =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxx", Locale.ROOT);

  static TimeText of(String pattern, boolean local) {
    var text = new TimeText(pattern, local);
    if (text.formatted(LONG).length() > LENGTH_MAX) {
      throw new InvalidQueryException(
          "timeformat: times may take at most %d characters; shorten the format"
              .formatted(LENGTH_MAX));
    }
    return text;
  }

  /** Appends an instant in quotes. */
  void append(ByteBuilder out, long micros, Site site) {
    String zone = site.asAt(micros).timeZone();
    if (isIso(zone)) {
      out.append('"');
      appendIso(out, micros);
      out.append('"');
    } else {
      out.append(JsonText.quote(text(micros, zone)));
    }
  }

  private boolean isIso(String zone) {
    return pattern.isEmpty() && !(local && !zone.isEmpty());
  }

  private static void appendIso(ByteBuilder out, long micros) {
    out.advance(Timestamps.writeIso(out.reserve(Timestamps.BYTES_MAX), out.size(), micros));
  }

  /** Local times are in the zone that the station had then. */
  String text(long micros, Site site) {
    return text(micros, site.asAt(micros).timeZone());
  }

  String text(long micros, String zone) {
    if (isIso(zone)) {
      var out = new ByteBuilder(Timestamps.BYTES_MAX);
      appendIso(out, micros);
      return out.toString();
    }
    ZonedDateTime time = Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000)).atZone(zone(zone));
    return pattern.isEmpty() ? ISO_OFFSET.format(time) : formatted(time);
  }

  private ZoneId zone(String name) {
    if (!local || name.isEmpty()) {
      return ZoneOffset.UTC;
    }
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      return ZoneOffset.UTC;
    }
  }

  private String formatted(ZonedDateTime time) {
    var text = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (c != '%') {
        text.append(c);
        continue;
      }
      char field = ++i < pattern.length() ? pattern.charAt(i) : ' ';
      if (field == 's') {
        text.append(time.toEpochSecond());
      } else if (field == '%') {
        text.append('%');
      } else if (FIELDS.containsKey(field)) {
        text.append(DateTimeFormatter.ofPattern(FIELDS.get(field), Locale.ENGLISH).format(time));
      } else {
        throw new InvalidQueryException(
            "timeformat: %%%s is not known; use %%Y %%m %%d %%H %%M %%S, or %%s for seconds since 1970"
                .formatted(field));
      }
    }
    return text.toString();
  }
}
