package org.mesohub.input.ingest.commit;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * The evidence that a put is a download whose values reads have adjusted or filled in.
 *
 * @param equal number of values that equal what reads give, but not what is stored
 * @param others number of values that reads may change, and that are new or differ from those
 * @param example describes the first equal value; empty for none
 * @param isHeld whether that is a held value, and not an adjusted one
 * @param caution the warning for a possible download in which no value is equal; null for none
 */
public record DownloadSigns(
    long equal, long others, String example, boolean isHeld, @Nullable Notice caution) {
  static final DownloadSigns NONE = new DownloadSigns(0, 0, "", false, null);
  static final DownloadSigns OTHER = new DownloadSigns(0, 1, "", false, null);

  /** Tables that round or convert a value keep at least two decimals. */
  private static final double STEP_MAX = 0.01;

  /** An upper bound of the relative error of a float. */
  private static final double FLOAT_ERROR = 2e-7;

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

  static DownloadSigns ofAdjusted(String example) {
    return new DownloadSigns(1, 0, example, false, null);
  }

  static DownloadSigns ofHeld(String example) {
    return new DownloadSigns(1, 0, example, true, null);
  }

  static DownloadSigns ofCaution(Notice caution) {
    return new DownloadSigns(0, 0, "", false, caution);
  }

  static String example(ObservationBatch rows, ColumnVector cells, int row) {
    return "%s of %s at %s"
        .formatted(
            cells.column().variable(),
            rows.stationAt(row),
            Instant.ofEpochMilli(rows.timeMicros()[row] / 1_000));
  }

  /** Whether an incoming value equals another, as far as its digits show. */
  static boolean shows(ColumnVector given, int row, double other) {
    double value = given.doubleAt(row);
    double step =
        given instanceof ColumnVector.Decimals
            ? Math.min(STEP_MAX, Decimal.toDouble(1, given.states()[row]))
            : 0;
    return Math.abs(value - other) <= step / 2 + FLOAT_ERROR * Math.abs(value);
  }

  DownloadSigns plus(DownloadSigns more) {
    return new DownloadSigns(
        equal + more.equal,
        others + more.others,
        equal > 0 ? example : more.example,
        equal > 0 ? isHeld : more.isHeld,
        caution == null ? more.caution : caution);
  }

  static boolean mayBeDownload(String format) {
    return Stream.of(format.split("\\+")).anyMatch(DOWNLOADS::contains);
  }

  /**
   * Returns the error that refuses the put; null if the equal values may be coincidence, because
   * they are a minority or are adjusted values of a feed.
   */
  @Nullable ApiException refusal(String format) {
    if (equal == 0 || equal < others) {
      return null;
    }
    if (isHeld) {
      return ApiException.invalid(PutCode.VALUES_LOOK_HELD.of(equal, example));
    }
    return mayBeDownload(format)
        ? ApiException.invalid(PutCode.VALUES_LOOK_ADJUSTED.of(finding()))
        : null;
  }

  List<Notice> warnings(String format) {
    if (equal > 0 && !isHeld) {
      return List.of(PutCode.VALUES_MAY_BE_ADJUSTED.of(finding()));
    }
    return caution != null && mayBeDownload(format) ? List.of(caution) : List.of();
  }

  private String finding() {
    return "%d of the values equal what adjustments make of the stored ones (%s)"
        .formatted(equal, example);
  }
}
