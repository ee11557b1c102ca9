package org.mesohub.node.model.oracle;

import static org.mesohub.node.model.oracle.Variable.GAUGE;
import static org.mesohub.node.model.oracle.Variable.PRESSURE;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The figures that are computed from rows. */
public final class Formulas {
  /** The rain between two readings of a gauge, in millimetres. */
  public record Rain(int from, int to, double amount) {}

  private Formulas() {}

  /** The direction of the mean unit vector, with north as 360; NaN if the vectors cancel. */
  public static double meanDirection(double[] degrees) {
    double east = Arrays.stream(degrees).map(Math::toRadians).map(Math::sin).sum();
    double north = Arrays.stream(degrees).map(Math::toRadians).map(Math::cos).sum();
    double mean = Math.toDegrees(Math.atan2(east, north));
    return Math.hypot(east, north) < 1e-9 ? Double.NaN : mean + (mean < 1e-9 ? 360 : 0);
  }

  /** By isothermal reduction of the good values; NaN if an input is unknown. */
  public static double seaLevelPressure(Station station, Row row) {
    Place place = station.placeOrSite(row);
    double kelvin = row.good().getOrDefault(TEMPERATURE, Double.NaN) + 273.15;
    return row.good().getOrDefault(PRESSURE, Double.NaN)
        * Math.exp((place == null ? Double.NaN : place.elevation()) / (29.27 * kelvin));
  }

  /** The differences of consecutive readings, unless the gauge changed or was bad between them. */
  public static List<Rain> rain(Station station) {
    List<Row> readings =
        followed(
            station, station.rows().stream().filter(row -> row.good().containsKey(GAUGE)).toList());
    var rain = new ArrayList<Rain>();
    for (int i = 1; i < readings.size(); i++) {
      Key from = readings.get(i - 1).sources().get(GAUGE).key();
      Key to = readings.get(i).sources().get(GAUGE).key();
      if (station.instrument(from).equals(station.instrument(to))
          && IntStream.range(from.slot(), to.slot())
              .noneMatch(slot -> station.isBad(new Key(to.id(), slot), GAUGE))) {
        double rise =
            readings.get(i).sources().get(GAUGE).value()
                - readings.get(i - 1).sources().get(GAUGE).value();
        rain.add(new Rain(from.slot(), to.slot(), station.adjusted(to, GAUGE, rise)));
      }
    }
    return rain;
  }

  /**
   * Without the readings between two of one gauge, unless another gauge sorts first or has several
   * there.
   */
  private static List<Row> followed(Station station, List<Row> readings) {
    List<Key> gauges =
        readings.stream().map(row -> station.instrument(row.sources().get(GAUGE).key())).toList();
    var followed = new ArrayList<Row>();
    for (int i = 0; i < readings.size(); i++) {
      followed.add(readings.get(i));
      int between = gauges.subList(i + 1, gauges.size()).indexOf(gauges.get(i));
      Key own = gauges.get(i);
      if (between > 0
          && gauges.subList(i + 1, i + 1 + between).stream()
              .allMatch(other ->
                  Comparator.comparingInt(Key::slot).thenComparing(Key::id).compare(own, other) < 0)
          && Set.copyOf(gauges.subList(i + 1, i + 1 + between)).size() == between) {
        i += between;
      }
    }
    return followed;
  }

  /** The rows that have a good value of a variable, by date. */
  public static Map<String, List<Row>> byDate(List<Row> rows, Variable variable) {
    return rows.stream()
        .filter(row -> row.good().containsKey(variable))
        .collect(Collectors.groupingBy(row -> Span.date(row.slot())));
  }

  public static DoubleSummaryStatistics summary(List<Row> rows, Variable variable) {
    return rows.stream().mapToDouble(row -> row.good().get(variable)).summaryStatistics();
  }
}
