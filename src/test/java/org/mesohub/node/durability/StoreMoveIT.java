package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.ObjectClient;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.recovery.FolderAccess;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.store.Mongod;

/** A node whose {@code mongo} setting changes, with a real MongoDB. */
@Tag("long")
class StoreMoveIT {
  @TempDir static Path serverFolder;
  private static Mongod server;

  @TempDir Path folder;
  private final List<String> expected = new ArrayList<>();
  private int days;

  @BeforeAll
  static void startServer() throws Exception {
    server = Mongod.start(serverFolder);
  }

  @AfterAll
  static void stopServer() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Test
  @Tag("thorough")
  void everything_moves_there_and_back_with_a_kill_on_the_way() throws Exception {
    byte[] object = object(40);
    String rejects;
    try (var node = RecoveryRig.start(config(""))) {
      put(node);
      new ObjectClient(node).put("radar", "", object);
      node.put(
          "network,station,time,air_temperature[Cel]\n1,A,2020-01-01T00:00Z,1\n1,A,noon,2\n"
              .getBytes(StandardCharsets.UTF_8));
      rejects =
          NodeFixture.eventually(
              "the rejected row", () -> assertThat(rejects(node)).contains("noon").actual());
      expected.clear();
      expected.addAll(RecoveryRig.all(node));
    }
    var source = RecoveryRig.hashes(data().resolve("mongo"));

    killWhileCopying(mongo("there"));
    try (var node = RecoveryRig.start(config(mongo("there")))) {
      assertThat(rejects(node)).isEqualTo(rejects);
      assertThat(new ObjectClient(node).get("radar", 0, 0)).isEqualTo(object);
      put(node);
    }
    assertThat(RecoveryRig.hashes(data().resolve("mongo"))).isEqualTo(source);

    assertRefused("", "there");
    assertRefused(mongo("typo"), "there");
    checkAndPut(from("there"));
    checkAndPut(mongo("there") + from("there"));
  }

  @Test
  @Tag("slow")
  void an_interrupted_copy_is_never_opened_and_can_be_abandoned_or_resumed() throws Exception {
    byte[] object = object(80);
    try (var node = RecoveryRig.start(config(""))) {
      new ObjectClient(node).put("radar", "", object);
    }
    killWhileCopying(mongo("half"));
    checkAndPut("");
    checkAndPut(mongo("half"));
    RecoveryRig.remove(data().resolve("mongo"));

    killWhileCopying(from("half"));
    assertRefused("", "half");
    checkAndPut(mongo("half"));
    checkAndPut(from("half"));

    server.run("half", "{'dropDatabase': 1}");
    try (var node = RecoveryRig.start(config(from("half")))) {
      assertThat(new ObjectClient(node).get("radar", 0, 0)).isEqualTo(object);
    }
  }

  @Test
  @Tag("slow")
  void a_database_is_known_by_its_content_whatever_its_address() throws Exception {
    checkAndPut(mongo("first"));
    assertThat(RecoveryRig.refusal(config(mongo("second") + from("frist"))))
        .contains("frist has no data");
    checkAndPut(mongo("second") + from("first"));
    assertRefused(mongo("first") + from("first"), "second");

    String alias = mongo("second").replace("127.0.0.1", "localhost");
    assertThat(RecoveryRig.refusal(config(alias + from("second")))).contains("the same database");
    checkAndPut(alias);
  }

  @Test
  @Tag("slow")
  void a_folder_without_a_record_gets_the_rows_of_both_stores() throws Exception {
    checkAndPut(mongo("both"));
    RecoveryRig.recover(config(""), "--yes");
    try (var node = RecoveryRig.start(config(""))) {
      put(node);
    }
    Files.delete(record());

    checkAndPut(mongo("both"));

    Files.delete(record());
    Files.writeString(data().resolve("mongo/store.mv"), "an unreadable leftover");
    checkAndPut(mongo("both"));
  }

  @Test
  @Tag("slow")
  void recovery_waits_for_a_copy_and_names_the_store_that_it_gives_up() throws Exception {
    checkAndPut("");
    assertThat(RecoveryRig.recover(config(mongo("lost")), "--yes").text())
        .contains("not yet copied");
    checkAndPut(mongo("lost"));

    server.run("lost", "{'dropDatabase': 1}");
    assertDamaged(mongo("lost"));
    assertRefused(mongo("new"), "lost");
    assertThat(RecoveryRig.recover(config(mongo("new")), "--yes").text())
        .contains("only in " + server.uri("lost"));
    assertDamaged(mongo("new"));
  }

  @Test
  @Tag("slow")
  void a_corrupt_chunk_is_replaced_in_the_target_and_reported_from_the_source() throws Exception {
    String corrupt = "{'update': 'chunks', 'updates': [{'q': {}, 'u': {'$set': {'b': 1}}}]}";
    checkAndPut(mongo("rot"));
    checkAndPut(from("rot"));
    server.run("rot", corrupt);
    checkAndPut(mongo("rot"));

    server.run("rot", corrupt);
    assertDamaged(mongo("sound") + from("rot"));
    assertThat(chunks("sound")).isEqualTo(chunks("rot") - 1);
  }

  @Test
  @Tag("slow")
  void a_member_moves_its_store_and_refills_an_emptied_database() throws Exception {
    List<Member> members = NodeFixture.three();
    List<NodeConfig> configs =
        members.stream()
            .map(self ->
                NodeFixture.config(folder.resolve(self.id()), new Members(self.id(), members)))
            .toList();
    List<NodeFixture> nodes =
        NodeFixture.startAll(members, self -> new NodeFixture(configs.get(members.indexOf(self))));
    try {
      NodeFixture.eventually(
          "a put", () -> nodes.get(1).put(RecoveryRig.file("A", 0, RecoveryRig.LARGE)));
      nodes.get(0).stop();
      NodeConfig moved = configs.get(0).toBuilder().mongoUri(server.uri("member")).build();
      new NodeFixture(moved).close();
      long copied = chunks("member");
      assertThat(copied).isPositive();
      assertThatThrownBy(
              () -> new NodeFixture(moved.toBuilder().mongoUri(server.uri("mebmer")).build()))
          .hasMessageContaining("mongoFrom");

      server.run("member", "{'dropDatabase': 1}");
      try (var node = new NodeFixture(moved)) {
        while (chunks("member") < copied) {
          Thread.sleep(500);
        }
      }
    } finally {
      NodeFixture.closeAll(nodes);
    }
  }

  @Test
  @Tag("slow")
  void a_lost_chunk_stops_neither_an_upgrade_nor_a_change_of_address() throws Exception {
    checkAndPut(mongo("holed"));
    server.run("holed", "{'delete': 'chunks', 'deletes': [{'q': {}, 'limit': 1}]}");
    server.run("holed", "{'delete': 'meta', 'deletes': [{'q': {'_id': 'location'}, 'limit': 1}]}");
    Files.delete(record());

    assertThat(RecoveryRig.refusal(config(""))).contains("mongoFrom");
    assertThat(RecoveryRig.refusal(config(mongo("hoeld")))).contains("mongoFrom");
    assertDamaged(mongo("holed"));
    assertDamaged(mongo("holed").replace("127.0.0.1", "localhost"));
  }

  private static long chunks(String database) throws Exception {
    return server.run(database, "{'count': 'chunks'}").getLong("n");
  }

  private void killWhileCopying(String settings) throws Exception {
    String before = Files.readString(record());
    assertThat(NodeProcess.killAt("chunks verified", config(settings), "-Xmx256m")).isTrue();
    assertThat(record()).hasContent(before);
  }

  private void assertRefused(String settings, String current) throws Exception {
    assertThat(RecoveryRig.refusal(config(settings)))
        .contains("last used " + server.uri(current), "mongoFrom");
  }

  private void assertDamaged(String settings) throws Exception {
    try (var node = RecoveryRig.start(config(settings))) {
      NodeFixture.eventually(
          "the damage",
          () -> assertThat(RecoveryRig.run(node, "status").out()).contains("damaged day"));
    }
  }

  private void checkAndPut(String settings) throws Exception {
    try (var node = RecoveryRig.start(config(settings))) {
      assertThat(
              RecoveryRig.all(node).stream()
                  .sorted()
                  .toList()
                  .equals(expected.stream().sorted().toList()))
          .as("the same rows")
          .isTrue();
      put(node);
    }
  }

  private void put(NodeFixture node) {
    var rows = RecoveryRig.rows("S", days++, RecoveryRig.LARGE);
    node.put(RecoveryRig.file(rows));
    expected.addAll(RecoveryRig.text(rows));
  }

  private static String rejects(NodeFixture node) {
    return RecoveryRig.run(node, "get", "--rejects").succeeded().out();
  }

  private static byte[] object(int mebibytes) {
    var bytes = new byte[mebibytes << 20];
    new Random(1).nextBytes(bytes);
    return bytes;
  }

  private static String mongo(String database) {
    return "mongo: " + server.uri(database) + "\n";
  }

  private static String from(String database) {
    return "mongoFrom: " + server.uri(database) + "\n";
  }

  private Path data() {
    return folder.resolve("data");
  }

  private Path record() {
    return data().resolve(FolderAccess.STORE_LOCATION);
  }

  private Path config(String settings) throws IOException {
    return RecoveryRig.configure(data(), settings);
  }
}
