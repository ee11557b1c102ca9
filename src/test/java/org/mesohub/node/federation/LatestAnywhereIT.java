package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.Scope;

/** The latest rows that a condition chooses, where clusters have corrected each other's rows. */
class LatestAnywhereIT {
  private static final long DAY = 86_400_000_000L;
  private static final long MONDAY = 17_600 * DAY;
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int DAYS = 12;
  private static final int PUTS = 70;

  @TempDir Path folder;
  private final List<NodeFixture> clusters = new ArrayList<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters);
  }

  private void start() throws Exception {
    List<Integer> ports = FreePorts.some(NAMES.size());
    for (int i = 0; i < NAMES.size(); i++) {
      List<NodeConfig.Peer> peers = new ArrayList<>();
      for (int j = 0; j < NAMES.size(); j++) {
        if (j != i) {
          var at = new HostPort("127.0.0.1", ports.get(j));
          peers.add(TestPeers.of(NAMES.get(j), List.of(at), null));
        }
      }
      var federation = new NodeConfig.Federation(peers, Duration.ofSeconds(30), 4, false);
      String name = NAMES.get(i);
      clusters.add(
          new NodeFixture(
              NodeFixture.config(folder.resolve(name), name, ports.get(i), federation)));
    }
    FederationIT.awaitCurrent(clusters.get(0), "b", "c");
    FederationIT.awaitCurrent(clusters.get(1), "a", "c");
    FederationIT.awaitCurrent(clusters.get(2), "a", "b");
  }

  private static LatestRequest below(int value) {
    var latest = LatestRequest.newBuilder().addVariables("TMPF").setScope(Scope.SCOPE_AUTO);
    latest
        .getSelectionBuilder()
        .addWhere(
            Condition.newBuilder()
                .setVariable("TMPF")
                .setOp(Condition.Op.LT)
                .addValues("" + value));
    return latest.build();
  }

  /** Of each station the last row whose value, as it was put last, is below another. */
  private static List<String> expected(Map<Key, String> rows, int value) {
    Map<String, String> latest = new TreeMap<>();
    rows.forEach((key, now) -> {
      if (Double.parseDouble(now) < value) {
        String station = key.network() + "/" + key.station();
        latest.put(station, station + "@" + key.time() + "{TMPF=" + now + "}");
      }
    });
    return List.copyOf(latest.values());
  }

  @Test
  void what_was_corrected_elsewhere_is_not_chosen_and_the_row_before_it_is() throws Exception {
    start();
    var random = new Random(7);
    Map<Key, String> rows = new TreeMap<>(OracleWorld.ORDER);
    for (int i = 0; i < PUTS; i++) {
      var key =
          new Key(
              "1" + random.nextInt(2),
              "s" + random.nextInt(3),
              MONDAY + random.nextInt(DAYS) * DAY);
      String value = random.nextInt(100) + "." + (101 + i); // none twice: that would be no news
      rows.put(key, value);
      byte[] file = OracleWorld.file(List.of("TMPF"), List.of(new Row(key, Map.of("TMPF", value))));
      assertThat(clusters.get(random.nextInt(NAMES.size())).put(file).getUnchanged()).isZero();
    }
    for (int value : new int[] {5, 40, 100}) {
      for (NodeFixture cluster : clusters) {
        NodeFixture.eventually(
            "latest below " + value,
            () -> {
              assertThat(cluster.latest(below(value)))
                  .containsExactlyElementsOf(expected(rows, value));
              return 0;
            });
      }
    }
  }
}
