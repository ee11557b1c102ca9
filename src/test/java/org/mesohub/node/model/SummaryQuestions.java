package org.mesohub.node.model;

import static org.mesohub.node.model.oracle.Variable.ELEVATION;
import static org.mesohub.node.model.oracle.Variable.HUMIDITY;
import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.mesohub.node.model.oracle.Description;
import org.mesohub.node.model.oracle.Formulas;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.StationDay;
import org.mesohub.node.model.oracle.Variable;

/** The products that read the daily summary. Each must show the same {@link StationDay}. */
final class SummaryQuestions {
  private static final Span TODAY = new Span(Span.NOW - Span.SLOTS_PER_DAY, Span.NOW);

  /** The days of the first month. */
  private static final Span MAY = new Span(0, 2 * Span.SLOTS_PER_DAY);

  private static final List<String> ELEMENTS = List.of("TX", "TN", "TM", "HDD", "RR");
  private static final List<Variable> CURRENT = List.of(TEMPERATURE, HUMIDITY, SPEED);

  private SummaryQuestions() {}

  /** A day has indices once it is over. */
  static void indices(Inquiry inquiry) {
    expectDays(inquiry, new Span(0, TODAY.from()));
    inquiry.stations().forEach(station -> allowDryStart(inquiry.expected(), station));
    String url =
        "/indices.csv?index=TX,TN,TM,HDD=HDD18C,RR&every=day" + inquiry.filter().parameters();
    for (Map<String, String> line : inquiry.client().table(url)) {
      inquiry.actual().putColumns(Ids.of(line) + " " + line.get("period"), line, ELEMENTS);
    }
  }

  /** Indices begin with the first day that is complete or adds to an index. */
  private static void allowDryStart(Facts expected, Station station) {
    if (station.rows().isEmpty()) {
      return;
    }
    int start = station.span().from();
    int first = start - start % Span.SLOTS_PER_DAY;
    boolean isDry =
        Formulas.rain(station).stream()
            .filter(rain -> rain.from() < first + Span.SLOTS_PER_DAY)
            .allMatch(rain -> rain.amount() == 0);
    if (start > first && isDry) {
      expected.allowAbsence(station.id() + " " + Span.date(first) + " RR");
    }
  }

  /** The rows of the Data page's daily download, with the degree days of both temperatures. */
  static void download(Inquiry inquiry) {
    expectDays(inquiry, new Span(0, Span.NOW));
    String url =
        "/stats.csv?var=daily_temperature,precipitation,air_temperature&stat=min,max,mean,sum,hdd&base=18C&every=day&units=metric"
            + inquiry.filter().parameters();
    for (Map<String, String> line : inquiry.client().table(url)) {
      String name = Ids.of(line) + " " + line.get("period") + " ";
      Map<String, String> columns =
          switch (line.get("variable")) {
            case "daily_temperature" ->
                Map.of("TX", "max", "TN", "min", "TM", "mean", "HDD", "hdd");
            case "precipitation" -> Map.of("RR", "sum");
            default -> Map.of("hdd", "hdd");
          };
      columns.forEach((element, column) -> inquiry.actual().put(name + element, line.get(column)));
    }
    forEachDay(
        inquiry,
        new Span(0, Span.NOW),
        (name, station, first) -> {
          StationDay day = StationDay.of(station, first);
          if (day.values(TEMPERATURE).count() > 0) {
            expectOfMean(inquiry.expected(), name + "hdd", day, day.heatingDegrees());
          }
        });
  }

  /** A report marks incomplete highs. Its page must succeed too. */
  static void reports(Inquiry inquiry) {
    expectDays(inquiry, MAY);
    forEachDay(
        inquiry,
        MAY,
        (name, station, first) -> {
          if (StationDay.of(station, first).isComplete(Variable.HIGH)) {
            inquiry.expected().put(name + "complete", true);
          }
        });
    for (Station station : inquiry.stations()) {
      String url = "/report.json?month=2024-05&station=" + station.ids().get(0);
      List<JsonObject> days = inquiry.client().objects(url, "parts");
      if (inquiry.client().get(url.replace(".json", ".html")).isEmpty() && !days.isEmpty()) {
        inquiry.actual().put(station.id() + " page", "not found");
      }
      for (JsonObject day : days) {
        String name = station.id() + " " + day.getString("label") + " ";
        for (String element : ELEMENTS) {
          JsonObject figure = day.getJsonObject("figures").getJsonObject(element, new JsonObject());
          inquiry.actual().put(name + element, figure.getValue("value"));
          if (element.equals("TX") && !figure.getBoolean("is_incomplete", true)) {
            inquiry.actual().put(name + "complete", true);
          }
        }
      }
    }
  }

  /**
   * Of the stored stations. By default, a request that names a partner's would reach the partner.
   */
  static void overview(Inquiry inquiry) {
    overview(inquiry, inquiry.client().local() ? "wait=0" : "wait=0&scope=local");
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
    StationDay today = StationDay.of(station, TODAY.from());
    expectExtreme(expected, id + " today_min", today, Variable.LOW);
    expectExtreme(expected, id + " today_max", today, Variable.HIGH);
    StatisticsQuestions.expectRain(expected, id + " today_rain", station, TODAY);
  }

  private interface DayVisitor {
    void visit(String name, Station station, int firstSlot);
  }

  private static void forEachDay(Inquiry inquiry, Span days, DayVisitor visitor) {
    for (Station station : inquiry.stations()) {
      for (int first = days.from(); first < days.to(); first += Span.SLOTS_PER_DAY) {
        visitor.visit(station.id() + " " + Span.date(first) + " ", station, first);
      }
    }
  }

  private static void expectDays(Inquiry inquiry, Span days) {
    Facts expected = inquiry.expected();
    forEachDay(
        inquiry,
        days,
        (name, station, first) -> {
          StationDay day = StationDay.of(station, first);
          expectExtreme(expected, name + "TX", day, Variable.HIGH);
          expectExtreme(expected, name + "TN", day, Variable.LOW);
          expectOfMean(expected, name + "TM", day, day.mean());
          expectOfMean(expected, name + "HDD", day, day.heatingDegrees());
          StatisticsQuestions.expectRain(
              expected, name + "RR", station, new Span(first, first + Span.SLOTS_PER_DAY));
        });
  }

  /** A lone sample gives no extreme if the estimated reporting interval is a day. */
  private static void expectExtreme(
      Facts expected, String name, StationDay day, Variable reported) {
    expected.put(name, day.extreme(reported));
    if (!day.isComplete(reported)
        && day.values(TEMPERATURE).count() == 1
        && day.gaps().contains(Span.SLOTS_PER_DAY)) {
      expected.allowAbsence(name);
    }
  }

  private static void expectOfMean(Facts expected, String name, StationDay day, double value) {
    expected.put(name, value);
    if (!day.hasCompleteExtremes()) {
      expected.allowAbsence(name);
    }
  }
}
