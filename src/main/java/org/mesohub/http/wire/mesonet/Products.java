package org.mesohub.http.wire.mesonet;

import java.util.List;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;

/** Chooses the product of a request, and refuses the parameters that it cannot honour. */
final class Products {
  private Products() {}

  static Product parse(Kind kind, Params params, long nowMicros) {
    refuse(kind != Kind.TIMESERIES && params.isOn("precip"), "precip: applies only to timeseries");
    refuse(
        kind != Kind.PRECIPITATION && params.isOn("all_reports"),
        "all_reports: applies only to /v2/stations/precip");
    Product product =
        switch (kind) {
          case TIMESERIES ->
              params.isOn("precip")
                  ? new PrecipitationSeries(MesonetRequest.series(params, nowMicros))
                  : new Product.Plain(MesonetRequest.series(params, nowMicros));
          case LATEST, NEAREST ->
              new Product.Plain(
                  params.has("attime")
                      ? MesonetRequest.nearest(params)
                      : MesonetRequest.latest(params, nowMicros));
          case METADATA -> new Product.Plain(MesonetRequest.period(params));
          case PRECIPITATION -> PrecipitationService.parse(params, nowMicros);
          case STATISTICS -> statistics(params, nowMicros);
          case CLIMATOLOGY -> params.has("type") ? climatology(params) : Climatology.parse(params);
          case LATENCY -> Latency.parse(params, nowMicros);
          case QC_SEGMENTS -> QcSegments.parse(params, nowMicros);
        };
    if (product instanceof Product.Summary) {
      for (String name : List.of("qc_flags", "showemptyvars")) {
        refuse(params.isOn(name), name + ": this service lists no observations; use timeseries");
      }
      refuse(
          params.get("qc_remove_data").equalsIgnoreCase("mark"),
          "qc_remove_data: this service has no single values to mark; use on or off");
    }
    return product;
  }

  /** Two generations of the service share a path; the older has a type, or times to the minute. */
  private static Product statistics(Params params, long nowMicros) {
    if (!params.has("type") && params.get("start").length() < "YYYYMMDDhhmm".length()) {
      return CalendarStatistics.parse(params, nowMicros);
    }
    refuseGiven(
        params, "needs start and end as YYYYMMDD or YYYYMM, and no type", "period", "statistic");
    return new RangeStatistics(
        MesonetRequest.series(params, nowMicros), null, StatisticFields.parse(params, "type"));
  }

  private static Product climatology(Params params) {
    StatisticFields fields = StatisticFields.parse(params, "type");
    refuse(
        fields.namesMedian(),
        "type: a climatology has no median over the years; remove type, and compute it from the values");
    return new RangeStatistics(TimeRange.ALL, Climatology.parse(params), fields);
  }

  static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw new InvalidQueryException(message);
    }
  }

  static void refuseGiven(Params params, String why, String... names) {
    for (String name : names) {
      refuse(params.has(name), name + ": " + why);
    }
  }

  /** A whole number from 1 to {@code max}. */
  static int count(String name, String text, int max) {
    int count = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    refuse(
        count < 1 || count > max,
        "%s: '%s' is not a whole number from 1 to %d".formatted(name, text, max));
    return count;
  }
}
