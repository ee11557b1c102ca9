package org.mesohub.input.ingest.station;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.query.local.DescribedStations;

/**
 * Finds the lines of a station's earlier lists that do not affect its history: neither now, nor
 * after reverting its last list, all its commands or its renames.
 */
final class SupersededLines {
  /** Number of a station's latest lists whose lines are never dropped. */
  static final int LISTS_RETAINED = 2;

  private final DescribedStations described;
  private final StationKey key;
  private final Set<Edit> found;

  /** The histories that must stay, by the entries that make them. */
  private final Map<List<Edit>, RecordHistory> expected = new IdentityHashMap<>();

  private SupersededLines(DescribedStations described, StationKey key, Set<Edit> found) {
    this.described = described;
    this.key = key;
    this.found = found;
  }

  /**
   * @param batches the ids of the batches that may lose lines
   * @return a set by identity of edits of the ledger, which may be dropped together
   */
  static Set<Edit> of(
      DescribedStations described, Collection<StationKey> stations, Predicate<String> batches) {
    Set<Edit> found = Collections.newSetFromMap(new IdentityHashMap<>());
    stations.forEach(key -> new SupersededLines(described, key, found).search(batches));
    return found;
  }

  private void search(Predicate<String> batches) {
    List<Edit> entries = described.entries(key);
    List<List<Edit>> lists =
        List.copyOf(
            entries.stream()
                .filter(edit -> edit.stamp().isOfList() && edit.station().equals(key))
                .collect(groupingBy(SupersededLines::batch, LinkedHashMap::new, toList()))
                .values());
    if (lists.size() <= LISTS_RETAINED) {
      return;
    }
    String last = batch(lists.get(lists.size() - 1).get(0));
    expected.put(entries, history(entries));
    for (Predicate<Edit> stays :
        List.<Predicate<Edit>>of(
            edit -> !batch(edit).equals(last),
            edit -> edit.stamp().isOfList(),
            edit -> edit.station().equals(key))) {
      List<Edit> remaining = entries.stream().filter(stays).toList();
      if (remaining.size() < entries.size()) {
        expected.put(remaining, history(remaining));
      }
    }
    bisect(
        lists.subList(0, lists.size() - LISTS_RETAINED).stream()
            .filter(lines -> batches.test(batch(lines.get(0))))
            .toList());
  }

  /**
   * Finds the droppable lists by bisection. Few lists are needed, such as the last one before a
   * move, or the only one with a field.
   */
  private void bisect(List<List<Edit>> lists) {
    lists.forEach(found::addAll);
    if (lists.isEmpty()
        || expected.entrySet().stream()
            .allMatch(one -> history(one.getKey()).equals(one.getValue()))) {
      return;
    }
    lists.forEach(lines -> lines.forEach(found::remove));
    if (lists.size() > 1) {
      bisect(lists.subList(0, lists.size() / 2));
      bisect(lists.subList(lists.size() / 2, lists.size()));
    }
  }

  private RecordHistory history(List<Edit> entries) {
    return described.history(key, entries.stream().filter(edit -> !found.contains(edit)).toList());
  }

  private static String batch(Edit edit) {
    return edit.stamp().batch();
  }
}
