package org.mesohub.format.table;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.read.LocalTimeResolver;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.ZoneNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.PutCode;

/**
 * Converts a table's timestamps to instants: by their own offset, else by the zone that the header
 * states, else by the sender's. A zone of the sender that contradicts the table is an error.
 */
final class TableZone {
  static final String NO_ZONE =
      "the table's timestamps have no time zone; nothing was stored: pass --zone UTC, -07:00 or"
          + " America/Denver, or add 'zone : UTC' to the mapping";

  static final Question QUESTION = Question.of(ReadOption.ZONE, "the timestamps have no time zone");

  private static final long SECOND = 1_000_000L;

  private final TableContext context;
  private final @Nullable ZoneId given;
  private final @Nullable ZoneId stated;

  /** UTC if nobody states it. */
  private final ZoneId zone;

  private final LocalTimeResolver resolver;
  private boolean assumed;
  private boolean sawLocal;
  private boolean agreed;
  private @Nullable ZoneOffset contradicting;

  /** Whether the clocks ignore daylight saving time. */
  boolean isStandardTime;

  /** Why the last time was invalid. */
  String error = "";

  /** The change of clocks that showed the last time twice; null if it was invalid otherwise. */
  @Nullable ZoneOffsetTransition overlap;

  /**
   * @param stated the zone that the header states
   */
  TableZone(TableContext context, @Nullable ZoneId given, @Nullable ZoneId stated) {
    this.context = context;
    this.given = given;
    this.stated = stated;
    if (given != null && stated != null && !isSame(given, stated)) {
      throw new FormatException(
          "the zone %s was given, but the table's header states %s; nothing was stored: put it without --zone"
              .formatted(name(given), name(stated)),
          PutCode.ZONE_CONTRADICTED.of(name(given), name(stated)));
    }
    this.zone = stated != null ? stated : Objects.requireNonNullElse(given, ZoneOffset.UTC);
    this.resolver = new LocalTimeResolver(zone);
  }

  private static boolean isSame(ZoneId a, ZoneId b) {
    return a.normalized().equals(b.normalized()) || a.getRules().equals(b.getRules());
  }

  private static String name(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  /** Reads local times as UTC, with a warning, if nobody states their zone. */
  void assumeUtc() {
    assumed = given == null && stated == null;
  }

  boolean isKnown() {
    return given != null || stated != null || assumed;
  }

  /** What the zone's clocks show at an instant. */
  LocalDateTime clock(long micros) {
    return LocalDateTime.ofInstant(Instant.ofEpochSecond(Math.floorDiv(micros, SECOND)), zone);
  }

  /** The instant of a time whose text is given for messages; else {@link Timestamps#INVALID}. */
  long toUtc(ClockTime time, byte[] b, int from, int to) {
    overlap = null;
    if (time.offsetSeconds == ClockTime.NO_OFFSET || time.offsetSeconds == ZoneNames.AMBIGUOUS) {
      return ofLocal(time, b, from, to);
    }
    long micros = checked(time.shownMicros - time.offsetSeconds * SECOND, b, from, to);
    if (micros != Timestamps.INVALID && given != null && !agreed) {
      ZoneOffset offset = ZoneOffset.ofTotalSeconds(time.offsetSeconds);
      agreed = given.getRules().getOffset(Instant.ofEpochSecond(micros / SECOND)).equals(offset);
      contradicting = offset;
    }
    return micros;
  }

  private long ofLocal(ClockTime time, byte[] b, int from, int to) {
    if (checked(time.shownMicros, b, from, to) == Timestamps.INVALID) {
      return Timestamps.INVALID;
    }
    if (!isKnown() || (assumed && time.offsetSeconds == ZoneNames.AMBIGUOUS)) {
      throw FormatException.asking(NO_ZONE, QUESTION);
    }
    sawLocal = true;
    if (isStandardTime) {
      Instant about = Instant.ofEpochSecond(time.shownMicros / SECOND);
      long utc =
          time.shownMicros - zone.getRules().getStandardOffset(about).getTotalSeconds() * SECOND;
      return checked(utc, b, from, to);
    }
    long micros = resolver.toUtc(time.shownMicros, b, from, to);
    if (micros == Timestamps.INVALID) {
      error = resolver.error;
      long shown = Math.floorDiv(time.shownMicros, SECOND);
      ZoneOffsetTransition change =
          zone.getRules().getTransition(LocalDateTime.ofEpochSecond(shown, 0, ZoneOffset.UTC));
      overlap = change != null && change.isOverlap() ? change : null;
    }
    return micros;
  }

  private long checked(long micros, byte[] b, int from, int to) {
    if (TimeRange.ALL.contains(micros)) {
      return micros;
    }
    error = "time " + FieldText.quote(b, from, to) + " is not within 1800 to 2199";
    return Timestamps.INVALID;
  }

  void finish() {
    if (assumed && sawLocal) {
      context.warn(PutCode.TIMES_READ_AS_UTC.of());
    }
    if (given == null) {
      return;
    }
    if (sawLocal || agreed || stated != null) {
      context.sink().applied(ReadOption.ZONE);
    } else if (contradicting != null) {
      context.warn(
          "the zone %s was not used: the timestamps have their own offset, such as %s"
              .formatted(name(given), contradicting.getId()));
    }
  }
}
