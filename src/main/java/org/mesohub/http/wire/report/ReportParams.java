package org.mesohub.http.wire.report;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.weather.report.ReportRequest;

/** The query parameters of a report. */
public final class ReportParams {
  private static final String NAMES =
      "station network month year units zone day-starts base-period max-missing as-of scope partial token";

  private ReportParams() {}

  /** Rejects unknown names. */
  public static Params parse(@Nullable String query) {
    Params params = Params.parse(query);
    params.allow(Set.of(NAMES.split(" ", -1)));
    return params;
  }

  public static ReportRequest request(Params params, long nowMicros) {
    return new ReportRequest(
        ReportRequest.inNetwork(params.get("station"), params.get("network")),
        params.get("month"),
        params.get("year"),
        params.get("units"),
        params.get("zone"),
        params.get("day-starts"),
        params.get("base-period"),
        params.get("max-missing"),
        0,
        nowMicros);
  }
}
