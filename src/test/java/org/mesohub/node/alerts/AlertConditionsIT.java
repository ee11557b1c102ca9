package org.mesohub.node.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.StationCalls;
import org.mesohub.node.access.Client;
import org.mesohub.observation.Timestamps;

@Timeout(200)
class AlertConditionsIT {
  private static final long STEP = 300_000_000L;
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final String RULES =
      """
      alerts:
        - {name: storm, when: "rain > 30 mm in 1h", webhook: "HOOK"}
        - {name: single, when: "rain > 30 mm", stations: [DRY], webhook: "HOOK"}
        - {name: sun, when: "duration_of_sunshine > 3000 s in 1h", webhook: "HOOK"}
        - {name: frost, when: "temperature < 2", webhook: "HOOK"}
        - {name: dew, when: "dew_point < -20", webhook: "HOOK"}
        - {name: arid, when: "relative_humidity < 20", webhook: "HOOK"}
        - {name: power, when: "battery < 11.5 V", webhook: "HOOK"}
      """;

  private final long start = Instant.parse("2026-06-01T15:53:00Z").getEpochSecond() * 1_000_000;
  private final AtomicLong now = new AtomicLong(start);

  /** Puts 19 rows; {@code cells} gets the number of rows that follow. */
  private void put(
      Client client, String station, int steps, String headings, IntFunction<String> cells) {
    var file = new StringBuilder("network,station,time," + headings + "\n");
    for (int age = 18; age >= 0; age--) {
      file.append(
          "uni,%s,%s,%s\n"
              .formatted(station, Timestamps.format(start - STEP * steps * age), cells.apply(age)));
    }
    client.ok("put -", file.toString());
  }

  /** Moves the clock to some steps after the last row, and puts a row of that time. */
  private void next(Client client, String station, int steps, String heading, String cell) {
    long time = start + STEP * steps;
    now.accumulateAndGet(time, Math::max);
    client.ok(
        "put -",
        "network,station,time,%s\nuni,%s,%s,%s\n"
            .formatted(heading, station, Timestamps.format(time), cell));
  }

  /** The next lines of messages, each as its alert, state, station and value. */
  private List<String> messages(Hook hook, int count) throws Exception {
    var seen = new ArrayList<String>();
    while (seen.size() < count) {
      JsonObject message = hook.next(() -> now.addAndGet(2_000_000));
      for (Object entry : message.getJsonArray("stations")) {
        var one = (JsonObject) entry;
        seen.add(
            String.join(
                " ",
                message.getString("alert"),
                message.getString("state"),
                one.getString("station"),
                "" + one.getDouble("value")));
      }
    }
    return seen;
  }

  @Test
  @Tag("long")
  void rules_test_the_valid_values_of_every_new_row(@TempDir Path folder) throws Exception {
    try (var hook = new Hook();
        var node =
            new NodeFixture(
                NodeFixture.config(folder).toBuilder()
                    .alerts(
                        ConfigFile.parse("test", RULES.replace("HOOK", hook.url()), folder)
                            .alerts())
                    .build(),
                now::get)) {
      var client = new Client(node.port(), "", List.of());
      String amount = RAIN + "[mm]";
      String counter = "precipitation_since_local_midnight[in]";
      put(client, "FLAGGED", 1, amount, age -> "0");
      put(client, "GAIN", 1, amount, age -> "2");
      new StationCalls(node)
          .edit(
              StationCalls.flag("uni/FLAGGED", "BAD").replace("air_temperature", RAIN),
              "network: 'uni' station: 'GAIN' reason: 'test' adjust {variable: '%s' gain: '2'}"
                  .formatted(RAIN));
      put(client, "FLAGGED", 1, amount, age -> "9");
      put(
          client,
          "FAILED",
          1,
          "air_temperature[Cel],air_temperature_qc,RELH,%s,%s_qc".formatted(amount, RAIN),
          age -> "-40,failed:3,50,9,failed:3");
      put(
          client,
          "MIN",
          12,
          "air_temperature[Cel],air_temperature_minimum[Cel]/3600s,RELH,relative_humidity_minimum[%]/3600s",
          age -> age == 0 ? "3,-1,50,15" : "5,4,50,40");
      put(
          client,
          "LOGGER",
          1,
          "air_temperature[Cel],AirTC_Min[Cel]/300s",
          age -> age == 0 ? "3,1" : "5,4");
      put(client, "SPIKE", 1, amount, age -> age == 0 ? "700" : "0");
      put(client, "DRY", 1, counter + ",wh65batt", age -> "1.26,0");
      put(client, "SYNOP", 72, RAIN + "_6h[mm]", age -> "40");
      put(client, "WET", 1, counter + ",BattV[V]", age -> age == 0 ? "1.5,11.2" : "0,12.6");
      put(client, "TIPS", 1, amount + ",vbat[mV]", age -> age < 12 ? "5.3,11000" : "0,12600");
      // Only the readings of 25 days ago show that this gauge was emptied, and had no outage.
      var gauge = new StringBuilder("network,station,time,precipitation_gauge_total[mm]\n");
      for (int age = 630; age >= 0; age--) {
        gauge.append(
            "uni,EMPTIED,%s,%d\n"
                .formatted(
                    Timestamps.format(start - 12 * STEP * age),
                    age > 600 ? 200 : age == 0 ? 35 : 0));
      }
      client.ok("put -", gauge.toString());
      put(client, "METAR", 12, "P01I", age -> age == 0 ? "2" : "0");
      put(
          client,
          "COLD",
          1,
          "air_temperature[Cel],duration_of_sunshine[s]",
          age -> age == 4 ? "-2,300" : "6,300");

      assertThat(messages(hook, 11))
          .containsExactlyInAnyOrder(
              "storm firing GAIN 48.0",
              "storm firing TIPS 63.6",
              "storm firing METAR 50.8",
              "sun firing COLD 3600.0",
              "power firing WET 11.2",
              "power firing TIPS 11.0",
              "frost firing COLD -2.0",
              "frost firing MIN -1.0",
              "frost firing LOGGER 1.0",
              "arid firing MIN 15.0",
              "frost resolved COLD 6.0");
      assertThat(client.ok("alerts --json"))
          .contains(
              "uni/SYNOP): they have no current amounts, or their reports are longer",
              "is read as °C",
              "without a window");

      // The counters' steps looked like spikes. The steeper one counts when the counter
      // rises again, the other when the next reading keeps its level.
      next(client, "WET", 1, counter, "1.6");
      assertThat(messages(hook, 1)).containsExactly("storm firing WET 40.64");
      next(client, "EMPTIED", 12, "precipitation_gauge_total[mm]", "35");
      assertThat(messages(hook, 1)).containsExactly("storm firing EMPTIED 35.0");
    }
  }
}
