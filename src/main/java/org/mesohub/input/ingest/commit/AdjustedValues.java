package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * The evidence that a put is a download of adjusted values, which reads would adjust again.
 *
 * @param equal number of values that equal the adjusted stored value but not the raw one
 * @param others number of values under an adjustment that are new, or differ from the adjusted
 *     value
 * @param example describes the first equal value; empty for none
 * @param caution the warning for a possible download in which no value is equal; null for none
 */
public record AdjustedValues(long equal, long others, String example, @Nullable Notice caution) {
  static final AdjustedValues NONE = new AdjustedValues(0, 0, "", null);

  /**
   * The formats in which a download may lack a mark. Others are feeds, which cannot act on a
   * refusal.
   */
  private static final Set<String> DOWNLOADS =
      Set.of(
          "table",
          "csv",
          "erddap-json",
          "ndjson",
          "nccsv",
          "xlsx",
          "geojson",
          "synoptic-csv",
          "mesowest",
          "wis2box");

  AdjustedValues plus(AdjustedValues more) {
    return new AdjustedValues(
        equal + more.equal,
        others + more.others,
        equal > 0 ? example : more.example,
        caution == null ? more.caution : caution);
  }

  static boolean mayBeDownload(String format) {
    return Stream.of(format.split("\\+")).anyMatch(DOWNLOADS::contains);
  }

  /**
   * Returns the error that refuses the put; null if the equal values may be coincidence, because
   * they are a minority or come from a feed.
   */
  @Nullable ApiException refusal(String format) {
    return equal == 0 || equal < others || !mayBeDownload(format)
        ? null
        : ApiException.invalid(PutCode.VALUES_LOOK_ADJUSTED.of(finding()));
  }

  List<Notice> warnings(String format) {
    return equal == 0
        ? (caution == null || !mayBeDownload(format) ? List.of() : List.of(caution))
        : List.of(PutCode.VALUES_MAY_BE_ADJUSTED.of(finding()));
  }

  private String finding() {
    return "%d of the values equal what adjustments make of the stored ones (%s)"
        .formatted(equal, example);
  }
}
