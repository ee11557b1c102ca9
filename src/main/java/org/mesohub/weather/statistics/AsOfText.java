package org.mesohub.weather.statistics;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.OptionalLong;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.InvalidQueryException;

/** Parses the option {@code as-of}: digits are a commit, and any other text is a time. */
public final class AsOfText {
  private AsOfText() {}

  /** Empty unless the text is the number of a commit. */
  public static OptionalLong commit(String text) {
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  /**
   * Throws {@link InvalidQueryException}.
   *
   * @param text neither empty nor 0, which mean the latest commit
   * @param zone the option {@code zone}. A commit has one time for all stations, so a zone that
   *     depends on the station means UTC.
   */
  public static AsOf parse(String text, String zone, long nowMicros) {
    OptionalLong commit = commit(text);
    if (commit.isPresent()) {
      return new AsOf(commit.getAsLong(), 0, nowMicros);
    }
    ZoneId fixed = RequestZone.needsStations(zone) ? ZoneOffset.UTC : RequestZone.parse(zone);
    try {
      return new AsOf(0, RequestZone.bound("as-of", text, fixed, nowMicros), nowMicros);
    } catch (InvalidQueryException e) {
      throw new InvalidQueryException(
          "as-of: '%s' is neither the number of a commit nor a time such as 2025-07-01, '2025-07-01 12:00' or now-7d"
              .formatted(text));
    }
  }
}
