package org.mesohub.node.model;

import static org.mesohub.node.model.oracle.Variable.DIRECTION;
import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.mesohub.node.model.oracle.Formulas;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.Variable;

/** The answers of {@code /stats}. */
final class StatisticsQuestions {
  private StatisticsQuestions() {}

  /**
   * The model has only samples. For temperature, {@code min} and {@code max} add reported extremes.
   */
  static void daily(Inquiry inquiry) {
    daily(inquiry, TEMPERATURE, "p0", "p100");
    daily(inquiry, SPEED, "min", "max");
  }

  private static void daily(Inquiry inquiry, Variable variable, String lowest, String highest) {
    forEachDay(
        inquiry,
        variable,
        (name, rows) -> {
          DoubleSummaryStatistics day = Formulas.summary(rows, variable);
          inquiry.expected().put(name + " " + lowest, day.getMin());
          inquiry.expected().put(name + " " + highest, day.getMax());
          inquiry.expected().put(name + " mean", day.getAverage());
          inquiry.expected().put(name + " count", day.getCount());
        });
    read(inquiry, variable.id, List.of(lowest, highest, "mean", "count"));
  }

  /** A calm has no direction, whatever rules its speed has. */
  static void direction(Inquiry inquiry) {
    forEachDay(
        inquiry,
        DIRECTION,
        (name, rows) -> {
          double[] winds =
              rows.stream()
                  .filter(row -> !row.isCalm())
                  .mapToDouble(row -> row.good().get(DIRECTION))
                  .toArray();
          inquiry.expected().put(name + " mean", Formulas.meanDirection(winds));
        });
    read(inquiry, DIRECTION.id, List.of("mean"));
  }

  static void derived(Inquiry inquiry) {
    for (Station station : inquiry.stations()) {
      inquiry.filter().rows(station).stream()
          .mapToDouble(row -> Formulas.seaLevelPressure(station, row))
          .filter(Double::isFinite)
          .average()
          .ifPresent(mean -> inquiry.expected().put(station.id(), mean, 1));
    }
    readOverall(
        inquiry,
        "air_pressure_at_mean_sea_level&derive=true&units=air_pressure_at_mean_sea_level=Pa",
        "mean");
  }

  static void rain(Inquiry inquiry) {
    inquiry
        .stations()
        .forEach(station -> expectRain(inquiry.expected(), station.id(), station, Span.ALWAYS));
    readOverall(inquiry, "precipitation", "sum");
  }

  /**
   * Expects the total of a period. An amount that straddles a bound may count for either side. The
   * total is open if a gauge falls, since heuristics then decide between a reset and a dip.
   */
  static void expectRain(Facts expected, String name, Station station, Span period) {
    List<Formulas.Rain> all = Formulas.rain(station);
    double inside = 0;
    double straddling = 0;
    boolean measured = false;
    for (Formulas.Rain rain : all) {
      if (period.from() <= rain.from() && rain.to() <= period.to()) {
        inside += rain.amount();
        measured = true;
      } else if (period.from() < rain.to() && rain.from() < period.to()) {
        straddling += rain.amount();
      }
    }
    boolean falls = all.stream().anyMatch(rain -> rain.amount() < 0);
    expected.put(
        name, inside + straddling / 2, falls ? Double.POSITIVE_INFINITY : straddling / 2 + 0.01);
    if (falls || !measured) {
      expected.allowAbsence(name);
    }
  }

  private static void forEachDay(
      Inquiry inquiry, Variable variable, BiConsumer<String, List<Row>> day) {
    for (Station station : inquiry.stations()) {
      Formulas.byDate(inquiry.filter().rows(station), variable)
          .forEach((date, rows) -> day.accept(station.id() + " " + date + " " + variable.id, rows));
    }
  }

  private static void read(Inquiry inquiry, String variables, List<String> statistics) {
    for (Map<String, String> line :
        table(inquiry, variables + "&stat=" + String.join(",", statistics))) {
      inquiry
          .actual()
          .putColumns(
              Ids.of(line) + " " + line.get("period") + " " + line.get("variable"),
              line,
              statistics);
    }
  }

  private static void readOverall(Inquiry inquiry, String variable, String statistic) {
    table(inquiry, variable + "&every=all&stat=" + statistic)
        .forEach(line -> inquiry.actual().put(Ids.of(line), line.get(statistic)));
  }

  private static List<Map<String, String>> table(Inquiry inquiry, String request) {
    return inquiry.client().table("/stats.csv?var=" + request + inquiry.filter().parameters());
  }
}
