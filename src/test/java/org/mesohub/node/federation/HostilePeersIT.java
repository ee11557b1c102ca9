package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.awaitCurrent;
import static org.mesohub.node.federation.FederationIT.peers;
import static org.mesohub.node.federation.FederationIT.put;
import static org.mesohub.node.federation.FederationIT.query;
import static org.mesohub.node.federation.FederationIT.rows;
import static org.mesohub.node.federation.FederationIT.status;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.InvalidStatusException;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.ScriptedPeer.Row;
import org.mesohub.node.federation.ScriptedPeer.Script;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Reachable;
import org.mesohub.proto.v1.Scope;

/**
 * A node with two peers played by scripts: whatever one of them does wrong, the rows of the node
 * and of the other one are told in time, and what is missing.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class HostilePeersIT {
  private static final long DAY = 86_400_000_000L;
  private static final int MONDAY = 17_600;
  private static final String OWN = "11/s1 0: 1.0";
  private static final String GOOD = "21/g 1: 2.0";
  private static final Script ONE_ROW = (reply, q) -> reply.header().rows(row(3, 30)).end();
  private static final Script SOUND =
      (reply, q) -> reply.header().rows(List.of(new Row("21", "g", time(1), 20))).end();
  private static final String BAD = "31/b 3: 3.0";
  private static final byte[] ZEROS = zeros();

  @TempDir static Path folder;
  private final Vertx vertx = Vertx.vertx();

  /** Its timeout for peers never expires. */
  private NodeFixture node;

  /** The same rows and peers, for the tests in which the timeout has to expire. */
  private NodeFixture hasty;

  private ScriptedPeer good;

  /** A second node of the same cluster. */
  private ScriptedPeer goodToo;

  private ScriptedPeer bad;

  /** Of the last query with a deadline. */
  private volatile String toldInTrailer;

  @BeforeAll
  void start() throws Exception {
    List<Integer> ports = FreePorts.some(5);
    good = new ScriptedPeer(vertx, "good", ports.get(1), SOUND);
    goodToo = new ScriptedPeer(vertx, "good", ports.get(3), SOUND);
    good.holds("21", MONDAY, MONDAY + 5);
    goodToo.holds("21", MONDAY, MONDAY + 5);
    bad = new ScriptedPeer(vertx, "bad", ports.get(2), ONE_ROW);
    bad.holds("31", MONDAY, MONDAY + 5);
    var peers =
        List.of(
            TestPeers.of(
                "good",
                List.of(
                    new HostPort("127.0.0.1", ports.get(1)),
                    new HostPort("127.0.0.1", ports.get(3))),
                null),
            TestPeers.of("bad", List.of(new HostPort("127.0.0.1", ports.get(2))), null));
    node = start("a", ports.get(0), peers, Duration.ofSeconds(60));
    hasty = start("hasty", ports.get(4), peers, Duration.ofMillis(1_500));
  }

  private static NodeFixture start(
      String name, int port, List<NodeConfig.Peer> peers, Duration patience) throws Exception {
    var federation = new NodeConfig.Federation(peers, patience, 4, false);
    var started = new NodeFixture(NodeFixture.config(folder.resolve(name), name, port, federation));
    put(started, "11", "s1", 0, "1.0");
    awaitCurrent(started, "good", "bad");
    return started;
  }

  @AfterAll
  void close() throws Exception {
    NodeFixture.closeAll(List.of(node, hasty));
    good.close();
    goodToo.close();
    bad.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** Both answer as they should, whatever they did before. */
  @BeforeEach
  void heal() throws Exception {
    bad.holds("31", MONDAY, MONDAY + 5);
    bad.script = ONE_ROW;
    good.script = SOUND;
    goodToo.script = SOUND;
    NodeFixture.eventually(
        "both answer",
        () -> {
          assertThat(isSoundDigestTrusted()).isTrue();
          assertThat(rows(hasty, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
          assertThat(rows(node, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
          return 0;
        });
  }

  private boolean isSoundDigestTrusted() {
    PeerStatus status = status(node, "bad");
    return status.getCurrent() && status.getVersion() == 1 && status.getTrouble().isEmpty();
  }

  /** Waits until the node has accepted or refused an update, which ends trust in the sound one. */
  private void publish(List<DigestUpdate> updates) throws InterruptedException {
    bad.updates = updates;
    NodeFixture.eventually(
        "the sound digest no longer counts", () -> assertThat(isSoundDigestTrusted()).isFalse());
  }

  private static long time(int day) {
    return (MONDAY + day) * DAY;
  }

  private static List<Row> row(int day, long tenths) {
    return List.of(new Row("31", "b", time(day), tenths));
  }

  private static Arguments wrong(String name, Script script, String... states) {
    return Arguments.of(name, script, List.of(states), false);
  }

  /** A fault that only the timeout ends. */
  private static Arguments late(String name, Script script, String... states) {
    return Arguments.of(name, script, List.of(states), true);
  }

  static Stream<Arguments> wrongs() {
    return Stream.of(
        late("silent", (reply, q) -> {}, "TIMEOUT"),
        late("a header and no more", (reply, q) -> reply.header(), "TIMEOUT"),
        late("a row now and then", HostilePeersIT::slow, "PARTIAL"),
        late("a byte now and then", HostilePeersIT::trickle, "TIMEOUT"),
        wrong(
            "rows outside of the range",
            (reply, q) -> reply.header().rows(row(20, 1)).end(),
            "PARTIAL"),
        wrong(
            "rows out of order",
            (reply, q) -> reply.header().rows(row(4, 1)).rows(row(3, 1)).end(),
            "PARTIAL"),
        wrong(
            "rows before a header", (reply, q) -> reply.rows(row(3, 1)).header().end(), "REFUSED"),
        wrong(
            "two headers", (reply, q) -> reply.header().header().rows(row(3, 1)).end(), "PARTIAL"),
        wrong("no end", (reply, q) -> reply.header().rows(row(3, 1)).status("0"), "PARTIAL"),
        wrong(
            "no message that can be read",
            (reply, q) ->
                reply.header().raw().write(ScriptedPeer.frame(new byte[] {1, 2, 3, 4, 5, 6})),
            "PARTIAL"),
        late(
            "a message too large",
            (reply, q) -> reply.header().raw().write(Buffer.buffer().appendInt(0x00_7f_00_00)),
            "PARTIAL",
            "TIMEOUT"),
        wrong("a bomb", HostilePeersIT::bomb, "REFUSED"),
        wrong("a code that is none", (reply, q) -> reply.header().status("77"), "UNREACHABLE"),
        late("rows without end that nobody asked for", HostilePeersIT::flood, "TIMEOUT"),
        wrong("it resets", (reply, q) -> reply.header().raw().reset(2), "UNREACHABLE"),
        wrong("it says others answer", (reply, q) -> reply.status("6"), "PARTIAL"),
        wrong("it ends the connection", (reply, q) -> close(reply), "UNREACHABLE"));
  }

  private static void slow(ScriptedPeer.Reply reply, Object query) {
    var next = new AtomicInteger();
    reply.header();
    reply.every(
        400,
        turn ->
            turn.rows(
                List.of(new Row("31", "b", time(3) + next.incrementAndGet() * 1_000_000L, 1))));
  }

  private static void trickle(ScriptedPeer.Reply reply, Object query) {
    reply.header().raw().write(Buffer.buffer().appendByte((byte) 0).appendInt(10_000));
    reply.every(100, turn -> turn.raw().write(Buffer.buffer(new byte[1])));
  }

  /** 32 MB of zeros in a message of 32 KB. */
  private static byte[] zeros() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      for (int i = 0; i < 32; i++) {
        out.write(new byte[1 << 20]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void bomb(ScriptedPeer.Reply reply, Object query) {
    reply.raw().putHeader("grpc-encoding", "gzip");
    reply
        .raw()
        .write(Buffer.buffer().appendByte((byte) 1).appendInt(ZEROS.length).appendBytes(ZEROS));
  }

  private static void flood(ScriptedPeer.Reply reply, Object query) {
    var next = new AtomicInteger();
    reply.header();
    reply.every(
        1,
        turn -> {
          List<Row> rows = new ArrayList<>();
          for (int i = 0; i < 100; i++) {
            rows.add(new Row("99", "x", time(3) + next.incrementAndGet(), 1));
          }
          turn.rows(rows);
        });
  }

  private static void close(ScriptedPeer.Reply reply) {
    reply.header();
    reply.every(50, turn -> turn.raw().reset(0));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrongs")
  void what_a_peer_does_wrong_is_told_and_hurts_nobody_else(
      String name, Script script, List<String> states, boolean late) {
    bad.script = script;
    NodeFixture asked = late ? hasty : node;
    List<QueryResponse> answer =
        NodeFixture.await(
            asked.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_AUTO))));
    List<PeerOutcome> outcomes = answer.get(answer.size() - 1).getEnd().getPeersList();
    assertThat(outcomes).hasSize(2);
    assertThat(outcomes.get(0).getState()).isEqualTo(PeerOutcome.State.OK);
    assertThat(outcomes.get(1).getState().name()).as("%s", outcomes.get(1)).isIn(states);
    assertThat(outcomes.get(1).getText()).isNotEmpty();
    assertThat(NodeFixture.rowsOf(answer)).map(FederationIT::brief).contains(OWN, GOOD);
  }

  @Test
  void an_answer_that_takes_longer_than_the_patience_is_whole_while_rows_come() {
    int batches = 16;
    int rows = 100;
    var next = new AtomicInteger();
    bad.script =
        (reply, q) -> {
          reply.header();
          reply.every(
              125,
              turn -> {
                List<Row> some = new ArrayList<>();
                for (int i = 0; i < rows; i++) {
                  some.add(new Row("31", "b", time(3) + next.incrementAndGet(), 1));
                }
                turn.rows(some);
                if (next.get() == batches * rows) {
                  turn.end();
                }
              });
        };
    List<QueryResponse> answer =
        NodeFixture.await(
            hasty.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_AUTO))));
    assertThat(FederationIT.states(answer.get(answer.size() - 1).getEnd().getPeersList()))
        .isEqualTo("bad OK 1600, good OK 1");
  }

  @Test
  void a_peer_is_asked_once_for_all_who_ask_the_same_at_once() throws Exception {
    bad.script = (reply, q) -> vertx.setTimer(300, late -> ONE_ROW.answer(reply, q));
    NodeFixture.eventually(
        "one question of twenty that began within a second",
        () -> {
          int before = bad.asked.size();
          List<Future<List<QueryResponse>>> answers = new ArrayList<>();
          for (int i = 0; i < 20; i++) {
            answers.add(
                node.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_AUTO))));
          }
          for (Future<List<QueryResponse>> answer : answers) {
            assertThat(
                    NodeFixture.await(answer).stream()
                        .mapToInt(part -> part.getBatch().getRows())
                        .sum())
                .isEqualTo(3);
          }
          return assertThat(bad.asked).hasSize(before + 1);
        });
  }

  @Test
  void rows_that_nobody_asked_for_are_left_out() throws Exception {
    bad.script =
        (reply, q) ->
            reply
                .header()
                .rows(List.of(new Row("21", "x", time(3), 1), new Row("31", "b", time(3), 30)))
                .end();
    assertThat(rows(node, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
    // The same of one whose word does not count, so that it is asked for everything.
    publish(frozen());
    QueryRequest.Builder one = query(Scope.SCOPE_AUTO).toBuilder();
    one.getSelectionBuilder().addNetworks("31");
    assertThat(rows(node, one.build())).containsExactly(BAD);
    one.getSelectionBuilder().clearNetworks().addStations("31/other");
    assertThat(rows(node, one.build())).isEmpty();
  }

  @Test
  void a_deadline_holds_while_peers_say_nothing() throws Exception {
    bad.script = (reply, q) -> {};
    GrpcClient client = GrpcClient.client(vertx);
    NodeFixture.eventually(
        "told before the deadline",
        () -> {
          List<QueryResponse> answer = within(client, Duration.ofMillis(1_000));
          PeerOutcome outcome = answer.get(answer.size() - 1).getEnd().getPeers(1);
          assertThat(outcome.getState()).isEqualTo(PeerOutcome.State.TIMEOUT);
          assertThat(answer.stream().mapToInt(part -> part.getBatch().getRows()).sum())
              .isEqualTo(2);
          assertThat(toldInTrailer).isEqualTo("good=OK,bad=TIMEOUT");
          return 0;
        });
  }

  private List<QueryResponse> within(GrpcClient client, Duration deadline) {
    GrpcClientRequest<QueryRequest, QueryResponse> request =
        NodeFixture.await(
            client.request(
                SocketAddress.inetSocketAddress(node.port(), "127.0.0.1"),
                ObservationServiceGrpcClient.Query));
    request.timeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
    request.end(query(Scope.SCOPE_AUTO));
    List<QueryResponse> parts = Collections.synchronizedList(new ArrayList<>());
    GrpcStatus status =
        NodeFixture.await(
            request
                .response()
                .compose(response -> {
                  response.handler(parts::add);
                  return response
                      .end()
                      .map(end -> {
                        toldInTrailer = response.trailers().get("mesohub-peers");
                        return response.status();
                      });
                })
                .otherwise(late -> ((InvalidStatusException) late).actualStatus()));
    assertThat(status).isEqualTo(GrpcStatus.OK);
    return parts;
  }

  /** Whoever does not answer is tried by the node itself, not by its clients. */
  @Test
  void a_peer_that_hangs_is_soon_not_waited_for_and_comes_back_by_itself() throws Exception {
    bad.script = (reply, q) -> {};
    NodeFixture.eventually(
        "given up",
        () -> {
          assertThat(peers(hasty, query(Scope.SCOPE_AUTO)).get(1).getState())
              .isEqualTo(PeerOutcome.State.UNREACHABLE);
          return 0;
        });
    long clients = status(hasty, "bad").getAsked();
    for (int i = 0; i < 20; i++) {
      assertThat(peers(hasty, query(Scope.SCOPE_AUTO)).get(1).getState())
          .isEqualTo(PeerOutcome.State.UNREACHABLE);
    }
    assertThat(status(hasty, "bad").getAsked()).isEqualTo(clients);
    bad.script = ONE_ROW;
    int before = bad.asked.size();
    NodeFixture.eventually(
        "tried without a client",
        () -> {
          assertThat(bad.asked.size()).isGreaterThan(before);
          return 0;
        });
  }

  @Test
  void a_call_that_breaks_off_is_taken_up_after_its_last_row() {
    Script whole =
        (reply, q) -> reply.header().rows(row(2, 1)).rows(row(3, 1)).rows(row(4, 1)).end();
    var seen = new HashSet<ByteString>();
    for (Script broken :
        List.<Script>of(
            (reply, q) -> reply.header().rows(row(2, 1)).rows(row(3, 1)).status("14"),
            (reply, q) -> reply.header().status("14"),
            (reply, q) -> reply.status("14"),
            (reply, q) -> reply.status("6"))) {
      bad.script =
          (reply, q) -> {
            assertThat(seen.add(q.getTicket().getRequestId())).isTrue();
            bad.script = whole;
            broken.answer(reply, q);
          };
      int asked = bad.asked.size();
      List<QueryResponse> answer =
          NodeFixture.await(
              node.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_AUTO))));
      assertThat(FederationIT.states(answer.get(answer.size() - 1).getEnd().getPeersList()))
          .isEqualTo("bad OK 3, good OK 1");
      assertThat(bad.asked).hasSize(asked + 2);
    }
    assertThat(status(node, "bad").getRepeated()).isGreaterThanOrEqualTo(4);
  }

  @Test
  void days_that_came_before_a_call_broke_off_are_not_asked_for_again() {
    bad.script =
        (reply, q) -> {
          bad.script = ONE_ROW;
          reply.header().rows(row(2, 1)).rows(row(3, 1)).status("14");
        };
    rows(node, query(Scope.SCOPE_AUTO));
    var last = bad.asked.get(bad.asked.size() - 1).getQuery().getSelection();
    assertThat(last.getFromUs()).isEqualTo(time(3));
  }

  @Test
  void a_node_that_is_slower_than_usual_is_not_waited_for_where_another_can_be_asked()
      throws Exception {
    // Twenty calls earn one hedge, and any call may spend it by being the slowest so far.
    long hedged = -1;
    ScriptedPeer slow = good;
    for (int unhedged = 0; unhedged < 20; ) {
      int before = good.asked.size();
      assertThat(rows(node, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
      slow = good.asked.size() > before ? good : goodToo;
      long now = status(node, "good").getHedged();
      unhedged = now == hedged ? unhedged + 1 : 0;
      hedged = now;
    }
    slow.script = (reply, q) -> {};
    assertThat(rows(node, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
    assertThat(status(node, "good").getHedged()).isEqualTo(hedged + 1);
    assertThat(status(node, "good").getHedged() * 20)
        .isLessThanOrEqualTo(status(node, "good").getAsked());
  }

  @Test
  void an_answer_without_end_ends_with_its_client() throws Exception {
    var next = new AtomicInteger();
    bad.script =
        (reply, q) -> {
          reply.header();
          reply.every(
              1,
              turn -> turn.rows(List.of(new Row("31", "b", time(3) + next.incrementAndGet(), 1))));
        };
    int taken = bad.cancelled();
    assertThat(rows(node, query(Scope.SCOPE_AUTO).toBuilder().setLimit(50).build())).hasSize(50);
    NodeFixture.eventually(
        "taken back",
        () -> {
          assertThat(bad.cancelled()).isGreaterThan(taken);
          return 0;
        });
    // A count tells nothing until it ends: it is given up with its client.
    var count = node.<QueryRequest, QueryResponse>talk(ObservationServiceGrpcClient.Query);
    int asked = bad.asked.size();
    count.send(query(Scope.SCOPE_AUTO).toBuilder().setCountOnly(true).build());
    count.end();
    NodeFixture.eventually(
        "counting",
        () -> {
          assertThat(bad.asked.size()).isGreaterThan(asked);
          return 0;
        });
    int before = bad.cancelled();
    count.cancel();
    NodeFixture.eventually(
        "taken back",
        () -> {
          assertThat(bad.cancelled()).isGreaterThan(before);
          return 0;
        });
  }

  /** Whatever it says of itself: it is asked rather than believed. */
  @ParameterizedTest
  @MethodSource("digests")
  void what_a_peer_holds_is_found_whatever_it_says_that_it_holds(
      String name, List<DigestUpdate> updates) throws Exception {
    publish(updates);
    assertThat(rows(node, query(Scope.SCOPE_AUTO))).containsExactly(OWN, GOOD, BAD);
  }

  /**
   * A digest last confirmed a minute ago. Silence would also open the breaker, after three seconds.
   */
  private static List<DigestUpdate> frozen() {
    return ScriptedPeer.withDigest(
        ScriptedPeer.heartbeat("bad").setAgeMs(60_000),
        ScriptedPeer.digest("41", MONDAY, MONDAY + 5));
  }

  static Stream<Arguments> digests() {
    var sound = ScriptedPeer.heartbeat("bad").setVersion(2);
    var digest = ScriptedPeer.digest("41", MONDAY, MONDAY + 5);
    byte[] full = new byte[digest.getBits() / 8];
    java.util.Arrays.fill(full, (byte) -1);
    var old = Reachable.newBuilder().setCluster("other").setHops(1).setVersion(1).setAgeMs(60_000);
    return Stream.of(
        Arguments.of("frozen", frozen()),
        Arguments.of("of another cluster", List.of(sound.clone().setCluster("good").build())),
        Arguments.of("without sense", ScriptedPeer.withDigest(sound, digest.clone().setHashes(-1))),
        Arguments.of(
            "a small message that stands for a large filter",
            ScriptedPeer.withDigest(sound, digest.clone().setBits(Integer.MAX_VALUE))),
        Arguments.of(
            "saturated",
            ScriptedPeer.withDigest(sound, digest.clone().setFilter(ByteString.copyFrom(full)))),
        Arguments.of(
            "a version that it has no filter of", List.of(sound.clone().setVersion(9).build())),
        Arguments.of(
            "behind it is somebody whose filter is old",
            ScriptedPeer.withDigest(sound.clone().addReachable(old), digest)));
  }

  @Test
  void a_count_that_is_cancelled_before_a_peer_responds_releases_its_snapshot() throws Exception {
    bad.script = (reply, q) -> {};
    int asked = bad.asked.size();
    var count = node.<QueryRequest, QueryResponse>talk(ObservationServiceGrpcClient.Query);
    count.send(query(Scope.SCOPE_AUTO).toBuilder().setCountOnly(true).build());
    count.end();
    NodeFixture.eventually("counting", () -> assertThat(bad.asked).hasSizeGreaterThan(asked));
    count.cancel();
    node.assertReleased(Duration.ofSeconds(15));
  }
}
