package org.mesohub.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.config.SharedKeys;

/**
 * The keys of conf/node.yaml with their comments. Fails unless they are the keys and defaults of
 * the parser.
 */
final class ConfigurationPage {
  private static final String INTRODUCTION =
      """
      # Configuration reference

      A node reads one YAML file when it starts, and runs with the defaults if it has none. [conf/node.yaml](../../conf/node.yaml) is a template.
      `mesohub serve --check --config node.yaml` reports errors by key and line, or prints the effective configuration.

      - Dots in the tables stand for nesting, and `[]` for an item of a list. An unknown key is an error.
      - Sizes need a unit (`B`, `KiB`, `MiB`, `GiB`, `TiB`), and so do durations (`30s`, `10min`, `7d`).
      - Ids have 1 to 64 letters, digits or `. _ - / +`.
      - `data` is relative to the working directory. All other paths are relative to the configuration file.
      - `${NAME}` is replaced by an environment variable, in any value and without quoting. An unset or empty variable is an error, unless you
        write `${NAME:-default}`; `${NAME:-}` leaves the key unset. A variable is one value, never a list. `$${NAME}` is the literal text.
      - A key that **reloads** takes effect on SIGHUP, and any other at a restart. Switching TLS on or off also needs a restart.
      - The members of a cluster must agree on a **shared** key, because any of them may become the leader. [Invited members](../operations/cluster.md)
        inherit it and ignore it in their own files. Give members that you configure by hand the same value. They must also agree on `cluster.id`
        and `cluster.members`, which an invitation supplies.
      """;

  /** A comment, which the key on the next line has as its description. */
  private static final Pattern COMMENT = Pattern.compile(" *# (\\S.*)");

  private static final Pattern KEY = Pattern.compile("( *)(\\w+): ?(.*)");

  /** A key within the value of the last key, with its default and description. */
  private static final Pattern ITEM = Pattern.compile(" *#   ([\\w.]+) \\((\\S+)\\): (.+)");

  /** The default is YAML, "unset" or "required". */
  private record Key(String name, String fallback, String description) {
    boolean hasDefault() {
      return !fallback.matches("unset|required");
    }
  }

  private ConfigurationPage() {}

  /**
   * @param folder for temporary files
   */
  static String text(Path folder) throws Exception {
    var probes = new ConfigurationProbes(folder);
    String[] sections = Files.readString(Path.of("conf/node.yaml")).split("\n## ");
    var page = new StringBuilder(INTRODUCTION);
    List<Key> all = new ArrayList<>();
    for (String section : List.of(sections).subList(1, sections.length)) {
      String[] headAndKeys = section.split("\n\n", 2);
      List<Key> keys = keys(headAndKeys[1]);
      all.addAll(keys);
      page.append("\n## " + Markdown.linked(headAndKeys[0].replace("\n# ", "\n\n")) + "\n\n");
      page.append(
          Markdown.table(
              "key, default, reloads, shared, description",
              keys.stream().map(key -> row(key, probes))));
    }
    ConfigurationProbes.assertAreAllKeys(all.stream().map(Key::name).toList());
    all.stream().filter(Key::hasDefault).forEach(k -> probes.assertDefault(k.name, k.fallback));
    return page.toString();
  }

  private static List<Key> keys(String yaml) {
    List<Key> keys = new ArrayList<>();
    List<String> path = new ArrayList<>();
    String comment = "";
    String itemPrefix = "";
    for (String line : yaml.replaceAll("\n *#     ", " ").lines().toList()) {
      Matcher match;
      if ((match = COMMENT.matcher(line)).matches()) {
        comment = (comment + " " + match.group(1)).strip();
      } else if ((match = ITEM.matcher(line)).matches()) {
        keys.add(new Key(itemPrefix + match.group(1), match.group(2), match.group(3)));
      } else if ((match = KEY.matcher(line)).matches()) {
        path.subList(match.group(1).length() / 2, path.size()).clear();
        path.add(match.group(2));
        String name = String.join(".", path);
        String value = match.group(3);
        if (!comment.isEmpty()) {
          keys.add(new Key(name, value.isEmpty() ? "unset" : value, comment));
        }
        comment = "";
        itemPrefix = name + (value.equals("[]") ? "[]." : ".");
      } else {
        assertThat(line).as("a line of conf/node.yaml that is no key or description").isEmpty();
      }
    }
    return keys;
  }

  private static List<String> row(Key key, ConfigurationProbes probes) {
    boolean isShared =
        SharedKeys.ALL.stream().anyMatch(one -> ConfigurationProbes.isWithin(key.name, one));
    return List.of(
        Markdown.code(key.name),
        key.hasDefault() ? Markdown.code(key.fallback) : key.fallback,
        probes.reloads(key.name) ? "yes" : "no",
        isShared ? "yes" : "no",
        Markdown.linked(key.description));
  }
}
