package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.host.FolderSize;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.store.Mongod;

/** Nodes that keep their data in a genuine MongoDB server. */
@Tag("long")
class GenuineMongoIT {
  private static final long MIDNIGHT = 1_521_158_400_000_000L;
  private static final int ROWS = 20_000;

  @TempDir Path folder;

  private NodeConfig config(String name, String uri) throws Exception {
    return ConfigFile.parse(
        name,
        """
        cluster: {id: %s}
        data: %s
        listen: 127.0.0.1:0
        mongo: %s
        """
            .formatted(name, folder.resolve(name), uri),
        folder);
  }

  @Test
  void acknowledged_rows_outlive_kills_of_the_server_and_puts_go_on_after_them() throws Exception {
    var random = new Random(5);
    Map<String, Future<PutResponse>> puts = new LinkedHashMap<>();
    try (Mongod server = Mongod.start(folder.resolve("server"));
        var node = new NodeFixture(config("utah", server.uri("utah")))) {
      for (int round = 0; round < 3; round++) {
        for (int i = 0; i < 6; i++) {
          String station = "R" + round + "P" + i;
          puts.put(station, node.putting(file(station), 0, false));
        }
        NodeFixture.await(Future.any(List.copyOf(puts.values()).subList(round * 6, round * 6 + 6)));
        Thread.sleep(random.nextInt(500));
        server.kill();
        Thread.sleep(200);
        server.start();
        puts.values().forEach(put -> NodeFixture.await(put.otherwiseEmpty().map(1)));
        assertThat(puts.values()).anyMatch(Future::succeeded);
        check(node, puts);
        NodeFixture.eventually("a put after the kill", () -> node.put(file("AFTER")));
      }
      node.restart();
      check(node, puts);
    }
  }

  @Test
  void nodes_with_databases_of_their_own_may_share_a_server() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"));
        var utah = new NodeFixture(config("utah", server.uri("utah")));
        var ohio = new NodeFixture(config("ohio", server.uri("ohio")))) {
      utah.put(file("KSLC"));
      assertThat(ohio.count(QueryRequest.newBuilder())).isZero();
      assertThat(utah.count(QueryRequest.newBuilder())).isEqualTo(ROWS);
      assertThatThrownBy(() -> new NodeFixture(config("iowa", server.uri("utah"))))
          .hasMessageContaining("belongs to node node1 of cluster utah");
    }
  }

  @Test
  void what_the_server_stores_is_taken_by_the_node() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"));
        var node = new NodeFixture(config("utah", server.uri("utah")))) {
      node.put(file("KSLC"));
      NodeFixture.eventually(
          "the server's bytes",
          () -> {
            var status = node.status();
            long inFolder = FolderSize.bytes(folder.resolve("utah"));
            assertThat(status.getChunkBytes()).isPositive();
            assertThat(status.getDiskBytes())
                .isGreaterThanOrEqualTo(inFolder + status.getChunkBytes());
            return true;
          });
    }
  }

  private static void check(NodeFixture node, Map<String, Future<PutResponse>> puts) {
    puts.forEach((station, put) -> {
      var selection = Selection.newBuilder().addStations(station);
      long stored = node.count(QueryRequest.newBuilder().setSelection(selection));
      if (put.succeeded()) {
        assertThat(stored).as("acknowledged %s", station).isEqualTo(ROWS);
      } else {
        assertThat(stored).as(station).isIn(0L, (long) ROWS);
      }
    });
  }

  private static byte[] file(String station) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < ROWS; i++) {
      String value = OracleWorld.decimal(i % 97 / 4, i % 97 % 4 * 25);
      rows.add(new Row(new Key("1", station, MIDNIGHT + i * 60_000_000L), Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), rows);
  }
}
