package org.mesohub.node.model;

import static org.mesohub.node.model.oracle.Variable.ELEVATION;
import static org.mesohub.node.model.oracle.Variable.HUMIDITY;
import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import io.vertx.core.json.JsonObject;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.node.model.oracle.Description;
import org.mesohub.node.model.oracle.Formulas;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.Variable;

/** Indices, reports and the overview. */
final class SummaryQuestions {
  private static final Span TODAY = new Span(Span.NOW - Span.SLOTS_PER_DAY, Span.NOW);

  /** The days of the first month. */
  private static final Span MAY = new Span(0, 2 * Span.SLOTS_PER_DAY);

  private static final Pattern REPORT_DAY =
      Pattern.compile("<th scope=\"row\">(\\d+)</th><td>([^<]*)</td><td>([^<]*)</td>");
  private static final List<Variable> CURRENT = List.of(TEMPERATURE, HUMIDITY, SPEED);

  /** A report shows tenths of a degree. */
  private static final double ROUNDING = 0.051;

  private SummaryQuestions() {}

  /** A day has indices once it is over, and extremes if it has six samples. */
  static void indices(Inquiry inquiry) {
    for (Station station : inquiry.stations()) {
      expectExtremes(inquiry, station, new Span(0, TODAY.from()), 6);
      for (int day = 0; day < TODAY.from(); day += Span.SLOTS_PER_DAY) {
        StatisticsQuestions.expectRain(
            inquiry.expected(),
            station.id() + " " + Span.date(day) + " RR",
            station,
            new Span(day, day + Span.SLOTS_PER_DAY));
      }
    }
    String url =
        "/indices.csv?index=TX,TN,RR&every=day&zone=UTC&min-coverage=0"
            + inquiry.filter().parameters();
    for (Map<String, String> line : inquiry.client().table(url)) {
      inquiry
          .actual()
          .putColumns(Ids.of(line) + " " + line.get("period"), line, List.of("TX", "TN", "RR"));
    }
  }

  /** A report needs 80 % of a day. It must also succeed in the zone that the position implies. */
  static void reports(Inquiry inquiry) {
    for (Station station : inquiry.stations()) {
      expectExtremes(inquiry, station, MAY, 7);
      String url = "/report.html?month=2024-05&station=" + station.ids().get(0);
      String local = inquiry.client().get(url);
      String page = inquiry.client().get(url + "&zone=UTC").replace('−', '-');
      if (local.isEmpty() && !page.isEmpty()) {
        inquiry.actual().put(station.id() + " local report", "not found");
      }
      Matcher day = REPORT_DAY.matcher(page);
      while (page.contains(">Temperature (") && day.find()) {
        String name = station.id() + " 2024-05-" + day.group(1);
        inquiry.actual().put(name + " TX", day.group(2).replace("M", ""));
        inquiry.actual().put(name + " TN", day.group(3).replace("M", ""));
      }
    }
  }

  static void overview(Inquiry inquiry) {
    overview(inquiry, "wait=0");
  }

  static void federatedOverview(Inquiry inquiry) {
    overview(inquiry, inquiry.client().local() ? "wait=0" : "wait=60&scope=all");
    if (!inquiry.client().local() && !inquiry.view().outdated().isEmpty()) {
      // CSV has its notices in a trailer, which this HTTP client cannot read.
      String json =
          inquiry.client().get("/overview.json?wait=0&scope=all" + inquiry.filter().parameters());
      inquiry.client().warnings().add(new JsonObject(json).getJsonArray("notices").encode());
    }
  }

  private static void overview(Inquiry inquiry, String options) {
    inquiry.stations().stream()
        .filter(station -> !station.listed().retired())
        .forEach(station -> expectOverview(inquiry.expected(), station));
    for (Map<String, String> line :
        inquiry.client().table("/overview.csv?" + options + inquiry.filter().parameters())) {
      String id = Ids.of(line);
      inquiry
          .actual()
          .putColumns(
              id,
              line,
              List.of(
                  "station",
                  "name",
                  "time",
                  "latitude",
                  "longitude",
                  "today_min",
                  "today_max",
                  "today_rain"));
      inquiry.actual().putColumns(id, line, CURRENT.stream().map(one -> one.id).toList());
      inquiry.actual().put(id + " " + ELEVATION.id, line.get("elevation"));
    }
  }

  private static void expectOverview(Facts expected, Station station) {
    String id = station.id();
    Description listed = station.listed();
    expected.put(id + " station", Ids.bare(id));
    expected.put(id + " name", listed.name());
    expected.putAll(id, listed.place() == null ? Map.of() : listed.place().cells());
    int last = station.span().to() - 1;
    expected.put(id + " time", station.rows().isEmpty() ? null : Span.time(last));
    for (Variable variable : CURRENT) {
      Row row = station.lastGood(variable);
      if (row != null) {
        expected.put(id + " " + variable.id, row.good().get(variable));
        // A value is current for two intervals, and the estimated interval is at least one slot.
        if (row.slot() < last - 2) {
          expected.allowAbsence(id + " " + variable.id);
        }
      }
    }
    List<Row> today = Formulas.byDate(station.rows(), TEMPERATURE).get(Span.date(TODAY.from()));
    if (today != null) {
      expected.put(id + " today_min", Formulas.summary(today, TEMPERATURE).getMin());
      expected.put(id + " today_max", Formulas.summary(today, TEMPERATURE).getMax());
    }
    StatisticsQuestions.expectRain(expected, id + " today_rain", station, TODAY);
  }

  private static void expectExtremes(Inquiry inquiry, Station station, Span days, int samplesMin) {
    Formulas.byDate(station.rows(), TEMPERATURE)
        .forEach(
            (date, rows) -> {
              if (days.contains(rows.get(0).slot()) && rows.size() >= samplesMin) {
                DoubleSummaryStatistics day = Formulas.summary(rows, TEMPERATURE);
                inquiry.expected().put(station.id() + " " + date + " TX", day.getMax(), ROUNDING);
                inquiry.expected().put(station.id() + " " + date + " TN", day.getMin(), ROUNDING);
              }
            });
  }
}
