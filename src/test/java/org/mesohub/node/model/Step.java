package org.mesohub.node.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.World;

/**
 * One line of a sequence, such as {@code 7 delete id=11/A from=3 to=12}.
 *
 * @param number ascends within an organisation, and stays when other steps are dropped. It seeds
 *     the step's values, and later steps refer to it.
 */
record Step(int number, String operation, Map<String, String> arguments) {
  static Step parse(String line) {
    List<String> words = List.of(line.strip().split(" +", -1));
    var arguments = new LinkedHashMap<String, String>();
    words.stream()
        .skip(2)
        .map(word -> word.split("=", 2))
        .forEach(pair -> arguments.put(pair[0], pair[1]));
    return new Step(Integer.parseInt(words.get(0)), words.get(1), arguments);
  }

  /** Parses steps that are separated by semicolons. */
  static List<Step> parseAll(String text) {
    return Stream.of(text.split(";", -1)).map(Step::parse).toList();
  }

  static String format(List<Step> steps) {
    return steps.stream().map(Step::toString).collect(Collectors.joining(";\n"));
  }

  String text(String name) {
    return Objects.requireNonNull(arguments.get(name), () -> "step '" + this + "' lacks " + name);
  }

  int integer(String name) {
    return Integer.parseInt(text(name));
  }

  /** The organisation that takes the step. */
  String organisation() {
    return arguments.getOrDefault("in", World.OWNER);
  }

  String id() {
    return text("id");
  }

  /** The slots of {@code from} and {@code to}; an end that is left out is open. */
  Span span() {
    return new Span(
        arguments.containsKey("from") ? integer("from") : Span.ALWAYS.from(),
        arguments.containsKey("to") ? integer("to") : Span.ALWAYS.to());
  }

  /**
   * The same rows as {@link #period}, with bounds that are no midnights: the oracle's rules go by
   * rows.
   */
  String periodOfRows() {
    return Stream.of("from", "to")
        .filter(arguments::containsKey)
        .map(end ->
            " --"
                + end
                + " "
                + Span.time(integer(end))
                    .minusSeconds(integer(end) % Span.SLOTS_PER_DAY == 0 ? 1 : 0))
        .collect(Collectors.joining());
  }

  /** The span as options of a command, each after a space. */
  String period() {
    return Stream.of("from", "to")
        .filter(arguments::containsKey)
        .map(end -> " --" + end + " " + Span.time(integer(end)))
        .collect(Collectors.joining());
  }

  Step with(String name, String value) {
    var changed = new LinkedHashMap<>(arguments);
    changed.put(name, value);
    return new Step(number, operation, changed);
  }

  @Override
  public String toString() {
    return arguments.entrySet().stream()
        .map(argument -> " " + argument)
        .collect(Collectors.joining("", number + " " + operation, ""));
  }
}
