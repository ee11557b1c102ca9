package org.mesohub.node.legacy;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.put;

import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Chosen;
import org.mesohub.api.config.NodeConfig.Peer.Dial;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.StationCalls;
import org.mesohub.node.federation.FederationIT;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.PassStatus;
import org.mesohub.proto.v1.Scope;

/** Rows that are passed on to a cluster of other make, whose acknowledgements mean little. */
@Tag("long")
class ForeignPushIT {
  private static final long MINUTE = 60_000_000L;

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private ForeignStore other;
  private NodeFixture node;

  @BeforeEach
  void start() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    other = new ForeignStore(vertx, ports.get(1));
    node = node("here", ports.get(0), ports.get(1));
  }

  private NodeFixture node(String name, int port, int otherPort) {
    var peer =
        new NodeConfig.Peer(
            "other",
            List.of(new HostPort("127.0.0.1", otherPort)),
            Dial.CONTRACT,
            null,
            null,
            Chosen.ALL,
            null,
            false);
    return new NodeFixture(
        NodeFixture.config(
            folder.resolve(name),
            name,
            port,
            new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(10), 4, false)));
  }

  @AfterEach
  void close() throws Exception {
    node.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** Lines as they came, those that came twice too, without what this cluster did not give. */
  private List<String> there() {
    return other.lines.stream()
        .map(line -> line.replaceAll(",None|,$", "").replaceAll(" +", " ").replace(" -9999.00", ""))
        .sorted()
        .toList();
  }

  private void awaitThere(String... lines) throws Exception {
    NodeFixture.eventually(
        "rows",
        () -> {
          assertThat(there()).as(push().getTrouble()).containsExactly(lines);
          return 0;
        });
  }

  private PassStatus push() {
    return FederationIT.status(node, "other").getPush();
  }

  private PassStatus settled() throws Exception {
    return NodeFixture.eventually(
        "passed on",
        () -> {
          PassStatus push = push();
          assertThat(push.getTrouble()).isEmpty();
          assertThat(push.getBehind()).isZero();
          return push;
        });
  }

  @Test
  void what_is_put_comes_once_though_either_side_was_away() throws Exception {
    put(node, "11", "s1", 0, "1.0");
    awaitThere("s1,2018-03-10 00:00:00,11.0,1.0");
    other.close();
    put(node, "11", "s2", 1, "2.0");
    node.restart();
    node.compact();
    other.start();
    awaitThere("s1,2018-03-10 00:00:00,11.0,1.0", "s2,2018-03-11 00:00:00,11.0,2.0");
    node.put(
        OracleWorld.file(
            List.of("TMPF"),
            List.of(
                new OracleWorld.Row(
                    new OracleWorld.Key("11", "s1", OracleWorld.DAY * 17_600),
                    Map.of("TMPF", "3.0")))));
    awaitThere(
        "s1,2018-03-10 00:00:00,11.0,1.0",
        "s1,2018-03-10 00:00:00,11.0,3.0",
        "s2,2018-03-11 00:00:00,11.0,2.0");
    settled();
    assertThat(there()).hasSize(3);
  }

  @Test
  void rows_that_were_pushed_and_then_deleted_here_do_not_come_back() throws Exception {
    var all = FederationIT.query(Scope.SCOPE_AUTO);
    put(node, "11", "s1", 0, "1.0");
    put(node, "11", "s2", 0, "2.0");
    awaitThere("s1,2018-03-10 00:00:00,11.0,1.0", "s2,2018-03-10 00:00:00,11.0,2.0");
    other.lines.add("s3,2018-03-10 00:00:00,11.0,None,None,None,3.0" + ",None".repeat(9));

    node.delete(
        DeleteRequest.newBuilder()
            .setSelection(all.getSelection().toBuilder().addStations("s1"))
            .build());

    assertThat(FederationIT.rows(node, all)).containsExactly("11/s2 0: 2.0", "11/s3 0: 3.0");
    var day = all.getSelection().toBuilder().setToUs(OracleWorld.DAY * 17_601);
    assertThat(node.latest(LatestRequest.newBuilder().setSelection(day).build()))
        .hasSize(2)
        .noneMatch(row -> row.contains("/s1"));
    node.compact();
    node.restart();
    assertThat(FederationIT.rows(node, all)).containsExactly("11/s2 0: 2.0", "11/s3 0: 3.0");
    node.delete(
        DeleteRequest.newBuilder()
            .setSelection(all.getSelection().toBuilder().addStations("s2"))
            .build());
    node.compact();
    assertThat(FederationIT.rows(node, all))
        .as("nothing of the day is left here")
        .containsExactly("11/s3 0: 3.0");
    assertThat(there()).hasSize(3);
    node.putFrom(
        "again.csv",
        "network,station,time,TMPF\n11,s1,2018-03-10T00:00:00Z,4.0\n"
            .getBytes(StandardCharsets.UTF_8));
    assertThat(FederationIT.rows(node, all)).containsExactly("11/s1 0: 4.0", "11/s3 0: 3.0");
  }

  @Test
  void a_later_value_does_not_bring_a_bad_one_of_its_row_along() throws Exception {
    var calls = new StationCalls(node);
    calls.list("list.csv", "11,s1,Lake,40,-111\n");
    String flag = calls.edit(StationCalls.flag("11/s1", "BAD")).getEdits(0).getId();
    put(node, "11", "s1", 0, "1.0");
    node.put(
        "network,station,time,RELH\n11,s1,2018-03-10T00:00:00Z,50\n"
            .getBytes(StandardCharsets.UTF_8));
    put(node, "11", "s2", 1, "2.0");

    awaitThere("s2,2018-03-11 00:00:00,11.0,2.0");

    calls.edit("withdraw: '" + flag + "'");
    NodeFixture.eventually(
        "the withheld row",
        () -> assertThat(there()).hasSize(2).first().asString().contains("s1,", ",1.0", ",50"));
  }

  @Test
  void values_in_other_units_come_in_those_of_the_contract() throws Exception {
    String rows =
        """
        network,station,time,air_temperature[K]!float32,wind_speed[km/h]
        11,s1,2018-03-10T00:00:00Z,273.15,18.52
        """;
    node.put(rows.getBytes(StandardCharsets.UTF_8));
    settled();
    assertThat(there())
        .singleElement(as(InstanceOfAssertFactories.STRING))
        .matches("s1,2018-03-10 00:00:00,11.0,32.0+,10.0+");
  }

  /** Of a put that was stored and not answered it is not known whether it was. */
  @Test
  void a_put_that_was_stored_and_not_answered_is_not_repeated() throws Exception {
    other.taking =
        messages -> {
          other.all(messages);
          return null;
        };
    put(node, "11", "s1", 0, "1.0");
    assertThat(settled().getRows()).isEqualTo(1);
    assertThat(there()).containsExactly("s1,2018-03-10 00:00:00,11.0,1.0");
    assertThat(other.puts).hasValue(1);
  }

  @Test
  void what_it_has_from_elsewhere_is_not_sent() throws Exception {
    other.lines.add("s1,2018-03-10 00:00:00,11.0,40.1,-111.9,1300.0,1.0,7.5" + ",None".repeat(8));
    put(node, "11", "s1", 0, "1.0");
    assertThat(settled().getNews()).isZero();
    assertThat(other.puts).hasValue(0);
    NodeFixture.eventually(
        "counts as there, though it does not know pings",
        () -> {
          assertThat(FederationIT.status(node, "other").getTrouble()).isEmpty();
          return 0;
        });
  }

  /** It says DONE to rows of CSV, and stores records of raw files only. */
  @Test
  void rows_that_are_acknowledged_and_lost_are_spelled_otherwise() throws Exception {
    other.taking =
        messages -> {
          messages.forEach(message ->
              message
                  .lines()
                  .filter(line -> line.matches(ForeignStore.RECORD + ".*"))
                  .forEach(other.lines::add));
          return ForeignStore.says(StatusCode.Ok, "DONE");
        };
    put(node, "11", "s1", 0, "1.0");
    awaitThere(" s1 20180310/0000 11.00 1.00");
    settled();
    put(node, "11", "s2", 0, "2.0");
    awaitThere(" s1 20180310/0000 11.00 1.00", " s2 20180310/0000 11.00 2.00");
    settled();
    assertThat(other.puts).as("one in vain").hasValue(3);
  }

  @Test
  void of_messages_that_are_cut_the_rest_is_sent_in_shorter_ones() throws Exception {
    int kept = 1_500;
    other.taking =
        messages ->
            other.all(
                messages.stream()
                    .map(message -> message.substring(0, Math.min(kept, message.length())))
                    .toList());
    var rows = new ArrayList<OracleWorld.Row>();
    for (int i = 0; i < 300; i++) {
      var key = new OracleWorld.Key("11", "s" + i % 3, OracleWorld.DAY * 17_600 + i * MINUTE);
      rows.add(new OracleWorld.Row(key, Map.of("TMPF", i + ".25")));
    }
    node.put(OracleWorld.file(List.of("TMPF"), rows));
    assertThat(settled().getRows()).isEqualTo(300);
    assertThat(there().stream().filter(line -> line.endsWith("25")))
        .hasSize(300)
        .doesNotHaveDuplicates();
  }

  @Test
  void a_row_that_it_does_not_keep_is_told_and_holds_up_no_other() throws Exception {
    other.taking = this::butForNull;
    put(node, "11", "NULL1", 0, "1.0");
    put(node, "11", "s2", 1, "2.0");
    awaitThere("s2,2018-03-11 00:00:00,11.0,2.0");
    NodeFixture.eventually(
        "told",
        () -> {
          assertThat(push().getTrouble())
              .startsWith("1 row not stored by the peer")
              .contains("11/NULL1 of 2018-03-10 00:00:00", "code 1 stored 1 of 1");
          return 0;
        });
    other.taking = other::all;
    node.restart(); // what is owed is found again
    awaitThere("NULL1,2018-03-10 00:00:00,11.0,1.0", "s2,2018-03-11 00:00:00,11.0,2.0");
    settled();
  }

  /** It breaks off at a row, and stores nothing of that put. */
  @Test
  @Tag("slow")
  void a_row_that_spoils_a_put_does_not_keep_others_away() throws Exception {
    other.taking =
        messages ->
            messages.stream().anyMatch(message -> message.contains("NULL"))
                ? null
                : other.all(messages);
    node.put(
        OracleWorld.file(
            List.of("TMPF"),
            Stream.of("A1", "NULL1")
                .map(station ->
                    new OracleWorld.Row(
                        new OracleWorld.Key("11", station, OracleWorld.DAY * 17_600),
                        Map.of("TMPF", "1.0")))
                .toList()));
    awaitThere("A1,2018-03-10 00:00:00,11.0,1.0");
    NodeFixture.eventually(
        "told",
        () -> {
          assertThat(push().getTrouble())
              .startsWith("1 row not stored by the peer")
              .contains("11/NULL1");
          return 0;
        });
  }

  private Response butForNull(List<String> messages) {
    other.all(messages);
    other.lines.removeIf(line -> line.contains("NULL"));
    return ForeignStore.says(StatusCode.Ok, "stored 1 of 1");
  }

  /** Nothing goes on at one that keeps nothing: all would be owed. */
  @Test
  @Tag("slow")
  void one_that_keeps_nothing_is_waited_for() throws Exception {
    other.taking = messages -> ForeignStore.says(StatusCode.Ok, "DONE");
    var rows =
        IntStream.range(0, 10_000)
            .mapToObj(i ->
                new OracleWorld.Row(
                    new OracleWorld.Key(
                        "11", "s" + i % 10, OracleWorld.DAY * 17_600 + i / 10 * MINUTE),
                    Map.of("TMPF", "1.00")))
            .toList();
    node.put(OracleWorld.file(List.of("TMPF"), rows));
    NodeFixture.eventually(
        "told",
        () -> {
          assertThat(push().getTrouble()).startsWith("10000 rows not stored by the peer");
          return 0;
        });
    put(node, "11", "s2", 1, "2.0");
    NodeFixture.eventually(
        "waits",
        () -> {
          assertThat(push().getTrouble()).startsWith("10000 rows not stored by the peer");
          assertThat(push().getBehind()).isPositive();
          return 0;
        });
    other.taking = other::all;
    assertThat(settled().getRows()).isEqualTo(10_001);
    assertThat(there()).hasSize(10_001).doesNotHaveDuplicates();
  }

  /** This product, spoken to by the contract only. */
  @Test
  void a_node_that_serves_the_contract_gets_the_same_rows() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    try (var taker =
            new NodeFixture(
                NodeFixture.config(
                    folder.resolve("taker"),
                    "taker",
                    ports.get(0),
                    new NodeConfig.Federation(List.of(), Duration.ofSeconds(10), 4, false)));
        var giver = node("giver", ports.get(1), ports.get(0))) {
      put(giver, "11", "s1", 0, "1.0");
      put(giver, "12", "s1", 0, "-2.5");
      FederationIT.awaitRows(
          taker, FederationIT.query(Scope.SCOPE_LOCAL), List.of("11/s1 0: 1.0", "12/s1 0: -2.5"));
    }
  }
}
