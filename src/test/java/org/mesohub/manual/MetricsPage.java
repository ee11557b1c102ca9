package org.mesohub.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.mesohub.Resources;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.surface.Surface;
import org.yaml.snakeyaml.Yaml;

/**
 * The metrics and the Prometheus alerts. Types and labels come from the baseline, which
 * MonitoringIT compares with a running cluster.
 */
final class MetricsPage {
  /** What the baseline lacks: metrics of the process, and one that needs a lost chunk. */
  private static final Map<String, List<String>> BEYOND_BASELINE =
      Map.of(
          "mesohub_damage_day_chunks", List.of("= gauge", "day", "network"),
          "process_cpu_seconds_total", List.of("= counter"),
          "process_max_fds", List.of("= gauge"),
          "process_open_fds", List.of("= gauge"),
          "process_resident_memory_bytes", List.of("= gauge"));

  private MetricsPage() {}

  static String text() throws IOException {
    Map<String, Set<String>> baseline = Surface.released("metric-labels.txt");
    Map<String, List<String>> metrics = new TreeMap<>();

    for (String line : Resources.lines(NodeRegistry.class, "metrics.tsv").toList()) {
      String[] cells = line.split("\t"); // name, help
      String name = cells[0];
      List<String> typeAndLabels =
          baseline.containsKey(name) ? List.copyOf(baseline.get(name)) : BEYOND_BASELINE.get(name);
      assertThat(typeAndLabels).as("%s in metric-labels.txt; see MonitoringIT", name).isNotNull();
      metrics.put(name, metric(name, typeAndLabels, cells[1]));
    }
    return """
    # Metrics and Prometheus alerts

    `/metrics` serves these metrics, and Micrometer's standard `jvm_*`, `process_*` and `system_*` ones. A histogram or summary also has a gauge
    `NAME_max` with its recent maximum. [Monitoring](../operations/monitoring.md) shows how to set up Prometheus.

    ## Metrics

    %s
    ## Prometheus alerts

    [alerts.yml](../../deploy/monitoring/alerts.yml) has the expressions. An alert fires when its condition has held for the time given here.

    %s\
    """
        .formatted(
            Markdown.table("metric, type, labels, description", metrics.values().stream()),
            alerts());
  }

  private static List<String> metric(String name, List<String> typeAndLabels, String help) {
    List<String> labels = typeAndLabels.stream().skip(1).filter(l -> !l.equals("le")).toList();
    String type = typeAndLabels.get(0).replace("= ", "");
    return List.of(Markdown.code(name), type, Markdown.codes(labels), help);
  }

  private static String alerts() throws IOException {
    Map<String, List<Map<String, List<Map<String, ?>>>>> file =
        new Yaml().load(Files.readString(Path.of("deploy/monitoring/alerts.yml")));
    return Markdown.table(
        "alert, severity, for, message",
        file.get("groups").stream().flatMap(g -> g.get("rules").stream()).map(MetricsPage::alert));
  }

  private static List<String> alert(Map<String, ?> rule) {
    String summary = (String) ((Map<?, ?>) rule.get("annotations")).get("summary");
    return List.of(
        Markdown.code((String) rule.get("alert")),
        (String) ((Map<?, ?>) rule.get("labels")).get("severity"),
        (String) rule.get("for"),
        Markdown.linked(summary.replaceAll("\\{\\{ \\$labels\\.(\\w+) }}", "*$1*")));
  }
}
