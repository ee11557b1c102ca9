package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.format.generate.Mesonet;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** The overview of the network of {@code generate --mesonet}. */
class SampleOverviewIT {
  private static final Map<String, String> PLANTED =
      Map.of(
          "PENA",
          "late",
          "ROBL",
          "silent",
          "CAST",
          "suspect persistence",
          "FUEN",
          "suspect offset",
          "TORR",
          "suspect dry_gauge",
          "NAVA",
          "suspect spike",
          "MONT",
          "suspect battery");

  @TempDir Path folder;

  @Test
  @Tag("long")
  void showsThePlantedFaultsAndNothingElse() throws Exception {
    try (NodeFixture node = load(Timestamps.parse("2025-03-20T13:30:00Z"), 60)) {
      assertThat(faults(node)).isEqualTo(PLANTED);
    }
  }

  static LongStream ends() {
    return LongStream.range(0, 12)
        .map(i ->
            Timestamps.parse("2027-01-01T00:10:00Z")
                + i * 61 * Day.MICROS / 2
                + i * Day.MICROS / 24);
  }

  @ParameterizedTest
  @MethodSource("ends")
  @Tag("slow")
  void showsThemInEverySeasonAndAfterARestart(long end) throws Exception {
    try (NodeFixture node = load(end, 160)) {
      assertThat(faults(node)).as(Timestamps.format(end)).isEqualTo(PLANTED);
      node.restart();
      assertThat(faults(node)).isEqualTo(PLANTED);
    }
  }

  private NodeFixture load(long end, int days) throws Exception {
    String yaml =
        "data: '%s'\nlisten: 127.0.0.1:%d\n".formatted(folder.resolve("data"), FreePorts.one());
    var node = new NodeFixture(ConfigFile.parse("test", yaml, folder), () -> end);
    var sample = new Mesonet(1, 40, 0, end);
    var file = new ByteArrayOutputStream();
    sample.writeStations(file);
    node.put(file.toByteArray());
    for (int minutes : sample.intervals()) {
      file.reset();
      sample.writeReports(minutes, end - days * Day.MICROS, file);
      node.put(file.toByteArray());
    }
    return node;
  }

  /** The state and the checks of the events, of each station that is not ok. */
  private static Map<String, String> faults(NodeFixture node) {
    var faults = new TreeMap<String, String>();
    String json = new HttpProbe(node.port()).get("/overview.json?wait=600").expect(200).text();
    for (Object station : new JsonObject(json).getJsonArray("stations")) {
      var row = (JsonObject) station;
      var text = new StringJoiner(" ").add(row.getString("state"));
      row.getJsonArray("events")
          .forEach(event -> text.add(((JsonObject) event).getString("check")));
      faults.put(row.getString("station"), text.toString());
    }
    faults.values().removeIf("ok"::equals);
    return faults;
  }
}
