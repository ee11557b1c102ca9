package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Provenance;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Suggestions;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derived;

/**
 * A series of a station under the name that the API gives it.
 *
 * @param name of the variable: {@code air_temp}
 * @param number among the sensors of that variable, from 1
 * @param derived whether the API computes it from others, as it does the dew point
 * @param column quantity and unit
 * @param derivedFrom the sensors behind a derived variable; empty for stored values
 */
record Sensor(String name, int number, boolean derived, Column column, List<Sensor> derivedFrom) {
  static final String SOURCE = "synoptic";

  /** Dew points are computed by the original, and scripts ask for them by that name. */
  private static final String DERIVED = "dew_point_temperature";

  /** In which the sensors of a variable are numbered. */
  static final Comparator<Column> ORDER =
      Comparator.comparing(Column::sensor).thenComparing(Column::level);

  static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  private static final Set<String> NOTES =
      Stream.concat(
              Stream.of(Quality.FAILED_CHECKS, Quality.ADJUSTED, GaugeRules.COLUMN),
              Provenance.COLUMNS.stream())
          .map(Column::variable)
          .collect(Collectors.toSet());

  /** By variable its names with the interval that each stands for. */
  private static final Map<String, Map<Integer, String>> NAMES = new HashMap<>();

  static {
    VariableDictionary.names(SOURCE)
        .forEach((name, named) -> {
          if (!name.contains("_set_")) {
            NAMES
                .computeIfAbsent(named.variable().id(), id -> new LinkedHashMap<>())
                .putIfAbsent(named.column().intervalSeconds(), name);
          }
        });
  }

  Sensor(String name, int number, boolean derived, Column column) {
    this(name, number, derived, column, List.of());
  }

  /** Whether it was computed, and its key differs from that of an observed sensor. */
  boolean hasDerivedKey() {
    return derived && !name.equals(DERIVED);
  }

  Sensor numbered(int other) {
    return other == number ? this : new Sensor(name, other, derived, column, derivedFrom);
  }

  /** {@code air_temp_set_1}. */
  String series() {
    return name + "_set_" + number + (derived ? "d" : "");
  }

  /** {@code air_temp_value_1}. */
  String value() {
    return name + "_value_" + number + (derived ? "d" : "");
  }

  /** The API has names for the periods of these, so their mix is shown only on request. */
  private static final Set<String> ON_REQUEST =
      Set.of(PlainNames.PRECIPITATION, "air_temperature_maximum", "air_temperature_minimum");

  /** Name of a quantity: that of the same interval where there is one, else the dictionary's id. */
  static String name(Column quantity) {
    Map<Integer, String> names = NAMES.getOrDefault(quantity.variable(), Map.of());
    String exact = names.get(quantity.intervalSeconds());
    if (exact != null) {
      return exact;
    }
    return names.size() == 1 && quantity.intervalSeconds() == 0
        ? names.values().iterator().next()
        : quantity.variable()
            + (quantity.intervalSeconds() == 0 ? "" : "_" + quantity.intervalSeconds() + "s");
  }

  /**
   * What the columns of an answer hold, without positions and notes of where rows come from.
   *
   * @param told by name a column in the unit of all that goes by it; completed, and the same for
   *     all answers that are told together
   */
  static List<Sensor> of(
      List<Column> answer, MesonetUnits units, Wanted wanted, Map<String, Column> told) {
    Map<String, List<Column>> byName = new LinkedHashMap<>();
    var all = new ArrayList<>(answer);
    for (Column plain : PlainNames.offered(answer)) {
      boolean isUsual =
          !ON_REQUEST.contains(plain.variable())
              && answer.stream().map(PlainNames::listed).anyMatch(plain::equals);
      if (isUsual || wanted.variables().contains(plain.variable())) {
        all.add(plain);
      }
    }
    for (Map.Entry<Column, List<Column>> stored : Channels.byQuantity(all).entrySet()) {
      Column quantity = stored.getKey();
      String name = name(quantity);
      if (isVariable(quantity.variable()) && wanted.has(name, quantity.variable())) {
        for (Column own : Channels.inUnits(quantity, stored.getValue(), units::of)) {
          Column usual = told.computeIfAbsent(name, any -> usual(name, units).orElse(own));
          boolean fits = own.kind() == usual.kind() && Units.convertible(own.unit(), usual.unit());
          byName
              .computeIfAbsent(
                  fits ? name : name + "_in_" + unitName(own), any -> new ArrayList<>())
              .add(fits ? own.withUnit(usual.unit()) : own);
        }
      }
    }
    var sensors = new ArrayList<Sensor>();
    byName.forEach((name, columns) -> {
      columns.sort(ORDER);
      for (int i = 0; i < columns.size(); i++) {
        sensors.add(new Sensor(name, i + 1, name.equals(DERIVED), columns.get(i)));
      }
    });
    return sensors;
  }

  /** Whether an id is that of observations, and not of positions, flags or notes on rows. */
  static boolean isVariable(String id) {
    return !POSITION.contains(id) && !id.endsWith("_qc") && !NOTES.contains(id);
  }

  /** The seconds of the intervals of a variable that have names, ascending. */
  static Stream<Integer> namedIntervals(String variable) {
    return NAMES.getOrDefault(variable, Map.of()).keySet().stream()
        .filter(seconds -> seconds > 0)
        .sorted();
  }

  /** What the API means by a name, which files may give to variables of their own. */
  private static Optional<Column> usual(String name, MesonetUnits units) {
    return VariableDictionary.named(SOURCE, name)
        .map(named -> named.column().withUnit(units.of(named.variable())));
  }

  private static String unitName(Column column) {
    return column.kind() == ValueKind.TEXT
        ? "text"
        : MesonetUnits.label(column.unit()).replaceAll("[^A-Za-z0-9]+", "_");
  }

  /**
   * Whether a column of an answer has values of this sensor, in any unit that converts to its own.
   */
  boolean isOf(Column cells) {
    return column.variable().equals(cells.variable())
        && column.level().equals(cells.level())
        && column.sensor() == cells.sensor()
        && column.intervalSeconds() == cells.intervalSeconds()
        && Units.convertible(cells.unit(), column.unit());
  }

  String unitLabel() {
    return column.kind() == ValueKind.TEXT ? "text" : MesonetUnits.label(column.unit());
  }

  /**
   * Variables that a request names; nothing for all.
   *
   * @param names of the API
   * @param variables ids that are wanted whatever they are called: of the dictionary, or those that
   *     only the files which bring them know
   * @param asked ids of all of them, for a query
   * @param all whether a station must have every one of them, rather than any
   * @param derived those that can be derived
   */
  record Wanted(
      Set<String> names,
      Set<String> variables,
      List<String> asked,
      boolean all,
      List<Derived> derived) {
    Wanted(Set<String> names, Set<String> variables, List<String> asked, boolean all) {
      this(names, variables, asked, all, asked.isEmpty() ? List.of() : Derived.among(asked));
    }

    static Wanted of(List<String> vars, boolean all) {
      var names = new TreeSet<String>();
      var variables = new TreeSet<String>();
      var asked = new TreeSet<String>();
      for (String name : vars) {
        Optional<Named> own = VariableDictionary.named(SOURCE, Choice.fold(name));
        String id =
            own.or(() -> VariableDictionary.named(name))
                .filter(named -> own.isPresent() || VariableNames.common(name).isEmpty())
                .map(named -> named.variable().id())
                .orElse(name);
        if (own.isPresent()) {
          names.add(Choice.fold(name));
        } else {
          variables.add(id);
        }
        asked.add(id);
      }
      return new Wanted(names, variables, List.copyOf(asked), all);
    }

    /** Fails for a variable that neither the dictionary, the original nor any station knows. */
    void demandKnown(Collection<Site> all) {
      for (String id : variables) {
        if (VariableDictionary.variable(id).isEmpty()
            && !OtherVariables.has(id)
            && Derived.named(id).isEmpty()
            && all.stream().noneMatch(site -> site.variables().contains(id))) {
          throw unknown(id);
        }
      }
    }

    boolean has(String name, String variable) {
      return asked.isEmpty() || names.contains(name) || variables.contains(variable);
    }

    /** Whether a station with values of these sensors is wanted. */
    boolean isMet(List<Sensor> present) {
      return asked.isEmpty()
          || (all
              ? names.stream().allMatch(name -> present.stream().anyMatch(s -> s.name.equals(name)))
                  && variables.stream()
                      .allMatch(
                          id -> present.stream().anyMatch(s -> s.column.variable().equals(id)))
              : !present.isEmpty());
    }

    /** Whether a station is wanted that ever had values of these variables. */
    boolean isMet(Collection<String> had) {
      return asked.isEmpty()
          || (all ? had.containsAll(asked) : asked.stream().anyMatch(had::contains));
    }

    /**
     * That a row has a value, where a single variable is wanted; nothing for several, of which any
     * row of a station has one as a rule.
     */
    List<Condition> present() {
      return asked.size() == 1
          ? VariableDictionary.variable(asked.get(0)).map(this::present).orElse(List.of())
          : List.of();
    }

    /** Whether the dictionary knows all of them; false when none is named. */
    boolean isKnown() {
      return !asked.isEmpty()
          && asked.stream().allMatch(id -> VariableDictionary.variable(id).isPresent());
    }

    /**
     * Each by itself, without those that neither the dictionary nor any of these stations has.
     * Nothing when none is named, or when a station has one that the dictionary has not: no query
     * can look for its values.
     */
    List<Wanted> each(List<Found> stations) {
      var each = new ArrayList<Wanted>();
      names.forEach(name -> each.add(of(List.of(name), all)));
      for (String id : variables) {
        if (VariableDictionary.variable(id).isPresent()) {
          each.add(new Wanted(Set.of(), Set.of(id), List.of(id), all));
        } else if (stations.stream().anyMatch(one -> one.site().variables().contains(id))) {
          return List.of();
        } else if (Derived.named(id).isPresent()) {
          each.add(new Wanted(Set.of(), Set.of(id), List.of(id), all));
        }
      }
      return each;
    }

    /** By its name, which may tell the interval: rain of a day and of an hour are one variable. */
    private List<Condition> present(Variable variable) {
      String name =
          names.stream()
              .filter(only -> names.size() == 1 && variables.isEmpty())
              .filter(only -> VariableNames.find(only).orElseThrow().column().intervalSeconds() > 0)
              .findFirst()
              .orElse(variable.id());
      return List.of(Condition.anyValue(name, variable.kind()));
    }

    private static InvalidQueryException unknown(String name) {
      List<String> known = List.copyOf(VariableDictionary.names(SOURCE).keySet());
      return new InvalidQueryException(
          "vars: no variable '%s'; the closest matches are %s, and /v2/variables lists all"
              .formatted(name, String.join(", ", Suggestions.nearest(name, known))));
    }
  }
}
