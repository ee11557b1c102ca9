package org.mesohub.surface;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;

/**
 * The configuration keys, as the reader lists them when it rejects an unknown key. {@code []}
 * stands for the items of a list.
 */
public final class ConfigSurface {
  private static final String UNKNOWN = "{zzzzzzzzzzzzzzzz: 1}";
  private static final String HINT = "unknown key; valid keys: ";

  private ConfigSurface() {}

  static Surface read() {
    var surface = new Surface();
    keys().forEach(surface::add);
    return surface;
  }

  public static List<String> keys() {
    List<String> keys = new ArrayList<>();
    describe(keys, "", "%s");
    return keys;
  }

  /**
   * @param template a configuration with {@code %s} in place of the mapping at {@code prefix}
   */
  private static void describe(List<String> keys, String prefix, String template) {
    for (String key : validKeys(template.formatted(UNKNOWN))) {
      keys.add(prefix + key);
      describe(keys, prefix + key + ".", template.formatted("{" + key + ": %s}"));
      describe(keys, prefix + key + "[].", template.formatted("{" + key + ": [%s]}"));
    }
  }

  private static List<String> validKeys(String yaml) {
    try {
      ConfigFile.parse("probe", yaml, Path.of(""));
      return List.of();
    } catch (ConfigException e) {
      return e.problems().stream()
          .filter(problem -> problem.message().startsWith(HINT))
          .flatMap(problem -> Stream.of(problem.message().substring(HINT.length()).split(", ")))
          .toList();
    }
  }
}
