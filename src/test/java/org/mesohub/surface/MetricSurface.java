package org.mesohub.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.node.metrics.NodeRegistry;

/** Mesohub's own metrics. Those of the JVM depend on its version and garbage collector. */
public final class MetricSurface {
  private static final Pattern TYPE = Pattern.compile("# TYPE (mesohub_\\w+) (\\w+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

  private MetricSurface() {}

  /** The names in {@code metrics.tsv}, which MonitoringIT compares with a cluster's. */
  static Surface names() throws IOException {
    var surface = new Surface();
    try (var table = NodeRegistry.class.getResourceAsStream("metrics.tsv")) {
      new String(table.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith("mesohub_"))
          .map(line -> line.substring(0, line.indexOf('\t')))
          .forEach(surface::add);
    }
    return surface;
  }

  /** The type and label names of each family in scrapes of Prometheus text. */
  public static Surface labels(String scrapes) {
    var surface = new Surface();
    String family = "";
    for (String line : scrapes.split("\n")) {
      Matcher type = TYPE.matcher(line);
      if (type.matches()) {
        family = type.group(1);
        surface.add(family, "= " + type.group(2));
      } else if (line.startsWith("mesohub_")) {
        for (Matcher label = LABEL.matcher(line); label.find(); ) {
          surface.add(family, label.group(1));
        }
      }
    }
    return surface;
  }
}
