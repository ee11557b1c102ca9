package org.mesohub.node.model.oracle;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The puts, deletions and reverts of rows. The stored cells are a replay of those in force. */
public final class Writes {
  record Cell(Key key, Variable variable) {}

  /**
   * The value of a cell.
   *
   * @param step the put that stored it
   * @param rank that step, or the revert that restored it; of two ids the higher rank is read
   */
  record Version(Key key, double value, int step, int rank) {}

  private sealed interface Write {}

  /**
   * @param repeated the cells that already had their value under the same id
   */
  private record Put(Map<Cell, Double> cells, Set<Cell> repeated) implements Write {}

  private record Deletion(Set<Key> keys) implements Write {}

  private record Revert(int step) implements Write {}

  private final TreeMap<Integer, Write> byStep = new TreeMap<>();
  private final Map<Cell, Integer> restoredAt = new HashMap<>();

  /** Returns false, and records nothing, if no cell would change. */
  public boolean put(int step, Map<Key, Map<Variable, Double>> rows) {
    var cells = new HashMap<Cell, Double>();
    rows.forEach(
        (key, row) -> row.forEach((variable, value) -> cells.put(new Cell(key, variable), value)));
    Map<Cell, Version> stored = stored();
    var repeated = new HashSet<>(cells.keySet());
    repeated.removeIf(cell -> !has(stored, cell, cells.get(cell)));
    if (repeated.size() == cells.size()) {
      return false;
    }
    byStep.put(step, new Put(cells, repeated));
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

  /**
   * Afterwards each station reads as if the reverted step had never happened. The values that the
   * revert restores count as put by it, which shows only if a later join adds rivals to them.
   *
   * @param stationOf the current id of a key's station
   */
  void revert(int step, int reverted, Function<Key, String> stationOf) {
    Map<Cell, Version> before = stored();
    byStep.put(step, new Revert(reverted));
    Map<Cell, Version> after = stored();
    UnaryOperator<Key> rowOf = key -> new Key(stationOf.apply(key), key.slot());
    Map<Key, List<Cell>> rows =
        after.keySet().stream().collect(Collectors.groupingBy(cell -> rowOf.apply(cell.key)));
    for (Key key : keys(reverted).map(rowOf).distinct().toList()) {
      List<Cell> row = rows.getOrDefault(key, List.of());
      boolean hasSeveralIds = row.stream().map(Cell::key).distinct().count() > 1;
      for (Cell cell : row) {
        Version version = after.get(cell);
        if (row.stream()
            .anyMatch(
                rival -> rival.variable == cell.variable && after.get(rival).step > version.step)) {
          restoredAt.remove(cell);
        } else if (hasSeveralIds
            || version.rank > version.step
            || !version.equals(before.get(cell))) {
          restoredAt.put(cell, step);
        }
      }
    }
  }

  private Stream<Key> keys(int step) {
    Write write = byStep.get(step);
    if (write instanceof Put put) {
      return put.cells.keySet().stream().map(Cell::key);
    }
    return write instanceof Deletion deletion
        ? deletion.keys.stream()
        : keys(((Revert) write).step);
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
    for (int step : inForce()) {
      if (byStep.get(step) instanceof Put put) {
        put.cells.forEach(
            (cell, value) -> {
              if (!put.repeated.contains(cell) || !has(stored, cell, value)) {
                stored.put(
                    cell,
                    new Version(
                        cell.key, value, step, Math.max(step, restoredAt.getOrDefault(cell, 0))));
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
