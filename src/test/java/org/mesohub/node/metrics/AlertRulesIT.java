package org.mesohub.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.metrics.Prometheus.SHIPPED;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.node.ClientPrograms;

class AlertRulesIT {
  @Test
  @Tag("long")
  void rulesPassTheirTests() throws IOException {
    String promtool = Prometheus.program("promtool");
    assertThat(ClientPrograms.run(SHIPPED, promtool, "test", "rules", "alerts.test.yml"))
        .contains("SUCCESS");
  }

  @Test
  void everyAlertIsTested() throws IOException {
    List<String> alerts =
        Pattern.compile("alert: Mesohub(\\w+)")
            .matcher(Files.readString(SHIPPED.resolve("alerts.yml")))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(alerts).isNotEmpty();
    assertThat(SHIPPED.resolve("alerts.test.yml")).content().contains(alerts);
  }
}
