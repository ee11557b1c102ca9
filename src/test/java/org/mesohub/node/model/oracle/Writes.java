package org.mesohub.node.model.oracle;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The puts, deletions and reverts of rows. The stored cells are a replay of those in force. */
public final class Writes {
  record Cell(Key key, Variable variable) {}

  /**
   * The value of a cell.
   *
   * @param step the put that stored it; of two ids the later is read
   */
  record Version(Key key, double value, int step) {}

  private sealed interface Write {}

  /**
   * @param repeated the cells that already had their value under the same id, with the step that
   *     had stored it. If that step is reverted, they count as stored by this put.
   */
  private record Put(Map<Cell, Double> cells, Map<Cell, Integer> repeated) implements Write {}

  private record Deletion(Set<Key> keys) implements Write {}

  private record Revert(int step) implements Write {}

  private final TreeMap<Integer, Write> byStep = new TreeMap<>();

  /** Returns false, and records nothing, if no cell would change. */
  public boolean put(int step, Station station, Map<Key, Map<Variable, Double>> rows) {
    var cells = new HashMap<Cell, Double>();
    rows.forEach(
        (key, row) -> row.forEach((variable, value) -> cells.put(new Cell(key, variable), value)));
    Map<Cell, Version> stored = stored();
    var repeated = new HashSet<>(cells.keySet());
    repeated.removeIf(cell -> !has(stored, cell, cells.get(cell)));
    // Under the current id, a put also changes the values that reads take from another id.
    for (Row row : station.rows()) {
      repeated.removeIf(cell ->
          cell.key.equals(new Key(station.id(), row.slot()))
              && station.keys(Span.ALWAYS).contains(cell.key)
              && !cells.get(cell).equals(row.raw().get(cell.variable)));
    }
    if (repeated.size() == cells.size()) {
      return false;
    }
    byStep.put(
        step,
        new Put(
            cells,
            repeated.stream()
                .collect(Collectors.toMap(cell -> cell, cell -> stored.get(cell).step))));
    return true;
  }

  /** Deletes between the first and the last day on which the keys have rows. */
  public void delete(int step, Set<Key> keys) {
    Span days = Span.around(withRows(keys).stream().mapToInt(Key::slot)).wholeDays();
    var deleted = new HashSet<>(keys);
    deleted.removeIf(key -> !days.contains(key.slot()));
    byStep.put(step, new Deletion(deleted));
  }

  public void purge(Set<Key> keys) {
    for (Write write : byStep.values()) {
      if (write instanceof Put put) {
        put.cells.keySet().removeIf(cell -> keys.contains(cell.key));
      }
    }
  }

  /** Whether a step is a put of which a purge has left nothing to revert. */
  public boolean isPurged(int step) {
    return byStep.get(step) instanceof Put put && put.cells.isEmpty();
  }

  /** Afterwards each station reads as if the reverted step had never happened. */
  void revert(int step, int reverted) {
    byStep.put(step, new Revert(reverted));
  }

  void forget(int step) {
    byStep.remove(step);
  }

  /** The steps that are not reverted, in order. */
  public List<Integer> inForce() {
    var steps = new TreeSet<>(byStep.keySet());
    for (int step : byStep.descendingKeySet()) {
      if (steps.contains(step) && byStep.get(step) instanceof Revert revert) {
        steps.remove(revert.step);
      }
    }
    return List.copyOf(steps);
  }

  public Set<Key> withRows(Set<Key> keys) {
    return stored().keySet().stream()
        .map(Cell::key)
        .filter(keys::contains)
        .collect(Collectors.toSet());
  }

  Map<Cell, Version> stored() {
    var stored = new HashMap<Cell, Version>();
    List<Integer> inForce = inForce();
    for (int step : inForce) {
      if (byStep.get(step) instanceof Put put) {
        put.cells.forEach((cell, value) -> {
          Integer repeated = put.repeated.get(cell);
          if (repeated == null || !inForce.contains(repeated) || !has(stored, cell, value)) {
            stored.put(cell, new Version(cell.key, value, step));
          }
        });
      } else if (byStep.get(step) instanceof Deletion deletion) {
        stored.keySet().removeIf(cell -> deletion.keys.contains(cell.key));
      }
    }
    return stored;
  }

  private static boolean has(Map<Cell, Version> stored, Cell cell, double value) {
    return stored.containsKey(cell) && stored.get(cell).value == value;
  }
}
