package org.mesohub.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Compares docs/reference/configuration.md with the keys and defaults of the parser. */
class ConfigReferenceTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\| ([^|]+) \\|");
  private static final String UNKNOWN_KEY = "zzzzzzzzzzzzzzzzzzzz";

  /** One item in each list, with its required keys only. */
  private static final String LIST_ITEMS =
      """
      cluster:
        id: a
        members:
          - {id: node1, number: 1, host: 127.0.0.1, discoveryPort: 1, busPort: 2, internalPort: 3, public: "127.0.0.1:4"}
      tls: {plaintext: true}
      peers: [{cluster: b, endpoints: ["127.0.0.1:5"], push: {}, pull: {}}]
      """;

  @Test
  void the_reference_lists_exactly_the_keys_that_the_parser_accepts() throws IOException {
    List<String> keys = keysBelow("");
    List<String> leaves =
        keys.stream().filter(key -> keys.stream().noneMatch(k -> k.startsWith(key + "."))).toList();

    assertThat(leaves).contains("listen", "peers[].pull.every");
    assertThat(documentedDefaults().keySet()).containsAll(leaves).isSubsetOf(keys);
  }

  @Test
  void setting_a_key_to_its_documented_default_changes_nothing() throws Exception {
    for (var row : documentedDefaults().entrySet()) {
      if (!row.getValue().startsWith("`")) {
        assertThat(row.getValue()).as(row.getKey()).isIn("unset", "required");
        continue;
      }
      String base = row.getKey().contains("[]") ? LIST_ITEMS : "{}";
      assertThat(parse(with(base, row.getKey(), row.getValue().replace("`", ""))))
          .as(row.getKey())
          .isEqualTo(parse(base));
    }
  }

  private static Map<String, String> documentedDefaults() throws IOException {
    return ROW.matcher(Files.readString(Path.of("docs/reference/configuration.md")))
        .results()
        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
  }

  /** Discovers keys recursively: the error for an unknown key lists the valid ones beside it. */
  private static List<String> keysBelow(String prefix) {
    List<String> keys = new ArrayList<>();
    for (ConfigProblem problem : problems(with("{}", prefix + UNKNOWN_KEY, "x"))) {
      String message = problem.message();
      if (message.startsWith("unknown key")) {
        for (String name : message.substring(message.lastIndexOf(": ") + 2).split(", ")) {
          keys.add(prefix + name);
          keys.addAll(keysBelow(prefix + name + "."));
          keys.addAll(keysBelow(prefix + name + "[]."));
        }
      }
    }
    return keys;
  }

  /** Sets a dotted key in a YAML document; {@code []} selects the first item of a list. */
  @SuppressWarnings("unchecked")
  private static String with(String document, String key, String value) {
    var yaml = new Yaml();
    Map<String, Object> root = yaml.load(document);
    Map<String, Object> section = root;
    String[] names = key.split("\\.");
    for (int i = 0; i < names.length - 1; i++) {
      Object empty = names[i].endsWith("[]") ? List.of(new HashMap<>()) : new HashMap<>();
      Object child = section.computeIfAbsent(names[i].replace("[]", ""), name -> empty);
      section = (Map<String, Object>) (child instanceof List<?> list ? list.get(0) : child);
    }
    section.put(names[names.length - 1], yaml.load(value));
    return yaml.dump(root);
  }

  private static List<ConfigProblem> problems(String yaml) {
    try {
      parse(yaml);
      return List.of();
    } catch (ConfigException e) {
      return e.problems();
    }
  }

  private static NodeConfig parse(String yaml) throws ConfigException {
    return ConfigFile.parse("test", yaml, Path.of(""));
  }
}
