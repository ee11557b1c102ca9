package org.mesohub.grpc.legacy;

import static org.mesohub.api.ApiException.invalid;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import org.mesohub.observation.TimeRange;

/** Parses the timestamps of the legacy (2018) protocol. */
final class LegacyTime {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private LegacyTime() {}

  /** Microseconds of {@code yyyy-MM-dd HH:mm:ss}, UTC. Fails as INVALID with the field's name. */
  static long parse(String field, String text) {
    try {
      return LocalDateTime.parse(text.strip(), FORM).toEpochSecond(ZoneOffset.UTC) * 1_000_000;
    } catch (DateTimeException e) {
      throw invalid(
          field + ": \"" + text + "\" is not a valid time, write it as yyyy-MM-dd HH:mm:ss in UTC");
    }
  }

  /** Parses {@code [from, to)} and clamps it to the supported times. */
  static TimeRange range(String from, String to) {
    return new TimeRange(parse("from_utc", from), parse("to_utc", to)).intersect(TimeRange.ALL);
  }
}
