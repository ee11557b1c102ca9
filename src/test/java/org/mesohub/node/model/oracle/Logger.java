package org.mesohub.node.model.oracle;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One gauge whose sources repeat themselves. It keeps the numbers as they were sent, and the
 * present meaning of each slot; what is stored follows from those.
 */
public final class Logger {
  /**
   * @param isRaw whether the number is a count of tips, and not an amount that was typed
   */
  public record Statement(String source, int number, boolean isRaw) {
    boolean hasNumberOf(Statement other) {
      return number == other.number && isRaw == other.isRaw;
    }
  }

  /** What a tip is. */
  public record Meaning(String unit, BigDecimal factor) {}

  private sealed interface Write {}

  private record Put(Map<Integer, Statement> cells) implements Write {}

  private record Deletion(int from, int to) implements Write {}

  private record Revert(int step) implements Write {}

  /**
   * @param since the step at which its source began to say it
   */
  private record Said(Statement what, int since) {}

  /** The past of one slot. */
  private static final class Slot {
    final Map<String, Said> last = new HashMap<>();
    Optional<Said> shown = Optional.empty();
  }

  private final TreeMap<Integer, Write> byStep = new TreeMap<>();

  /** By the first slot that each applies to. */
  private final TreeMap<Integer, Meaning> meanings = new TreeMap<>();

  public Logger(Meaning first) {
    meanings.put(0, first);
  }

  public Meaning meaning(int slot) {
    return meanings.floorEntry(slot).getValue();
  }

  public void correct(int from, Meaning meaning) {
    meanings.tailMap(from).clear();
    meanings.put(from, meaning);
  }

  /** Returns whether a reader sees a change. */
  public boolean put(int step, Map<Integer, Statement> cells, boolean mayDelete) {
    Map<Integer, Slot> slots = replay();
    Map<Integer, Statement> said = new HashMap<>();
    boolean changes = false;
    for (Map.Entry<Integer, Statement> cell : cells.entrySet()) {
      Slot slot = slots.getOrDefault(cell.getKey(), new Slot());
      Statement what = cell.getValue();
      Said own = slot.last.get(what.source);
      boolean isShown = slot.shown.filter(one -> one.what.hasNumberOf(what)).isPresent();
      boolean yields =
          own != null
              && own.what.hasNumberOf(what)
              && slot.shown.map(one -> one.since > own.since).orElse(!mayDelete);
      if (isShown || !yields) {
        said.put(cell.getKey(), what);
        changes |= !isShown;
      }
    }
    if (!changes) {
      // A file that is put twice does not confirm itself.
      said.entrySet()
          .removeIf(cell ->
              slots
                  .get(cell.getKey())
                  .shown
                  .orElseThrow()
                  .what
                  .source
                  .equals(cell.getValue().source));
    }
    byStep.put(step, new Put(said));
    return changes;
  }

  public void delete(int step, int from, int to) {
    byStep.put(step, new Deletion(from, to));
  }

  public void revert(int step, int reverted) {
    byStep.put(step, new Revert(reverted));
  }

  /** The steps that are not reverted, in order. */
  public List<Integer> inForce() {
    var steps = new TreeSet<>(byStep.keySet());
    for (int step : byStep.descendingKeySet()) {
      if (steps.contains(step) && byStep.get(step) instanceof Revert revert) {
        steps.remove(revert.step);
      }
    }
    return new ArrayList<>(steps);
  }

  /** By slot, the unit and the amount that a reader gets. */
  public Map<Integer, String> amounts() {
    Map<Integer, String> amounts = new TreeMap<>();
    replay()
        .forEach(
            (slot, past) -> past.shown.ifPresent(one -> amounts.put(slot, amount(slot, one.what))));
    return amounts;
  }

  private String amount(int slot, Statement what) {
    Meaning meaning = what.isRaw ? meaning(slot) : new Meaning("mm", BigDecimal.ONE);
    return meaning
            .factor
            .multiply(BigDecimal.valueOf(what.number))
            .stripTrailingZeros()
            .toPlainString()
        + " "
        + meaning.unit;
  }

  private Map<Integer, Slot> replay() {
    Map<Integer, Slot> slots = new HashMap<>();
    for (int step : inForce()) {
      if (byStep.get(step) instanceof Put put) {
        put.cells.forEach(
            (at, what) -> say(slots.computeIfAbsent(at, added -> new Slot()), what, step));
      } else if (byStep.get(step) instanceof Deletion deletion) {
        slots.forEach((at, slot) ->
            slot.shown = slot.shown.filter(any -> at < deletion.from || at >= deletion.to));
      }
    }
    return slots;
  }

  private static void say(Slot slot, Statement what, int step) {
    Said own = slot.last.get(what.source);
    Said said = own != null && own.what.hasNumberOf(what) ? own : new Said(what, step);
    slot.last.put(what.source, said);
    slot.shown = Optional.of(said);
  }
}
