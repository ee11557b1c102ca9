package org.mesohub.node.metrics;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/**
 * Applies the help text and aliases of {@code metrics.tsv} to a scrape in Prometheus text format.
 * An alias is a copy of the text, so its samples always equal those of the original.
 */
final class MetricTable {
  /** The alias is empty for a metric that has none. */
  record Entry(String alias, String help) {}

  static final Map<String, Entry> ENTRIES = load();

  private static final String HELP = "# HELP ";
  private static final String TYPE = "# TYPE ";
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
    Entry entry = find(name);
    if (entry == null) {
      text.append(family);
      return;
    }
    String body = family.substring(family.indexOf('\n'));
    text.append(HELP).append(name).append(' ').append(entry.help).append(body);
    if (!entry.alias.isEmpty()) {
      text.append(HELP).append(entry.alias).append(' ').append(entry.help);
      text.append(" Same as ").append(name).append('.');
      text.append(
          body.replace("\n" + TYPE + name, "\n" + TYPE + entry.alias)
              .replace("\n" + name, "\n" + entry.alias));
    }
  }

  /** Micrometer exports the recent maximum of a timer as a family of its own. */
  private static @Nullable Entry find(String name) {
    Entry timer =
        name.endsWith(MAX) ? ENTRIES.get(name.substring(0, name.length() - MAX.length())) : null;
    return timer == null
        ? ENTRIES.get(name)
        : new Entry(
            timer.alias.isEmpty() ? "" : timer.alias + MAX, timer.help + " Recent maximum.");
  }

  private static Map<String, Entry> load() {
    return Resources.lines(MetricTable.class, "metrics.tsv")
        .map(line -> line.split("\t", -1))
        .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> new Entry(row[1], row[2])));
  }
}
