package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Percent;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;

/**
 * Refuses misspelled options. ERDDAP ignores the options and parameters that it does not know, and
 * its clients rely on that, so only names that resemble one with an effect here are errors.
 */
public final class OptionNames {
  private static final List<String> OF_TABLES =
      List.of(
          "qc",
          "derive",
          "raw",
          "units",
          "scope",
          "partial",
          "formulaGuard",
          "since",
          "explain",
          "group");

  private static final List<String> OF_LISTS =
      Stream.concat(
              Stream.of(
                  ("scope partial formulaGuard token searchFor page itemsPerPage protocol"
                          + " minTime maxTime minLon maxLon minLat maxLat")
                      .split(" ", -1)),
              Categories.ALL.stream())
          .toList();

  /** ERDDAP's own options that resemble one of those above. */
  private static final Set<String> OF_GRAPHS = Set.of("draw", "size");

  private OptionNames() {}

  /** Whether a switch such as {@code .raw} is on. Throws {@link InvalidQueryException}. */
  public static boolean isOn(List<String> parts, String name) {
    String value = DapText.option(parts, name);
    return switch (value) {
      case "true", "on", "1" -> true;
      case "false", "off", "0" -> false;
      case "" -> parts.contains(name);
      default ->
          throw new InvalidQueryException(name + ": '" + value + "' is neither true nor false");
    };
  }

  /** The options {@code .group} of a query. Throws {@link InvalidQueryException}. */
  public static Groups groups(@Nullable String query) {
    String option = ".group=";
    return Groups.parse(
        DapText.parts(query).stream()
            .filter(part -> part.startsWith(option))
            .map(part -> DapText.unquoted(part.substring(option.length()).strip()))
            .toList());
  }

  /** Checks the parts of a table's query. Throws {@link InvalidQueryException}. */
  static void checkTable(List<String> parts) {
    for (String part : parts) {
      if (!part.startsWith(".")) {
        continue;
      }
      String name = part.substring(1).split("[=(:<>!]", 2)[0];
      if (OF_TABLES.contains(name) || name.equalsIgnoreCase("partial")) {
        if (!part.startsWith("." + name + "=")
            && !List.of(".derive", ".raw", ".explain").contains(part)) {
          throw new InvalidQueryException(
              "%s: the option has no value; write &.%s=VALUE".formatted(part, name));
        }
      } else if (!OF_GRAPHS.contains(name)) {
        refuseSimilar(".", name.equalsIgnoreCase("quality") ? "qc" : name, name, OF_TABLES);
      }
    }
  }

  /**
   * Checks the query of a list, whose names may have any case. Throws {@link
   * InvalidQueryException}.
   *
   * @param query as the URL has it, null for none
   */
  public static void checkList(@Nullable String query) {
    for (String part : query == null ? new String[0] : query.split("&", -1)) {
      String name = Percent.decode(part.split("=", 2)[0]).replaceFirst("^\\.", "");
      if (OF_LISTS.stream().noneMatch(name::equalsIgnoreCase)) {
        refuseSimilar("", name, name, OF_LISTS);
      }
    }
  }

  private static void refuseSimilar(String dot, String meant, String name, List<String> known) {
    List<String> similar =
        known.stream().filter(right -> Suggestions.isMisspelling(meant.strip(), right)).toList();
    if (!similar.isEmpty()) {
      throw new InvalidQueryException(
          "%1$s%2$s: no such option; write &%1$s%3$s"
              .formatted(dot, name, Suggestions.nearest(meant, similar).get(0)));
    }
  }
}
