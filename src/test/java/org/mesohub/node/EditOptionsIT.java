package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;

/** {@code end_rule} and {@code one_site}, with tokens that are limited to a network. */
class EditOptionsIT {
  private static final String FARM = "token-of-the-network-farm";
  private static final String COAST = "token-of-the-network-coast";
  private static NodeFixture node;
  private static StationCalls owner;
  private static StationCalls other;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    String config =
        """
        listen: 127.0.0.1:0
        data: %s
        security:
          tokens:
            - {principal: farm, token: %s, rights: [read, put, curate], networks: [farm]}
            - {principal: coast, token: %s, rights: [read, curate], networks: [coast]}
        """
            .formatted(folder, FARM, COAST);
    node = new NodeFixture(ConfigFile.parse("edits", config, folder));
    owner = new StationCalls(node, FARM);
    other = new StationCalls(node, COAST);
    String rows =
        """
        station,time,latitude,longitude,air_temperature[Cel],relative_humidity[%]
        BARN,2020-01-01T00:00Z,51,4,10,50
        BARN,2021-01-01T00:00Z,52,4,10,50
        """;
    var http = new HttpProbe(node.port());
    var put =
        http.request(
            "/observations?network=farm",
            "authorization",
            "Bearer " + FARM,
            "content-type",
            "text/csv");
    http.send(put.POST(BodyPublishers.ofString(rows))).expect(200);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void endingAnAdjustmentKeepsTheOrder() {
    String id = adjust("variable: 'air_temperature' offset: '1' unit: 'Cel'");
    adjust("variable: 'air_temperature' gain: '2'");
    String unrelated = adjust("variable: 'relative_humidity' gain: '1.1'");
    String end = "end_rule {station: '%s' id: '" + id + "' time_us: %d}";

    assertThatThrownBy(() -> other.send(end.formatted("farm/BARN", 9)))
        .hasMessageContaining("token");
    assertThatThrownBy(() -> other.send(end.formatted("BARN", 9)))
        .hasMessageContaining("not in force");
    assertThatThrownBy(() -> owner.send(end.formatted("BARN", 0)))
        .hasMessageContaining("not after the start");
    owner.send(end.formatted("farm/BARN", 9));

    assertThat(owner.edits("kinds: 'adjust'"))
        .satisfiesExactly(
            humidity -> assertThat(humidity.getId()).isEqualTo(unrelated),
            offset -> assertThat(offset.getToUs()).isEqualTo(9),
            gain -> assertThat(gain.getAdjust().getGain()).isEqualTo("2"));
  }

  @Test
  void correctingASiteWarnsOfAMoveThatOnlyRowsShow() {
    String edit =
        "one_site: true edits {network: 'farm' station: 'BARN' describe {elevation_m: '9'}}";
    assertThatThrownBy(() -> other.send(edit)).hasMessageContaining("token");
    assertThat(owner.send(edit).getWarningsList()).anyMatch(text -> text.contains("earlier site"));
  }

  private static String adjust(String how) {
    return owner
        .edit("station: 'BARN' from_us: 5 reason: 'test' adjust {" + how + "}")
        .getEdits(0)
        .getId();
  }
}
