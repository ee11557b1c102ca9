package org.mesohub.format.source.synoptic;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.LocalTimeResolver;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Timestamps;

/**
 * Parses the times of a JSON response. They state their offset unless the request had a {@code
 * timeformat}; then only the sender knows whether they are UTC or local.
 */
final class SynopticTimes {
  private static final int DATE_CHARS = 10;

  private final @Nullable ZoneId zone;
  private final RowSink sink;
  private final LocalTimeResolver clock;
  private boolean zoneApplied;

  SynopticTimes(@Nullable ZoneId zone, RowSink sink) {
    this.zone = zone;
    this.sink = sink;
    this.clock = new LocalTimeResolver(zone == null ? ZoneOffset.UTC : zone);
  }

  /** The instant, or {@link Timestamps#INVALID} with the reason in {@link #error}. */
  long parse(String time) {
    long micros = clock.parse(time);
    if (micros == Timestamps.INVALID || zoneApplied) {
      return micros;
    }
    int offset = offsetStart(time);
    if (zone == null && offset < 0) {
      throw FormatException.asking(
          "the time "
              + FieldText.quote(time)
              + " has no offset; nothing was stored: put the file with --zone UTC or the zone of"
              + " its stations, or request it without timeformat",
          Question.of(ReadOption.ZONE, "the times have no offset"));
    }
    if (zone != null && (offset < 0 || agrees(time.substring(0, offset), micros, zone))) {
      zoneApplied = true;
      sink.applied(ReadOption.ZONE);
    }
    return micros;
  }

  String error() {
    return clock.error;
  }

  private static boolean agrees(String localTime, long micros, ZoneId zone) {
    var instant = Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000));
    return Timestamps.parse(localTime.strip())
        == micros + zone.getRules().getOffset(instant).getTotalSeconds() * 1_000_000L;
  }

  private static int offsetStart(String time) {
    for (int i = DATE_CHARS; i < time.length(); i++) {
      if ("Zz+-".indexOf(time.charAt(i)) >= 0) {
        return i;
      }
    }
    return -1;
  }
}
