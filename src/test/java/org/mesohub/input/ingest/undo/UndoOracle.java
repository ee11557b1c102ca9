package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A list of events, replayed without those that are reverted. Keys {@code K} and columns {@code C}
 * are opaque to it.
 */
final class UndoOracle<K, C> {
  private final Set<C> temperatures;
  private final C flags;

  /** A put with all its cells, a deletion of keys, or a revert of earlier events. */
  record Event<K, C>(
      long commit,
      String putId,
      String source,
      Map<K, Map<C, String>> written,
      Predicate<K> deleted,
      Predicate<Event<K, C>> reverted) {}

  final List<Event<K, C>> events = new ArrayList<>();

  /**
   * @param temperatures one sensor in several units; each replaces the others and the flags
   */
  UndoOracle(Set<C> temperatures, C flags) {
    this.temperatures = temperatures;
    this.flags = flags;
  }

  void put(long commit, String id, String source, Map<K, Map<C, String>> rows) {
    assertThat(commit == 0).isEqualTo(isStored(rows));
    var written = new HashMap<>(rows);
    Set<K> stored = rows().keySet();
    written.entrySet().removeIf(row -> row.getValue().isEmpty() && stored.contains(row.getKey()));
    events.add(new Event<>(commit, id, source, written, key -> false, event -> false));
  }

  boolean isStored(Map<K, Map<C, String>> rows) {
    Map<K, Map<C, String>> stored = rows();
    return rows.entrySet().stream()
        .allMatch(row ->
            stored.containsKey(row.getKey())
                && stored.get(row.getKey()).entrySet().containsAll(row.getValue().entrySet()));
  }

  void delete(long commit, Predicate<K> keys) {
    events.add(new Event<>(commit, "", "", Map.of(), keys, event -> false));
  }

  void revert(long commit, Predicate<Event<K, C>> which) {
    events.add(new Event<>(commit, "", "", Map.of(), key -> false, which));
  }

  List<Event<K, C>> inEffect() {
    List<Event<K, C>> kept = new ArrayList<>();
    for (int i = events.size() - 1; i >= 0; i--) {
      Event<K, C> event = events.get(i);
      if (kept.stream().noneMatch(later -> later.reverted.test(event))) {
        kept.add(0, event);
      }
    }
    return kept;
  }

  Map<K, Map<C, String>> rows() {
    Map<K, Map<C, String>> rows = new HashMap<>();
    for (Event<K, C> event : inEffect()) {
      rows.keySet().removeIf(event.deleted);
      event.written.forEach((key, cells) -> {
        Map<C, String> row = rows.computeIfAbsent(key, added -> new HashMap<>());
        if (temperatures.stream().anyMatch(cells::containsKey)) {
          row.keySet().removeAll(temperatures);
          row.remove(flags);
        }
        row.putAll(cells);
      });
    }
    return rows;
  }
}
