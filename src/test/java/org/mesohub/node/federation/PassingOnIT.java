package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Chosen;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PassStatus;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.segment.Origin;

/** Clusters that pass rows on to each other, each a node in this process. */
@Tag("long")
class PassingOnIT {
  private static final long DAY = 86_400_000_000L;
  private static final long MONDAY = 17_600 * DAY;

  @TempDir Path folder;
  private final Map<String, NodeFixture> clusters = new LinkedHashMap<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters.values());
  }

  private void ports(String... names) throws Exception {
    List<Integer> free = FreePorts.some(names.length);
    for (int i = 0; i < names.length; i++) {
      ports.put(names[i], free.get(i));
    }
  }

  private NodeConfig.Peer peer(String name, Chosen push) {
    return new NodeConfig.Peer(
        name,
        List.of(new HostPort("127.0.0.1", ports.get(name))),
        NodeConfig.Peer.Dial.BOTH,
        null,
        null,
        push,
        null,
        false);
  }

  private void start(String name, Map<String, Set<String>> closed, NodeConfig.Peer... peers) {
    var federation =
        new NodeConfig.Federation(List.of(peers), Duration.ofSeconds(10), 4, false, closed);
    clusters.put(
        name,
        new NodeFixture(
            NodeFixture.config(folder.resolve(name), name, ports.get(name), federation)));
  }

  private NodeFixture at(String name) {
    return clusters.get(name);
  }

  /** Puts another value for a row that is there. */
  private void correct(String name, String station, String value) {
    var row =
        new OracleWorld.Row(new OracleWorld.Key("11", station, MONDAY), Map.of("TMPF", value));
    byte[] file = OracleWorld.file(List.of("TMPF"), List.of(row));
    assertThat(at(name).put(file).getCorrected()).isEqualTo(1);
  }

  /** Every version that a cluster has: key, value, and where it is from. */
  private List<String> versions(String name) {
    QueryRequest query =
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().setFromUs(MONDAY).setToUs(MONDAY + 50 * DAY))
            .addVariables("TMPF")
            .setHistory(true)
            .setScope(Scope.SCOPE_LOCAL)
            .build();
    var versions = new ArrayList<String>();
    List<Column> columns = List.of();
    for (QueryResponse part :
        NodeFixture.await(at(name).call(ObservationServiceGrpcClient.Query, List.of(query)))) {
      if (part.hasHeader()) {
        columns = BatchCodec.columns(part.getHeader().getColumnsList());
      } else if (part.hasBatch()) {
        AnswerBatch batch = AnswerMessage.read(part.toByteArray()).batch(columns);
        var values = (ColumnVector.Decimals) batch.rows().columns().get(0);
        for (int row = 0; row < batch.rows().rows(); row++) {
          Origin origin = batch.origins().get(batch.origin()[row]);
          versions.add(
              "%s %d: %s of %s, commit %d at %d, %s"
                  .formatted(
                      batch.rows().stationAt(row),
                      (batch.rows().timeMicros()[row] - MONDAY) / DAY,
                      new Decimal(values.unscaled()[row], values.states()[row]),
                      origin.cluster().isEmpty() ? name : origin.cluster(),
                      origin.originCommit(),
                      origin.originTimeMicros(),
                      origin.source()));
        }
      }
    }
    return versions;
  }

  private static List<String> brief(List<String> versions) {
    return versions.stream().map(version -> version.replaceAll(", .*", "")).toList();
  }

  private void awaitVersions(String name, List<String> wanted) throws Exception {
    NodeFixture.eventually(
        name,
        () -> {
          assertThat(versions(name)).containsExactlyElementsOf(wanted);
          return 0;
        });
  }

  private void awaitBrief(String name, String... wanted) throws Exception {
    NodeFixture.eventually(
        name,
        () -> {
          assertThat(brief(versions(name))).containsExactly(wanted);
          return 0;
        });
  }

  /** Waits until everything that is committed was passed on. */
  private PassStatus settled(String from, String to) throws Exception {
    return NodeFixture.eventually(
        from + " to " + to,
        () -> {
          PassStatus push = FederationIT.status(at(from), to).getPush();
          assertThat(push.getBehind()).as(push.getTrouble()).isZero();
          return push;
        });
  }

  @Test
  void what_is_put_is_passed_on_once_though_either_side_was_away() throws Exception {
    ports("a", "b");
    start("b", Map.of());
    FederationIT.put(at("b"), "11", "own", 0, "9.0");
    start("a", Map.of(), peer("b", Chosen.ALL));
    FederationIT.put(at("a"), "11", "s1", 0, "1.0");
    FederationIT.put(at("a"), "12", "s1", 3, "2.0");
    awaitBrief("b", "11/own 0: 9.0 of b", "11/s1 0: 1.0 of a", "12/s1 3: 2.0 of a");
    at("b").stop();
    correct("a", "s1", "3.0");
    FederationIT.put(at("a"), "11", "s2", 1, "4.0");
    at("a").restart(); // nothing but the catalogue knows of them
    at("a").compact();
    FederationIT.put(at("a"), "11", "s3", 1, "5.0");
    at("b").start();
    settled("a", "b");
    List<String> all = new ArrayList<>(versions("a"));
    all.add(0, versions("b").get(0));
    awaitVersions("b", all);
    assertThat(brief(all))
        .containsExactly(
            "11/own 0: 9.0 of b",
            "11/s1 0: 1.0 of a",
            "11/s1 0: 3.0 of a",
            "11/s2 1: 4.0 of a",
            "11/s3 1: 5.0 of a",
            "12/s1 3: 2.0 of a");
    assertThat(at("b").count(FederationIT.query(Scope.SCOPE_LOCAL).toBuilder())).isEqualTo(5);
  }

  @Test
  void clusters_in_a_ring_end_with_the_same_rows_and_settle() throws Exception {
    ports("a", "b", "c");
    start("a", Map.of(), peer("b", Chosen.ALL));
    start("b", Map.of(), peer("c", Chosen.ALL));
    start("c", Map.of(), peer("a", Chosen.ALL));
    FederationIT.put(at("a"), "11", "s1", 0, "1.0");
    FederationIT.put(at("b"), "11", "s2", 0, "2.0");
    FederationIT.put(at("c"), "11", "s3", 1, "3.0");
    for (String name : ports.keySet()) {
      awaitBrief(name, "11/s1 0: 1.0 of a", "11/s2 0: 2.0 of b", "11/s3 1: 3.0 of c");
    }
    correct("b", "s1", "4.0"); // a row of another
    for (String name : ports.keySet()) {
      awaitBrief(
          name, "11/s1 0: 1.0 of a", "11/s1 0: 4.0 of b", "11/s2 0: 2.0 of b", "11/s3 1: 3.0 of c");
      assertThat(versions(name)).isEqualTo(versions("a"));
    }
    settled("a", "b");
    settled("b", "c");
    settled("c", "a");
    // Each of four versions was news at two clusters, and none came to the one that it is of.
    long news = 0;
    long rows = 0;
    for (String pair : List.of("ab", "bc", "ca")) {
      PassStatus push = settled(pair.substring(0, 1), pair.substring(1));
      news += push.getNews();
      rows += push.getRows();
    }
    assertThat(news).isEqualTo(8);
    assertThat(rows).isEqualTo(8);
  }

  @Test
  void only_what_is_chosen_and_may_be_told_is_passed_on_and_a_wider_choice_catches_up()
      throws Exception {
    ports("a", "b");
    start("b", Map.of());
    var closed = Map.of("13", Set.<String>of());
    start("a", closed, peer("b", new Chosen(Set.of("KSL", "13"), 17_601, 17_602)));
    for (long day = 0; day < 4; day++) {
      FederationIT.put(at("a"), "11", "s1", day, day + ".0");
    }
    FederationIT.put(at("a"), "12", "s1", 1, "7.0");
    FederationIT.put(at("a"), "13", "s1", 1, "8.0");
    awaitBrief("b", "11/s1 1: 1.0 of a", "11/s1 2: 2.0 of a");
    settled("a", "b");
    assertThat(versions("b")).hasSize(2);
    at("a").close();
    start("a", closed, peer("b", Chosen.ALL));
    settled("a", "b");
    assertThat(new TreeSet<>(brief(versions("b"))))
        .containsExactly(
            "11/s1 0: 0.0 of a",
            "11/s1 1: 1.0 of a",
            "11/s1 2: 2.0 of a",
            "11/s1 3: 3.0 of a",
            "12/s1 1: 7.0 of a");
  }

  /**
   * What is there before the first time, and later; also what a cluster has got from a third one.
   */
  @Test
  void rows_are_fetched_every_so_often_with_their_origins() throws Exception {
    ports("a", "b", "c");
    start("a", Map.of("13", Set.<String>of()));
    FederationIT.put(at("a"), "11", "s1", 0, "1.0");
    FederationIT.put(at("a"), "13", "s1", 0, "9.0"); // told to nobody
    var pull = new NodeConfig.Pull(Chosen.ALL, Duration.ofMillis(200));
    start("b", Map.of(), puller("a", pull));
    start("c", Map.of(), puller("b", pull));
    awaitBrief("c", "11/s1 0: 1.0 of a");
    at("c").stop();
    correct("a", "s1", "2.0");
    FederationIT.put(at("b"), "12", "s1", 1, "3.0");
    at("c").start();
    awaitBrief("c", "11/s1 0: 1.0 of a", "11/s1 0: 2.0 of a", "12/s1 1: 3.0 of b");
    assertThat(versions("c")).isEqualTo(versions("b"));
    assertThat(FederationIT.status(at("c"), "b").getPull().getTrouble()).isEmpty();
  }

  /** Whoever got rows tells them only to those that the giver would tell. */
  @Test
  void who_may_be_told_goes_with_the_rows() throws Exception {
    ports("a", "b", "c");
    start("c", Map.of(), peer("b", null));
    start("b", Map.of(), peer("c", Chosen.ALL));
    start("a", Map.of("13", Set.of("b")), peer("b", Chosen.ALL));
    FederationIT.put(at("a"), "13", "s1", 0, "1.0");
    awaitBrief("b", "13/s1 0: 1.0 of a");
    FederationIT.put(at("a"), "11", "s1", 0, "2.0");
    awaitBrief("c", "11/s1 0: 2.0 of a"); // which came later
    FederationIT.awaitCurrent(at("c"), "b");
    assertThat(FederationIT.rows(at("c"), FederationIT.query(Scope.SCOPE_ALL)))
        .containsExactly("11/s1 0: 2.0");
    assertThat(FederationIT.rows(at("b"), FederationIT.query(Scope.SCOPE_LOCAL)))
        .containsExactly("11/s1 0: 2.0", "13/s1 0: 1.0");
  }

  /** Those who have copies learn of it though no more rows come. */
  @Test
  void a_change_of_who_may_be_told_goes_on_by_itself() throws Exception {
    ports("a", "b", "c", "d");
    var pull = new NodeConfig.Pull(Chosen.ALL, Duration.ofMillis(200));
    start("a", Map.of(), peer("b", Chosen.ALL));
    start("b", Map.of(), peer("a", Chosen.ALL)); // gives each other rows of the same network
    start("c", Map.of(), puller("b", pull));
    start("d", Map.of(), peer("b", null), peer("c", null));
    FederationIT.put(at("a"), "13", "s1", 0, "1.0");
    FederationIT.put(at("b"), "13", "s2", 0, "2.0");
    for (String name : List.of("a", "b", "c")) {
      awaitBrief(name, "13/s1 0: 1.0 of a", "13/s2 0: 2.0 of b");
    }
    QueryRequest all = FederationIT.query(Scope.SCOPE_ALL);
    FederationIT.awaitRows(at("d"), all, List.of("13/s1 0: 1.0", "13/s2 0: 2.0"));
    at("a").close();
    start("a", Map.of("13", Set.of("b", "c")), peer("b", Chosen.ALL));
    FederationIT.awaitRows(at("d"), all, List.of());
    assertThat(FederationIT.rows(at("c"), FederationIT.query(Scope.SCOPE_LOCAL))).hasSize(2);
    at("a").close();
    start("a", Map.of(), peer("b", Chosen.ALL));
    FederationIT.awaitRows(at("d"), all, List.of("13/s1 0: 1.0", "13/s2 0: 2.0"));
  }

  /** Copies are fetched once an hour here. */
  @Test
  void copies_hide_nothing_that_their_source_has_got_since() throws Exception {
    ports("a", "b");
    start("a", Map.of());
    FederationIT.put(at("a"), "11", "s1", 0, "1.0");
    start("b", Map.of(), puller("a", new NodeConfig.Pull(Chosen.ALL, Duration.ofHours(1))));
    NodeFixture.eventually(
        "everything was fetched",
        () -> {
          PassStatus pull = FederationIT.status(at("b"), "a").getPull();
          assertThat(pull.getCommit()).isPositive();
          assertThat(pull.getBehind()).isZero();
          return 0;
        });
    FederationIT.awaitCurrent(at("b"), "a");
    QueryRequest query = FederationIT.query(Scope.SCOPE_AUTO);
    assertThat(FederationIT.rows(at("b"), query)).containsExactly("11/s1 0: 1.0");
    assertThat(FederationIT.status(at("b"), "a").getAsked()).as("all of it is here").isZero();
    FederationIT.put(at("a"), "11", "s2", 0, "2.0");
    FederationIT.awaitRows(at("b"), query, List.of("11/s1 0: 1.0", "11/s2 0: 2.0"));
    correct("a", "s1", "3.0");
    FederationIT.awaitRows(at("b"), query, List.of("11/s1 0: 3.0", "11/s2 0: 2.0"));
    assertThat(versions("b")).as("copies").hasSize(1);
  }

  private NodeConfig.Peer puller(String name, NodeConfig.Pull pull) {
    NodeConfig.Peer peer = peer(name, null);
    return new NodeConfig.Peer(name, peer.endpoints(), peer.dial(), null, null, null, pull, false);
  }

  /** A deletion holds where it was made: the other's copy stays, and does not come back. */
  @Test
  void deletions_are_not_passed_on() throws Exception {
    ports("a", "b");
    start("a", Map.of(), peer("b", Chosen.ALL));
    start("b", Map.of(), peer("a", Chosen.ALL));
    FederationIT.put(at("a"), "11", "s1", 0, "1.0");
    FederationIT.put(at("a"), "11", "s2", 0, "2.0");
    awaitBrief("b", "11/s1 0: 1.0 of a", "11/s2 0: 2.0 of a");
    at("a")
        .delete(
            DeleteRequest.newBuilder()
                .setSelection(Selection.newBuilder().addStations("11/s1"))
                .build());
    FederationIT.put(at("b"), "11", "s3", 0, "3.0");
    awaitBrief("a", "11/s2 0: 2.0 of a", "11/s3 0: 3.0 of b");
    settled("a", "b");
    assertThat(brief(versions("b")))
        .containsExactly("11/s1 0: 1.0 of a", "11/s2 0: 2.0 of a", "11/s3 0: 3.0 of b");
  }
}
