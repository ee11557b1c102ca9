package org.mesohub.api.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.Suggestions;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * One mapping of the file. Each known key is asked for once, whether it is there or not; {@link
 * #end} then reports the keys that nobody asked for. Problems are collected, never thrown, and the
 * fallback stands in for what is wrong.
 */
final class Section {
  private final String path;
  private final int line;
  private final List<ConfigProblem> problems;
  private final Map<String, Node> values = new LinkedHashMap<>();
  private final Map<String, Integer> lines = new LinkedHashMap<>();
  private final TreeSet<String> asked = new TreeSet<>();

  /**
   * @param path dotted path, empty for the root
   * @param node null when the section is not in the file
   */
  Section(String path, @Nullable Node node, List<ConfigProblem> problems) {
    this.path = path;
    this.problems = problems;
    this.line = node == null ? 0 : lineOf(node);
    if (node instanceof MappingNode mapping) {
      mapping.getValue().forEach(this::take);
    } else if (node != null && !isNull(node)) {
      problems.add(new ConfigProblem(line, path, found(node) + "; expected keys with values"));
    }
  }

  private void take(NodeTuple tuple) {
    int keyLine = lineOf(tuple.getKeyNode());
    if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
      problems.add(new ConfigProblem(keyLine, path, "a key must be plain text"));
    } else if (values.putIfAbsent(key.getValue(), tuple.getValueNode()) != null) {
      String first = "given twice, first in line " + lines.get(key.getValue());
      problems.add(new ConfigProblem(keyLine, child(key.getValue()), first + "; keep one"));
    } else {
      lines.put(key.getValue(), keyLine);
    }
  }

  Section section(String key) {
    return new Section(child(key), value(key), problems);
  }

  /** The value, or null when the key is absent, empty, or wrong (which is reported). */
  <T> @Nullable T optional(String key, ValueSyntax<T> rule) {
    Node node = value(key);
    return node == null ? null : parse(child(key), node, rule);
  }

  <T> T value(String key, T fallback, ValueSyntax<T> rule) {
    T value = optional(key, rule);
    return value == null ? fallback : value;
  }

  /** Items of a list that are mappings; reports a value that is no list. */
  List<Section> sections(String key) {
    var sections = new ArrayList<Section>();
    for (Node item : items(key)) {
      sections.add(new Section(child(key) + "[" + sections.size() + "]", item, problems));
    }
    return sections;
  }

  /** Items of a list of plain values; wrong ones are reported and left out. */
  <T> List<T> values(String key, ValueSyntax<T> rule) {
    var parsed = new ArrayList<T>();
    int index = 0;
    for (Node item : items(key)) {
      T value = parse(child(key) + "[" + index++ + "]", item, rule);
      if (value != null) {
        parsed.add(value);
      }
    }
    return parsed;
  }

  /** All keys of a free mapping. */
  Map<String, String> map(String key, ValueSyntax<String> keyRule, ValueSyntax<String> valueRule) {
    Section inner = section(key);
    var map = new LinkedHashMap<String, String>();
    inner.values.forEach((name, node) -> {
      if (keyRule.parse().apply(name).isEmpty()) {
        inner.problem(name, "invalid name; expected " + keyRule.expected());
      }
      String value = parse(inner.child(name), node, valueRule);
      if (value != null) {
        map.put(name, value);
      }
    });
    return map;
  }

  /** Whether the key is in the file, even without a value. */
  boolean isWritten(String key) {
    return values.containsKey(key);
  }

  /** Whether the value of a key is a mapping with an entry. Reports no problems. */
  boolean hasEntry(String key, String entry) {
    return new Section(key, values.get(key), new ArrayList<>()).isWritten(entry);
  }

  boolean isList(String key) {
    return value(key) instanceof SequenceNode;
  }

  boolean has(String key) {
    return value(key) != null;
  }

  /** Reports something about a key that goes beyond its own form. */
  void problem(String key, String message) {
    problems.add(new ConfigProblem(lines.getOrDefault(key, line), child(key), message));
  }

  /** Reports the keys that nobody asked for. */
  void end() {
    for (String key : values.keySet()) {
      String name = key.split(":", 2)[0];
      if (!name.equals(key) && asked.contains(name)) {
        // What follows the colon may be a secret.
        problems.add(
            new ConfigProblem(
                lines.getOrDefault(key, line), child(name), "expected a space after the colon"));
      } else if (!asked.contains(key)) {
        String hint =
            Suggestions.closest(key, asked)
                .map(near -> "did you mean " + near + "?")
                .orElse("valid keys: " + String.join(", ", asked));
        problem(key, "unknown key; " + hint);
      }
    }
  }

  private @Nullable Node value(String key) {
    asked.add(key);
    Node node = values.get(key);
    return node == null || isNull(node) ? null : node;
  }

  private List<Node> items(String key) {
    Node node = value(key);
    if (node == null) {
      return List.of();
    }
    if (node instanceof SequenceNode sequence) {
      return sequence.getValue();
    }
    problem(key, found(node) + "; expected a list");
    return List.of();
  }

  private <T> @Nullable T parse(String at, Node node, ValueSyntax<T> rule) {
    var parsed =
        node instanceof ScalarNode scalar
            ? rule.parse().apply(scalar.getValue())
            : java.util.Optional.<T>empty();
    if (parsed.isEmpty()) {
      String found =
          rule.secret() && node instanceof ScalarNode ? "a value that is not shown" : found(node);
      problems.add(new ConfigProblem(lineOf(node), at, found + "; expected " + rule.expected()));
    }
    return parsed.orElse(null);
  }

  private String child(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private static boolean isNull(Node node) {
    return Tag.NULL.equals(node.getTag());
  }

  private static int lineOf(Node node) {
    return node.getStartMark() == null ? 0 : node.getStartMark().getLine() + 1;
  }

  private static String found(Node node) {
    return node instanceof ScalarNode scalar
        ? "'" + scalar.getValue() + "'"
        : node instanceof SequenceNode ? "a list" : "a mapping";
  }

  /** The PEM file that a key names, relative to a folder; null if it is absent or unreadable. */
  @Nullable Path pemFile(String key, Path folder) {
    Path given = optional(key, ValueSyntax.PATH);
    if (given == null) {
      return null;
    }
    Path file = folder.resolve(given);
    if (!Files.isReadable(file)) {
      problem(key, file + " cannot be read; expected a readable PEM file");
      return null;
    }
    return file;
  }

  /** Reports the key if it is absent. */
  void require(String key, String expected) {
    if (!has(key)) {
      problem(key, "absent; expected " + expected);
    }
  }

  /** Like {@link #optional}, but reports the key if it is absent. */
  <T> @Nullable T required(String key, ValueSyntax<T> rule) {
    require(key, rule.expected());
    return optional(key, rule);
  }

  /** Reads a nested section, and then reports its unknown keys. */
  <T> T read(String key, Function<Section, T> reader) {
    Section section = section(key);
    T result = reader.apply(section);
    section.end();
    return result;
  }

  int problemCount() {
    return problems.size();
  }
}
