package org.mesohub.node.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.StationCalls;
import org.mesohub.node.Supervisor;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.proto.v1.StationPeriod;
import org.mesohub.storage.store.CheckpointStore;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;

/** Data that earlier releases wrote opens whole; {@code deploy/fixture.sh} makes the fixtures. */
class StoredFormatsIT {
  /** The commits that introduced a format. */
  static final List<String> RELEASES =
      List.of(
          "f50ea64",
          "2f0278b",
          "62b4932",
          "b5db9b12",
          "b0d75a20",
          "b1491c7d",
          "6c6cf85e",
          "6959fb09",
          "9bb17a43",
          "b55aea83",
          "22aca28c");

  @TempDir Path folder;

  private void unpack(String release) throws IOException {
    try (var zip =
        new ZipInputStream(getClass().getResourceAsStream("formats/" + release + ".zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(folder.resolve(entry.getName()));
        } else {
          Files.copy(zip, folder.resolve(entry.getName()));
        }
      }
    }
  }

  private void assertWhole(NodeFixture node) throws IOException {
    assertReads(node, "get.csv", "get", "--qc", "keep", "-f", "csv");
    assertReads(node, "history.csv", "get", "--history", "-f", "csv");
    assertReads(node, "stations.csv", "stations", "-f", "csv");
    assertReads(node, "object.txt", "get", "--object", "notes/object.txt");
    // From feature level 13 on.
    if (Files.exists(folder.resolve("expected/raw.csv"))) {
      assertReads(node, "raw.csv", "get", "--raw", "-f", "csv");
      assertReads(node, "marked.csv", "get", "--qc", "mark", "-f", "csv");
      assertEdits(new StationCalls(node));
    }
  }

  private static void assertEdits(StationCalls calls) {
    assertThat(
            calls.edits(
                "networks: 'lab' kinds: ['rename', 'flag', 'adjust', 'withdraw'] withdrawn: true"))
        .map(edit -> edit.getChangeCase() + (edit.getWithdrawnBy().isEmpty() ? "" : " withdrawn"))
        .containsExactly("RENAME", "FLAG", "ADJUST", "FLAG withdrawn", "WITHDRAW");
    assertThat(calls.periods("MAST"))
        .map(period -> period.getFields().getElevationM())
        .containsExactly("", "1500", "1600");
    assertThat(calls.edits("networks: 'paged'")).hasSize(400);
    assertThat(calls.names("paged/P400")).containsExactly("Paged 400");
  }

  private void assertReads(NodeFixture node, String expected, String... command)
      throws IOException {
    String text = Files.readString(folder.resolve("expected").resolve(expected));
    assertThat(text.lines()).hasSizeGreaterThan(5);
    assertThat(RecoveryRig.run(node, command).succeeded().out()).isEqualTo(text);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  @Tag("long")
  void data_folders_open_whole_and_stay_so(String release) throws IOException {
    unpack(release);
    for (String ending : List.of("graceful", "killed")) {
      Path config = RecoveryRig.configure(folder.resolve(ending), "");
      try (var node = RecoveryRig.start(config)) {
        assertWhole(node);
        node.compact();
        node.restart();
        assertWhole(node);
        RecoveryRig.run(node, "scrub", "--now").succeeded();
      }
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void backups_restore_whole(String release) throws IOException {
    unpack(release);
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("backup").toString()).succeeded();
      assertWhole(node);
    }
  }

  /** The log has the entries {@code drop_damaged} and {@code retract_copies} after its snapshot. */
  @Test
  void dropped_days_and_retracted_copies_stay_gone() throws IOException {
    unpack("54985146");
    String rows = Files.readString(folder.resolve("expected/get.csv"));
    assertThat(rows)
        .contains("A,2018-03-17", "B,2018-03-17T00")
        .doesNotContain("2018-03-16", "B,2018-03-17T01");
    try (var node = RecoveryRig.start(RecoveryRig.configure(folder.resolve("killed"), ""))) {
      assertReads(node, "get.csv", "get", "--qc", "keep", "-f", "csv");
      node.compact();
      node.restart();
      assertReads(node, "get.csv", "get", "--qc", "keep", "-f", "csv");
      RecoveryRig.run(node, "scrub", "--now").succeeded();
    }
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("lost").toString()).succeeded();
      assertReads(node, "get.csv", "get", "--qc", "keep", "-f", "csv");
    }
  }

  @Test
  void settings_keep_their_effect() throws IOException {
    unpack("6959fb09");
    String token = Files.readString(folder.resolve("expected/token.txt")).strip();
    try (var node = RecoveryRig.start(RecoveryRig.configure(folder.resolve("restricted"), ""))) {
      assertThat(RecoveryRig.run(node, "get", "-n", "valley").err()).contains("token");
      assertThat(RecoveryRig.run(node, "peer", "status", "--token", token).text())
          .contains("utah", "farm", "valley (copy)");
      assertThat(
              RecoveryRig.run(node, "get", "-n", "former", "-f", "csv", "--token", token)
                  .succeeded()
                  .out())
          .contains("valley,F,2018-03-18T01:00:00Z");
    }
  }

  /** The oldest and the newest format with undated descriptions. */
  @ParameterizedTest
  @ValueSource(strings = {"f50ea64", "b0d75a20"})
  void stations_of_earlier_lists_can_be_moved_corrected_and_reverted(String release)
      throws IOException {
    unpack(release);
    try (var node = RecoveryRig.start(RecoveryRig.configure(folder.resolve("graceful"), ""))) {
      var calls = new StationCalls(node);
      long move = calls.edit("station: 'ROOF' from_us: 5 describe {latitude: '41'}").getCommit();
      long list = calls.list("new.csv", "lab,ROOF,Top,40.5,-111.5\n").getCommit();
      node.compact();
      node.restart();
      assertThat(calls.periods("ROOF"))
          .map(StationPeriod::getFields)
          .map(at -> at.getName() + " " + at.getLatitude() + " " + at.getElevationM())
          .containsExactly("Top 40.5 1400", "Top 41 1400");

      calls.revert("commit: " + move);
      calls.revert("commit: " + list);
      assertWhole(node);
    }
  }

  @Test
  void a_commit_from_before_the_journal_can_be_reverted() throws IOException {
    unpack("f50ea64");
    try (var node = RecoveryRig.start(RecoveryRig.configure(folder.resolve("graceful"), ""))) {
      assertThat(RecoveryRig.run(node, "commits").succeeded().err()).contains("not recorded");
      long rows = node.status().getRows();
      RecoveryRig.run(node, "revert", "--commit", "1", "-y").succeeded();
      assertThat(node.status().getRows()).isLessThan(rows);
      RecoveryRig.run(node, "revert", "--commit", "" + node.status().getCommit(), "-y").succeeded();
      assertReads(node, "get.csv", "get", "--qc", "keep", "-f", "csv");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_paged_checkpoint_recovers_its_journal_or_reports_the_loss(boolean isPageLost)
      throws IOException {
    unpack("b487f62a");
    Path data = folder.resolve("graceful");
    Path config = RecoveryRig.configure(data, "");
    if (isPageLost) {
      deletePagesAndOlderCheckpoint(data);
    }

    String report = RecoveryRig.recover(config, "--yes").succeeded().out();

    assertThat(report.contains("older records")).as(report).isEqualTo(isPageLost);
    try (var node = RecoveryRig.start(config)) {
      assertThat(RecoveryRig.all(node)).hasSize(140);
      assertThat(RecoveryRig.run(node, "commits", "-f", "csv").succeeded().out().lines())
          .filteredOn(line -> line.contains("logger-"))
          .hasSize(isPageLost ? 12 : 140);
    }
  }

  private static void deletePagesAndOlderCheckpoint(Path data) {
    Vertx vertx = Vertx.vertx();
    try (var mongo = EmbeddedMongo.open(data.resolve("mongo"), 0)) {
      var database =
          new MongoVerticle(
              MongoOptions.of(mongo.connectionString()), mongo, Future::succeededFuture);
      vertx.deployVerticle(database).await();
      CheckpointStore store = database.checkpoints();
      String newest = new Checkpoints(store).heads().get(0).number();
      store
          .delete(store.names().await().stream().filter(n -> !n.startsWith(newest)).toList())
          .await();
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void a_store_from_before_checkpoints_is_not_opened_without_its_log() throws IOException {
    unpack("f50ea64");
    Path data = folder.resolve("graceful");
    Path config = RecoveryRig.configure(data, "");
    Files.move(data.resolve("raft"), folder.resolve("moved"));
    assertThat(RecoveryRig.refusal(config)).contains("the store holds data", "mesohub recover");

    assertThat(RecoveryRig.recover(config, "--yes").succeeded().out()).contains("everything");
    try (var node = RecoveryRig.start(config)) {
      node.put(RecoveryRig.file("A", 0, 2));
      node.compact();
    }

    RecoveryRig.recover(config, "--yes", "--log", folder.resolve("moved").toString()).succeeded();
    try (var node = RecoveryRig.start(config)) {
      assertWhole(node);
    }
  }

  /**
   * The invited member's folder was copied, after it had missed the removal of a token from the
   * founder's file.
   */
  @ParameterizedTest
  @ValueSource(strings = {"9bb17a43", "b55aea83"})
  @Tag("long")
  void invited_members_keep_their_cluster_and_configuration(String release) throws Exception {
    unpack(release);
    Files.setLastModifiedTime(
        folder.resolve("invited/member/shared.yaml"), FileTime.from(Instant.now().plusSeconds(60)));
    Supervisor founder =
        member(
            "founder",
            "security: {tokens: [{principal: ops, token: the-current-token, rights: [read]}]}");
    Supervisor invited = member("invited", "");
    assertThat(invited.config().tokens()).extracting("secret").containsExactly("token-in-a-file");
    try (var client = new NodeFixture(invited.config().listen().port())) {
      NodeFixture.await(Future.join(founder.start(), invited.start()));
      for (Supervisor member : List.of(founder, invited)) {
        NodeFixture.eventually(
            "the founder's configuration, in the log",
            () -> {
              assertThat(appliedVersion(member)).isPositive();
              return assertThat(member.config().tokens())
                  .extracting("secret")
                  .containsExactly("the-current-token");
            });
      }
      assertThat(folder.resolve("founder/member/shared.yaml")).doesNotExist();
      String rows = Files.readString(folder.resolve("expected/get.csv"));
      NodeFixture.eventually(
          "the rows",
          () ->
              assertThat(
                      RecoveryRig.run(
                              client,
                              "get",
                              "--qc=keep",
                              "-f",
                              "csv",
                              "--token",
                              "the-current-token")
                          .out())
                  .isEqualTo(rows));
    } finally {
      NodeFixture.await(Future.join(founder.close(), invited.close()));
    }
  }

  private static long appliedVersion(Supervisor member) {
    try {
      var applied = new MemberFolder(member.config().data()).applied();
      return applied == null ? 0 : applied.getVersion();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Supervisor member(String name, String yaml) throws Exception {
    Path file =
        Files.writeString(folder.resolve(name + ".yaml"), "tuning: {warmUp: false}\n" + yaml);
    return new Supervisor(
        new ConfigSource(
            file,
            Map.of(
                "data",
                folder.resolve(name).toString(),
                "listen",
                "127.0.0.1:" + FreePorts.one())));
  }

  /** The backup has an answer for a field, and one for a table with a row of units and a zone. */
  @Test
  void restored_answers_keep_their_effect() throws IOException {
    unpack("answers");
    Path table =
        Files.writeString(
            folder.resolve("a.csv"), "time,Outside,RELH\n,°C,%\n2024-02-01 12:00,4.5,40\n");
    Path lines =
        Files.writeString(folder.resolve("b.txt"), "dust,station=B x1=21.5 1704067200000000000\n");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("backup").toString()).succeeded();
      RecoveryRig.run(node, "put", table.toString(), "--network=lab", "--station=A").succeeded();
      RecoveryRig.run(node, "put", lines.toString(), "--network=lab", "--format=influx")
          .succeeded();
      assertThat(RecoveryRig.run(node, "get", "--var=air_temperature", "-f", "csv").out())
          .contains("A,2024-02-01T10:00:00Z,4.5", "B,2024-01-01T00:00:00Z,21.5");
    }
  }

  /**
   * The backup has the records of a table with a zone, a factor and a corrected unit, and a field
   * that holds.
   */
  @Test
  void restored_sensor_records_keep_their_effect() throws IOException {
    unpack("b55aea83");
    Path table =
        Files.writeString(folder.resolve("a.csv"), "time,Temp,tips\n2024-02-02 12:00,30,5\n");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("sensors").toString()).succeeded();
      RecoveryRig.run(node, "put", table.toString(), "--network=lab", "--station=A").succeeded();
      assertThat(
              RecoveryRig.run(
                      node,
                      "get",
                      "--station=A",
                      "--var=TMPF,tips",
                      "--from=2024-02-02",
                      "-f",
                      "csv")
                  .out())
          .contains("TMPF", "A,2024-02-02T10:00:00Z,30,1");
      assertThat(
              RecoveryRig.run(
                      node,
                      "latest",
                      "--station=B",
                      "--var=air_temperature",
                      "--from=2024",
                      "-f",
                      "csv")
                  .out())
          .containsPattern("B,2024-01-01T01:00:00Z,+4");
    }
  }

  /** The fixture has tips at 0.2 and 0.5 mm around a correction by hand, and a rejected row. */
  @Test
  void restored_values_keep_their_sources_and_meanings() throws IOException {
    unpack("22aca28c");
    Path logger =
        Files.writeString(folder.resolve("logger.csv"), "time,tips\n2024-02-01T01:00Z,1\n");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("meanings").toString()).succeeded();
      RecoveryRig.run(node, "sensors", "set", "lab/A", "tips=*0.1", "--apply").succeeded();
      RecoveryRig.run(node, "put", logger.toString(), "--network=lab", "--station=A").succeeded();
      assertThat(RecoveryRig.run(node, "get", "-f", "csv").out())
          .containsSubsequence("00:00:00Z,0.1\n", "01:00:00Z,9.5\n", "02:00:00Z,0.1\n");
      assertThat(RecoveryRig.run(node, "get", "--rejects").out()).contains("never,1");
      assertThat(RecoveryRig.run(node, "get", "--as-of", "1000").err()).contains("was lost");
    }
  }

  /** The fixture has 5, 9 and 45 °C on a day with a drift from 0 to -2 K, and no rain. */
  @Test
  void restored_drifts_and_estimates_keep_their_meaning() throws IOException {
    unpack("d7ee9b2a");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("estimates").toString()).succeeded();
      node.restart();
      assertThat(RecoveryRig.run(node, "get", "--var=air_temperature", "-f", "csv").out())
          .contains(
              "06:00:00Z,4.5,", "12:00:00Z,8.0,", "18:00:00Z,6,air_temperature[Cel]:estimated");
      assertThat(
              RecoveryRig.run(node, "stats", "--var=precipitation", "--stat=sum", "-f", "csv")
                  .out())
          .contains("2024-02-02,precipitation,mm,12.0,", " estimated,");
    }
  }

  /** The fixture's rows were put at 06, 12 and 18 UTC, and the last is flagged. */
  @Test
  void restored_approvals_and_shifts_keep_their_meaning() throws IOException {
    unpack("fb9940e1");
    Path file =
        Files.writeString(
            folder.resolve("again.csv"),
            "time,air_temperature[Cel]\n2024-02-01T06:00Z,5.0\n2024-02-01T12:00Z,9.0\n");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("review").toString()).succeeded();
      node.restart();
      assertThat(
              RecoveryRig.run(node, "put", file.toString(), "--network=lab", "--station=A").out())
          .contains("0 stored, 2 unchanged");
      assertThat(RecoveryRig.run(node, "get", "-f", "csv").out())
          .endsWith(
              "T05:00:00Z,5.0\nlab,A,2024-02-01T11:00:00Z,9.0\nlab,A,2024-02-01T17:00:00Z,\n");
      assertThat(RecoveryRig.run(node, "delete", "--yes", "-s", "A").err()).contains("is final");

      String listed = RecoveryRig.run(node, "aside", "-f", "csv").out().strip();
      RecoveryRig.run(node, "approve", "--withdraw", listed.substring(listed.lastIndexOf(',') + 1))
          .succeeded();
      RecoveryRig.run(node, "aside", "--apply").succeeded();
      assertThat(RecoveryRig.run(node, "get", "-f", "csv").out()).contains("T05:00:00Z,4.0\n");
    }
  }

  @Test
  void a_restored_delivery_keeps_its_position() throws IOException {
    unpack("0f15074f");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("deliveries").toString()).succeeded();
      node.restart();
      assertThat(RecoveryRig.run(node, "deliver", "list").out())
          .containsPattern(
              "feed,paused,2027-01-09T[^,]*,1,1d,file:/tmp/mesohub-delivered,rows of lab,");
      Path out = Files.createDirectory(folder.resolve("out"));
      RecoveryRig.run(
              node, ("deliver set feed -n lab --every=1d --test --to=file:" + out).split(" "))
          .succeeded();
      try (Stream<Path> files = Files.list(out)) {
        assertThat(files.sorted().findFirst().orElseThrow())
            .content()
            .hasLineCount(2)
            .contains("2024-01-15T06:00:00Z,10.0");
      }
    }
  }

  @Test
  void restored_tokens_keep_their_groups_and_expiry() throws IOException {
    unpack("75157d78");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("limits").toString()).succeeded();
      node.restart();
      String ofGroup = Files.readString(folder.resolve("group.token")).strip();
      String expired = Files.readString(folder.resolve("expired.token")).strip();
      assertThat(RecoveryRig.run(node, "get", "--token", ofGroup).out())
          .contains("lab,A,")
          .doesNotContain("lab,B,");
      assertThat(RecoveryRig.run(node, "get", "--token", expired).err())
          .contains("expired at 2027-01-09");
    }
  }

  @Test
  void restored_decimals_keep_their_written_digits() throws IOException {
    unpack("6df21c24");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("decimals").toString()).succeeded();
      node.restart();
      assertThat(RecoveryRig.run(node, "get", "--raw", "-f", "csv").out().lines().skip(1))
          .containsExactlyElementsOf(
              Files.readAllLines(folder.resolve("expected/decimals.csv")).stream()
                  .skip(1)
                  .map(line -> "lab," + line.replace(":00Z", ":00:00Z"))
                  .toList());
    }
  }

  /** The fixtures have 3, 22 and 5 mm in three hours, and a flag that reaches into the third. */
  @ParameterizedTest
  @CsvSource({"b49ba0b8, 3.0", "2c28c77e, 8.0"})
  void restored_flags_of_rain_keep_their_meaning(String release, String total) throws IOException {
    unpack(release);
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("flags").toString()).succeeded();
      node.restart();
      assertThat(
              RecoveryRig.run(node, "stats", "--var=precipitation", "--stat=sum", "-f", "csv")
                  .out())
          .contains(",mm," + total + ",");
    }
  }

  @Test
  void restored_edits_and_sensors_stay_public_or_private() throws IOException {
    unpack("f1d73736");
    Path files = folder.resolve("package");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("marks").toString()).succeeded();
      assertThat(RecoveryRig.run(node, "export", files.toString(), "--package").succeeded().err())
          .contains("1 variable (private_wind_speed); 1 attribute (phone); 1 note; 1 reason");
    }
    assertThat(files.resolve("station_history.csv")).content().contains("mown", "steel");
    assertThat(files.resolve("flags.csv")).content().contains("frost");
  }

  /** The fixture has tips at 0.2 mm, which no other factor has ever read. */
  @Test
  void values_without_meanings_are_converted_once_by_their_only_factor() throws IOException {
    unpack("b55aea83");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("sensors").toString()).succeeded();
      for (String factor : List.of("0.5", "0.5", "0.1")) {
        RecoveryRig.run(node, "sensors", "set", "lab/A", "tips=*" + factor, "--apply").succeeded();
        assertThat(RecoveryRig.run(node, "get", "--station=A", "--var=tips", "-f", "csv").out())
            .endsWith("Z," + factor + "\n");
      }
    }
  }

  /** The fixture has one tip of sensors.csv, which was stored without its factor. */
  @Test
  void a_new_factor_lets_no_earlier_file_undo_a_correction_by_hand() throws IOException {
    unpack("b55aea83");
    Path logger =
        Files.writeString(folder.resolve("sensors.csv"), "time,Temp,tips\n2024-02-01 12:00,28,1\n");
    Path fix =
        Files.writeString(
            folder.resolve("fix.csv"),
            "time,lwe_thickness_of_precipitation_amount[mm]\n2024-02-01T10:00Z,9.5\n");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("sensors").toString()).succeeded();
      RecoveryRig.run(node, "put", fix.toString(), "--network=lab", "--station=A").succeeded();
      RecoveryRig.run(node, "sensors", "set", "lab/A", "tips=*0.5", "--apply").succeeded();
      assertThat(
              RecoveryRig.run(node, "put", logger.toString(), "--network=lab", "--station=A")
                  .succeeded()
                  .err())
          .contains("not stored: 1 value");
      assertThat(RecoveryRig.run(node, "get", "--station=A", "--var=tips", "-f", "csv").out())
          .endsWith("Z,9.5\n");
    }
  }

  /** The fixture also has the secrets of its token and of its console key. */
  @Test
  void a_restored_service_keeps_its_name_access_and_partner() throws IOException {
    unpack("b55aea83");
    String token =
        "--token=" + Files.readString(folder.resolve("expected/service-token.txt")).strip();
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      assertThat(RecoveryRig.run(node, "restore", folder.resolve("service").toString()).out())
          .containsSubsequence(
              "cluster name: hub",
              "alert rules: frost",
              "partners: lab",
              "missing:",
              "frost",
              "the key");
      var http = new HttpProbe(node.port());
      http.get("/erddap/tabledap/observations.csv").expect(401);
      http.get(
              "/data/report/"
                  + Files.readString(folder.resolve("expected/console-key.txt")).strip()
                  + "?dateutc=now&tempf=50")
          .expect(200);
      assertThat(RecoveryRig.run(node, "access", "resume", token).out())
          .contains("shares with lab: uni (copy)");
      assertThat(http.get("/erddap/tabledap/observations.csv").expect(200).text())
          .contains("ROOF", "SHED");
    }
  }

  /**
   * The backup has three days of a running total, a flag of the second and a declared wrap in the
   * third.
   */
  @Test
  void restored_rules_of_days_keep_their_effect() throws IOException {
    unpack("b55aea83");
    try (var node = new NodeFixture(folder.resolve("empty"))) {
      RecoveryRig.run(node, "restore", folder.resolve("days").toString()).succeeded();
      assertThat(
              RecoveryRig.run(node, "stats", "--var=precipitation", "--stat=sum", "-f", "csv")
                  .out()
                  .lines()
                  .skip(1))
          .map(line -> line.split(",", -1))
          .map(cells -> cells[2] + " " + cells[5] + " " + cells[6])
          .containsExactly("2018-03-10 24.0 1.0", "2018-03-12 24.0 1.0");
    }
  }
}
