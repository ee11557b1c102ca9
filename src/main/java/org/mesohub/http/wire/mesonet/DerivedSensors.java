package org.mesohub.http.wire.mesonet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.Elevations;

/**
 * Derives the variables that {@code vars} names for stations that did not observe them. A series
 * never mixes observed and derived values.
 */
final class DerivedSensors {
  private static final String TEMPERATURE = "air_temperature";
  private static final String SPEED = "wind_speed";
  private static final String DIRECTION = "wind_from_direction";

  private DerivedSensors() {}

  static List<String> inputs(Sensor.Wanted wanted) {
    return wanted.derived().stream()
        .flatMap(one -> one.inputVariables().stream())
        .distinct()
        .toList();
  }

  /** The best of a station's variables that suffice to derive one; empty if none do. */
  static List<String> sufficient(Derived derived, Collection<String> had) {
    String humidity = Derived.HUMIDITY.variable();
    String dewPoint = Derived.DEW_POINT.variable();
    String pressure = Derived.STATION_PRESSURE.variable();
    String altimeter = Derived.ALTIMETER.variable();
    String seaLevel = Derived.SEA_LEVEL_PRESSURE.variable();
    List<List<String>> choices =
        switch (derived) {
          case DEW_POINT, HUMIDITY, WET_BULB, HEAT_INDEX, VAPOUR_PRESSURE_DEFICIT ->
              List.of(List.of(TEMPERATURE, humidity), List.of(TEMPERATURE, dewPoint));
          case WIND_CHILL -> List.of(List.of(TEMPERATURE, SPEED));
          case SEA_LEVEL_PRESSURE ->
              List.of(List.of(TEMPERATURE, pressure), List.of(TEMPERATURE, altimeter));
          case ALTIMETER, STATION_PRESSURE ->
              List.of(List.of(pressure), List.of(altimeter), List.of(TEMPERATURE, seaLevel));
          case EASTWARD_WIND, NORTHWARD_WIND -> List.of(List.of(SPEED, DIRECTION));
          case CARDINAL_DIRECTION -> List.of(List.of(DIRECTION));
        };
    return choices.stream().filter(had::containsAll).findFirst().orElse(List.of());
  }

  /** A station's variables, and the requested ones that may be derived from them. */
  static List<String> available(Sensor.Wanted wanted, Site site) {
    List<String> all = site.variables();
    for (Derived one : wanted.derived()) {
      if (!all.contains(one.variable()) && !sufficient(one, site.variables()).isEmpty()) {
        all = Stream.concat(all.stream(), Stream.of(one.variable())).toList();
      }
    }
    return all;
  }

  /** Whether a station lacks a requested variable that it can derive. */
  static boolean derivesAny(Sensor.Wanted wanted, Site site) {
    return available(wanted, site).size() > site.variables().size();
  }

  /** A sensor of statistics whose values were derived. */
  static Sensor of(Sensor sensor, Sensor.Wanted wanted, Site site) {
    Column column = sensor.column();
    List<Sensor> inputs =
        Derived.named(column.variable()).stream()
            .flatMap(derived -> sufficient(derived, site.variables()).stream())
            .map(id -> Column.decimal(id, 0, ""))
            .map(input -> new Sensor(Sensor.name(input), 1, false, input))
            .toList();
    return new Sensor(name(column, wanted), sensor.number(), true, column, inputs);
  }

  /** Synoptic has two names for the wet bulb. */
  private static String name(Column column, Sensor.Wanted wanted) {
    String id = column.variable();
    return id.equals(Derived.WET_BULB.variable()) && wanted.variables().contains(id)
        ? id
        : Sensor.name(column);
  }

  static StationColumns add(
      MesonetRequest request, Site site, StationColumns observed, StationColumns inputs) {
    StationColumns series = observed;
    for (Derived derived : request.wanted().derived()) {
      String id = derived.variable();
      // The search for the latest observed value is another query.
      if (isObserved(observed, id) || (request.isAnyAge() && site.variables().contains(id))) {
        continue;
      }
      List<Sensor> used = from(derived, inputs);
      if (used.isEmpty()) {
        continue;
      }
      ColumnVector cells = derive(request, site, derived, inputs);
      if (IntStream.range(0, inputs.rows).anyMatch(cells::isPresent)) {

        var sensor =
            new Sensor(name(cells.column(), request.wanted()), 1, true, cells.column(), used);
        series = series.with(sensor, cells);
        series.inheritAdjusted(inputs);
      }
    }
    return series;
  }

  private static List<Sensor> from(Derived derived, StationColumns inputs) {
    List<Sensor> present = StationJson.present(inputs).stream().map(inputs.sensors::get).toList();
    List<String> used =
        sufficient(derived, present.stream().map(one -> one.column().variable()).toList());
    return present.stream().filter(one -> used.contains(one.column().variable())).toList();
  }

  private static boolean isObserved(StationColumns series, String variable) {
    return IntStream.range(0, series.sensors.size())
        .filter(i -> series.sensors.get(i).column().variable().equals(variable))
        .anyMatch(i -> series.has(i) || series.isFlagged(i));
  }

  private static ColumnVector derive(
      MesonetRequest request, Site site, Derived derived, StationColumns inputs) {
    String units =
        VariableDictionary.variable(Derived.unitVariable(derived.variable()))
            .filter(variable -> variable.kind() != ValueKind.TEXT)
            .map(variable -> variable.id() + "=" + request.units().of(variable))
            .orElse("source");
    boolean checked = (request.checks().removedBits() & Checks.Check.RANGE.bit) != 0;
    var query =
        Query.builder(Selection.ALL)
            .variables(List.of(derived.variable()))
            .units(units)
            .quality(checked ? Quality.REMOVE : Quality.KEEP)
            .build();
    List<Column> header = inputs.sensors.stream().map(Sensor::column).toList();
    return new Derivation(query, List.of(derived), header, elevation(site))
        .apply(inputs.batch(site, inputs.vectors(request.checks())))
        .columns()
        .get(0);
  }

  private static Elevations elevation(Site site) {
    StationTimeline timeline = site.timeline();
    return new Elevations(Map.of())
        .add(
            site.key(),
            timeline.equals(StationTimeline.NONE)
                ? StationTimeline.of(site.description())
                : timeline);
  }
}
