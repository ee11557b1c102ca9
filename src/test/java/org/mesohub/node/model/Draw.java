package org.mesohub.node.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Span;

/** Draws a sequence from a seed. It consults the oracle alone, so it needs no node. */
final class Draw {
  static final String NETWORK = "11";

  private static final List<String> IDS =
      Stream.of("A", "B", "C", "D", "E").map(id -> NETWORK + "/" + id).toList();

  private static final int STEPS_PER_ASK = 7;

  private final SplittableRandom random;
  private final Oracle oracle = new Oracle();
  private final List<Step> steps = new ArrayList<>();

  private Draw(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Draws rounds of operations, each of which ends with questions, and then awaits the alerts. */
  static List<Step> sequence(long seed, int rounds, List<Operation> operations) {
    var draw = new Draw(seed);
    // Each seed favours other operations, which makes rare combinations likelier.
    List<Operation> urn =
        operations.stream()
            .flatMap(
                one ->
                    Collections.nCopies(one.weight() * draw.pick(List.of(1, 1, 3)), one).stream())
            .toList();
    draw.add(Operations.named("put"));
    draw.add(Operations.named("put"));
    while (draw.steps.size() < rounds * STEPS_PER_ASK) {
      boolean asks = (draw.steps.size() + 1) % STEPS_PER_ASK == 0;
      draw.add(asks ? Operations.named("ask") : draw.pick(urn));
    }
    draw.add(Operations.named("await-alerts"));
    return draw.steps;
  }

  private void add(Operation operation) {
    Step step =
        Step.parse(
            "%d %s %s"
                .formatted(steps.size() + 1, operation.name(), operation.arguments().apply(this)));
    if (operation.meaning().apply(step, oracle) != null) {
      steps.add(step);
    }
  }

  String oneOf(String name, String... values) {
    return " " + name + "=" + pick(List.of(values));
  }

  String anyId(String name) {
    return " " + name + "=" + pick(IDS);
  }

  /** A current or former id of a station. */
  String knownId(String name) {
    List<String> known = oracle.stations().stream().flatMap(one -> one.ids().stream()).toList();
    return " " + name + "=" + pick(known.isEmpty() ? IDS : known);
  }

  String id() {
    return knownId("id");
  }

  String from() {
    return " from=" + slot();
  }

  /** A closed range of slots, which often reaches the present. */
  String span() {
    int one = slot();
    int other = random.nextInt(3) == 0 ? Span.NOW - 1 : slot();
    return " from=" + Math.min(one, other) + " to=" + (Math.max(one, other) + 1);
  }

  /** A range of slots that may be open. */
  String period() {
    return pick(List.of("", from(), span()));
  }

  /** A put, deletion or revert that is in force. */
  String write() {
    return earlier(oracle.writes().inForce());
  }

  /** An edit that is in force. */
  String edit() {
    return earlier(List.copyOf(oracle.edits().keySet()));
  }

  private String earlier(List<Integer> numbers) {
    return " step=" + (numbers.isEmpty() ? 0 : Math.max(pick(numbers), pick(numbers)));
  }

  private int slot() {
    return random.nextInt(Span.ROWS.from(), Span.ROWS.to());
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
