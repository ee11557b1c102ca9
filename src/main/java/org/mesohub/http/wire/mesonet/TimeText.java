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
 * @param needsEscapes whether JSON cannot have the text as it is
 */
record TimeText(String pattern, boolean local, boolean needsEscapes) {
  /** The rarer fields. A formatter takes several times as long as writing digits. */
  private static final Map<Character, DateTimeFormatter> FIELDS =
      Map.ofEntries(
          field('y', "uu"),
          field('I', "hh"),
          field('p', "a"),
          field('b', "MMM"),
          field('B', "MMMM"),
          field('a', "EEE"),
          field('A', "EEEE"),
          field('j', "DDD"),
          field('z', "xx"),
          field('Z', "zzz"));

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
    var text = new TimeText(pattern, local, !JsonText.quote(pattern).equals('"' + pattern + '"'));
    if (text.text(LONG.toEpochSecond() * 1_000_000, LONG.getZone()).length() > LENGTH_MAX) {
      throw new InvalidQueryException(
          "timeformat: times may take at most %d characters; shorten the format"
              .formatted(LENGTH_MAX));
    }
    return text;
  }

  /** Appends an instant in quotes. */
  void append(ByteBuilder out, long micros, Site site) {
    if (needsEscapes) {
      out.append(JsonText.quote(text(micros, site)));
    } else {
      out.append('"');
      append(out, micros, zone(site, micros));
      out.append('"');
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
    var out = new ByteBuilder(Timestamps.BYTES_MAX);
    append(out, micros, zone);
    return out.toString();
  }

  private void append(ByteBuilder out, long micros, ZoneId zone) {
    if (isIso()) {
      appendIso(out, micros, zone);
    } else {
      appendFormatted(out, pattern, Times.at(micros, zone));
    }
  }

  private static void appendFormatted(ByteBuilder out, String pattern, ZonedDateTime time) {
    for (int at = 0; at < pattern.length(); ) {
      int mark = pattern.indexOf('%', at);
      if (mark == at) {
        appendField(out, at + 1 < pattern.length() ? pattern.charAt(at + 1) : ' ', time);
        at += 2;
      } else {
        int end = mark < 0 ? pattern.length() : mark;
        out.append(pattern.substring(at, end));
        at = end;
      }
    }
  }

  private static void appendField(ByteBuilder out, char field, ZonedDateTime time) {
    switch (field) {
      case 'Y' -> {
        appendTwoDigits(out, time.getYear() / 100);
        appendTwoDigits(out, time.getYear() % 100);
      }
      case 'm' -> appendTwoDigits(out, time.getMonthValue());
      case 'd' -> appendTwoDigits(out, time.getDayOfMonth());
      case 'H' -> appendTwoDigits(out, time.getHour());
      case 'M' -> appendTwoDigits(out, time.getMinute());
      case 'S' -> appendTwoDigits(out, time.getSecond());
      case 'F' -> appendFormatted(out, "%Y-%m-%d", time);
      case 'T' -> appendFormatted(out, "%H:%M:%S", time);
      case 's' -> out.append(Long.toString(time.toEpochSecond()));
      case '%' -> out.append('%');
      default -> {
        DateTimeFormatter formatter = FIELDS.get(field);
        if (formatter == null) {
          throw new InvalidQueryException(
              "timeformat: %%%s is not known; use %%Y %%m %%d %%H %%M %%S, or %%s for seconds since 1970"
                  .formatted(field));
        }
        out.append(formatter.format(time));
      }
    }
  }

  private static void appendTwoDigits(ByteBuilder out, int number) {
    out.append((char) ('0' + number / 10));
    out.append((char) ('0' + number % 10));
  }
}
