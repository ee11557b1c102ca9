package org.mesohub.query.question;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.Subject;

/**
 * What a result contains. A name that is absent by its spelling may be an alias, which {@link
 * MissingData} resolves.
 *
 * @param stations as {@code NETWORK/ID}
 * @param variables those with a value
 * @param fallback why the result may be empty although rows match; empty if it has every such row
 */
public record ResultSummary(
    long rows, Set<String> stations, Set<String> variables, String fallback) {

  public static ResultSummary empty(String fallback) {
    return new ResultSummary(0, Set.of(), Set.of(), fallback);
  }

  public List<String> absentNetworks(List<String> names) {
    var absent = new LinkedHashSet<>(names);
    for (String key : stations) {
      String network = StationSelector.parse(key).network();
      absent.remove(network);
      absent.remove(QualifiedName.bare(network));
    }
    return List.copyOf(absent);
  }

  public List<String> absentStations(List<String> names) {
    var absent = new LinkedHashSet<>(names);
    for (String key : stations) {
      StationKey.unicodeForms(key).forEach(absent::remove);
      StationKey.unicodeForms(StationSelector.parse(key).station()).forEach(absent::remove);
    }
    return List.copyOf(absent);
  }

  public List<String> absentVariables(List<String> names) {
    return names.stream().distinct().filter(name -> !isAmong(spellings(name), variables)).toList();
  }

  /** What the names of a variable's columns and statistics may begin with. */
  static Set<String> spellings(String name) {
    Set<String> ids = new HashSet<>(Set.of(name));
    VariableNames.find(name).ifPresent(named -> ids.add(named.variable().id()));
    ids.addAll(VariableNames.common(name));
    if (!VariableNames.common(name).isEmpty() && ids.contains(PlainNames.PRECIPITATION)) {
      ids.add(Subject.PRECIPITATION);
    } else if (name.equals("daily_temperature")) {
      ids.add("air_temperature_maximum");
    }
    return ids;
  }

  static boolean isAmong(Set<String> ids, Collection<String> names) {
    return names.stream().anyMatch(name -> ids.stream().anyMatch(name::startsWith));
  }
}
