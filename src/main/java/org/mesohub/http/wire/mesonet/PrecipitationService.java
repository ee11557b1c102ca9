package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * The precipitation service.
 *
 * @param mode the {@code pmode}; empty for totals in the older shape
 * @param allReports whether each kind of report is totalled, and not only all together
 */
record PrecipitationService(
    TimeRange range, String mode, List<PrecipitationWindow> windows, boolean allReports)
    implements Product.OfStatistics {
  private static final int HOURS_MAX = 366 * 24;
  private static final int WINDOWS_MAX = 32;

  /** The amounts whose intervals the API has names for, then any amounts, then the counters. */
  private static final List<String> KINDS =
      Stream.concat(
              Sensor.namedIntervals(PlainNames.PRECIPITATION)
                  .map(seconds ->
                      VariableNames.of(Column.decimal(PlainNames.PRECIPITATION, seconds, ""))),
              Reports.VARIABLES.stream())
          .distinct()
          .toList();

  static PrecipitationService parse(Params params, long nowMicros) {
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
    return new PrecipitationService(
        new TimeRange(start, windows.get(0).end() + 1), mode, windows, params.isOn("all_reports"));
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
  public Stream<Span> spans(Site site, TimeRange times) {
    return IntStream.range(0, windows.size()).boxed().flatMap(i -> windows.get(i).spans(i, times));
  }

  @Override
  public List<String> statistics() {
    return List.of("sum", "count", "first_time", "last_time", "doubt");
  }

  @Override
  public List<String> totals() {
    return allReports ? KINDS : List.of(Subject.PRECIPITATION);
  }

  /** The longest window contains the others. */
  @Override
  public boolean isCounted(int window) {
    return windows.get(window).start() == range.fromMicros();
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
  public @Nullable String members(
      MesonetRequest request, Site site, List<Figures> all, Map<Sensor, List<Figures>> sensors) {
    List<List<Figures>> totals =
        IntStream.range(0, windows.size()).mapToObj(window -> totalsOf(window, all)).toList();
    if (totals.stream().allMatch(List::isEmpty)) {
      return null;
    }
    var writer = new TotalWriter(request.times(), site);
    return JsonText.member(
        "OBSERVATIONS",
        json -> {
          if (mode.isEmpty()) {
            writer.writeNumbered(json, windows.get(0), totals.get(0));
          } else {
            writeList(json, writer, totals);
          }
        });
  }

  /**
   * @param totals by window
   */
  private void writeList(JsonGenerator json, TotalWriter writer, List<List<Figures>> totals)
      throws IOException {
    json.writeArrayFieldStart("precipitation");
    for (int i = 0; i < windows.size(); i++) {
      PrecipitationWindow window = windows.get(i);
      for (Figures total : totals.get(i)) {
        beginEntry(json, window, window.number(total.row().range().fromMicros()));
        writer.write(json, window, total);
        json.writeEndObject();
      }
      // Clients find the windows of the mode `last` by position, so none is left out.
      if (totals.get(i).isEmpty()) {
        beginEntry(json, window, 1);
        TotalWriter.writeUnknown(json);
        json.writeEndObject();
      }
    }
    json.writeEndArray();
  }

  private void beginEntry(JsonGenerator json, PrecipitationWindow window, long number)
      throws IOException {
    json.writeStartObject();
    if (mode.equals("intervals")) {
      json.writeNumberField("interval", number);
    } else if (mode.equals("last")) {
      json.writeNumberField("accum_hours", (window.end() - window.start()) / Times.HOUR);
    }
  }

  /** Those of one window, by kind of report and then by interval. */
  private List<Figures> totalsOf(int window, List<Figures> all) {
    var totals = new ArrayList<Figures>();
    for (String name : totals()) {
      var intervals = new TreeMap<Long, Figures>();
      all.stream()
          .filter(one -> one.window() == window && one.row().variable().equals(name))
          // The total of all amounts repeats that of a named interval.
          .filter(one ->
              !name.equals(PlainNames.PRECIPITATION)
                  || TotalWriter.kind(one).equals(name)
                  || !KINDS.contains(TotalWriter.kind(one)))
          .sorted(Comparator.comparingLong(one -> one.row().range().fromMicros()))
          .forEachOrdered(one ->
              intervals.merge(
                  windows.get(window).number(one.row().range().fromMicros()),
                  one,
                  Figures::followedBy));
      totals.addAll(intervals.values());
    }
    return totals;
  }

  @Override
  public String emptyMembers() {
    return mode.isEmpty() ? "\"OBSERVATIONS\":{}" : "\"OBSERVATIONS\":{\"precipitation\":[]}";
  }
}
