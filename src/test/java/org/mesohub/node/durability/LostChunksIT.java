package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.DamageableNode.file;
import static org.mesohub.node.NodeFixture.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Chosen;
import org.mesohub.node.DamageableNode;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.ObjectClient;
import org.mesohub.proto.v1.BackupServiceGrpcClient;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.RepairCheck;
import org.mesohub.proto.v1.RepairRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.Mongod;

/** Lost chunks are reported, affect only their own days, and can be refilled or dropped. */
@Tag("long")
class LostChunksIT {
  private static final int ROWS = 500;
  private static final String LOST_DAY = "2018-03-17";
  private static final String ERDDAP =
      "/erddap/tabledap/observations.csv?station,time,air_temperature";

  /** Long enough to be stored in a page. */
  private static final String STATIONS =
      "primary id,secondary id,station name,state,country,latitude,longitude,elevation,"
          + "mesowest network id,network name,status,primary provider id,primary provider,"
          + "secondary provider id,secondary provider,tertiary provider id,tertiary provider,"
          + "wims_id;\n"
          + "A1,,Chris Crusta Airport,LA,US,29.97578,-92.08422,4.9,1,NWS/FAA,ACTIVE,2,NWS,,,,,;\n"
          + IntStream.range(0, 400)
              .mapToObj(i ->
                  "B%d,,Field %1$d,LA,US,30.1,-92.1,5,1,NWS/FAA,ACTIVE,2,NWS,,,,,;\n".formatted(i))
              .collect(Collectors.joining());

  enum Fault {
    MISSING_MANIFEST,
    CORRUPT_ROWS,
    MISSING_ROWS,
    CORRUPT_MANIFEST
  }

  @TempDir Path folder;

  private DamageableNode start(String name) {
    return new DamageableNode(NodeFixture.config(folder.resolve(name)));
  }

  private static byte[] lostFile() {
    return file("2", "B", 1, ROWS, 1);
  }

  /** Three days; gives the chunks of the second. */
  private static Set<ChunkId> fill(DamageableNode at) {
    at.putStored(file("1", "A", 0, ROWS, 0));
    Set<ChunkId> second = at.putStored(lostFile());
    at.putStored(file("1", "A", 2, ROWS, 2));
    assertThat(second).hasSize(2);
    return second;
  }

  private static void damage(DamageableNode at, Set<ChunkId> chunks, Fault fault) {
    switch (fault) {
      case MISSING_ROWS -> at.remove(at.largest(chunks));
      case CORRUPT_ROWS -> at.corrupt(at.largest(chunks));
      case MISSING_MANIFEST -> at.remove(at.smallest(chunks));
      case CORRUPT_MANIFEST -> at.corrupt(at.smallest(chunks));
    }
    at.node.restart();
  }

  @ParameterizedTest
  @EnumSource(names = {"MISSING_MANIFEST", "CORRUPT_ROWS"})
  void damage_is_reported_stays_local_and_is_refilled(Fault fault) throws Exception {
    try (var at = start("a")) {
      reportedLocalAndRefilled(at, fault);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void the_same_with_every_fault_in_a_real_mongod(Fault fault) throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"));
        var at = inMongod(server)) {
      reportedLocalAndRefilled(at, fault);
    }
  }

  private DamageableNode inMongod(Mongod server) throws Exception {
    return new DamageableNode(
        ConfigFile.parse(
            "utah",
            "data: %s%nlisten: 127.0.0.1:0%nmongo: %s%n"
                .formatted(folder.resolve("utah"), server.uri("utah")),
            folder));
  }

  private void reportedLocalAndRefilled(DamageableNode at, Fault fault) throws Exception {
    Set<ChunkId> second = fill(at);
    List<String> lostRows = at.rows(1);
    List<String> before = intactAnswers(at);
    Path backup = folder.resolve("backup");
    at.cli("backup", backup).expect(0);
    String label = Files.readString(backup.resolve("BACKUP"));
    at.cli("status").expect(0);

    damage(at, second, fault);

    NodeFixture.eventually(
        "the check after the start",
        () ->
            assertThat(at.node.page("/metrics"))
                .contains("mesohub_damage_day_chunks{day=\"2018-03-17\",network=\"2\"} 1"));
    assertThat(at.cli("status").expect(1).out())
        .containsPattern(
            LOST_DAY + (fault.name().startsWith("MISSING") ? " +1 +0 +2" : " +0 +1 +2"));
    assertThat(at.cli("status", "--json").expect(1).out())
        .contains("\"day\":\"2018-03-17\",\"networks\":[\"2\"]");
    assertThat(at.cli("scrub", "--now").expect(1).out()).contains(LOST_DAY);
    assertThat(at.node.page("/pages/cluster")).contains("\"day\":\"2018-03-17\"");

    assertThat(intactAnswers(at)).isEqualTo(before);
    assertThat(at.cli("get").expect(4).err())
        .contains(LOST_DAY, "mesohub repair")
        .doesNotContain("other node", "member");
    DamageableNode.Run stations = at.cli("stations").expect(1);
    assertThat(stations.out()).contains("A9");
    assertThat(stations.err()).contains("INCOMPLETE", LOST_DAY);
    for (String path :
        List.of(
            "/erddap/tabledap/network_2.csv?station,time",
            ERDDAP + "&time%3E=2018-03-17T00:00:00Z&time%3C2018-03-18T00:00:00Z",
            "/v2/stations/timeseries?stid=B1&start=201803170000&end=201803172300",
            "/v2/stations/metadata?network=2")) {
      assertThat(at.node.page(path)).as(path).contains(LOST_DAY, "mesohub repair");
    }

    at.node.put(file("1", "C", 2, ROWS, 3));
    Set<ChunkId> uncompacted = at.ids();
    at.node.compact();
    assertThat(at.ids().containsAll(uncompacted)).as("garbage of other days is kept").isFalse();
    assertThat(second.stream().filter(at.ids()::contains))
        .as("intact chunks of the day")
        .hasSize(fault.name().startsWith("MISSING") ? 1 : 2);

    assertThat(at.cli("backup", backup, "--prune").expect(4).err())
        .contains(LOST_DAY, "--skip-damaged");
    assertThat(at.cli("backup", backup, "--skip-damaged", "--prune").expect(2).err())
        .contains("repair --from");
    assertThat(Files.readString(backup.resolve("BACKUP"))).isEqualTo(label);
    assertThat(at.cli("repair", "--from", backup, "--dry-run").expect(1).out())
        .contains("1 of 1 lost chunks would be refilled");
    at.cli("repair", "--from", backup).expect(0);

    assertThat(at.rows(1)).isEqualTo(lostRows);
    assertThat(at.node.page("/v2/stations/metadata?network=2")).contains("B1");
    NodeFixture.eventually(
        "a scrape after the repair",
        () -> assertThat(at.node.page("/metrics")).doesNotContain("mesohub_damage_day_chunks{"));
    at.cli("status").expect(0);
  }

  /** Answers that do not need the second day, through every interface. */
  private static List<String> intactAnswers(DamageableNode at) {
    List<String> answers =
        List.of(
            at.cli("get", "--from", "2018-03-16", "--to", "2018-03-16T23:00").expect(0).out(),
            at.cli("latest", "--from", "2018-03-18").expect(0).out(),
            at.cli("latest", "--network", "1").expect(0).out(),
            at.cli("stations", "--network", "1").expect(0).out(),
            at.node.page(ERDDAP + "&time%3E=2018-03-18T00:00:00Z"),
            at.node
                .page("/v2/stations/timeseries?network=1&start=201803180000&end=201803182300")
                .replaceAll("_TIME\":\"[^\"]*ms", ""),
            at.node.page("/pages/series?station=1/A1&hours=12&to=2018-03-18T12:00Z"));
    answers.forEach(answer ->
        assertThat(answer).containsAnyOf("A1", "[1521331200,").doesNotContainIgnoringCase("error"));
    assertThat(at.cli("days").expect(0).out()).contains(LOST_DAY);
    return answers;
  }

  @Test
  void a_backup_skips_the_damage_and_after_a_drop_the_file_is_stored_again() {
    try (var at = start("a");
        var restored = start("b")) {
      Set<ChunkId> second = fill(at);
      List<String> lostRows = at.rows(1);
      damage(at, second, Fault.CORRUPT_ROWS);

      assertThat(at.cli("backup", folder.resolve("part"), "--skip-damaged").expect(0).out())
          .containsPattern(LOST_DAY + " +500 +0 +2");
      restored.cli("restore", folder.resolve("part")).expect(0);
      assertThat(restored.rows(2)).isEqualTo(at.rows(2));
      assertThat(restored.node.status().getRows()).isEqualTo(2 * ROWS);
      restored.cli("repair").expect(0);

      at.cli("repair", "--drop-damaged").expect(2);
      assertThat(at.cli("repair", "--drop-damaged", "--dry-run").expect(1).out())
          .containsPattern(LOST_DAY + " +500 +0 +2");
      assertThat(at.node.status().getRows()).isEqualTo(3 * ROWS);
      at.cli("repair", "--drop-damaged", "--yes").expect(0);

      assertThat(at.rows(1)).isEmpty();
      assertThat(at.node.status().getRows()).isEqualTo(2 * ROWS);
      assertThat(at.cli("days").out()).doesNotContain(LOST_DAY);
      assertThat(at.node.put(lostFile()).getStored()).isEqualTo(ROWS);
      at.node.restart();
      assertThat(at.rows(1)).isEqualTo(lostRows);
      at.cli("scrub", "--now").expect(0);
    }
  }

  @Test
  void dropping_corrections_warns_and_nothing_remembers_the_dropped_values() {
    try (var at = start("a")) {
      at.putStored(file("2", "B", 1, 10, 1));
      for (int seed = 10; seed < 22; seed++) { // makes the first key hot
        at.node.put(file("2", "B", 1, 1, seed));
      }
      List<String> older = at.rows(1);
      byte[] large = file("2", "B", 1, 40_000, 5);
      Set<ChunkId> corrections = at.addedBy(() -> at.node.put(large));
      byte[] firstRow = file("2", "B", 1, 1, 5);
      assertThat(at.node.put(firstRow).getUnchanged()).isEqualTo(1);
      List<String> corrected = at.rows(1);
      at.remove(at.smallest(corrections));

      assertThat(at.cli("repair", "--drop-damaged", "--yes").expect(0).out())
          .contains("older values");

      assertThat(at.rows(1)).isEqualTo(older);
      assertThat(at.node.status().getRows()).isEqualTo(10);
      assertThat(at.node.put(firstRow).getCorrected()).isEqualTo(1);
      assertThat(at.node.put(large).getStored()).isEqualTo(39_990);
      assertThat(at.rows(1)).isEqualTo(corrected);
    }
  }

  @Test
  void a_dropped_run_keeps_its_intact_chunks() {
    try (var at = start("a")) {
      byte[] file = file("2", "B", 1, 40_000, 1);
      Set<ChunkId> chunks = at.addedBy(() -> at.node.put(file));
      List<String> intact = at.rows(1);
      at.remove(at.largest(chunks));
      assertThat(at.cli("repair").expect(1).out()).contains("2018-03-19");
      assertThat(at.node.page(ERDDAP + "&time%3E=min(time)&time%3Cmin(time)%2B1minute"))
          .contains("B1");
      assertThat(at.node.page(ERDDAP + "&time%3E=max(time)"))
          .contains("2018-03-19", "mesohub repair");

      assertThat(at.cli("repair", "--drop-damaged", "--yes").expect(0).out())
          .doesNotContain(LOST_DAY);

      int left = intact.size() + at.rows(2).size() + at.rows(3).size();
      assertThat(at.rows(1)).isEqualTo(intact);
      assertThat(at.node.status().getRows()).isEqualTo(left).isLessThan(40_000);
      assertThat(at.node.put(file).getStored()).isEqualTo(40_000 - left);
    }
  }

  @Test
  void a_deletion_that_covers_the_lost_rows_ends_the_damage() {
    try (var at = start("a")) {
      damage(at, fill(at), Fault.MISSING_MANIFEST);
      assertThat(at.cli("delete", "--station", "B1", "--yes").expect(4).err())
          .contains(LOST_DAY, "mesohub repair");

      assertThat(
              at.cli("delete", "--from", LOST_DAY + "T00:00", "--to", "2018-03-18T00:00", "--yes")
                  .expect(0)
                  .out())
          .startsWith("500 rows deleted");

      at.cli("status").expect(0);
      assertThat(at.node.status().getRows()).isEqualTo(2 * ROWS);
      assertThat(at.node.put(lostFile()).getStored()).isEqualTo(ROWS);
      assertThat(at.rows(1)).hasSize(ROWS);
    }
  }

  @Test
  void metadata_is_marked_incomplete_until_the_damage_is_repaired() throws Exception {
    List<String> paths =
        List.of(
            "/erddap/info/index.csv",
            "/erddap/info/observations/index.json",
            "/erddap/tabledap/observations.das",
            "/pages/holdings");
    String search = "/erddap/search/index.csv?searchFor=network_2";
    try (var at = start("a")) {
      Set<ChunkId> second = fill(at);
      at.cli("backup", folder.resolve("backup")).expect(0);
      damage(at, second, Fault.MISSING_ROWS);

      for (String path : paths) {
        assertThat(at.node.page(path)).as(path).contains("INCOMPLETE: chunks of " + LOST_DAY);
      }
      assertThat(at.node.page(search)).contains("code=500", LOST_DAY, "mesohub repair");

      at.cli("repair", "--from", folder.resolve("backup")).expect(0);

      NodeFixture.eventually(
          "the dataset", () -> assertThat(at.node.page(search)).contains("tabledap/network_2"));
      for (String path : paths) {
        assertThat(at.node.page(path)).as(path).contains("stations").doesNotContain("INCOMPLETE");
      }
    }
  }

  @Test
  void a_put_over_a_compacted_damaged_day_names_the_remedy_and_works_after_a_deletion()
      throws Exception {
    Path source = Files.write(folder.resolve("source.out"), lostFile());
    try (var at = start("a")) {
      at.cli("put", source).expect(0);
      damage(at, at.putStored(file("2", "C", 1, ROWS, 2)), Fault.MISSING_ROWS);

      assertThat(at.cli("put", source).expect(4).err()).contains(LOST_DAY, "repair --drop-damaged");

      at.cli("delete", "--from", LOST_DAY, "--to", "2018-03-18", "--zone", "UTC", "--yes")
          .expect(0);
      at.cli("put", source).expect(0);
      assertThat(at.rows(1)).hasSize(ROWS);
      at.cli("status").expect(0);
    }
  }

  @Test
  void putting_the_same_file_again_restores_its_chunks() {
    try (var at = start("a")) {
      putAgain(at);
    }
  }

  @Test
  void putting_the_same_file_again_restores_its_chunks_in_a_real_mongod() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"));
        var at = inMongod(server)) {
      putAgain(at);
    }
  }

  private static void putAgain(DamageableNode at) {
    byte[] file = file("2", "B", 1, 40_000, 1);
    Set<ChunkId> chunks = at.addedBy(() -> at.node.put(file));
    damage(at, chunks, Fault.CORRUPT_ROWS);
    assertThat(at.cli("status").expect(1).out()).contains("2018-03-18");

    assertThat(at.node.put(file).getUnchanged()).isEqualTo(40_000);

    at.cli("repair").expect(0);
  }

  @Test
  void lost_objects_and_station_pages_are_named_and_dropped() {
    try (var at = start("a")) {
      var objects = new ObjectClient(at.node);
      byte[] bytes = new byte[2_500_000];
      new Random(1).nextBytes(bytes);
      objects.put("kept", "t", new byte[] {1, 2, 3});
      Set<ChunkId> radar = at.addedBy(() -> objects.put("radar", "t", bytes));
      Set<ChunkId> pages =
          at.addedBy(() -> at.node.put(STATIONS.getBytes(StandardCharsets.US_ASCII)));
      at.corrupt(at.largest(radar));
      at.remove(at.largest(pages));

      assertThat(at.cli("repair").expect(1).out())
          .contains("damaged object  radar", "1 pages of station descriptions");
      at.cli("repair", "--drop-damaged", "--yes").expect(0);

      assertThat(objects.list(ListObjectsRequest.newBuilder())).containsExactly("kept");
      Set<ChunkId> index = at.ids();
      index.remove(ChunkId.of(new byte[] {1, 2, 3}));
      index.removeAll(radar);
      objects.put("radar", "u", bytes);
      assertThat(objects.get("radar", 0, 0)).isEqualTo(bytes);
      at.node.put(STATIONS.getBytes(StandardCharsets.US_ASCII));
      assertThat(at.cli("stations").expect(0).out()).contains("Chris Crusta");

      index.forEach(at::remove);
      assertThat(at.cli("repair", "--drop-damaged", "--yes").expect(0).out())
          .contains("1 pages of the object index", "1 more objects");
      assertThat(objects.list(ListObjectsRequest.newBuilder())).containsExactly("radar");
    }
  }

  @Test
  void compaction_and_garbage_collection_raise_no_false_alarm() throws Exception {
    try (var at = start("a")) {
      var churn =
          CompletableFuture.runAsync(() -> {
            for (int seed = 0; seed < 10; seed++) {
              at.putStored(file("1", "A", seed % 2, ROWS, seed));
            }
          });
      var check =
          RepairRequest.newBuilder().setCheck(RepairCheck.newBuilder().setReadAll(true)).build();
      do {
        assertThat(
                await(at.node.call(BackupServiceGrpcClient.Repair, List.of(check)))
                    .get(0)
                    .getLostIdsList())
            .isEmpty();
      } while (!churn.isDone());
      churn.get();
    }
  }

  @Test
  void other_days_are_pushed_and_pulled_and_the_damaged_one_after_its_repair() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    var pull = new NodeConfig.Pull(Chosen.ALL, Duration.ofMillis(200));
    try (var source = federated("a", ports.get(0), peer("b", ports.get(1), Chosen.ALL, null))) {
      Set<ChunkId> second = fill(source);
      source.cli("backup", folder.resolve("backup")).expect(0);
      damage(source, second, Fault.MISSING_ROWS);
      try (var pushed = federated("b", ports.get(1));
          var pulled = federated("c", ports.get(2), peer("a", ports.get(0), null, pull))) {
        awaitDay(source, 2, pushed, pulled);
        source.node.put(file("1", "C", 0, 10, 4));
        awaitDay(source, 0, pushed, pulled);

        source.cli("repair", "--from", folder.resolve("backup")).expect(0);

        awaitDay(source, 1, pushed, pulled);
      }
    }
  }

  private static void awaitDay(DamageableNode source, int day, DamageableNode... others)
      throws Exception {
    List<String> rows = source.rows(day);
    for (DamageableNode other : others) {
      NodeFixture.eventually("day " + day, () -> assertThat(other.rows(day)).isEqualTo(rows));
    }
  }

  private DamageableNode federated(String name, int port, NodeConfig.Peer... peers) {
    var federation =
        new NodeConfig.Federation(List.of(peers), Duration.ofSeconds(10), 4, false, Map.of());
    return new DamageableNode(NodeFixture.config(folder.resolve(name), name, port, federation));
  }

  private static NodeConfig.Peer peer(String name, int port, Chosen push, NodeConfig.Pull pull) {
    return new NodeConfig.Peer(
        name,
        List.of(new HostPort("127.0.0.1", port)),
        NodeConfig.Peer.Dial.BOTH,
        null,
        null,
        push,
        pull,
        false);
  }

  @Tag("slow")
  @Test
  void in_a_cluster_a_chunk_is_lost_only_when_no_member_has_it() throws Exception {
    List<Member> members = NodeFixture.three();
    List<DamageableNode> all =
        members.stream()
            .map(m ->
                CompletableFuture.supplyAsync(
                    () ->
                        new DamageableNode(
                            NodeFixture.config(
                                folder.resolve(m.id()), new Members(m.id(), members))),
                    work -> new Thread(work).start()))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .toList();
    try {
      DamageableNode leader =
          NodeFixture.eventually(
              "a leader",
              () ->
                  all.stream()
                      .filter(one -> one.node.status().getRole().equals("LEADER"))
                      .findFirst()
                      .orElseThrow(AssertionError::new));
      List<DamageableNode> followers = all.stream().filter(one -> one != leader).toList();
      Set<ChunkId> second = leader.addedBy(() -> leader.node.put(file("2", "B", 1, 40_000, 1)));
      NodeFixture.eventually(
          "all copies", () -> assertThat(all).allMatch(one -> one.ids().containsAll(second)));
      leader.cli("backup", folder.resolve("backup")).expect(0);
      ChunkId rows = leader.largest(second);

      leader.remove(rows);
      followers.get(0).remove(rows);
      leader.cli("repair").expect(0);

      NodeFixture.eventually("read repair", () -> assertThat(leader.ids()).contains(rows));
      // A follower that is restoring its own copy can write it after the removal.
      String scrubbed =
          NodeFixture.eventually(
                  "no copy",
                  () -> {
                    all.forEach(one -> one.remove(rows));
                    DamageableNode.Run scrub = leader.cli("scrub", "--now");
                    assertThat(all).noneMatch(one -> one.ids().contains(rows));
                    return scrub;
                  })
              .expect(1)
              .out();
      assertThat(scrubbed).contains("2018-03-18");
      followers.get(0).cli("status").expect(1);
      followers.get(0).cli("repair", "--from", folder.resolve("backup")).expect(0);
      NodeFixture.eventually(
          "all copies", () -> assertThat(all).allMatch(one -> one.ids().contains(rows)));

      all.forEach(one -> one.corrupt(rows));
      followers.get(1).cli("repair", "--drop-damaged", "--yes").expect(0);
      for (DamageableNode one : all) {
        NodeFixture.eventually(
            "the drop",
            () -> assertThat(one.cli("status").expect(0).out()).contains("20,000 on 2 days"));
      }
    } finally {
      all.forEach(DamageableNode::close);
    }
  }
}
