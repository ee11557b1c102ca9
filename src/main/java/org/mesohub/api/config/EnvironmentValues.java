package org.mesohub.api.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Expands {@code ${NAME}} and {@code ${NAME:-default}} in one configuration file. References are
 * masked while the YAML is parsed, so they need no quotes, even inside braces, and a variable's
 * value is never read as YAML.
 */
final class EnvironmentValues {
  private static final Pattern REFERENCE =
      Pattern.compile("\\$(\\$?)\\{([A-Za-z_][A-Za-z0-9_]*)(?::-([^}\\r\\n]*))?}");

  private final String marker = "ref" + UUID.randomUUID();
  private final Pattern masked = Pattern.compile(marker + "_([0-9]+)_");
  private final List<MatchResult> references = new ArrayList<>();
  private final Map<String, String> environment;
  private final Consumer<ConfigProblem> unresolved;

  /**
   * @param unresolved receives each reference without a value, which stays as it is written
   */
  EnvironmentValues(Map<String, String> environment, Consumer<ConfigProblem> unresolved) {
    this.environment = environment;
    this.unresolved = unresolved;
  }

  /** The text with a plain word in place of each reference. */
  String mask(String text) {
    Matcher matcher = REFERENCE.matcher(text);
    return matcher.replaceAll(match -> {
      references.add(matcher.toMatchResult());
      return marker + "_" + (references.size() - 1) + "_";
    });
  }

  /** Replaces the masks in a tree that was parsed from the masked text. */
  Node expand(Node node) {
    if (node instanceof MappingNode mapping) {
      mapping
          .getValue()
          .replaceAll(
              pair -> new NodeTuple(expand(pair.getKeyNode()), expand(pair.getValueNode())));
    } else if (node instanceof SequenceNode sequence) {
      sequence.getValue().replaceAll(this::expand);
    } else if (node instanceof ScalarNode scalar && scalar.getValue().contains(marker)) {
      int line = scalar.getStartMark().getLine() + 1;
      String text =
          masked
              .matcher(scalar.getValue())
              .replaceAll(mask ->
                  Matcher.quoteReplacement(
                      value(references.get(Integer.parseInt(mask.group(1))), line)));
      return new ScalarNode(
          text.isEmpty() ? Tag.NULL : Tag.STR,
          text,
          scalar.getStartMark(),
          scalar.getEndMark(),
          scalar.getScalarStyle());
    }
    return node;
  }

  private String value(MatchResult reference, int line) {
    if (!reference.group(1).isEmpty()) {
      return reference.group().substring(1);
    }
    String name = reference.group(2);
    // A secret that comes from a file often ends with a line break.
    String value = environment.getOrDefault(name, "").replaceFirst("[\\r\\n]+\\z", "");
    if (!value.isEmpty()) {
      return value;
    }
    if (reference.group(3) != null) {
      return reference.group(3);
    }
    unresolved.accept(
        new ConfigProblem(
            line,
            "",
            "the environment variable %s is unset or empty; set it, or write ${%s:-default}"
                .formatted(name, name)));
    return reference.group();
  }
}
