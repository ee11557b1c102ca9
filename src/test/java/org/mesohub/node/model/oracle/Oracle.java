package org.mesohub.node.model.oracle;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one organisation owns: writes and edits, each under the number of its step. */
public final class Oracle {
  private final Writes writes = new Writes();
  private final TreeMap<Integer, Edit> edits = new TreeMap<>();

  /**
   * An edit in force.
   *
   * @param ids those of its station directly after it was made
   */
  public record Edit(String operation, List<String> ids, Consumer<Register> effect) {}

  public Writes writes() {
    return writes;
  }

  /** The edits in force, in order. */
  public Map<Integer, Edit> edits() {
    return Collections.unmodifiableMap(edits);
  }

  public void edit(int step, String operation, String id, Consumer<Register> effect) {
    Register register = register();
    effect.accept(register);
    edits.put(step, new Edit(operation, register.ids(register.entry(id)), effect));
  }

  /** The station that an id selects, which need not {@linkplain Station#exists exist}. */
  public Station station(String id) {
    return new Station(register(), id, "", writes.stored());
  }

  /** The stations that have rows or records. */
  public List<Station> stations() {
    return stations("");
  }

  /** The stations as a partner names them, with a qualifier such as {@code @owner}. */
  List<Station> stations(String qualifier) {
    Register register = register();
    Map<Writes.Cell, Writes.Version> stored = writes.stored();
    return Stream.concat(
            register.ids().stream(), stored.keySet().stream().map(cell -> cell.key().id()))
        .map(id -> register.entry(id).id)
        .distinct()
        .sorted()
        .map(id -> new Station(register, id, qualifier, stored))
        .filter(Station::exists)
        .toList();
  }

  /**
   * Returns false, and records nothing, if an estimate would lose its value. A missing cell would
   * stay in its place, and this oracle has none.
   */
  public boolean revert(int step, int reverted) {
    Set<Writes.Cell> estimated = estimatedCells();
    writes.revert(step, reverted);
    boolean keepsThem = estimatedCells().containsAll(estimated);
    if (!keepsThem) {
      writes.forget(step);
    }
    return keepsThem;
  }

  private Set<Writes.Cell> estimatedCells() {
    Register register = register();
    return writes.stored().keySet().stream()
        .filter(cell ->
            register.rules(cell.key()).stream()
                .anyMatch(rule ->
                    rule.kind() == Rule.Kind.ESTIMATE
                        && rule.variables().contains(cell.variable())))
        .collect(Collectors.toSet());
  }

  /** Withdraws an edit. Returns false, and changes nothing, if later edits depend on it. */
  public boolean withdraw(int step) {
    Edit edit = edits.remove(step);
    boolean orphans =
        edit.operation.equals("release")
            && edits.tailMap(step).values().stream()
                .anyMatch(later -> !Collections.disjoint(later.ids, edit.ids));
    if (orphans || !register().consistent) {
      edits.put(step, edit);
    }
    return !edits.containsKey(step);
  }

  private Register register() {
    var register = new Register();
    edits.values().forEach(edit -> edit.effect.accept(register));
    return register;
  }
}
