package org.mesohub.node.load;

import static io.vertx.core.http.HttpVersion.HTTP_1_1;
import static io.vertx.core.http.HttpVersion.HTTP_2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.FreePorts;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.ObjectClient;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.data.RealFileIT;
import org.mesohub.node.load.Flood.Ask;
import org.mesohub.node.load.Flood.Reading;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationsRequest;

/**
 * 2,000 simultaneous requests for megabytes each, to a node with 512 MB of heap: each gets its
 * whole response or RESOURCE_EXHAUSTED, others are served meanwhile, and no buffer is left over.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class SendBuffersIT {
  private static final int CALLS = 2_000;
  private static final int STATIONS = 10_174;
  private static final long FROM_MICROS = 1_521_237_600_000_000L;
  private static final long TO_MICROS = FROM_MICROS + 300_000_000L;

  /** A client that has not read for so long may be disconnected while others need the room. */
  private static final long STALL_SECONDS = 20;

  private static final String OBSERVATIONS = "/mesohub.v1.ObservationService/";
  private static final String GRPC = "application/grpc";
  private static final QueryRequest ROWS =
      QueryRequest.newBuilder()
          .setSelection(Selection.newBuilder().setFromUs(FROM_MICROS).setToUs(TO_MICROS))
          .build();

  private static final Ask CONTRACT = contract("external-client");
  private static final Ask QUERY = new Ask(OBSERVATIONS + "Query", GRPC, framed(ROWS), true);
  private static final Ask LIST =
      new Ask(OBSERVATIONS + "Stations", GRPC, framed(StationsRequest.getDefaultInstance()), true);
  private static final Ask OBJECT =
      new Ask(
          "/mesohub.v1.ObjectService/Get",
          GRPC,
          framed(GetObjectRequest.newBuilder().setId("radar").build()),
          true);
  private static final Ask WEB =
      new Ask(CONTRACT.uri(), "application/grpc-web", CONTRACT.body(), true);
  private static final Ask WEB_TEXT =
      new Ask(
          CONTRACT.uri(),
          "application/grpc-web-text",
          Buffer.buffer(Base64.getEncoder().encode(CONTRACT.body().getBytes())),
          true);
  private static final Ask JSON =
      new Ask(
          QUERY.uri(),
          "application/json",
          Buffer.buffer(
              "{\"selection\":{\"fromUs\":%d,\"toUs\":%d}}".formatted(FROM_MICROS, TO_MICROS)),
          true);
  private static final Ask ERDDAP =
      get(
          "/erddap/tabledap/observations.json?&time%3E=2018-03-16T22:00:00Z&time%3C2018-03-16T22:05:00Z");
  private static final Ask MESONET =
      get("/v2/stations/timeseries?bbox=-180,-90,180,90&start=201803162200&end=201803162204");
  private static final Ask LATEST = get("/v2/stations/latest?bbox=-180,-90,180,90");
  private static final Ask LATEST_OF_EACH = get(LATEST.uri() + "&vars=air_temp,wind_speed");
  private static final Ask ORDERED = get(LATEST.uri() + "&showemptystations=1&limit=10000");
  private static final Ask METADATA = get("/v2/stations/metadata?complete=1&sensorvars=1");
  private static final Ask FIELD = get("/pages/field");
  private static final Ask HOLDINGS = get("/pages/holdings");
  private static final Ask PLOT = get("/plot.png?station=1/S1&to=2018-03-16T23:00:00Z");
  private static final Ask DESCRIPTION = get("/openapi.json");

  @TempDir static Path folder;
  private static NodeProcess process;
  private static NodeFixture node;

  private record Load(String name, Ask ask, HttpVersion version, int connections, Reading reading) {
    @Override
    public String toString() {
      return "%s over %d %s, %s".formatted(name, connections, version, reading);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    process = new NodeProcess(folder.resolve("data"), "");
    node = new NodeFixture(process.port());
    node.put(generated());
    var object = new byte[1 << 20];
    new Random(1).nextBytes(object);
    new ObjectClient(node).put("radar", "", object);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
    process.close();
  }

  /** First, because it counts rejections. A call that falls behind may still find no query slot. */
  @Order(1)
  @Test
  @Tag("thorough")
  void calls_for_one_result_share_its_memory() throws Exception {
    var load = new Load("getHandler", CONTRACT, HTTP_2, 1, Reading.STALLED);
    flood(node, load, 400);
    assertThat(metric(node, "mesohub_send_rejected_total")).isZero();
  }

  @Test
  void unread_responses_that_share_nothing_leave_room_for_others() throws Exception {
    flood(node, new Load("JSON", JSON, HTTP_2, 2, Reading.NEVER), CALLS);
    NodeFixture.eventually(
        "some were rejected",
        () -> assertThat(metric(node, "mesohub_send_rejected_total")).isPositive());
  }

  /** {@code -Dload=REGEX} selects some by name. */
  static Stream<Load> all() {
    var loads = new ArrayList<Load>();
    for (Reading reading : Reading.values()) {
      loads.add(new Load("getHandler", CONTRACT, HTTP_2, 1, reading));
    }
    loads.add(new Load("getHandler", CONTRACT, HTTP_2, CALLS, Reading.STALLED));
    loads.add(new Load("uncached getHandler", CONTRACT.uncached(), HTTP_2, 20, Reading.STALLED));
    loads.add(new Load("Query", QUERY, HTTP_2, 20, Reading.STALLED));
    loads.add(new Load("Stations", LIST, HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("object", OBJECT, HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("gRPC-Web", WEB, HTTP_1_1, CALLS, Reading.STALLED));
    loads.add(new Load("gRPC-Web text", WEB_TEXT, HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("JSON", JSON, HTTP_1_1, CALLS, Reading.STALLED));
    loads.add(new Load("JSON", JSON, HTTP_2, 2, Reading.SLOW));
    loads.add(new Load("ERDDAP", ERDDAP, HTTP_1_1, CALLS, Reading.STALLED));
    loads.add(new Load("uncached ERDDAP", ERDDAP.uncached(), HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("Mesonet API", MESONET, HTTP_2, 2, Reading.NEVER));
    loads.add(new Load("uncached Mesonet API", MESONET.uncached(), HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("uncached latest", LATEST.uncached(), HTTP_2, 2, Reading.NEVER));
    loads.add(
        new Load("uncached latest of each", LATEST_OF_EACH.uncached(), HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("uncached latest in order", ORDERED.uncached(), HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("uncached metadata", METADATA.uncached(), HTTP_2, 2, Reading.STALLED));
    loads.add(new Load("uncached field", FIELD.uncached(), HTTP_2, 2, Reading.NEVER));
    loads.add(new Load("uncached plot", PLOT.uncached(), HTTP_2, 2, Reading.NEVER));
    loads.add(new Load("uncached holdings", HOLDINGS.uncached(), HTTP_2, 2, Reading.SLOW));
    loads.add(new Load("a static file", DESCRIPTION, HTTP_2, 2, Reading.NEVER));
    String wanted = System.getProperty("load", ".*");
    return loads.stream().filter(load -> load.toString().matches(wanted));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("all")
  void every_protocol_is_bounded(Load load) throws Exception {
    flood(node, load, CALLS);
  }

  @Tag("slow")
  @Test
  void five_minutes_of_the_real_file_go_to_2000_calls_on_one_connection() throws Exception {
    byte[] file = RealFileIT.read();
    try (var own = new NodeProcess(folder.resolve("real"), "");
        var client = new NodeFixture(own.port())) {
      client.put(file);
      assertThat(client.count(ROWS.toBuilder())).isEqualTo(STATIONS);
      var load = new Load("getHandler", CONTRACT, HTTP_2, 1, Reading.STALLED);
      flood(client, load, CALLS);
      assertThat(metric(client, "mesohub_send_rejected_total")).isZero();
    }
  }

  @Tag("slow")
  @Test
  void a_follower_bounds_what_it_relays() throws Exception {
    List<Integer> ports = FreePorts.some(12);
    var members = new StringBuilder("tls: {plaintext: true}\ncluster:\n  id: trio\n  members:\n");
    for (int n = 0; n < 3; n++) {
      members.append(
          "    - {id: node%d, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: \"127.0.0.1:%d\"}%n"
              .formatted(
                  n + 1,
                  n + 1,
                  ports.get(4 * n),
                  ports.get(4 * n + 1),
                  ports.get(4 * n + 2),
                  ports.get(4 * n + 3)));
    }
    // At once: the first time they wait for each other.
    Executor apart = work -> new Thread(work).start();
    var startingFirst =
        CompletableFuture.supplyAsync(() -> member(1, ports.get(3), members), apart);
    var startingThird =
        CompletableFuture.supplyAsync(() -> member(3, ports.get(11), members), apart);
    try (var second = member(2, ports.get(7), members);
        var first = startingFirst.join();
        var third = startingThird.join();
        var one = new NodeFixture(first.port());
        var other = new NodeFixture(second.port())) {
      NodeFixture.eventually("a put", () -> one.put(generated()));
      // One host may have 1,000 relayed calls for each event loop, and the flood has them all.
      String elsewhere = "127.0.0.2";
      NodeFixture follower = metric(one, "mesohub_raft_is_leader") == 1 ? other : one;
      flood(
          follower, new Load("getHandler", CONTRACT, HTTP_2, 20, Reading.NEVER), CALLS, elsewhere);
      flood(
          follower, new Load("getHandler", CONTRACT, HTTP_2, 1, Reading.STALLED), CALLS, elsewhere);
      flood(follower, new Load("JSON", JSON, HTTP_2, 2, Reading.STALLED), CALLS, elsewhere);
      flood(
          follower, new Load("ERDDAP", ERDDAP, HTTP_1_1, CALLS, Reading.STALLED), CALLS, elsewhere);
      assertThat(first.isAlive() && second.isAlive() && third.isAlive()).isTrue();
    }
  }

  private static NodeProcess member(int number, int port, CharSequence members) {
    try {
      return new NodeProcess(
          folder.resolve("node" + number),
          port,
          "node: {id: node%d, number: %d}%n%s".formatted(number, number, members));
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }

  /** Runs a load and checks what must hold under any; how its requests ended. */
  private static Map<String, Integer> flood(NodeFixture node, Load load, int calls)
      throws Exception {
    return flood(node, load, calls, Flood.LOOPBACK);
  }

  /** The same, where the other client has that address. */
  private static Map<String, Integer> flood(
      NodeFixture node, Load load, int calls, String otherHost) throws Exception {
    String whole = Flood.one(node.port(), load.version, load.ask);
    assertThat(whole).startsWith("ok");
    Ask another = load.ask.uri().equals(QUERY.uri()) ? CONTRACT : QUERY;
    String anothers = Flood.one(node.port(), HTTP_2, another);
    Map<String, Integer> outcomes = Map.of();
    long began = System.nanoTime();
    try (var flood =
        new Flood(
            node.port(), load.version, load.connections, calls, load.reading, i -> load.ask)) {
      if (load.reading == Reading.STALLED || load.reading == Reading.NEVER) {
        assertThat(settledBytes(node))
            .as("%s", load)
            .isLessThan(1.1 * metric(node, "mesohub_send_limit_bytes"));
      }
      assertThat(node.page("/health/ready")).contains("true");
      assertThat(Flood.one(otherHost, node.port(), HTTP_2, another))
          .as("another client")
          .isEqualTo(anothers);
      if (load.reading != Reading.NEVER) {
        flood.resume();
        outcomes = flood.outcomes();
        var allowed = new ArrayList<>(List.of(whole, Flood.EXHAUSTED));
        if (!GRPC.equals(load.ask.type())
            && System.nanoTime() - began > TimeUnit.SECONDS.toNanos(STALL_SECONDS)) {
          allowed.add(Flood.BROKEN);
        }
        assertThat(outcomes.keySet())
            .as("%s: %s", load, outcomes)
            .contains(whole)
            .isSubsetOf(allowed);
      }
    }
    NodeFixture.eventually(
        "buffers are released",
        () -> assertThat(metric(node, "mesohub_send_buffered_bytes")).isZero());
    NodeFixture.eventually(
        "working memory is released",
        () -> assertThat(metric(node, "mesohub_http_held_bytes")).isZero());
    return outcomes;
  }

  /** The buffered bytes, once there are some and they grow no more. */
  private static double settledBytes(NodeFixture node) throws InterruptedException {
    double before = 0;
    for (int look = 0; look < 60; look++) {
      double now = metric(node, "mesohub_send_buffered_bytes");
      if (now > 0 && now <= before) {
        return before;
      }
      before = now;
      Thread.sleep(1_000); // metrics are made once a second
    }
    throw new AssertionError("the buffered bytes do not settle: " + before);
  }

  private static double metric(NodeFixture node, String name) {
    String line =
        node.page("/metrics").lines().filter(one -> one.startsWith(name)).findFirst().orElseThrow();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
  }

  /** One row of each station, like five minutes of MesoWest. */
  private static byte[] generated() {
    var random = new Random(7);
    List<String> labels =
        List.of("SLAT", "SLON", "SELV", "TMPF", "SKNT", "DRCT", "GUST", "DWPF", "RELH");
    var rows = new ArrayList<Row>();
    for (int station = 0; station < STATIONS; station++) {
      var cells = new HashMap<String, String>();
      labels.forEach(
          label -> cells.put(label, random.nextInt(80) + "." + (10 + random.nextInt(90))));
      rows.add(new Row(new Key("1", "S" + station, FROM_MICROS), cells));
    }
    return OracleWorld.file(labels, rows);
  }

  private static Ask contract(String sender) {
    var range =
        QueryParams.newBuilder().setFromUtc("2018-03-16 22:00:00").setToUtc("2018-03-16 22:05:00");
    Request request =
        Request.newBuilder()
            .setFromSender(sender)
            .setGetRequest(GetRequest.newBuilder().setQueryParams(range))
            .build();
    return new Ask("/grpcComm.CommunicationService/getHandler", GRPC, framed(request), true);
  }

  private static Ask get(String uri) {
    return new Ask(uri, null, Buffer.buffer(), true);
  }

  private static Buffer framed(MessageLite message) {
    byte[] bytes = message.toByteArray();
    return Buffer.buffer().appendByte((byte) 0).appendInt(bytes.length).appendBytes(bytes);
  }
}
