package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.RecoveryRig;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.BoundingBox;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;

/** Whom a default query may skip, and what deletions do to copies. */
@Tag("long")
class CompleteAnswersIT {
  private static final long MONDAY = 17_600 * Day.MICROS;
  private static final QueryRequest ALL = QueryRequest.getDefaultInstance();
  private static final QueryRequest LOCAL =
      QueryRequest.newBuilder().setScope(Scope.SCOPE_LOCAL).build();
  private static final String ACCEPTS = "federation: {acceptDeletionsFrom: [a]}";

  @TempDir Path folder;
  private Federation clusters;

  @BeforeEach
  void open() throws Exception {
    clusters = new Federation(folder, List.of("a", "b", "c"));
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  private void put(String at, String network, String station, int day, String value) {
    clusters
        .at(at)
        .put(
            OracleWorld.file(
                List.of("TMPF"),
                List.of(
                    new Row(
                        new Key(network, station, MONDAY + day * Day.MICROS),
                        Map.of("TMPF", value)))));
  }

  private List<QueryResponse> query(String at, QueryRequest query) {
    return NodeFixture.await(
        clusters.at(at).call(ObservationServiceGrpcClient.Query, List.of(query)));
  }

  private List<String> stations(String at, QueryRequest query) {
    return clusters.at(at).rows(query).stream().map(row -> row.replaceAll(".*/|@.*", "")).toList();
  }

  private List<String> delete(String at, Selection.Builder selection) {
    return clusters
        .at(at)
        .delete(DeleteRequest.newBuilder().setSelection(selection).build())
        .getCopiesList()
        .stream()
        .map(copy -> copy.getCluster() + " " + copy.getEffect())
        .toList();
  }

  private List<PeerOutcome> asked(String at, QueryRequest query) {
    List<QueryResponse> response = query(at, query);
    return response.get(response.size() - 1).getEnd().getPeersList();
  }

  @Test
  void a_first_row_is_found_right_after_its_put_also_through_a_hub() throws Exception {
    clusters.start("c", "");
    clusters.start("b", "federation: {transit: true}", clusters.peer("c"));
    clusters.start("a", "", clusters.peer("b"));
    put("a", "1", "HERE", 0, "1.0");
    clusters.settle();
    for (int i = 0; i < 12; i++) {
      var selection = Selection.newBuilder().addStations("S" + i);
      // With its network the filters rule the query out; without, they narrow it.
      QueryRequest query =
          QueryRequest.newBuilder()
              .setSelection(i % 4 < 2 ? selection.addNetworks("10" + i) : selection)
              .build();
      assertThat(stations("a", query)).isEmpty();
      put(i % 2 == 0 ? "b" : "c", "10" + i, "S" + i, 0, "2.0");
      assertThat(stations("a", query)).containsExactly("S" + i);
    }
    clusters.stop("c");
    QueryRequest nothing =
        QueryRequest.newBuilder().setSelection(Selection.newBuilder().addNetworks("7")).build();
    assertThat(asked("a", nothing))
        .anyMatch(peer -> peer.getState() == PeerOutcome.State.UNREACHABLE);
    assertThat(asked("a", ALL.toBuilder().setLimit(1).build()))
        .anyMatch(peer -> peer.getState() == PeerOutcome.State.UNREACHABLE);
  }

  @Test
  void a_network_without_rows_is_listed_beside_the_copied_ones_of_its_peer() throws Exception {
    clusters.start("a", "");
    clusters.start("b", "", clusters.peer("a", "pull: {networks: ['1'], every: 1s}"));
    put("a", "1", "COPIED", 0, "1.0");
    clusters
        .at("a")
        .put(
            "network,station,name,latitude,longitude\nplanned,MAST,Old mill,50,4\n"
                .getBytes(UTF_8));
    clusters.settle();
    NodeFixture.eventually("a mirror asks nobody", () -> assertThat(asked("b", ALL)).hasSize(0));

    assertThat(RecoveryRig.run(clusters.at("b"), "stations", "-f", "csv").succeeded().out())
        .contains("COPIED", "Old mill");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deletions_hide_copies_and_remove_them_where_accepted(boolean pushed) throws Exception {
    String ofA = pushed ? clusters.peer("a") : clusters.peer("a", "pull: {every: 1s}");
    clusters.start(
        "a", "history: none", pushed ? clusters.peer("b", "push: {}") : clusters.peer("b"));
    clusters.start("b", "", ofA);
    put("a", "1", "WRONG", 0, "1.0");
    put("a", "1", "RIGHT", 1, "2.0");
    put("b", "1", "OWN", 0, "3.0");
    clusters.settle();
    NodeFixture.eventually("a mirror asks nobody", () -> assertThat(asked("b", ALL)).hasSize(0));

    assertThat(delete("a", Selection.newBuilder().setFromUs(MONDAY).setToUs(MONDAY + Day.MICROS)))
        .containsExactly("b KEEPS");
    assertThat(stations("a", ALL)).containsExactly("OWN", "RIGHT");
    assertThat(RecoveryRig.run(clusters.at("a"), "stations", "-f", "csv").succeeded().out())
        .contains("OWN", "RIGHT")
        .doesNotContain("WRONG");
    clusters.at("a").compact();
    clusters.at("a").restart();
    clusters.settle();
    assertThat(stations("a", ALL)).containsExactly("OWN", "RIGHT");
    assertThat(stations("b", ALL)).containsExactly("OWN", "RIGHT");
    assertThat(stations("b", LOCAL)).containsExactly("OWN", "WRONG", "RIGHT");

    clusters.start("b", ACCEPTS, ofA);
    NodeFixture.eventually(
        "the deletion arrives",
        () -> assertThat(stations("b", LOCAL)).containsExactly("OWN", "RIGHT"));
    long commit = clusters.at("b").status().getCommit();
    clusters.at("b").restart();
    NodeFixture.eventually("a mirror again", () -> assertThat(asked("b", ALL)).hasSize(0));
    assertThat(clusters.at("b").status().getCommit()).isEqualTo(commit);
    assertThat(clusters.at("b").status().getRows()).isEqualTo(2);

    put("a", "1", "WRONG", 0, "1.0");
    clusters.settle();
    assertThat(stations("b", LOCAL)).containsExactly("OWN", "WRONG", "RIGHT");
    assertThat(delete("b", Selection.newBuilder().addStations("RIGHT")))
        .containsExactly("a HAS_ORIGINALS");
    assertThat(stations("b", ALL)).containsExactly("OWN", "WRONG", "RIGHT");
    assertThat(delete("a", Selection.newBuilder().addStations("RIGHT")))
        .containsExactly("b DELETES");
  }

  @Test
  void a_mirror_asks_for_what_its_retention_dropped() throws Exception {
    clusters.start("a", "", clusters.peer("b", "push: {}"));
    clusters.start("b", "retention: 30d", clusters.peer("a"));
    put("a", "1", "OLD", 0, "1.0");
    clusters.settle();
    clusters.at("b").compact();
    assertThat(stations("b", LOCAL)).isEmpty();
    clusters.start("b", "", clusters.peer("a"));
    put("a", "1", "LATE", 0, "2.0");
    put("a", "1", "NEW", 1, "3.0");
    QueryRequest mirrored =
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().setFromUs(MONDAY + Day.MICROS))
            .build();
    clusters.settle();
    NodeFixture.eventually(
        "a mirror of later days", () -> assertThat(asked("b", mirrored)).hasSize(0));
    assertThat(stations("b", ALL)).containsExactly("LATE", "OLD", "NEW");
  }

  @Test
  void an_owner_needs_no_peer_for_the_days_that_it_holds() throws Exception {
    clusters.start("a", "owner: {\"1\": a}", clusters.peer("b"));
    put("a", "1", "OWN", 0, "1.0");
    var day =
        Selection.newBuilder().addNetworks("1").setFromUs(MONDAY).setToUs(MONDAY + Day.MICROS);
    assertThat(asked("a", QueryRequest.newBuilder().setSelection(day).build())).isEmpty();
    assertThat(
            asked(
                "a",
                QueryRequest.newBuilder()
                    .setSelection(day.setToUs(MONDAY + 2 * Day.MICROS))
                    .build()))
        .extracting(PeerOutcome::getState)
        .containsExactly(PeerOutcome.State.UNREACHABLE);
  }

  @Test
  void variables_and_quality_checks_mean_the_same_at_every_cluster() throws Exception {
    clusters.start("a", "", clusters.peer("b"));
    clusters.start("b", "", clusters.peer("a"));
    put("a", "1", "BROKEN", 0, "900.0");
    put("b", "1", "WARM", 0, "90.0");
    clusters
        .at("b")
        .put(
            "network,station,time,my_probe[K]\n2,LAB,2018-03-10T00:00:00Z,7.5\n"
                .getBytes(StandardCharsets.UTF_8));
    clusters.settle();
    var warm =
        QueryRequest.newBuilder()
            .setQuality(org.mesohub.proto.v1.Quality.QUALITY_REMOVE)
            .setSelection(
                Selection.newBuilder()
                    .addWhere(
                        Condition.newBuilder()
                            .setVariable("TMPF")
                            .setOp(Condition.Op.GT)
                            .addValues("80")));
    for (String at : List.of("a", "b")) {
      assertThat(stations(at, warm.build())).containsExactly("WARM");
      assertThat(clusters.at(at).count(warm.clone())).isOne();
      assertThat(clusters.at(at).rows(ALL.toBuilder().addVariables("my_probe").build()))
          .hasSize(3)
          .anyMatch(row -> row.contains("7.5"));
      assertThatThrownBy(() -> query(at, ALL.toBuilder().addVariables("my_prob").build()))
          .hasMessageContaining("unknown variable");
      var probed = ALL.toBuilder().addVariables("TMPF");
      Condition.Builder below =
          probed.getSelectionBuilder().addWhereBuilder().setOp(Condition.Op.LT).addValues("8");
      below.setVariable("my_probe");
      assertThat(stations(at, probed.build())).containsExactly("LAB");
      assertThat(clusters.at(at).count(probed.clone())).isOne();
      below.setVariable("my_prob");
      assertThatThrownBy(() -> query(at, probed.build())).hasMessageContaining("are my_probe");
    }
    assertThat(clusters.at("a").count(warm.setScope(Scope.SCOPE_LOCAL))).isZero();
  }

  @Test
  void the_latest_match_of_a_column_that_only_a_peer_has_is_found_across_a_gap() throws Exception {
    clusters.start("b", "");
    clusters.start("a", "", clusters.peer("b"));
    clusters
        .at("b")
        .put(
            """
            network,station,time,Battery[V]
            2,LAB,2018-03-01T00:00:00Z,11.5
            2,LAB,2018-04-20T00:00:00Z,12.5
            """
                .getBytes(StandardCharsets.UTF_8));
    clusters.settle();
    var http = new HttpProbe(clusters.at("a").port(), HttpClient.newHttpClient());
    String request =
        """
        {"variables":["Battery"],
         "selection":{"where":[{"variable":"Battery","op":"LT","values":["11.8"]}]}}\
        """;

    assertThat(http.send(http.json("Latest", request)).expect(200).text())
        .contains("2018-03-01")
        .doesNotContain("2018-04-20");
  }

  @Test
  void a_station_list_here_places_rows_of_a_peer() throws Exception {
    clusters.start("b", "");
    clusters.start("a", "", clusters.peer("b"));
    clusters
        .at("a")
        .put(
            "# id,name,mesonet,lat,lon,elevation,agl,cit,state,country,active\nROOF,Roof,1,40.5,11.5,1400,2,null,UT,US,true\n"
                .getBytes(StandardCharsets.UTF_8));
    put("b", "1", "ROOF", 0, "1.0");
    put("b", "1", "NOWHERE", 0, "2.0");
    var box = Selection.newBuilder().setBbox(BoundingBox.newBuilder().setEast(20).setNorth(50));
    assertThat(stations("a", ALL.toBuilder().setSelection(box).build())).containsExactly("ROOF");
    assertThat(clusters.at("a").latest(LatestRequest.newBuilder().setSelection(box).build()))
        .singleElement()
        .asString()
        .contains("ROOF");
  }

  @Test
  void a_mirror_gets_a_network_that_was_private_at_its_last_pull() throws Exception {
    clusters.start("a", "federation: {policies: {\"2\": private}}");
    put("a", "1", "OPEN", 0, "1.0");
    put("a", "2", "OPENED", 0, "2.0");
    clusters.start("b", "", clusters.peer("a", "pull: {every: 1s}"));
    clusters.settle();
    assertThat(stations("b", ALL)).containsExactly("OPEN");
    clusters.start("a", "");
    clusters.settle();
    assertThat(stations("b", ALL)).containsExactly("OPEN", "OPENED");
    NodeFixture.eventually(
        "pulled", () -> assertThat(stations("b", LOCAL)).containsExactly("OPEN", "OPENED"));
  }

  @Test
  void copies_keep_the_columns_of_every_put_of_a_round() throws Exception {
    clusters.start("a", "");
    put("a", "1", "FIRST", 0, "1.0");
    clusters
        .at("a")
        .put(
            OracleWorld.file(
                List.of("RELH"),
                List.of(new Row(new Key("2", "SECOND", MONDAY), Map.of("RELH", "50.0")))));
    clusters.start("b", "", clusters.peer("a", "pull: {every: 1s}"));
    clusters.settle();
    assertThat(clusters.at("b").rows(LOCAL)).hasSize(2).isEqualTo(clusters.at("a").rows(LOCAL));
  }
}
