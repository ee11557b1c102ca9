package org.mesohub.http.wire.mesonet;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.Located;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * How instants are written: as {@code 2015-01-03T00:05:00Z}, or by a pattern of strftime.
 *
 * @param pattern empty for the usual form
 * @param local whether in the zone of the station
 */
record TimeText(String pattern, boolean local) {
  private static final Map<Character, DateTimeFormatter> FIELDS =
      Map.ofEntries(
          field('Y', "uuuu"),
          field('y', "uu"),
          field('m', "MM"),
          field('d', "dd"),
          field('H', "HH"),
          field('I', "hh"),
          field('M', "mm"),
          field('S', "ss"),
          field('p', "a"),
          field('b', "MMM"),
          field('B', "MMMM"),
          field('a', "EEE"),
          field('A', "EEEE"),
          field('j', "DDD"),
          field('z', "xx"),
          field('Z', "zzz"),
          field('F', "uuuu-MM-dd"),
          field('T', "HH:mm:ss"));

  /** Longest text for an instant: it stands beside every row. */
  private static final int LENGTH_MAX = 64;

  /** A day with long names, in a zone that has none. */
  private static final ZonedDateTime LONG =
      ZonedDateTime.of(2000, 9, 27, 0, 0, 0, 0, ZoneId.of("Etc/GMT+1"));

  /** The zone that was found last; most times are of the same station as the one before. */
  private static volatile @Nullable Zoned last;

  private record Zoned(Located station, ZoneId zone) {}

  private static Map.Entry<Character, DateTimeFormatter> field(char name, String pattern) {
    return Map.entry(name, DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH));
  }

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
    if (isIso()) {
      out.append('"');
      appendIso(out, micros, site);
      out.append('"');
    } else {
      out.append(JsonText.quote(text(micros, site)));
    }
  }

  /** Whether it has no pattern; such a text needs no escapes. */
  boolean isIso() {
    return pattern.isEmpty();
  }

  /** Appends an instant of the usual form. */
  void appendIso(ByteBuilder out, long micros, Site site) {
    appendIso(out, micros, zone(site, micros));
  }

  /** Local times are in the zone that the station had then. */
  @SuppressWarnings("ReferenceEquality")
  private ZoneId zone(Site site, long micros) {
    if (!local) {
      return ZoneOffset.UTC;
    }
    Located then = site.asAt(micros);
    Zoned known = last;
    if (known == null || known.station != then) {
      known = new Zoned(then, Times.zone(site, then));
      last = known;
    }
    return known.zone;
  }

  private void appendIso(ByteBuilder out, long micros, ZoneId zone) {
    byte[] bytes = out.reserve(Timestamps.BYTES_MAX);
    if (!local) {
      out.advance(Timestamps.writeIso(bytes, out.size(), micros));
      return;
    }
    long seconds = Math.floorDiv(micros, 1_000_000);
    int offset = zone.getRules().getOffset(Instant.ofEpochSecond(seconds)).getTotalSeconds();
    int at = Timestamps.writeIso(bytes, out.size(), (seconds + offset) * 1_000_000) - "Z".length();
    int minutes = Math.abs(offset / 60);
    bytes[at++] = (byte) (offset / 60 < 0 ? '-' : '+');
    bytes[at++] = (byte) ('0' + minutes / 600);
    bytes[at++] = (byte) ('0' + minutes / 60 % 10);
    bytes[at++] = (byte) ('0' + minutes % 60 / 10);
    bytes[at++] = (byte) ('0' + minutes % 10);
    out.advance(at);
  }

  String text(long micros, Site site) {
    return text(micros, zone(site, micros));
  }

  String text(long micros, ZoneId zone) {
    if (isIso()) {
      var out = new ByteBuilder(Timestamps.BYTES_MAX);
      appendIso(out, micros, zone);
      return out.toString();
    }
    return formatted(Times.at(micros, zone));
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
      DateTimeFormatter formatter = FIELDS.get(field);
      if (field == 's') {
        text.append(time.toEpochSecond());
      } else if (field == '%') {
        text.append('%');
      } else if (formatter != null) {
        formatter.formatTo(time, text);
      } else {
        throw new InvalidQueryException(
            "timeformat: %%%s is not known; use %%Y %%m %%d %%H %%M %%S, or %%s for seconds since 1970"
                .formatted(field));
      }
    }
    return text.toString();
  }
}
