package org.mesohub.cli.overview;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Trace;
import org.mesohub.overview.Overview;
import org.mesohub.overview.Overview.Heading;
import org.mesohub.web.overview.OverviewWriter;

/** An overview for people: short headings, durations, few digits, and findings below the table. */
final class OverviewText {
  private static final Set<String> HIDDEN =
      Set.of("time", "battery_unit", "findings", "latitude", "longitude", "elevation");

  private static final Map<String, String> SHORT =
      Map.ofEntries(
          Map.entry("interval", "every"),
          Map.entry("air_temperature", "temp"),
          Map.entry("dew_point_temperature", "dew"),
          Map.entry("relative_humidity", "rh"),
          Map.entry("wind_speed", "wind"),
          Map.entry("wind_speed_of_gust", "gust"),
          Map.entry("wind_from_direction", "dir"),
          Map.entry("air_pressure_at_mean_sea_level", "mslp"),
          Map.entry("altimeter_setting", "qnh"),
          Map.entry("surface_air_pressure", "pressure"),
          Map.entry("today_min", "min"),
          Map.entry("today_max", "max"),
          Map.entry("today_rain", "rain"));

  private OverviewText() {}

  static String render(Overview overview) {
    List<List<@Nullable Object>> rows = overview.rows();
    if (rows.isEmpty()) {
      return "";
    }
    List<Heading> headings = overview.headings();
    List<Integer> shown =
        IntStream.range(0, headings.size())
            .filter(at -> !HIDDEN.contains(headings.get(at).name()))
            .filter(at -> rows.stream().anyMatch(row -> !cell(overview, row, at).isEmpty()))
            .boxed()
            .toList();
    var table = new TextTable(true);
    table.row(shown.stream().map(at -> title(headings.get(at))).toArray(String[]::new));
    rows.forEach(
        row -> table.row(shown.stream().map(at -> cell(overview, row, at)).toArray(String[]::new)));
    var findings = new StringBuilder();
    int phrases = overview.indexOf("findings");
    for (List<@Nullable Object> row : rows) {
      if (row.get(phrases) instanceof List<?> open) {
        open.forEach(one -> findings.append("%s/%s  %s\n".formatted(row.get(0), row.get(1), one)));
      }
    }
    return table.render() + (findings.isEmpty() ? "" : "\n" + findings);
  }

  private static String title(Heading heading) {
    String name = SHORT.getOrDefault(heading.name(), heading.name()).toUpperCase(Locale.ROOT);
    return heading.unit().isEmpty() || isDuration(heading)
        ? name
        : name + "[" + heading.unit() + "]";
  }

  private static boolean isDuration(Heading heading) {
    return heading.name().equals("age") || heading.name().equals("interval");
  }

  private static String cell(Overview overview, List<@Nullable Object> row, int at) {
    Heading heading = overview.headings().get(at);
    if (row.get(at) instanceof Long time) {
      return Timestamps.format(time);
    }
    if (!(row.get(at) instanceof Double number)) {
      boolean unchecked =
          heading.name().equals("state")
              && !"unavailable".equals(row.get(at))
              && OverviewWriter.findings(overview, row).equals("unchecked");
      return Objects.toString(row.get(at), "") + (unchecked ? " (unchecked)" : "");
    }
    if (isDuration(heading)) {
      return Numbers.duration(number.longValue());
    }
    String variable =
        heading.name().equals("today_rain") ? PlainNames.PRECIPITATION : heading.name();
    Trace trace = Trace.of(variable, heading.unit());
    if (trace != null && trace.matches(number)) {
      return "T";
    }
    Object unit = heading.name().equals("battery") ? row.get(at + 1) : null;
    return BigDecimal.valueOf(number)
            .setScale(2, RoundingMode.HALF_EVEN)
            .stripTrailingZeros()
            .toPlainString()
        + (unit == null ? "" : " " + unit);
  }
}
