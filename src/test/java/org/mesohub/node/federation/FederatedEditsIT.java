package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.StationCalls;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.EditStamp;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationInfo;

/**
 * Records and rules in federated reads and copies. Cluster {@code a} owns the network "own", and
 * keeps "secret" to itself; {@code b} reads it, {@code pushed} gets its "copied", and {@code
 * pulling} fetches that from {@code pushed}, and pushes it back to both. Each test has stations of
 * its own.
 */
@TestInstance(Lifecycle.PER_CLASS)
class FederatedEditsIT {
  private static final long HOUR = 3_600_000_000L;
  private static final long START = 17_600 * 24 * HOUR;
  private static final String COPIED = "{networks: [copied]}";

  private Federation clusters;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    clusters = new Federation(folder, List.of("a", "b", "pushed", "pulling"));
    clusters.start("pushed", "");
    clusters.start(
        "a",
        "owner: {own: a}\nfederation: {policies: {secret: private}}",
        clusters.peer("b"),
        clusters.peer("pushed", "push: {networks: [copied, secret]}"));
    clusters.start("b", "", clusters.peer("a"));
    clusters.start(
        "pulling",
        "",
        clusters.peer("pushed", "pull: {networks: [copied], every: 1s}", "push: " + COPIED),
        clusters.peer("a", "push: " + COPIED));
  }

  @AfterAll
  void stop() {
    clusters.close();
  }

  private void put(String at, String station, int hour, int humidity) {
    clusters
        .at(at)
        .put(
            "network,station,time,RELH\n%s,%s,%d\n"
                .formatted(
                    station.replace('/', ','),
                    Instant.ofEpochMilli((START + hour * HOUR) / 1_000),
                    humidity)
                .getBytes(StandardCharsets.UTF_8));
  }

  private String edit(String at, String station, String change) {
    String[] key = station.split("/", 2);
    return calls(at)
        .edit("network: '%s' station: '%s' reason: 'test' %s".formatted(key[0], key[1], change))
        .getEdits(0)
        .getId();
  }

  private String adjust(String at, String station, int offset) {
    return edit(
        at,
        station,
        "adjust {variable: 'relative_humidity' offset: '%d' unit: '%%'}".formatted(offset));
  }

  private StationCalls calls(String at) {
    return new StationCalls(clusters.at(at));
  }

  private static QueryRequest.Builder query(String station) {
    return QueryRequest.newBuilder()
        .setSelection(Selection.newBuilder().addStations(station))
        .addVariables("RELH");
  }

  private static QueryRequest.Builder above(String station, int humidity) {
    QueryRequest.Builder query = query(station);
    query
        .getSelectionBuilder()
        .addWhereBuilder()
        .setVariable("RELH")
        .setOp(Condition.Op.GT)
        .addValues("" + humidity);
    return query;
  }

  /** Rows as {@code STATION{CELLS}}. */
  private List<String> rows(String at, QueryRequest.Builder query) {
    return clusters.at(at).rows(query.build()).stream()
        .map(row -> row.replaceAll(".*/(.*)@[0-9]+", "$1"))
        .toList();
  }

  @Test
  void a_peer_applies_its_rules_unless_the_read_is_raw() throws Exception {
    put("a", "plain/P", 0, 50);
    adjust("a", "plain/P", 5);
    clusters.settle();

    assertThat(rows("b", above("plain/P", 52))).containsExactly("P{RELH=55, adjusted=RELH}");
    assertThat(rows("b", query("plain/P").setRaw(true))).containsExactly("P{RELH=50}");
  }

  @Test
  void own_rules_apply_to_the_rows_of_a_peer_but_not_at_their_owner() throws Exception {
    put("a", "own/O", 0, 50);
    put("b", "own/O", 24, 60);
    clusters.settle();
    adjust("b", "own/O", 5);
    clusters.settle();

    assertThat(rows("b", above("own/O", 52)))
        .containsExactly("O{RELH=55, adjusted=RELH}", "O{RELH=65, adjusted=RELH}");
    assertThat(rows("a", above("own/O", 0).setScope(Scope.SCOPE_ALL)))
        .containsExactly("O{RELH=50}", "O{RELH=60}");
    assertThat(rows("a", above("own/O", 62))).isEmpty();
  }

  @Test
  void a_rename_of_a_peer_applies_to_the_rows_of_all_clusters() throws Exception {
    put("a", "alone/OLD", 0, 40);
    put("a", "shared/WAS", 0, 50);
    put("b", "shared/WAS", 24, 60);
    edit("a", "alone/OLD", "rename: 'NEW'");
    edit("a", "shared/WAS", "rename: 'IS'");
    clusters.settle();

    assertThat(rows("b", query("alone/OLD"))).containsExactly("NEW{RELH=40}");
    assertThat(rows("b", query("shared/IS"))).containsExactly("IS{RELH=50}", "IS{RELH=60}");
    assertThat(calls("b").stations("networks: 'shared'"))
        .singleElement()
        .satisfies(station -> {
          assertThat(station.getStation().getId()).isEqualTo("IS");
          assertThat(station.getRows()).isEqualTo(2);
          assertThat(station.getHistory().getFormerIdsList()).containsExactly("WAS");
        });
  }

  @Test
  void a_note_on_the_station_of_a_peer_joins_its_history() throws Exception {
    put("a", "listed/L", 0, 40);
    calls("a").list("list.csv", "listed,L,Lake,40,-111\n");
    edit(
        "a",
        "listed/L",
        "from_us: %d describe {latitude: '41' longitude: '-111'}".formatted(START));
    clusters.settle();
    edit("b", "listed/L", "note: 'trees'");

    StationInfo station = calls("b").stations("networks: 'listed'").get(0);

    assertThat(station.getName()).isEqualTo("Lake");
    assertThat(station.getLatitude()).isEqualTo("41");
    assertThat(station.getHistory().getPeriodsList())
        .extracting(period -> period.getFields().getLatitude())
        .containsExactly("40", "41");
    assertThat(station.getHistory().getNotesList())
        .extracting(StationEdit::getNote)
        .containsExactly("trees");
  }

  @Test
  void copies_get_edits_through_a_ring_and_withdraw_but_do_not_revert_them() throws Exception {
    put("a", "copied/C", 0, 50);
    put("a", "secret/H", 0, 50);
    calls("a").list("long.csv", StationCalls.longList("copied", "Peak"));
    adjust("a", "secret/H", 1);
    String id = adjust("a", "copied/C", 5);
    QueryRequest.Builder local = query("copied/C").setScope(Scope.SCOPE_LOCAL);
    clusters.settle();

    NodeFixture.eventually(
        "the copy",
        () -> assertThat(rows("pulling", local)).containsExactly("C{RELH=55, adjusted=RELH}"));
    assertThat(calls("pulling").names("copied/S999")).containsExactly("Peak");
    assertThat(calls("pushed").edits("networks: 'secret'")).isEmpty();
    EditStamp stamp = calls("pushed").edits("stations: 'copied/C'").get(0).getStamp();
    assertThat(stamp.getCluster()).isEqualTo("a");
    assertThatThrownBy(() -> calls("pushed").revert("commit: " + stamp.getCommit()))
        .hasMessageContaining("another cluster");

    calls("pulling").edit("withdraw: '" + id + "'");
    clusters.settle();

    for (String name : List.of("a", "pushed", "pulling")) {
      NodeFixture.eventually(
          name, () -> assertThat(rows(name, local)).containsExactly("C{RELH=50}"));
    }
  }

  private List<GivenRows> give(GiveRequest.Builder request) {
    return NodeFixture.await(
        clusters.at("a").call(FederationServiceGrpcClient.Give, List.of(request.build())));
  }

  private static List<String> stations(List<GivenRows> round) {
    return round.stream()
        .filter(part -> part.hasRows() && !part.getRows().hasEdits())
        .map(part -> PassedCodec.read(part.getRows()).rows())
        .flatMap(
            rows -> IntStream.range(0, rows.rows()).mapToObj(row -> rows.stationAt(row).station()))
        .toList();
  }

  @Test
  void a_puller_without_edits_gets_gaps_instead_of_changed_rows_and_starts_over_after_its_upgrade()
      throws Exception {
    put("a", "pulled/ADJUSTED", 0, 50);
    put("a", "pulled/PLAIN", 0, 50);
    adjust("a", "pulled/ADJUSTED", 5);
    var request =
        GiveRequest.newBuilder()
            .setCluster("old")
            .addNetworks("pulled")
            .setLastDay(Integer.MAX_VALUE)
            .setDeletionsAfter(0);

    List<GivenRows> first = give(request);

    assertThat(stations(first)).containsExactly("PLAIN");
    assertThat(first)
        .filteredOn(GivenRows::hasDeletion)
        .singleElement()
        .satisfies(
            gap -> assertThat(VersionCodec.read(gap.getDeletion(), "a").isReplicable()).isFalse());
    assertThat(calls("a").edit(StationCalls.flag("pulled/PLAIN", "SUSPECT")).getWarningsList())
        .anyMatch(warning -> warning.startsWith("cluster old is too old"));

    request.setEditsAfter(0);
    assertThat(give(request.setAfterCommit(first.get(0).getRound())).get(0).getRound()).isZero();
    List<GivenRows> again = give(request.setAfterCommit(0));

    assertThat(stations(again)).containsExactly("ADJUSTED", "PLAIN");
    assertThat(again.get(1).getRows().getEdits().getEditsCount()).isEqualTo(2);
  }
}
