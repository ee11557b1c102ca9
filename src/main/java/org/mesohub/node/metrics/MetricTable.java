package org.mesohub.node.metrics;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/** Applies the help texts of {@code metrics.tsv} to a scrape in Prometheus text format. */
final class MetricTable {
  /** By the name of a metric. */
  static final Map<String, String> TEXTS = load();

  private static final String HELP = "# HELP ";

  private static final String MAX = "_max";

  /** Micrometer starts every family with a help line, which may be blank. */
  private static final Pattern FAMILY = Pattern.compile("(?<=\n)(?=# HELP )");

  private MetricTable() {}

  /** Families that are not in the table stay as they are. */
  static String annotate(String scrape) {
    var text = new StringBuilder();
    FAMILY.splitAsStream(scrape).forEach(family -> annotate(family, text));
    return text.toString();
  }

  private static void annotate(String family, StringBuilder text) {
    String name = family.substring(HELP.length(), family.indexOf(' ', HELP.length()));
    String help = find(name);
    if (help == null) {
      text.append(family);
      return;
    }
    text.append(HELP)
        .append(name)
        .append(' ')
        .append(help)
        .append(family, family.indexOf('\n'), family.length());
  }

  /** Micrometer exports the recent maximum of a timer as a family of its own. */
  private static @Nullable String find(String name) {
    String timer =
        name.endsWith(MAX) ? TEXTS.get(name.substring(0, name.length() - MAX.length())) : null;
    return timer == null ? TEXTS.get(name) : timer + " Recent maximum.";
  }

  private static Map<String, String> load() {
    return Resources.lines(MetricTable.class, "metrics.tsv")
        .map(line -> line.split("\t", -1))
        .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row[1]));
  }
}
