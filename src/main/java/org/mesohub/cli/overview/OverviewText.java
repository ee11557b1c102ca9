package org.mesohub.cli.overview;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.http.wire.overview.OverviewWriter;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.Overview.Heading;

/** An overview for people: labels, durations, few digits, and findings below the table. */
final class OverviewText {
  private static final Set<String> HIDDEN =
      Set.of("time", "battery_unit", "findings", "latitude", "longitude", "elevation");

  /** The columns that are no variables, with their titles. */
  private static final Map<String, String> TITLES =
      Map.of(
          "network", "NETWORK",
          "station", "STATION",
          "name", "NAME",
          "cluster", "CLUSTER",
          "state", "STATE",
          "age", "AGE",
          "interval", "EVERY",
          "zone", "ZONE",
          "maintenance_until", "MAINTENANCE_UNTIL");

  /** What a narrow terminal keeps first. */
  private static final List<String> PREFERRED =
      List.of("network", "station", "state", "age", "air_temperature", "wind_speed", "today_rain");

  private final Overview overview;
  private final boolean everydayUnits;

  /**
   * @param everydayUnits whether to show hPa for Pa, as the checks do; not if the user named units
   */
  OverviewText(Overview overview, boolean everydayUnits) {
    this.overview = overview;
    this.everydayUnits = everydayUnits;
  }

  String render(int width) {
    List<List<@Nullable Object>> rows = overview.rows();
    if (rows.isEmpty()) {
      return "";
    }
    List<Heading> headings = overview.headings();
    List<Integer> shown =
        IntStream.range(0, headings.size())
            .filter(at -> !HIDDEN.contains(headings.get(at).name()))
            .filter(at -> rows.stream().anyMatch(row -> !cell(row, at).isEmpty()))
            .boxed()
            .toList();
    var table = new TextTable(true);
    table.row(shown.stream().map(at -> title(headings.get(at))).toArray(String[]::new));
    rows.forEach(row -> table.row(shown.stream().map(at -> cell(row, at)).toArray(String[]::new)));
    var findings = new StringBuilder();
    int phrases = overview.indexOf("findings");
    for (List<@Nullable Object> row : rows) {
      if (row.get(phrases) instanceof List<?> open) {
        open.forEach(one -> findings.append("%s/%s  %s\n".formatted(row.get(0), row.get(1), one)));
      }
    }
    table.prefer(
        PREFERRED.stream()
            .flatMap(name -> headings.stream().filter(one -> one.name().equals(name)))
            .map(this::title)
            .toList());
    return table.render(width) + (findings.isEmpty() ? "" : "\n" + findings);
  }

  private String title(Heading heading) {
    String title = TITLES.get(heading.name());
    return title != null
        ? title
        : Wording.caption(VariableNames.label(heading.name()), unit(heading));
  }

  private String unit(Heading heading) {
    return everydayUnits
        ? VariableNames.find(heading.name())
            .map(named -> Wording.shownUnit(named.column().withUnit(heading.unit())))
            .orElse(heading.unit())
        : heading.unit();
  }

  private static boolean isDuration(Heading heading) {
    return heading.name().equals("age") || heading.name().equals("interval");
  }

  private String cell(List<@Nullable Object> row, int at) {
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
    return BigDecimal.valueOf(Units.convert(number, heading.unit(), unit(heading)))
            .setScale(2, RoundingMode.HALF_EVEN)
            .stripTrailingZeros()
            .toPlainString()
        + (unit == null ? "" : " " + unit);
  }
}
