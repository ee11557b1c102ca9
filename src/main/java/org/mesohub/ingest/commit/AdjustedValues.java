package org.mesohub.ingest.commit;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;

/**
 * The evidence that a put is a download of adjusted values, which reads would adjust again.
 *
 * @param equal the values that equal the adjusted reading of the stored one, and not that itself
 * @param others the values under an adjustment that are new, or differ from that reading
 * @param example describes the first equal value; empty for none
 */
public record AdjustedValues(long equal, long others, String example) {
  static final AdjustedValues NONE = new AdjustedValues(0, 0, "");

  /**
   * Formats of instruments and programs. No download has one, and a feed cannot act on a refusal.
   */
  private static final Set<String> FEEDS =
      Set.of(
          "columns", "influx", "tts", "rtl_433", "weewx", "toa5", "metar", "synop", "bufr",
          "madis");

  AdjustedValues plus(AdjustedValues more) {
    return new AdjustedValues(
        equal + more.equal, others + more.others, equal > 0 ? example : more.example);
  }

  /** Null if the equal values may be so by chance: they are a minority, or come from a feed. */
  @Nullable ApiException refusal(String format) {
    return equal == 0 || equal < others || FEEDS.contains(format)
        ? null
        : new ApiException(
            ApiException.Reason.INVALID,
            finding()
                + ", and would be adjusted twice; nothing was stored: get the rows with --raw"
                + " (&.raw=true); if these are new readings, first delete the stored rows or withdraw the adjustment");
  }

  List<String> warnings() {
    return equal == 0
        ? List.of()
        : List.of(
            finding()
                + "; if the input is a download, they are now adjusted twice: revert this put, and get the rows with --raw");
  }

  private String finding() {
    return "%d of the values equal what adjustments make of the stored ones (%s)"
        .formatted(equal, example);
  }
}
