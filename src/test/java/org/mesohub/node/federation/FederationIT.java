package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.api.routing.PeerView;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.AddPeerRequest;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.PeerSettings;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.proto.v1.RelayedQuery.Rules;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.proto.v1.Ticket;

/** Clusters that ask each other, each a node in this process. */
@Tag("smoke")
public class FederationIT {
  private static final long DAY = 86_400_000_000L;
  static final long MONDAY = 17_600 * DAY;

  /** Must never expire: a stopped peer refuses connections at once. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final Map<String, NodeFixture> clusters = new LinkedHashMap<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters.values());
  }

  private NodeConfig config(String name, int port, NodeConfig.Federation federation) {
    return NodeFixture.config(folder.resolve(name), name, port, federation);
  }

  /** Starts clusters that know those named of each, by arrows such as "a b c": a knows b and c. */
  private void start(boolean transit, String... lines) throws Exception {
    List<Integer> ports = FreePorts.some(lines.length);
    Map<String, Integer> portOf = new LinkedHashMap<>();
    for (int i = 0; i < lines.length; i++) {
      portOf.put(lines[i].split(" ")[0], ports.get(i));
    }
    // Last first: a cluster that finds its peers running needs no reconnect.
    for (int i = lines.length - 1; i >= 0; i--) {
      String[] names = lines[i].split(" ");
      List<NodeConfig.Peer> peers =
          Stream.of(names)
              .skip(1)
              .map(peer ->
                  TestPeers.of(
                      peer, List.of(new HostPort("127.0.0.1", portOf.getOrDefault(peer, 1))), null))
              .toList();
      clusters.put(
          names[0],
          new NodeFixture(
              config(
                  names[0],
                  portOf.get(names[0]),
                  new NodeConfig.Federation(peers, PATIENCE, 4, transit))));
    }
  }

  private NodeFixture at(String name) {
    return clusters.get(name);
  }

  public static void put(NodeFixture node, String network, String station, long day, String value) {
    byte[] file =
        OracleWorld.file(
            List.of("TMPF"),
            List.of(new Row(new Key(network, station, MONDAY + day * DAY), Map.of("TMPF", value))));
    assertThat(node.put(file).getStored() + node.put(file).getUnchanged()).isEqualTo(2);
  }

  public static QueryRequest query(Scope scope) {
    return QueryRequest.newBuilder()
        .setSelection(Selection.newBuilder().setFromUs(MONDAY).setToUs(MONDAY + 10 * DAY))
        .addVariables("TMPF")
        .setScope(scope)
        .build();
  }

  /** network/station day: value, in the order of arrival. */
  public static List<String> rows(NodeFixture node, QueryRequest query) {
    return node.rows(query).stream().map(FederationIT::brief).toList();
  }

  static String brief(String row) {
    long time = Long.parseLong(row.replaceAll(".*@(-?[0-9]+)\\{.*", "$1"));
    return row.replaceAll("@.*", "")
        + " "
        + (time - MONDAY) / DAY
        + ": "
        + row.replaceAll(".*TMPF=([^},]*).*", "$1");
  }

  /**
   * Waits until a query gives these rows, and later ones will. What a peer has got is known here
   * within two seconds. Before that, rows that were found only because nothing was known of a peer
   * can be hidden again by a filter from before their put.
   */
  public static void awaitRows(NodeFixture node, QueryRequest query, List<String> rows)
      throws Exception {
    long began = System.nanoTime();
    NodeFixture.eventually(
        "rows",
        () -> {
          if (System.nanoTime() - began <= PeerView.CONFIRMED_NANOS) {
            assertThat(statuses(node)).allMatch(PeerStatus::getCurrent);
          }
          assertThat(rows(node, query)).containsExactlyElementsOf(rows);
          return 0;
        });
  }

  public static List<PeerOutcome> peers(NodeFixture node, QueryRequest query) {
    List<QueryResponse> answer =
        NodeFixture.await(node.call(ObservationServiceGrpcClient.Query, List.of(query)));
    return answer.get(answer.size() - 1).getEnd().getPeersList();
  }

  public static String states(List<PeerOutcome> peers) {
    return peers.stream()
        .map(p -> p.getCluster() + " " + p.getState() + " " + p.getRows())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static List<PeerStatus> statuses(NodeFixture node) {
    return NodeFixture.await(
            node.call(
                FederationServiceGrpcClient.Peers, List.of(PeersRequest.getDefaultInstance())))
        .get(0)
        .getPeersList();
  }

  public static PeerStatus status(NodeFixture node, String peer) {
    return statuses(node).stream()
        .filter(p -> p.getCluster().equals(peer))
        .findFirst()
        .orElseThrow();
  }

  static void awaitCurrent(NodeFixture node, String... peers) throws Exception {
    for (String peer : peers) {
      NodeFixture.eventually(
          peer + " current",
          () -> {
            assertThat(status(node, peer).getCurrent()).isTrue();
            return 0;
          });
    }
  }

  @Test
  void a_query_at_any_cluster_gives_the_union() throws Exception {
    start(false, "a b c", "b a c", "c a b");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("b"), "12", "s1", 0, "2.0"); // another network of the same day
    put(at("b"), "11", "s1", 1, "3.0");
    put(at("c"), "11", "s2", 2, "4.0");
    put(at("c"), "10", "s9", 0, "5.0");
    List<String> union =
        List.of("10/s9 0: 5.0", "11/s1 0: 1.0", "12/s1 0: 2.0", "11/s1 1: 3.0", "11/s2 2: 4.0");
    for (NodeFixture node : clusters.values()) {
      awaitRows(node, query(Scope.SCOPE_AUTO), union);
      assertThat(rows(node, query(Scope.SCOPE_ALL))).containsExactlyElementsOf(union);
      assertThat(node.count(query(Scope.SCOPE_AUTO).toBuilder())).isEqualTo(5);
    }
    assertThat(rows(at("a"), query(Scope.SCOPE_LOCAL))).containsExactly("11/s1 0: 1.0");
    assertThat(rows(at("b"), query(Scope.SCOPE_AUTO).toBuilder().setLimit(2).build()))
        .containsExactlyElementsOf(union.subList(0, 2));
    assertThat(overHttp(at("a")))
        .contains("10,s9,", "11,s2,", "mesohub-sources: ", "b/", "c/")
        .doesNotContain("mesohub-incomplete: ");
    at("c").close();
    assertThat(eventually("c is missed", () -> missing(overHttp(at("a"))))).contains("c: ");
  }

  private static String missing(String answer) {
    int at = answer.indexOf("mesohub-incomplete: ");
    if (at < 0) {
      throw new AssertionError(answer);
    }
    return answer.substring(at);
  }

  /** A table with the trailers after it, which the client of the JDK does not give. */
  private static String overHttp(NodeFixture node) {
    try (var socket = new Socket("127.0.0.1", node.port())) {
      socket
          .getOutputStream()
          .write(
              "GET /erddap/tabledap/observations.csv?network,station,time HTTP/1.1\r\nhost: localhost\r\nte: trailers\r\nconnection: close\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void stations_of_other_clusters_are_found_by_more_than_their_ids() throws Exception {
    start(false, "a b", "b a");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("b"), "12", "s2", 0, "2.0");
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0", "12/s2 0: 2.0"));
    // A digest of before the put may still count, and the first list of stations is kept.
    eventually("a knows", () -> assertThat(status(at("a"), "b").getNetworks()).isEqualTo(1));
    assertThat(get(at("a"), "/v2/stations/metadata?network=12")).contains("\"s2\"");
    assertThat(get(at("a"), "/erddap/tabledap/network_12.csv?station,air_temperature"))
        .contains("s2,");
    String week = "start=201803090000&end=201803190000"; // around MONDAY
    assertThat(get(at("a"), "/v2/stations/timeseries?network=11,12&" + week))
        .contains("\"s1\"", "\"s2\"");
  }

  private static String get(NodeFixture node, String path) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Test
  void the_latest_row_of_a_station_is_the_latest_anywhere() throws Exception {
    start(false, "a b", "b a");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("a"), "11", "s2", 5, "2.0");
    put(at("b"), "11", "s1", 3, "3.0");
    put(at("b"), "11", "s2", 4, "4.0");
    var latest = LatestRequest.newBuilder().addVariables("TMPF").setScope(Scope.SCOPE_AUTO).build();
    List<String> all = List.of("11/s1 0: 1.0", "11/s1 3: 3.0", "11/s2 4: 4.0", "11/s2 5: 2.0");
    for (NodeFixture node : clusters.values()) {
      awaitRows(node, query(Scope.SCOPE_AUTO), all);
      List<QueryResponse> answer =
          NodeFixture.await(node.call(ObservationServiceGrpcClient.Latest, List.of(latest)));
      int rows = answer.stream().mapToInt(part -> part.getBatch().getRows()).sum();
      assertThat(rows).isEqualTo(2);
      var times = new TreeSet<Long>();
      long time = 0;
      for (QueryResponse part : answer) {
        for (long delta : part.getBatch().getTimeDeltaUsList()) {
          time += delta;
          times.add((time - MONDAY) / DAY);
        }
      }
      assertThat(times).containsExactly(3L, 5L);
    }
  }

  /** Of what two clusters have, the later one counts. */
  @Test
  void copies_are_told_once() throws Exception {
    start(false, "a b c", "b", "c");
    put(at("b"), "11", "s1", 0, "1.0");
    put(at("c"), "11", "s1", 0, "2.0"); // later
    put(at("c"), "11", "s2", 0, "3.0");
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 2.0", "11/s2 0: 3.0"));
    // What counts is chosen among all copies, whatever is asked for: the older one does not come
    // back.
    assertThat(rows(at("a"), below("1.5"))).isEmpty();
    assertThat(rows(at("a"), below("2.5"))).containsExactly("11/s1 0: 2.0");
    put(at("a"), "11", "s1", 0, "4.0"); // the latest
    assertThat(rows(at("a"), below("3.5"))).containsExactly("11/s2 0: 3.0");
    assertThat(rows(at("a"), query(Scope.SCOPE_ALL)))
        .containsExactly("11/s1 0: 4.0", "11/s2 0: 3.0");
    assertThat(rows(at("a"), query(Scope.SCOPE_AUTO)))
        .containsExactly("11/s1 0: 4.0", "11/s2 0: 3.0");
  }

  private static QueryRequest below(String value) {
    QueryRequest.Builder query = query(Scope.SCOPE_ALL).toBuilder();
    query
        .getSelectionBuilder()
        .addWhere(
            Condition.newBuilder().setVariable("TMPF").setOp(Condition.Op.LT).addValues(value));
    return query.build();
  }

  @Test
  void filters_spare_peers_that_have_nothing_and_follow_what_they_get_and_lose() throws Exception {
    start(false, "a b", "b");
    put(at("b"), "11", "s1", 20, "1.0");
    awaitCurrent(at("a"), "b");
    NodeFixture.eventually(
        "b spared",
        () -> {
          assertThat(peers(at("a"), query(Scope.SCOPE_AUTO))).isEmpty();
          return 0;
        });
    long asked = status(at("a"), "b").getAsked();
    assertThat(status(at("a"), "b").getAvoided()).isPositive();
    put(at("b"), "11", "s1", 1, "2.0");
    // Acknowledged there: not found here only where that is said to be unsure.
    NodeFixture.eventually(
        "the new row",
        () -> {
          assertThat(rows(at("a"), query(Scope.SCOPE_AUTO))).containsExactly("11/s1 1: 2.0");
          return 0;
        });
    assertThat(status(at("a"), "b").getAsked()).isGreaterThan(asked);
    assertThat(status(at("a"), "b").getRows()).isPositive();
    long generation = status(at("a"), "b").getGeneration();
    at("b")
        .delete(
            DeleteRequest.newBuilder()
                .setSelection(Selection.newBuilder().setFromUs(MONDAY).setToUs(MONDAY + 10 * DAY))
                .build());
    NodeFixture.eventually(
        "b spared again",
        () -> {
          assertThat(peers(at("a"), query(Scope.SCOPE_AUTO))).isEmpty();
          return 0;
        });
    assertThat(status(at("a"), "b").getGeneration()).isGreaterThan(generation);
  }

  @Test
  void a_peer_that_is_away_is_told_and_comes_back() throws Exception {
    start(false, "a b c", "b", "c");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("b"), "11", "s1", 1, "2.0");
    put(at("c"), "11", "s1", 2, "3.0");
    awaitRows(
        at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0", "11/s1 1: 2.0", "11/s1 2: 3.0"));
    at("b").stop();
    assertThat(rows(at("a"), query(Scope.SCOPE_AUTO)))
        .containsExactly("11/s1 0: 1.0", "11/s1 2: 3.0");
    for (int i = 0; i < 5; i++) {
      assertThat(states(peers(at("a"), query(Scope.SCOPE_AUTO))))
          .isEqualTo("b UNREACHABLE 0, c OK 1");
    }
    at("b").start();
    NodeFixture.eventually(
        "b answers",
        () -> {
          assertThat(states(peers(at("a"), query(Scope.SCOPE_AUTO)))).isEqualTo("b OK 1, c OK 1");
          return 0;
        });
    assertThat(rows(at("a"), query(Scope.SCOPE_AUTO))).hasSize(3);
  }

  @Test
  void a_hub_passes_queries_on_and_none_is_answered_twice() throws Exception {
    start(true, "a b c", "b a c d", "c a b d", "d b c");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("b"), "11", "s1", 1, "2.0");
    put(at("c"), "11", "s1", 2, "3.0");
    put(at("d"), "11", "s1", 3, "4.0"); // a does not know it
    awaitRows(
        at("a"),
        query(Scope.SCOPE_ALL),
        List.of("11/s1 0: 1.0", "11/s1 1: 2.0", "11/s1 2: 3.0", "11/s1 3: 4.0"));
    List<PeerOutcome> outcomes = peers(at("a"), query(Scope.SCOPE_ALL));
    assertThat(outcomes.stream().map(PeerOutcome::getState).distinct())
        .isSubsetOf(PeerOutcome.State.OK, PeerOutcome.State.DUPLICATE);
    assertThat(outcomes.stream().map(PeerOutcome::getCluster)).contains("b", "c", "d");
  }

  @Test
  void a_hub_asks_for_days_that_it_holds_itself() throws Exception {
    start(true, "a h", "h a c", "c h");
    put(at("h"), "11", "s1", 0, "1.0");
    put(at("c"), "11", "s2", 0, "2.0");
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0", "11/s2 0: 2.0"));
  }

  @Test
  void names_of_networks_that_clients_may_use_are_known_before_others_are_asked() throws Exception {
    start(false, "a b", "b");
    put(at("b"), "11", "s1", 0, "1.0");
    put(at("b"), "12", "s1", 0, "2.0");
    QueryRequest.Builder query = query(Scope.SCOPE_AUTO).toBuilder();
    query.getSelectionBuilder().addNetworks("KSL");
    awaitRows(at("a"), query.build(), List.of("11/s1 0: 1.0"));
    query.getSelectionBuilder().clearNetworks().addStations("KSL/s1");
    awaitRows(at("a"), query.build(), List.of("11/s1 0: 1.0"));
  }

  @Test
  void a_peer_that_is_away_is_missed_also_for_a_day_that_is_here() throws Exception {
    start(false, "a b", "b");
    put(at("b"), "11", "s2", 1, "2.0");
    eventually(
        "a has the digest of b",
        () -> assertThat(rows(at("a"), query(Scope.SCOPE_AUTO))).hasSize(1));
    put(at("a"), "11", "s1", 0, "1.0");
    at("b").stop();
    QueryRequest.Builder query = query(Scope.SCOPE_AUTO).toBuilder();
    NodeFixture.eventually(
        "what b said last is out of date",
        () -> {
          assertThat(peers(at("a"), query.build())).hasSize(1);
          return 0;
        });
    query.getSelectionBuilder().addNetworks("11").setToUs(MONDAY + DAY);
    eventually(
        "the digest of b is stale", () -> assertThat(peers(at("a"), query.build())).hasSize(1));
    assertThat(rows(at("a"), query.build())).containsExactly("11/s1 0: 1.0");
  }

  @Test
  void closed_networks_are_told_to_those_that_are_named_only() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    // By a name that clients may use: KSL is network 11.
    var closed = Map.of("12", Set.of("b"), "KSL", Set.of("b"), "13", Set.<String>of());
    clusters.put(
        "a",
        new NodeFixture(
            config(
                "a",
                ports.get(0),
                new NodeConfig.Federation(List.of(), PATIENCE, 4, false, closed))));
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("a"), "12", "s1", 0, "2.0");
    put(at("a"), "13", "s1", 0, "3.0");
    put(at("a"), "14", "s1", 0, "4.0");
    var peer = TestPeers.of("a", List.of(new HostPort("127.0.0.1", ports.get(0))), null);
    for (String name : List.of("b", "c")) {
      clusters.put(
          name,
          new NodeFixture(
              config(
                  name,
                  ports.get(name.equals("b") ? 1 : 2),
                  new NodeConfig.Federation(List.of(peer), PATIENCE, 4, false))));
    }
    awaitRows(
        at("b"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0", "12/s1 0: 2.0", "14/s1 0: 4.0"));
    awaitRows(at("c"), query(Scope.SCOPE_AUTO), List.of("14/s1 0: 4.0"));
    assertThat(rows(at("a"), query(Scope.SCOPE_AUTO))).hasSize(4);
    awaitCurrent(at("b"), "a");
    awaitCurrent(at("c"), "a");
    // Nor is it told that there are some.
    assertThat(status(at("b"), "a").getNetworks()).isEqualTo(3);
    assertThat(status(at("c"), "a").getNetworks()).isEqualTo(1);
  }

  @Test
  void stations_and_days_are_those_of_all_but_of_closed_networks() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    Map<String, Integer> portOf = Map.of("a", ports.get(0), "h", ports.get(1), "c", ports.get(2));
    for (String line : List.of("a h", "h a c", "c h")) {
      String name = line.substring(0, 1);
      List<NodeConfig.Peer> peers =
          Stream.of(line.substring(2).split(" "))
              .map(p -> List.of(new HostPort("127.0.0.1", portOf.get(p))))
              .map(at -> TestPeers.of(nameAt(portOf, at.get(0).port()), at, null))
              .toList();
      Map<String, Set<String>> closed =
          name.equals("c") ? Map.of("KSL", Set.of("h"), "13", Set.of("h", "a")) : Map.of();
      clusters.put(
          name,
          new NodeFixture(
              config(
                  name,
                  portOf.get(name),
                  new NodeConfig.Federation(peers, PATIENCE, 4, name.equals("h"), closed))));
    }
    put(at("a"), "12", "s1", 0, "1.0");
    put(at("h"), "12", "s1", 1, "2.0");
    put(at("c"), "11", "s2", 1, "3.0"); // KSL: told to h alone
    put(at("c"), "13", "s3", 1, "4.0");
    put(at("c"), "11", "s2", 2, "5.0");
    for (var scope : List.of(Scope.SCOPE_AUTO, Scope.SCOPE_ALL)) {
      NodeFixture.eventually(
          "lists of all",
          () -> {
            assertThat(stations(at("a"), scope)).containsExactly("12/s1 0..1 2", "13/s3 1..1 1");
            // c withholds a network of day 1 and with it its count, so the total is unknown.
            assertThat(days(at("a"), scope)).containsExactly("0 [12] 1", "1 [12, 13] 0");
            assertThat(stations(at("h"), scope))
                .containsExactly("11/s2 1..2 2", "12/s1 0..1 2", "13/s3 1..1 1");
            assertThat(days(at("h"), scope))
                .containsExactly("0 [12] 1", "1 [11, 12, 13] 3", "2 [11] 1");
            return 0;
          });
    }
    assertThat(stations(at("a"), Scope.SCOPE_LOCAL)).containsExactly("12/s1 0..0 1");
    assertThat(days(at("a"), Scope.SCOPE_LOCAL)).containsExactly("0 [12] 1");
    at("c").stop();
    List<StationsResponse> answer =
        NodeFixture.await(
            at("h")
                .call(
                    ObservationServiceGrpcClient.Stations,
                    List.of(StationsRequest.newBuilder().setScope(Scope.SCOPE_ALL).build())));
    assertThat(states(answer.get(answer.size() - 1).getPeersList()))
        .isEqualTo("a OK 1, c UNREACHABLE 0");
  }

  private static String nameAt(Map<String, Integer> ports, int port) {
    return ports.entrySet().stream()
        .filter(one -> one.getValue() == port)
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static List<String> stations(NodeFixture node, Scope scope) {
    return NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Stations,
                List.of(StationsRequest.newBuilder().setScope(scope).build())))
        .stream()
        .flatMap(some -> some.getStationsList().stream())
        .map(s ->
            "%s/%s %d..%d %d"
                .formatted(
                    s.getStation().getNetwork(),
                    s.getStation().getId(),
                    (s.getFirstUs() - MONDAY) / DAY,
                    (s.getLastUs() - MONDAY) / DAY,
                    s.getRows()))
        .toList();
  }

  private static List<String> days(NodeFixture node, Scope scope) {
    return NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Days,
                List.of(DaysRequest.newBuilder().setScope(scope).build())))
        .stream()
        .flatMap(some -> some.getDaysList().stream())
        .map(d ->
            "%d %s %d"
                .formatted(
                    LocalDate.parse(d.getDay()).toEpochDay() - MONDAY / DAY,
                    d.getNetworksList(),
                    d.getRows()))
        .toList();
  }

  @Test
  void a_network_whose_rows_of_a_day_were_deleted_is_not_here_any_more() throws Exception {
    start(false, "a b", "b a");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("a"), "12", "s1", 0, "2.0");
    put(at("b"), "11", "s1", 0, "3.0");
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 3.0", "12/s1 0: 2.0"));
    at("a")
        .delete(
            DeleteRequest.newBuilder()
                .setSelection(
                    Selection.newBuilder()
                        .addNetworks("11")
                        .setFromUs(MONDAY)
                        .setToUs(MONDAY + DAY))
                .build());
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 3.0", "12/s1 0: 2.0"));
    NodeFixture.eventually(
        "b knows",
        () -> {
          assertThat(status(at("b"), "a").getNetworks()).isEqualTo(1);
          return 0;
        });
    put(at("a"), "11", "s2", 0, "4.0");
    assertThat(rows(at("a"), query(Scope.SCOPE_AUTO)))
        .containsExactly("11/s1 0: 3.0", "11/s2 0: 4.0", "12/s1 0: 2.0");
  }

  @Test
  void clients_may_ask_others_themselves() throws Exception {
    start(false, "a b c", "b", "c");
    put(at("a"), "11", "s1", 0, "1.0");
    put(at("b"), "11", "s1", 1, "2.0");
    awaitCurrent(at("a"), "b", "c");
    awaitRows(at("a"), query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0", "11/s1 1: 2.0"));
    List<QueryResponse> answer =
        NodeFixture.await(
            at("a")
                .call(
                    ObservationServiceGrpcClient.Query,
                    List.of(query(Scope.SCOPE_AUTO)),
                    Map.of("mesohub-redirect", "peers")));
    assertThat(answer.stream().mapToInt(part -> part.getBatch().getRows()).sum()).isEqualTo(1);
    assertThat(answer.get(answer.size() - 1).getEnd().getPeersList())
        .singleElement()
        .satisfies(peer -> {
          assertThat(peer.getCluster()).isEqualTo("b");
          assertThat(peer.getState()).isEqualTo(PeerOutcome.State.NOT_ASKED);
          assertThat(peer.getEndpointsList()).containsExactly("127.0.0.1:" + at("b").port());
        });
  }

  @Test
  void what_clusters_contradict_each_other_in_is_told() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    var here = peer("here", ports.get(0));
    NodeConfig a =
        owning(
            config(
                "here",
                ports.get(0),
                federation(peer("there", ports.get(1)), peer("self", ports.get(0)))),
            Map.of("8", "here", "9", "there"));
    NodeConfig b = owning(config("there", ports.get(1), federation(here)), Map.of("8", "there"));
    clusters.put("here", new NodeFixture(a));
    clusters.put("there", new NodeFixture(b, () -> SystemClock.micros() + 60_000_000L));
    clusters.put(
        "there too", // another one by that name
        new NodeFixture(
            NodeFixture.config(
                folder.resolve("there too"), "there", ports.get(2), federation(here))));
    clusters.put("hub", new NodeFixture(hub(peer("there", ports.get(2)))));
    NodeFixture.eventually(
        "notices",
        () -> {
          assertThat(notices(at("here")))
              .anyMatch(text -> text.startsWith("network 8 is claimed by here and there"))
              .anyMatch(text ->
                  text.startsWith("the clock of there differs from this node's by more than 10 s"))
              .hasSize(2);
          assertThat(status(at("here"), "there").getClockAheadMs()).isBetween(50_000L, 70_000L);
          assertThat(status(at("here"), "self").getTrouble()).contains("is this cluster itself");
          return 0;
        });
    // Known directly and behind a hub, where somebody else has the name.
    at("here")
        .call(
            FederationServiceGrpcClient.AddPeer,
            List.of(
                AddPeerRequest.newBuilder()
                    .setPeer(
                        PeerSettings.newBuilder()
                            .setCluster("hub")
                            .addEndpoints("127.0.0.1:" + at("hub").port()))
                    .build()));
    NodeFixture.eventually(
        "two of one name",
        () -> {
          assertThat(notices(at("here")))
              .anyMatch(text ->
                  text.startsWith(
                      "2 clusters are named there: at 127.0.0.1:%d, behind hub"
                          .formatted(ports.get(1))));
          return 0;
        });
  }

  private NodeConfig hub(NodeConfig.Peer peer) throws Exception {
    return config(
        "hub", FreePorts.one(), new NodeConfig.Federation(List.of(peer), PATIENCE, 4, true));
  }

  private static NodeConfig.Peer peer(String name, int port) {
    return TestPeers.of(name, List.of(new HostPort("127.0.0.1", port)), null);
  }

  private static NodeConfig.Federation federation(NodeConfig.Peer... peers) {
    return new NodeConfig.Federation(List.of(peers), PATIENCE, 4, false);
  }

  private static NodeConfig owning(NodeConfig usual, Map<String, String> owner) {
    return usual.toBuilder().owner(owner).build();
  }

  static List<String> notices(NodeFixture node) {
    return NodeFixture.await(
            node.call(
                FederationServiceGrpcClient.Peers, List.of(PeersRequest.getDefaultInstance())))
        .get(0)
        .getNoticesList();
  }

  @Test
  void a_peer_by_another_name_is_not_believed() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    clusters.put("b", new NodeFixture(config("b", ports.get(1), NodeConfig.Federation.NONE)));
    put(at("b"), "11", "s1", 0, "1.0");
    var peers = List.of(TestPeers.of("x", List.of(new HostPort("127.0.0.1", ports.get(1))), null));
    clusters.put(
        "a",
        new NodeFixture(
            config("a", ports.get(0), new NodeConfig.Federation(peers, PATIENCE, 4, false))));
    NodeFixture.eventually(
        "trouble",
        () -> {
          assertThat(status(at("a"), "x").getTrouble()).contains("belongs to cluster b");
          return 0;
        });
    assertThat(status(at("a"), "x").getCurrent()).isFalse();
  }

  @Test
  void tickets_that_are_not_right_are_refused() throws Exception {
    start(false, "a");
    byte[] id = new byte[16];
    id[3] = 7;
    var ticket =
        Ticket.newBuilder()
            .setRequestId(ByteString.copyFrom(id))
            .setOrigin("z")
            .addPath("z")
            .setHopsLeft(1)
            .setCallsLeft(1);
    put(at("a"), "11", "s1", 0, "1.0");
    assertThat(relayed(ticket)).isEqualTo(1);
    assertRefused(ticket, GrpcStatus.ALREADY_EXISTS, "another route");
    id[3] = 8;
    ticket.setRequestId(ByteString.copyFrom(id));
    assertRefused(ticket.clone().addPath("a"), GrpcStatus.ALREADY_EXISTS, "another route");
    assertRefused(ticket.clone().setOrigin("y"), GrpcStatus.INVALID_ARGUMENT, "path");
    assertRefused(ticket.clone().setHopsLeft(-1), GrpcStatus.INVALID_ARGUMENT, "hops");
    assertRefused(
        ticket.clone().setRequestId(ByteString.copyFromUtf8("x")),
        GrpcStatus.INVALID_ARGUMENT,
        "request_id");
    assertThat(relayed(ticket)).isEqualTo(1);
  }

  @Test
  void a_cluster_that_asks_too_often_is_told_when_to_ask_again() throws Exception {
    List<Integer> ports = FreePorts.some(1);
    var federation = new NodeConfig.Federation(List.of(), PATIENCE, 4, false, 1, Map.of());
    clusters.put("a", new NodeFixture(config("a", ports.get(0), federation)));
    byte[] id = new byte[16];
    var ticket =
        Ticket.newBuilder()
            .setRequestId(ByteString.copyFrom(id))
            .setOrigin("z")
            .addPath("z")
            .setHopsLeft(1)
            .setCallsLeft(1);
    assertThat(relayed(ticket)).isZero();
    NodeFixture.eventually(
        "refused",
        () -> {
          id[0]++;
          try {
            relayed(ticket.setRequestId(ByteString.copyFrom(id)));
          } catch (NodeFixture.Refused e) {
            assertThat(e.status).isEqualTo(GrpcStatus.RESOURCE_EXHAUSTED);
            assertThat(e).hasMessageContaining("try again in");
            return 0;
          }
          throw new AssertionError("answered");
        });
  }

  private long relayed(Ticket.Builder ticket) {
    RelayedQuery query =
        RelayedQuery.newBuilder()
            .setKnowsMoves(true)
            .setRules(Rules.APPLY)
            .setTicket(ticket)
            .setQuery(query(Scope.SCOPE_AUTO))
            .build();
    long rows = 0;
    var talk = at("a").<RelayedQuery, QueryResponse>talk(FederationServiceGrpcClient.Query);
    talk.send(query);
    talk.end();
    var parts = new ArrayList<QueryResponse>();
    for (QueryResponse part = talk.next(); part != null; part = talk.next()) {
      parts.add(part);
      rows += part.getBatch().getRows();
    }
    assertThat(parts.get(parts.size() - 1).hasEnd()).isTrue();
    return rows;
  }

  private void assertRefused(Ticket.Builder ticket, GrpcStatus status, String text) {
    assertThatThrownBy(() -> relayed(ticket))
        .isInstanceOfSatisfying(
            NodeFixture.Refused.class, e -> assertThat(e.status).isEqualTo(status))
        .hasMessageContaining(text);
  }

  @Test
  void a_list_that_ends_at_the_hop_limit_is_incomplete() throws Exception {
    start(true, "a b", "b c", "c d", "d e", "e f", "f");
    put(at("f"), "1", "FAR", 0, "50");
    eventually(
        "the list is refused",
        () ->
            assertThat(new HttpProbe(at("a").port()).get("/v2/stations/metadata?scope=all").text())
                .contains("fan-out limit"));
  }
}
