package org.mesohub.node.model.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One series under review: its shifts, its final days, and the values that wait for those. A slot
 * is an hour. It keeps a log of writes, and what is stored follows from those that are in force.
 */
public final class Review {
  public static final int SLOTS_PER_DAY = 24;

  /**
   * @param rank of two values of a slot, the higher is shown
   */
  private record Value(int number, double rank) {}

  /**
   * @param from with {@code to}, which is excluded, the slots that a shift empties
   * @param by 0 for a put
   */
  private record Write(int step, int from, int to, int by, Map<Integer, Value> values) {
    boolean vacates(int slot) {
      return from <= slot && slot < to;
    }
  }

  private record Waiting(int slot, Value value) {}

  private final List<Write> writes = new ArrayList<>();
  private final List<Waiting> aside = new ArrayList<>();
  public final Set<Integer> finalDays = new TreeSet<>();

  public Map<Integer, Integer> shown() {
    var shown = new TreeMap<Integer, Integer>();
    replay(writes).forEach((slot, value) -> shown.put(slot, value.number));
    return shown;
  }

  private static Map<Integer, Value> replay(List<Write> log) {
    var slots = new TreeMap<Integer, Value>();
    for (Write write : log) {
      slots.keySet().removeIf(write::vacates);
      write.values.forEach((slot, value) ->
          slots.merge(slot, value, (old, next) -> old.rank > next.rank ? old : next));
    }
    return slots;
  }

  public boolean isFinal(int slot) {
    return finalDays.contains(Math.floorDiv(slot, SLOTS_PER_DAY));
  }

  /** Puts numbers that nobody has sent before. */
  public void put(int step, Map<Integer, Integer> numbers) {
    var stored = new HashMap<Integer, Value>();
    numbers.forEach((slot, number) -> {
      if (isFinal(slot)) {
        aside.add(new Waiting(slot, new Value(number, step)));
      } else {
        stored.put(slot, new Value(number, step));
      }
    });
    writes.add(new Write(step, 0, 0, 0, stored));
  }

  /** The present slots of the waiting values, ascending. */
  public List<Integer> waiting() {
    return aside.stream().map(one -> afterShifts(one).slot).sorted().toList();
  }

  private Waiting afterShifts(Waiting sent) {
    Waiting now = sent;
    for (Write write : writes) {
      if (write.step > sent.value.rank && write.vacates(now.slot)) {
        now = new Waiting(now.slot + write.by, new Value(now.value.number, write.step + 0.5));
      }
    }
    return now;
  }

  public void apply(int step) {
    for (Waiting sent : List.copyOf(aside)) {
      Waiting now = afterShifts(sent);
      if (!isFinal(now.slot)) {
        aside.remove(sent);
        writes.add(new Write(step, 0, 0, 0, Map.of(now.slot, now.value)));
      }
    }
  }

  /** Returns false if the shift must be refused, or is a repetition. */
  public boolean shift(int step, int from, int to, int by) {
    Map<Integer, Value> slots = replay(writes);
    var shift = new Write(step, from, to, by, new HashMap<>());
    for (int slot : slots.keySet().stream().filter(shift::vacates).toList()) {
      if (isFinal(slot)
          || isFinal(slot + by)
          || (slots.containsKey(slot + by) && !shift.vacates(slot + by))) {
        return false;
      }
      shift.values.put(slot + by, new Value(slots.get(slot).number, step));
    }
    boolean repeats =
        writes.stream().anyMatch(one -> one.by == by && one.from < to && from < one.to);
    return !shift.values.isEmpty() && !repeats && writes.add(shift);
  }

  /** The steps of the shifts in force. */
  public List<Integer> shifts() {
    return writes.stream().filter(one -> one.by != 0).map(Write::step).toList();
  }

  /** Returns false if the withdrawal must be refused. */
  public boolean withdraw(int step) {
    Write shift = writes.stream().filter(one -> one.step == step).findAny().orElseThrow();
    for (Write later : writes) {
      if (later.step > step
          && later.by != 0
          && (shift.values.keySet().stream().anyMatch(later::vacates)
              || (later.from + later.by < shift.to && shift.from < later.to + later.by))) {
        return false;
      }
    }
    Map<Integer, Value> before = replay(writes);
    Map<Integer, Value> after = replay(writes.stream().filter(one -> one.step != step).toList());
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
            .noneMatch(slot -> isFinal(slot) && !Objects.equals(before.get(slot), after.get(slot)))
        && writes.remove(shift);
  }
}
