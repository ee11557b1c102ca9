package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.AmountNotices;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * The precipitation service.
 *
 * @param mode the {@code pmode}; empty for totals in the older shape
 * @param allReports whether each kind of report is totalled, and not only all together
 * @param nowMicros rounded down to a minute
 */
record PrecipitationTotals(
    TimeRange range,
    String mode,
    List<PrecipitationWindow> windows,
    boolean allReports,
    long nowMicros)
    implements Product.Summary {
  private static final int HOURS_MAX = 366 * 24;
  private static final int WINDOWS_MAX = 32;

  static PrecipitationTotals parse(Params params, long nowMicros) {
    Products.refuseGiven(
        params,
        "the best precipitation variable is chosen; remove the parameter, and add all_reports=1 for each",
        "vars",
        "varsoperator");
    Products.refuseGiven(
        params,
        "not supported; remove it, and filter by coverage, first_report and last_report",
        "interval_window");
    String mode = params.has("pmode") ? params.choice("pmode", "totals", "intervals", "last") : "";
    Products.refuse(
        params.has("interval") && !mode.equals("intervals"), "interval: needs pmode=intervals");
    Products.refuse(
        params.has("accum_hours") && !mode.equals("last"), "accum_hours: needs pmode=last");
    long now = nowMicros + Math.floorMod(-nowMicros, Times.MINUTE);
    List<PrecipitationWindow> windows =
        mode.equals("last") ? last(params, now) : List.of(span(params, mode, now));
    long start = windows.stream().mapToLong(PrecipitationWindow::start).min().orElseThrow();
    return new PrecipitationTotals(
        new TimeRange(start, windows.get(0).end() + 1),
        mode,
        windows,
        params.isOn("all_reports"),
        nowMicros - Math.floorMod(nowMicros, Times.MINUTE));
  }

  /** Changes with the clock until the range is over, as its coverage does. */
  String clockKey() {
    return nowMicros < range.toMicros() ? Long.toString(nowMicros) : "";
  }

  /** As at Synoptic, {@code start} has no effect; MesoPy always sends one. */
  private static List<PrecipitationWindow> last(Params params, long now) {
    Products.refuseGiven(params, "pmode=last takes accum_hours and end instead", "recent");
    long end = params.has("end") ? MesonetRequest.time("end", params.get("end")) : now;
    List<String> hours = params.has("accum_hours") ? params.list("accum_hours") : List.of("1");
    Products.refuse(hours.size() > WINDOWS_MAX, "accum_hours: give at most " + WINDOWS_MAX);
    return hours.stream()
        .map(text -> Products.count("accum_hours", text, HOURS_MAX))
        .map(count -> new PrecipitationWindow(end - count * Times.HOUR, end, 0, 0))
        .toList();
  }

  private static PrecipitationWindow span(Params params, String mode, long now) {
    TimeRange range = MesonetRequest.series(params, now);
    long start = range.fromMicros();
    long end = range.toMicros() - 1;
    Products.refuse(end == start, "end: a total needs an end that is later than start");
    if (!mode.equals("intervals")) {
      return new PrecipitationWindow(start, end, 0, 0);
    }
    Products.refuse(start % Times.MINUTE != 0, "start: intervals must begin at a whole minute");
    String interval = Choice.fold(params.get("interval"));
    return switch (interval) {
      case "hour" -> new PrecipitationWindow(start, end, 1, 0);
      case "", "day" -> new PrecipitationWindow(start, end, 24, 0);
      case "week" -> new PrecipitationWindow(start, end, 7 * 24, 0);
      case "month" -> new PrecipitationWindow(start, end, 0, 1);
      case "year" -> new PrecipitationWindow(start, end, 0, 12);
      default -> {
        Products.refuse(
            !interval.matches("[0-9]+"),
            "interval: '%s' is not hour, day, week, month, year or whole hours"
                .formatted(interval));
        yield new PrecipitationWindow(
            start, end, Products.count("interval", interval, HOURS_MAX), 0);
      }
    };
  }

  @Override
  public long marginMicros() {
    return Reports.MARGIN;
  }

  @Override
  public long marginAfterMicros() {
    return Reports.MARGIN_AFTER;
  }

  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.PRECIPITATION;
  }

  @Override
  public boolean shows(Sensor sensor) {
    return false;
  }

  @Override
  public long periods() {
    return windows.stream().mapToLong(window -> window.number(window.end())).sum();
  }

  @Override
  public Map<String, String> units(MesonetUnits units) {
    return Map.of("precipitation", MesonetUnits.label(PrecipitationWindow.unit(units)));
  }

  @Override
  public StationColumns observations(
      MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
    return series.inputs().retainTimes(range);
  }

  @Override
  public @Nullable String members(
      MesonetRequest request, Site site, StationColumns series, SeriesStatistics engine) {
    List<ColumnVector> kinds = series.inputs().vectors(request.checks());
    List<List<ColumnVector>> choices =
        allReports ? kinds.stream().map(kind -> List.of(kind)).toList() : List.of(kinds);
    var flat = new JsonMembers();
    var list = new ArrayList<String>();
    int found = 0;
    for (PrecipitationWindow window : windows) {
      int before = found;
      for (List<ColumnVector> choice : choices) {
        for (var total :
            window.totals(
                site, series.datedBatch(site, choice), request.units(), nowMicros, engine)) {
          found++;
          JsonMembers json =
              mode.isEmpty() ? flat : entry(window, total.row().range().fromMicros());
          String suffix = mode.isEmpty() ? "_" + found : "";
          put(json, suffix, request.times(), site, total, choice);
          var times =
              new TimeRange((long) total.get("first_time") + 1, (long) total.get("last_time") + 1);
          if (series.inputs().isAdjusted(kinds.indexOf(basis(total, choice)), times)) {
            json.json("adjusted" + suffix, true);
          }
          if (!mode.isEmpty()) {
            list.add(json.toString());
          }
        }
      }
      if (found == before) {
        list.add(unknown(window).toString());
      }
    }
    if (!mode.isEmpty()) {
      flat.json("precipitation", JsonMembers.array(list.stream()));
    }
    return found == 0 ? null : "\"OBSERVATIONS\":" + flat;
  }

  private JsonMembers entry(PrecipitationWindow window, long start) {
    var json = new JsonMembers();
    if (mode.equals("intervals")) {
      json.json("interval", window.number(start));
    } else if (mode.equals("last")) {
      json.json("accum_hours", (window.end() - window.start()) / Times.HOUR);
    }
    return json;
  }

  /** Clients find the windows of {@code last} by position, so none is left out. */
  private JsonMembers unknown(PrecipitationWindow window) {
    JsonMembers json = entry(window, window.start());
    List.of("total", "first_report", "last_report", "report_type")
        .forEach(name -> json.json(name, "null"));
    json.json("count", 0);
    json.number("coverage", 0);
    return json;
  }

  private void put(
      JsonMembers json,
      String suffix,
      TimeText times,
      Site site,
      SeriesStatistics.Period total,
      List<ColumnVector> kinds) {
    boolean old = mode.isEmpty();
    json.number((old ? "total_precip_value" : "total") + suffix, total.get("sum"));
    json.json(
        (old ? "ob_start_time" : "first_report") + suffix,
        JsonMembers.time(times, site, total.get("first_time")));
    json.json(
        (old ? "ob_end_time" : "last_report") + suffix,
        JsonMembers.time(times, site, total.get("last_time")));
    json.text("report_type" + suffix, reportType(basis(total, kinds).column()));
    json.json("count" + suffix, (long) total.get("count"));
    json.number("coverage" + suffix, total.row().coverage());
    if (!Double.isNaN(total.get("doubt"))) {
      json.number("doubt" + suffix, total.get("doubt"));
    }
  }

  /** The kind of report that a total is made of. */
  private static ColumnVector basis(SeriesStatistics.Period total, List<ColumnVector> kinds) {
    return kinds.stream()
        .filter(kind -> Reports.name(kind.column()).equals(total.row().basis().split(" ", 2)[0]))
        .findFirst()
        .orElseThrow();
  }

  private static String reportType(Column kind) {
    return switch (kind.variable()) {
      case PlainNames.SINCE_0000_UTC -> "precip_accum_since_00utc";
      case PlainNames.SINCE_LOCAL_MIDNIGHT -> "precip_accum_since_local_midnight";
      default -> Sensor.name(kind);
    };
  }

  @Override
  public String emptyMembers() {
    return mode.isEmpty() ? "\"OBSERVATIONS\":{}" : "\"OBSERVATIONS\":{\"precipitation\":[]}";
  }
}
