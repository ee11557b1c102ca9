package org.mesohub.node.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.World;

/** Draws a sequence from a seed. It consults the oracle alone, so it needs no node. */
final class Draw {
  static final String NETWORK = "11";

  private static final List<String> IDS =
      Stream.of("A", "B", "C", "D", "E").map(id -> NETWORK + "/" + id).toList();

  private static final int STEPS_PER_ROUND = 6;

  private final SplittableRandom random;
  private final String organisation;
  private final World world;
  private final Oracle oracle;
  private final List<Step> steps;
  private int number;

  /**
   * Each organisation has its own random numbers and step numbers, so the owner's steps depend on
   * the partner's only in that a copy rules out a restore.
   */
  private Draw(long seed, String organisation, int firstNumber, World world, List<Step> steps) {
    this.random = new SplittableRandom(seed);
    this.organisation = organisation;
    this.number = firstNumber;
    this.world = world;
    this.oracle = world.of(organisation);
    this.steps = steps;
  }

  /** Draws rounds of operations, each of which ends with questions, and then awaits the alerts. */
  static List<Step> sequence(long seed, int rounds, List<Operation> operations) {
    var world = new World();
    var steps = new ArrayList<Step>();
    var owner = new Draw(seed, World.OWNER, 1, world, steps);
    var partner = new Draw(seed + 1_000, World.PARTNER, 101, world, steps);
    List<Operation> ownerUrn =
        owner.urn(operations.stream().filter(Operations.INTERNAL::contains).toList());
    List<Operation> partnerUrn = partner.urn(operations);
    List.of(owner, owner, partner, partner).forEach(draw -> draw.add("put"));
    for (int round = 1; round <= rounds; round++) {
      while (owner.number < round * (STEPS_PER_ROUND + 1)) {
        if (owner.add(owner.pick(ownerUrn))) {
          partner.interject(partnerUrn);
        }
      }
      owner.add("ask");
      partner.add("start");
    }
    owner.add("await-alerts");
    return steps;
  }

  /** Each seed favours other operations, which makes rare combinations likelier. */
  private List<Operation> urn(List<Operation> operations) {
    return operations.stream()
        .flatMap(one -> Collections.nCopies(one.weight() * pick(List.of(1, 1, 3)), one).stream())
        .toList();
  }

  /**
   * Tries an operation between two of the owner's. An outage of the partner lasts for the round;
   * one of the owner gets its own questions.
   */
  private void interject(List<Operation> urn) {
    Operation operation = pick(urn);
    if (add(operation) && operation.name().equals("stop") && random.nextBoolean()) {
      add("restart-survivor");
    }
    if (!world.isUp(World.OWNER)) {
      add(pick(urn));
      add("ask");
      add("start");
    }
  }

  private void add(String name) {
    add(Operations.named(name));
  }

  /** Returns whether the drawn step applies. */
  private boolean add(Operation operation) {
    Step step =
        Step.parse(
            "%d %s %s".formatted(number, operation.name(), operation.arguments().apply(this)));
    if (organisation.equals(World.PARTNER) && Operations.INTERNAL.contains(operation)) {
      step = step.with("in", organisation);
    }
    if (operation.meaning().apply(step, world) == null) {
      return false;
    }
    steps.add(step);
    number++;
    return true;
  }

  /** A cluster of the organisation that stores rows. */
  String store() {
    return organisation.equals(World.OWNER)
        ? oneOf("at", World.OWNER, World.COPY)
        : " at=" + organisation;
  }

  /** A network and its owner. */
  String share() {
    return oneOf("network", NETWORK, NETWORK, NETWORK, "12")
        + oneOf("of", World.OWNER, World.OWNER, World.PARTNER);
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
