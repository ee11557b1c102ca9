package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.Packed;
import org.mesohub.api.StatisticsSeries;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.ScriptedPeer.Reply;
import org.mesohub.node.federation.ScriptedPeer.Row;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.ResultPiece;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.StatisticsRow;

/** Unless a peer's statistics are complete and valid, they are computed from its rows. */
class ScriptedStatisticsIT {
  private static final int DAY = 17_600;
  private static final long TIME = DAY * 86_400_000_000L;
  private static final String URL = "/stats.csv?station=s,t&var=TMPF&stat=max";
  private static final String FINISHED = ",77.0,";
  private static final String FROM_ROWS = ",55.5,";

  @TempDir static Path folder;
  private static Vertx vertx;
  private static ScriptedPeer peer;
  private static Federation clusters;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    vertx = Vertx.vertx();
    int port = FreePorts.some(1).get(0);
    peer = new ScriptedPeer(vertx, "there", port, (reply, query) -> rows(reply));
    peer.holds("n", DAY, DAY);

    clusters = new Federation(folder, List.of("here"));
    String entry = "{cluster: there, endpoints: [\"127.0.0.1:%d\"]}".formatted(port);
    http = new HttpProbe(clusters.start("here", "", entry).port());
  }

  @AfterAll
  static void stop() throws Exception {
    clusters.close();
    peer.close();
    vertx.close().await();
  }

  private static void rows(Reply reply) {
    reply.header().rows(List.of(new Row("n", "s", TIME, 555))).end();
  }

  private static OwnerResults.Builder statistics(int values, String network) {
    var numbers = new double[values];
    Arrays.fill(numbers, 77);
    var row =
        new StatisticsRow(
            new StationKey("", "s"),
            "p",
            "UTC",
            new TimeRange(TIME, TIME + 1),
            "v",
            "",
            numbers,
            1,
            "");
    var results = OwnerResults.newBuilder();
    results
        .getLayoutBuilder()
        .addVariables("TMPF")
        .addColumns("max")
        .setRevision(StatisticsRequest.REVISION);
    byte[] page = StatisticsSeries.write(List.of(row), key -> key).toByteArray();
    results
        .addStatisticsBuilder()
        .setNetwork(network)
        .setRows(ByteString.copyFrom(Packed.pack(page)));
    return results;
  }

  private static Reply send(Reply reply, OwnerResults.Builder results) {
    byte[] packed = Packed.pack(results.build().toByteArray());
    return reply.message(ResultPiece.newBuilder().setData(ByteString.copyFrom(packed)).build());
  }

  /** A stale digest, as on an overloaded machine, would spare the script its part. */
  private static String answeredBy(Consumer<Reply> statistics) throws InterruptedException {
    var questions = new AtomicInteger();
    peer.answers =
        reply -> {
          questions.incrementAndGet();
          statistics.accept(reply);
        };
    return NodeFixture.eventually(
        "statistics are requested",
        () -> {
          questions.set(0);
          String body = http.get(URL, "cache-control", "no-cache").expect(200).text();
          assertThat(questions).hasPositiveValue();
          return body;
        });
  }

  @Test
  void validStatisticsAreReturned() throws Exception {
    assertThat(answeredBy(reply -> send(reply, statistics(1, "n")).status("0"))).contains(FINISHED);
  }

  @Test
  void anythingElseIsReplacedByTheStatisticsOfTheRows() throws Exception {
    OwnerResults.Builder older = statistics(1, "n");
    older.getLayoutBuilder().clearRevision();
    OwnerResults.Builder renamed = statistics(1, "n");
    renamed.getLayoutBuilder().setColumns(0, "min");
    Map<String, Consumer<Reply>> faults =
        Map.of(
            "older release", reply -> send(reply, older).status("0"),
            "refusal", reply -> reply.status("3"),
            "no result", reply -> reply.status("0"),
            "no frame",
                reply ->
                    reply
                        .message(
                            ResultPiece.newBuilder()
                                .setData(ByteString.copyFromUtf8("text"))
                                .build())
                        .status("0"),
            "late failure", reply -> send(reply, statistics(1, "n")).status("14"),
            "other network", reply -> send(reply, statistics(1, "m")).status("0"),
            "pooled", reply -> send(reply, statistics(1, "")).status("0"),
            "more values", reply -> send(reply, statistics(2, "n")).status("0"),
            "other columns", reply -> send(reply, renamed).status("0"));
    for (Map.Entry<String, Consumer<Reply>> fault : faults.entrySet()) {
      assertThat(answeredBy(fault.getValue()))
          .as(fault.getKey())
          .contains(FROM_ROWS)
          .doesNotContain(FINISHED);
    }
  }
}
