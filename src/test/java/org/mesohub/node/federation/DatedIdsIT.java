package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.StationCalls;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.EditResponse;

/** Renames, joins and released ids, at the owner, a forwarding peer and a copy. */
@Tag("long")
class DatedIdsIT {
  private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");
  private static final String OFFSET =
      "reason: 'x', adjust: {variable: 'air_temperature', offset: '-1', unit: 'Cel'}";
  private static final String BAD = "reason: 'x', flag: {variable: 'all', grade: BAD}";

  private static Federation clusters;
  private static NodeFixture owner;
  private static StationCalls calls;
  private static int networks;

  private final String network = "n" + networks++;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    clusters = new Federation(folder, List.of("a", "b", "c"));
    owner = clusters.start("a", "");
    calls = new StationCalls(owner);
    clusters.start("b", "", clusters.peer("a"));
    clusters.start("c", "", clusters.peer("a", "pull: {networks: [], every: 1s}"));
  }

  @AfterAll
  static void stop() {
    clusters.close();
  }

  private static long micros(int hour) {
    return START.plusSeconds(3_600L * hour).toEpochMilli() * 1_000;
  }

  /** Hourly values from an hour on; returns the commit. */
  private long put(String column, String id, int hour, int... values) {
    var file = new StringBuilder("network,station,time," + column + "\n");
    for (int i = 0; i < values.length; i++) {
      file.append(
          "%s,%s,%s,%d\n"
              .formatted(network, id, START.plusSeconds(3_600L * (hour + i)), values[i]));
    }
    return owner.put(file.toString().getBytes(UTF_8)).getCommit();
  }

  private long put(String id, int hour, int... celsius) {
    return put("air_temperature[Cel]", id, hour, celsius);
  }

  private String edit(String id, String change) {
    return calls.edit(json(id, change)).getEdits(0).getId();
  }

  private String json(String id, String change) {
    return "network: '%s', station: '%s', %s".formatted(network, id, change);
  }

  private EditResponse withdraw(String id) {
    return calls.edit("withdraw: '" + id + "'");
  }

  private void revert(long commit) {
    calls.revert("commit: " + commit);
  }

  private DeleteResponse delete(String id, boolean purges) {
    var request = DeleteRequest.newBuilder();
    (purges ? request.getPurgeBuilder() : request.getSelectionBuilder())
        .addNetworks(network)
        .addStations(id);
    return owner.delete(request.build());
  }

  /** The rows of a station as {@code ID=VALUE}, without the bad values. */
  private String read(String cluster, String id, String options) {
    HttpProbe.Reply reply =
        new HttpProbe(clusters.at(cluster).port())
            .get(
                "/erddap/tabledap/observations.csv0?station,air_temperature&network=%%22%s%%22&station=%%22%s%%22&.qc=remove%s"
                    .formatted(network, id, options));
    return reply.status() == 404
        ? ""
        : reply.expect(200).text().strip().replace(".0", "").replace(',', '=').replace('\n', ' ');
  }

  private void assertReads(String id, String expected) throws InterruptedException {
    clusters.settle();
    for (String cluster : List.of("a", "b", "c")) {
      assertThat(read(cluster, id, "")).as(cluster).isEqualTo(expected);
    }
  }

  private void assertCopyReads(String id, String expected) throws InterruptedException {
    NodeFixture.eventually(
        "the copy reads " + expected,
        () -> read("c", id, "&.scope=local").equals(expected) ? true : null);
  }

  private void assertRain(String options, double millimetres) throws InterruptedException {
    clusters.settle();
    for (String cluster : List.of("a", "b", "c")) {
      List<String> lines =
          new HttpProbe(clusters.at(cluster).port())
              .get("/stats.csv?var=precipitation&network=" + network + options)
              .expect(200)
              .text()
              .lines()
              .toList();
      int sum = List.of(lines.get(0).split(",")).indexOf("sum");
      assertThat(Double.parseDouble(lines.get(1).split(",")[sum]))
          .as(cluster)
          .isEqualTo(millimetres);
    }
  }

  @Test
  void aRuleFollowsItsStationToANewIdButNotIntoAJoin() throws Exception {
    put("OLD", 0, 10);
    edit("OLD", OFFSET);
    edit("OLD", "rename: 'MID'");
    put("MID", 1, 10);
    put("NEW", 2, 10);
    edit("MID", "rename: 'NEW'");
    put("NEW", 3, 10);
    assertReads("OLD", "NEW=9 NEW=9 NEW=10 NEW=10");

    put("NEW", 0, 20);
    assertReads("NEW", "NEW=19 NEW=9 NEW=10 NEW=10");

    edit("NEW", OFFSET);
    assertReads("NEW", "NEW=19 NEW=9 NEW=9 NEW=9");
    assertCopyReads("NEW", "NEW=19 NEW=9 NEW=9 NEW=9");
  }

  @Test
  void whereBothStationsHaveRowsEachCellKeepsItsOwnRules() throws Exception {
    put("OLD", 0, 1, 2, 3);
    put("relative_humidity[%]", "NEW", 1, 50);
    put("NEW", 2, 13, 14);
    edit("OLD", BAD);
    edit("OLD", "rename: 'NEW'");

    assertReads("NEW", "NEW=NaN NEW=NaN NEW=13 NEW=14");
  }

  @Test
  void recordsKeepThePeriodsOfTheirStations() {
    put("OLD", 0, 1);
    put("NEW", 5, 1);
    put("TYPO", 7, 1);
    edit("OLD", "describe: {name: 'Roof', elevation_m: '400'}");
    edit("NEW", "describe: {elevation_m: '900'}");
    edit("OLD", "from_us: %d, describe: {status: 'INACTIVE'}".formatted(micros(2)));
    edit("TYPO", "describe: {name: 'Wrong'}");
    edit("TYPO", "remove: true");
    edit("OLD", "rename: 'NEW'");
    edit("TYPO", "rename: 'NEW'");

    assertThat(calls.periods(network + "/NEW"))
        .extracting(one ->
            "%d %s %s %s"
                .formatted(
                    one.getFromUs(),
                    one.getFields().getName(),
                    one.getFields().getElevationM(),
                    one.getFields().getStatus()))
        .containsExactly("0 Roof 400 ", micros(2) + " Roof 400 INACTIVE", micros(5) + " Roof 900 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"precipitation_gauge_total[mm]", "precipitation_since_0000_utc[mm]"})
  void aCounterRestartsAtAJoinButNotAtANewId(String counter) throws Exception {
    put(counter, "OLD", 1, 0, 1);
    edit("OLD", "rename: 'MID'");
    put(counter, "MID", 3, 3, 3);
    put(counter, "NEW", 5, 85, 85, 89);
    edit("MID", "reason: 'x', adjust: {variable: 'precipitation', gain: '2'}");
    edit("MID", "rename: 'NEW'");

    assertRain("", 2 * 3 + 4);
    assertRain("&raw=true", 3 + 4);
  }

  @Test
  void revertsLeaveTheLatestRemainingPutOfAnyId() throws Exception {
    put("NEW", 0, 7);
    put("OLD", 0, 55);
    String rename = edit("OLD", "rename: 'NEW'");
    long correction = put("NEW", 0, 12);
    long mistake = put("OLD", 0, 33);
    assertCopyReads("NEW", "NEW=33");

    revert(mistake);
    assertReads("NEW", "NEW=12");
    assertCopyReads("NEW", "NEW=12");

    revert(correction);
    assertReads("NEW", "NEW=55");
    assertCopyReads("NEW", "NEW=55");

    revert(delete("NEW", false).getCommit());
    owner.compact();
    assertReads("NEW", "NEW=55");

    withdraw(rename);
    assertReads("NEW", "NEW=7");
    assertReads("OLD", "OLD=55");
  }

  @Test
  void aReleasedIdBelongsToAnotherStationFromItsDate() throws Exception {
    put("ROOF", 0, 1, 2, 3);
    put("TEST", 1, 20);
    edit("ROOF", OFFSET);
    edit("ROOF", "describe: {name: 'Old roof'}");
    String rename = edit("ROOF", "rename: 'ROOF_OLD'");
    assertThatThrownBy(() -> edit("TEST", "rename: 'ROOF'"))
        .hasMessageContainingAll("former id of", "station release", "--join");
    assertThatThrownBy(() -> edit("TEST", "release_from_us: 0")).hasMessageContaining("current id");

    String release = edit("ROOF", "release_from_us: " + micros(3));
    edit("TEST", "rename: 'ROOF'");
    put("ROOF", 99, 30);

    assertReads("ROOF_OLD", "ROOF_OLD=0 ROOF_OLD=1 ROOF_OLD=2");
    assertReads("ROOF", "ROOF=20 ROOF=30");
    assertCopyReads("ROOF", "ROOF=20 ROOF=30");
    assertThat(calls.stations("networks: ['" + network + "']"))
        .extracting(one ->
            List.of(one.getStation().getId(), one.getName(), one.getFirstUs(), one.getLastUs())
                .toString())
        .containsExactly(
            List.of("ROOF", "", micros(1), micros(99)).toString(),
            List.of("ROOF_OLD", "Old roof", micros(0), micros(2)).toString());
    assertThatThrownBy(() -> withdraw(rename)).hasMessageContaining(release);
    assertThatThrownBy(() -> withdraw(release)).hasMessageContaining("depends on it");

    long deletion = delete("ROOF", false).getCommit();
    assertReads("ROOF", "");
    assertReads("ROOF_OLD", "ROOF_OLD=0 ROOF_OLD=1 ROOF_OLD=2");
    revert(deletion);
    DeleteResponse purged = delete("ROOF_OLD", true);

    assertThat(purged.getErasedVersions()).isEqualTo(3);
    assertThat(purged.getIdsList())
        .extracting(id -> id.getStation().getId() + " " + id.getToUs())
        .containsExactly("ROOF_OLD 0", "ROOF " + micros(3));
    assertReads("ROOF_OLD", "");
    assertReads("ROOF", "ROOF=20 ROOF=30");
  }

  @Test
  void aWithdrawnRenameLeavesLaterEditsWithTheirRows() throws Exception {
    put("OLD", 0, 10);
    String rename = edit("OLD", "rename: 'NEW'");
    String rule = edit("OLD", OFFSET);
    edit("NEW", "describe: {name: 'Roof'}");

    assertThat(withdraw(rename).getWarningsList()).singleElement().asString().contains(rule);

    assertReads("OLD", "OLD=9");
    assertThat(calls.stations("networks: ['" + network + "']"))
        .extracting(one -> one.getStation().getId() + " " + one.getName())
        .containsExactly("OLD Roof");
    put("OTHER", 0, 20);
    edit("OTHER", "rename: 'NEW'");
    put("NEW", 1, 21);
    assertReads("NEW", "NEW=20 NEW=21");
    assertThat(calls.names(network + "/NEW")).containsExactly("");
    withdraw(rule);
    assertReads("OLD", "OLD=10");
  }

  @Test
  void neitherALateRowNorARepeatedListRetiresTheSuccessor() {
    byte[] list =
        "network,station,latitude,longitude,status\n%1$s,OLD,1,1,INACTIVE\n%1$s,NEW,2,2,\n"
            .formatted(network)
            .getBytes(UTF_8);
    put("OLD", 0, 1, 1, 1, 1);
    put("NEW", 2, 1);
    owner.put(list);
    edit("OLD", "rename: 'NEW'");
    owner.put(list);

    assertThat(calls.periods(network + "/NEW"))
        .extracting(one -> one.getFields().getLatitude() + one.getFields().getStatus())
        .containsExactly("1INACTIVE", "2");
  }

  @Test
  void aReplacedFileDoesNotOutrankALaterPutOfAnotherId(@TempDir Path folder) throws Exception {
    String row =
        "network,station,time,air_temperature[Cel]\n" + network + ",OLD,2024-01-01T0%d:00:00Z,33\n";
    Path file = Files.writeString(folder.resolve("logger.csv"), row.formatted(0));
    put("OLD", 0, 55);
    RecoveryRig.run(owner, "put", file.toString()).succeeded();
    edit("OLD", "rename: 'NEW'");
    put("NEW", 0, 12);

    RecoveryRig.run(owner, "put", "--replace", Files.writeString(file, row.formatted(1)).toString())
        .succeeded();

    assertReads("NEW", "NEW=12 NEW=33");
  }

  @Test
  void aPutFromBeforeAReleaseNamesTheStationThatGetsIt() {
    put("A", 0, 1);
    edit("A", "rename: 'B'");
    edit("A", "release_from_us: " + micros(1));
    String row =
        "network,station,time,air_temperature[Cel]\n" + network + ",A,2024-01-01T0%d:00:00Z,2\n";

    assertThat(owner.put(row.formatted(0).getBytes(UTF_8)).toString())
        .contains("belong to " + network + "/B");
    assertThat(owner.put(row.formatted(1).getBytes(UTF_8)).toString()).doesNotContain("belong to");
  }

  @Test
  void anAnnouncedReplacementKeepsItsOverlappingRows() throws Exception {
    put("OLD", 0, 25, 25);
    edit("OLD", OFFSET);
    edit("OLD", "rename: 'NEW' join {}");
    put("NEW", 1, 20, 20);

    assertReads("NEW", "NEW=24 NEW=20 NEW=20");
  }

  @Test
  void theSiteOfARetiredIdEndsWithItsRows() {
    put("OLD", 0, 1);
    put("OLD", 72, 1);
    put("NEW", 24, 1);
    edit("OLD", "describe: {elevation_m: '400', status: 'INACTIVE'}");
    edit("NEW", "describe: {elevation_m: '900'}");
    edit("OLD", "rename: 'NEW'");

    assertThat(calls.periods(network + "/NEW"))
        .extracting(one -> one.getFields().getElevationM() + one.getFields().getStatus())
        .endsWith("400INACTIVE", "900");
  }

  @Test
  void anOffsetMayEndWhereTheUnitChanges() {
    put("battery[V]", "A", 0, 12);
    put("battery[%]", "A", 12, 87);

    assertThat(
            edit(
                "A",
                "to_us: %d reason: 'x' adjust {variable: 'battery' offset: '0.5' unit: 'V'}"
                    .formatted(micros(12))))
        .isNotEmpty();
  }

  @Test
  void aValueThatWasRestoredBeforeAJoinKeepsItsRank() throws Exception {
    put("NEW", 1, 13);
    put("OLD", 0, 55, 56);
    long correction = put("NEW", 0, 12);
    long mistake = put("OLD", 0, 33, 34);
    assertCopyReads("OLD", "OLD=33 OLD=34");
    revert(mistake);
    edit("OLD", "rename: 'NEW'");
    assertReads("NEW", "NEW=12 NEW=56");
    assertCopyReads("NEW", "NEW=12 NEW=56");

    revert(correction);
    assertReads("NEW", "NEW=55 NEW=56");
  }

  @Test
  void aDeletionNamesTheRulesThatRemainAndItsRevertCountsEachRowOnce() {
    put("OLD", 0, 1, 2);
    put("NEW", 1, 3, 4);
    String rule = edit("NEW", OFFSET);
    String ended = edit("NEW", "to_us: " + micros(9) + " " + BAD);
    edit("OLD", "rename: 'NEW'");
    long rows = owner.status().getRows();
    assertThat(run("delete --yes -s %s/NEW"))
        .contains("3 rows deleted", "station withdraw " + rule)
        .doesNotContain(ended);
    assertThat(calls.revert("commit: " + owner.status().getCommit()).getRestored()).isEqualTo(3);
    assertThat(owner.status().getRows()).isEqualTo(rows);
  }

  private String run(String command) {
    return RecoveryRig.run(owner, command.formatted(network).split(" ")).succeeded().text();
  }

  @Test
  void aBadValueGivesWayToTheGoodOneOfTheOtherId() throws Exception {
    put("NEW", 1, 12, 13);
    put("air_temperature[K]", "OLD", 1, 300);
    put("OLD", 2, 3, 4);
    edit("OLD", BAD);
    edit("NEW", OFFSET);
    edit("OLD", "rename: 'NEW'");
    assertReads("NEW", "NEW=11 NEW=12 NEW=NaN");
  }

  @Test
  void ofTwoCountersSideBySideOneIsFollowed() throws Exception {
    String counter = "precipitation_gauge_total[mm]";
    for (int hour = 0; hour < 7; hour++) {
      put(counter, hour % 2 == 0 ? "OLD" : "NEW", hour, (hour % 2 == 0 ? 20 : 85) + hour);
    }
    put(counter, "NEW", 7, 91, 93);
    edit("OLD", "rename: 'NEW'");
    assertRain("", 93 - 86);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJoinThatWasStoredAsAPlainRenameIsFoundAndAmended(boolean reverted) throws Exception {
    put("FIRST", 0, 10);
    edit("FIRST", "rename: 'OLD'");
    put("OLD", 1, 10);
    put("NEW", 2, 10);
    edit("OLD", OFFSET);
    edit("OLD", "describe: {elevation_m: '400'}");
    edit("NEW", "describe: {elevation_m: '900', name: 'New'}");
    long rename = calls.renameUnmarked(network, "OLD", "NEW");
    String later = edit("NEW", OFFSET.replace("-1", "5"));
    edit("NEW", "describe: {name: 'Roof'}");
    assertCopyReads("NEW", "NEW=14 NEW=14 NEW=14");
    String command = "station rename %s/OLD NEW --join";
    assertThat(run("station show %s/NEW"))
        .contains(command.formatted(network))
        .containsOnlyOnce("--join");

    if (reverted) {
      revert(rename);
    }
    assertThat(run(command)).contains("the records of OLD apply").doesNotContain(later);

    assertReads("NEW", "NEW=14 NEW=14 NEW=15");
    assertCopyReads("NEW", "NEW=14 NEW=14 NEW=15");
    assertThat(calls.periods(network + "/NEW"))
        .extracting(one -> one.getFields().getName() + one.getFields().getElevationM())
        .containsExactly("Roof400", "Roof900");
    assertThat(run("station show %s/NEW")).doesNotContain("--join");
    assertThat(run(command)).contains("nothing changed");
  }

  @Test
  void aJoinOfGaugesSideBySideIsRefusedUntilOneIsFlagged() throws Exception {
    String amounts = "lwe_thickness_of_precipitation_amount[mm]";
    for (int hour = 0; hour < 10; hour++) {
      put(amounts, hour % 2 == 0 ? "OLD" : "NEW", hour, hour < 2 ? 0 : 1);
    }
    String refusal = refused("station rename %s/OLD NEW");
    assertThat(refusal).contains("count twice");
    String advice = refusal.split("'mesohub ", -1)[1].split("'", -1)[0];
    run(advice);
    edit("OLD", "rename: 'NEW'");
    assertRain("&every=all", 4);
  }

  @Test
  void aDownloadThatReplacesTheRowsOfTheOtherIdSaysSo(@TempDir Path files) {
    put("OLD", 0, 10, 11);
    edit("OLD", BAD);
    run("station rename %s/OLD NEW --join");
    Path download = files.resolve("raw.csv");
    run("get -s %s/NEW --raw -o " + download);
    assertThat(run("put " + download)).contains("take the place of those of " + network + "/OLD");
  }

  @Test
  void aRuleOfAnOwnerThatKnowsNoJoinStaysWithItsStation() throws Exception {
    put("OLD", 0, 10);
    put("NEW", 1, 10);
    assertCopyReads("NEW", "NEW=10");
    new StationCalls(clusters.at("c")).edit(json("OLD", "rename: 'NEW'"));
    edit("OLD", OFFSET);
    assertCopyReads("NEW", "NEW=9 NEW=10");
  }

  @Test
  void aListWithBothIdsDescribesEachSideOfAJoin() {
    put("OLD", 0, 10);
    put("NEW", 1, 10);
    edit("OLD", "rename: 'NEW'");
    byte[] list =
        "network,station,latitude,longitude,elevation_m\n$,OLD,46,7,400\n$,NEW,47,8,900\n"
            .replace("$", network)
            .getBytes(UTF_8);
    owner.put(list);
    assertThat(calls.periods(network + "/NEW"))
        .extracting(one -> one.getFields().getElevationM())
        .containsExactly("400", "900");
    assertThat(owner.put(list).getUnchanged()).isEqualTo(2);
  }

  @Test
  void aForgottenJoinNamesTheNextStep() {
    put("OLD", 0, 10);
    edit("OLD", "rename: 'NEW'");
    put("NEW", 1, 10);
    assertThat(refused("station rename %s/OLD NEW --join")).contains("withdraw that rename");
  }

  @Test
  void aPeersRuleOutlastsTheOwnersWithdrawalOfARename() throws Exception {
    put("OLD", 0, 10);
    String rename = edit("OLD", "rename: 'NEW'");
    clusters.settle();
    new StationCalls(clusters.at("b")).edit(json("NEW", OFFSET));
    withdraw(rename);
    clusters.settle();
    assertThat(read("b", "OLD", "")).isEqualTo("OLD=9");
  }

  @Test
  void anOwnColumnWithAShortNameHidesNoOtherStation(@TempDir Path files) throws Exception {
    put("lwe_thickness_of_precipitation_amount[mm]", "A", 0, 77);
    Path table = Files.writeString(files.resolve("b.csv"), "s,t,r\nB," + START + ",88\n");
    Path mapping =
        Files.writeString(files.resolve("b.map"), "station = s\ntime = t\nrain[mm] = r\n");
    run("put " + table + " --network %s --mapping " + mapping);
    assertThat(run("get --network %s -v rain")).contains(",77", ",88");
    assertThat(RecoveryRig.run(owner, "get", "--network", network, "--where", "rain>3").text())
        .contains("is an own column of some selected stations");
  }

  @Test
  void aPeersRuleIsListedAndComparedAfterTheOwnersRename() throws Exception {
    put("OLD", 0, 10);
    clusters.settle();
    var peer = new StationCalls(clusters.at("b"));
    String rule = peer.edit(json("OLD", OFFSET)).getEdits(0).getId();
    edit("OLD", "rename: 'NEW'");
    clusters.settle();
    assertThat(RecoveryRig.run(peer.node(), "adjust", "--list", "-s", network + "/NEW").text())
        .contains(rule);
    assertThat(peer.edit(json("NEW", OFFSET.replace("-1", "2"))).getWarningsList())
        .anyMatch(warning -> warning.contains("both apply"));
  }

  private String refused(String command) {
    RecoveryRig.Ran ran = RecoveryRig.run(owner, command.formatted(network).split(" "));
    assertThat(ran.code()).as(ran.text()).isEqualTo(4);
    return ran.err();
  }
}
