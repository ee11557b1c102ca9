package org.mesohub.node.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.federation.Organisations;

/** Alerts and the overview of a hub whose partners have a network of the same name. */
@Tag("long")
class PartnerAlertsIT {
  @Test
  void a_bare_name_covers_both_and_an_outage_lists_no_former_ids(@TempDir Path folder)
      throws Exception {
    try (var hook = new Hook();
        var all = new Organisations(folder)) {
      all.start(
          "hub",
          "alerts: [{name: warm, when: 'air_temperature > 0', networks: [live], webhook: '%s'}]"
              .formatted(hook.url()));
      for (String name : List.of("lab", "farm")) {
        all.start(name);
        all.put(
            name,
            "network,station,time,TMPF",
            "live,OLD," + Instant.now().truncatedTo(ChronoUnit.SECONDS) + ",70");
        all.run(name, "station rename live/OLD NEW");
        all.partners("hub", "", name, "--share live");
      }
      eventually(
          "both fire",
          () ->
              assertThat(all.run("hub", "alerts --format csv"))
                  .contains("live@lab,NEW", "live@farm,NEW"));

      all.node("lab").stop();
      eventually(
          "one station each",
          () ->
              assertThat(all.attempt("hub", "overview", "--scope", "all", "--format", "csv").out())
                  .contains("live@lab,NEW,,lab,unavailable")
                  .doesNotContain("OLD"));
    }
  }
}
