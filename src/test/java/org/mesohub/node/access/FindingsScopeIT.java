package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.federation.Organisations;

/** The findings of a restricted reader rest only on the stations and variables that it sees. */
class FindingsScopeIT {
  private static final String SECURITY =
      """
      security:
        rateLimit: {burst: 10000}
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, curate, admin]}
          - {principal: farmer, token: farmer-token, rights: [read, curate], networks: [valley]}
          - {principal: agent, token: agent-token, rights: [read], networks: [valley, vault]}
      """;
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.HOURS);
  private static final String[] BY_NEIGHBOURS = {"may be blocked", "unlike nearby stations"};

  @TempDir static Path folder;
  private static Organisations all;
  private static Client ops;
  private static Client partner;

  @BeforeAll
  static void start() throws Exception {
    all = new Organisations(folder);
    ops = new Client(all.start("lab", SECURITY).port(), "ops-token");
    partner = new Client(all.start("hub").port(), "");
    ops.ok("put -", rows());
    ops.ok("access publish valley");
    partner.ok("peer join " + ops.ok("peer invite hub --share=valley,yard").strip());
    eventually("the share", () -> partner.ok("latest --network=valley@lab"));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  /** The gauge of DRY shows nothing for 14 days, and WARM is 10 K too warm for six hours. */
  private static String rows() {
    var csv =
        new StringBuilder(
            "network,station,time,latitude,longitude,air_temperature[Cel],lwe_thickness_of_precipitation_amount[mm]/3600s\n");
    List<String> stations =
        List.of("valley,DRY", "valley,WARM", "vault,A", "vault,B", "vault,C", "vault,D", "vault,E");
    var random = new Random(1);
    for (String station : stations) {
      double place = stations.indexOf(station) * 0.02;
      for (int ago = 45 * 24; ago >= 0; ago--) {
        double fault = station.endsWith("WARM") && ago >= 4 && ago < 10 ? 10 : 0;
        double temperature =
            10
                + 4 * Math.sin(ago * Math.PI / 12)
                + 2 * Math.sin(ago / 37.0)
                + 0.3 * random.nextDouble()
                + fault;
        boolean rains = ago % 48 < 5 && !(station.endsWith("DRY") && ago < 14 * 24);
        csv.append(
            String.format(
                Locale.ROOT,
                "%s,%s,%.2f,8,%.1f,%.1f\n",
                station,
                NOW.minusSeconds(3_600L * ago),
                47 + place,
                temperature,
                rains ? 2 + random.nextDouble() : 0));
      }
    }
    return csv.toString();
  }

  private static Client reader(String token) {
    return new Client(ops.port(), token);
  }

  private static String overview(Client reader, String options) {
    return reader.get("/overview.json?wait=60&network=" + options).expect(200).text();
  }

  @Test
  void hidden_neighbours_cause_no_finding() {
    for (Client seesNeighbours : List.of(ops, reader("agent-token"))) {
      assertThat(overview(seesNeighbours, "valley")).contains(BY_NEIGHBOURS);
    }
    assertThat(
            List.of(
                overview(reader(""), "valley"),
                overview(reader("farmer-token"), "valley"),
                overview(partner, "valley@lab")))
        .allSatisfy(text ->
            assertThat(text)
                .contains("DRY", "WARM", "\"unchecked\":0")
                .doesNotContain(BY_NEIGHBOURS));
  }

  @Test
  void hidden_neighbours_fire_no_alert_that_a_limited_token_sees() throws Exception {
    Client farmer = reader("farmer-token");
    String rule =
        "{\"name\": \"%s\", \"when\": \"suspect\", \"noMessages\": true, \"networks\": [\"valley\"]}";
    farmer.post("/mesohub.v1.AlertService/Set", rule.formatted("own")).expect(200);
    ops.post("/mesohub.v1.AlertService/Set", rule.formatted("whole")).expect(200);

    eventually("the alert", () -> assertThat(alerts(ops)).contains("WARM"));
    eventually(
        "the checks",
        () -> assertThat(alerts(farmer)).containsPattern("\"state\":\"(ok|firing)\""));
    assertThat(alerts(farmer)).contains("own").doesNotContain("whole", "WARM", "DRY");
  }

  private static String alerts(Client reader) {
    return reader.post("/mesohub.v1.AlertService/List", "{}").expect(200).text();
  }

  @Test
  void a_withheld_variable_leaves_no_value_figure_fault_or_finding() throws Exception {
    Instant last = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    ops.ok(
        "put - --network=yard",
        """
        station,time,air_temperature[Cel],relative_humidity[%%],wind_speed[m/s],BattV[V]
        POST,%s,77,50,3,12.61
        POST,%s,17.25,51,4,12.61
        """
            .formatted(last.minusSeconds(600), last));
    ops.ok("flag -s yard/POST -v relative_humidity --as=suspect --reason=wet --from=now-1d");
    ops.ok("access publish yard");
    ops.ok("access withhold yard air_temperature relative_humidity");
    String[] withheld = {
      "17.25",
      "12.61",
      "Impossible temperature",
      "Flagged suspect: relative humidity",
      "\"state\":\"suspect\""
    };
    assertThat(overview(ops, "yard")).contains(withheld);

    eventually(
        "the rows", () -> assertThat(partner.ok("latest --network=yard@lab")).contains("POST"));
    assertThat(List.of(overview(reader(""), "yard"), overview(partner, "yard@lab")))
        .allSatisfy(text -> assertThat(text).contains("\"state\":\"ok\"").doesNotContain(withheld));

    ops.ok("flag -s yard/POST -v wind_speed --as=suspect --reason=tree --from=now-1d");
    assertThat(overview(reader(""), "yard"))
        .contains("\"Flagged suspect: wind speed\"")
        .doesNotContain("relative humidity");
  }
}
