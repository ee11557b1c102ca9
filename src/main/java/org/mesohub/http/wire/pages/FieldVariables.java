package org.mesohub.http.wire.pages;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.derived.Derived;

/** The variables that stations can show on a map. Not thread-safe. */
public final class FieldVariables {
  private record Equipment(List<String> variables, boolean hasElevation) {}

  /** Most stations share their equipment with others. */
  private final Map<Equipment, Set<String>> byEquipment = new HashMap<>();

  /**
   * The numeric variables of the stations that have a position.
   *
   * @param network empty for all
   * @param stored identifies the text variables that are not in the dictionary
   * @return variable → whether it is only derived
   */
  public static SortedMap<String, Boolean> list(
      List<Site> sites, String network, Collection<Column> stored) {
    var known = new FieldVariables();
    FieldRequest.inNetwork(sites, network).stream().filter(Site::hasPosition).forEach(known::of);
    var variables = new TreeMap<String, Boolean>();
    known.byEquipment.forEach((equipment, ids) ->
        ids.forEach(id -> {
          boolean derived = !equipment.variables.contains(id) && Derived.named(id).isPresent();
          variables.merge(id, derived, Boolean::logicalAnd);
        }));
    variables.keySet().removeIf(numeric(stored).negate());
    return variables;
  }

  /** The numeric variables that the station {@code NETWORK/ID} has values of. */
  public static List<String> ofStation(List<Site> sites, String key, Collection<Column> stored) {
    return sites.stream()
        .filter(site -> site.key().toString().equals(key))
        .flatMap(site -> site.variables().stream())
        .filter(numeric(stored))
        .toList();
  }

  /** The numeric variables that can be derived for a station, and that it does not report. */
  public static List<String> derivable(Site site) {
    return new FieldVariables()
        .of(site).stream()
            .filter(id ->
                Derived.named(id).isPresent() && isMapped(id) && !site.variables().contains(id))
            .sorted()
            .toList();
  }

  /** By the name of each numeric column outside the dictionary, the unit in which it is shown. */
  public static SortedMap<String, String> ownUnits(Collection<Column> stored, DisplayUnits units) {
    var own = new TreeMap<String, String>();
    stored.stream()
        .filter(one -> !isText(one) && VariableDictionary.variable(one.variable()).isEmpty())
        .forEach(one ->
            own.merge(
                one.variable(),
                Units.code(one.unit()).isPresent() ? units.unit(one) : "",
                (a, b) -> a.isEmpty() ? b : a));
    return own;
  }

  private static Predicate<String> numeric(Collection<Column> stored) {
    var texts = new HashSet<String>();
    stored.stream().filter(FieldVariables::isText).forEach(text -> texts.add(text.variable()));
    stored.stream().filter(one -> !isText(one)).forEach(one -> texts.remove(one.variable()));
    return id -> !texts.contains(id) && isMapped(id);
  }

  /** The variables that a station reports or that can be derived from those. */
  Set<String> of(Site site) {
    return byEquipment.computeIfAbsent(
        new Equipment(site.variables(), !site.elevation().isEmpty()), FieldVariables::available);
  }

  private static Set<String> available(Equipment equipment) {
    var reported = new HashSet<>(equipment.variables);
    equipment.variables.forEach(id -> reported.add(PlainNames.plainVariable(id)));
    if (equipment.hasElevation) {
      reported.add("surface_altitude");
    }
    var available = new HashSet<>(reported);
    Derived.from(reported).forEach(derived -> available.add(derived.variable()));
    return available;
  }

  private static boolean isText(Column column) {
    return column.kind() == ValueKind.TEXT;
  }

  /** False for positions, quality flags and the texts that are known by name. */
  static boolean isMapped(String id) {
    return !Quantities.POSITION.contains(id)
        && PlainNames.flagged(id) == null
        && Derived.named(id).filter(derived -> isText(derived.column())).isEmpty()
        && VariableDictionary.variable(id).filter(one -> one.kind() == ValueKind.TEXT).isEmpty();
  }
}
