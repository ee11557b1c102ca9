package org.mesohub.observation.station;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one reader gets of each network. Equal ones have equal texts, for cache keys.
 *
 * @param byNetwork by stored name
 * @param otherwise of the other networks
 */
public record Disclosures(Map<String, Disclosure> byNetwork, Disclosure otherwise) {
  public static final Disclosures WHOLE = new Disclosures(Map.of(), Disclosure.WHOLE);
  public static final Disclosures DEFAULT = new Disclosures(Map.of(), Disclosure.DEFAULT);

  public Disclosures {
    byNetwork = Collections.unmodifiableSortedMap(new TreeMap<>(byNetwork));
  }

  public Disclosure of(String network) {
    return byNetwork.getOrDefault(network, otherwise);
  }

  /** Whether nothing is withheld of any network. */
  public boolean isWhole() {
    return otherwise.isWhole() && byNetwork.values().stream().allMatch(Disclosure::isWhole);
  }

  public boolean shows(String network, String variable) {
    return of(network).shows(variable);
  }

  public Disclosures with(String network, Disclosure disclosure) {
    var all = new TreeMap<>(byNetwork);
    all.put(network, disclosure);
    return new Disclosures(all, otherwise);
  }

  /** What both show. */
  public Disclosures and(Disclosures other) {
    var all = new TreeMap<>(byNetwork);
    all.putAll(other.byNetwork);
    all.replaceAll((network, one) -> of(network).and(other.of(network)));
    return new Disclosures(all, otherwise.and(other.otherwise));
  }

  /** What is shown of some edits, in their order. */
  public List<Edit> edits(List<Edit> all) {
    return isWhole()
        ? all
        : all.stream().flatMap(edit -> of(edit.station().network()).edit(edit).stream()).toList();
  }
}
