package org.mesohub.node.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the operations that ran and the facts that were compared, to expose a vacuous test. */
final class Tally {
  static final String INCOMPLETE = "incomplete answers";
  static final String BARE_DATES = "refused dates of deletions";

  private final Map<String, Long> counts = new TreeMap<>();

  Tally() {
    add(INCOMPLETE, 0);
    add(BARE_DATES, 0);
    Operations.ALL.forEach(operation -> add(operation.name(), 0));
  }

  void add(String name, long count) {
    counts.merge(name, count, Long::sum);
  }

  /** The operations that never ran, and the questions whose right answer was always empty. */
  List<String> unexercised() {
    return counts.keySet().stream().filter(name -> counts.get(name) == 0).toList();
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
