package org.mesohub.http.wire.mesonet;

import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.storage.scan.InvalidQueryException;

/** What the answer to a request for stations is written as. */
public enum Output {
  JSON("application/json; charset=utf-8"),
  /** The series of one station. */
  CSV("text/csv; charset=utf-8"),
  /** A feature for each station. */
  GEOJSON("application/geo+json; charset=utf-8");

  public final String mediaType;

  Output(String mediaType) {
    this.mediaType = mediaType;
  }

  static Output parse(Kind kind, Params params) {
    Products.refuse(
        kind.isComputed() && params.has("output") && !params.get("output").equalsIgnoreCase("json"),
        "output: this service has only json; /stats.csv has statistics and totals as a table");
    Output output =
        switch (params.choice("output", "json", "csv", "xml", "geojson")) {
          case "csv" -> csv(kind, params);
          case "geojson" -> GEOJSON;
          case "xml" ->
              throw new InvalidQueryException(
                  "output: expected json, geojson, or csv (timeseries only)");
          default -> JSON;
        };
    Products.refuse(
        output != JSON && kind != Kind.METADATA && params.isOn("qc_flags"),
        "qc_flags: only output=json has flags; use that, or qc_remove_data=mark");
    return output;
  }

  private static Output csv(Kind kind, Params params) {
    Products.refuse(
        kind != Kind.TIMESERIES,
        "output: csv is for timeseries; /erddap/tabledap/ has csv of everything");
    Products.refuse(
        params.list("stid").size() != 1 || params.get("stid").contains("!"),
        "output: csv is for one station, named by stid");
    return CSV;
  }
}
