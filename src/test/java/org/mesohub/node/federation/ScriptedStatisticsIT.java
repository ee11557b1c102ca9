package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.StatisticsPart;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.ScriptedPeer.Reply;
import org.mesohub.node.federation.ScriptedPeer.Row;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.storage.scan.AnswerSources;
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
    peer = new ScriptedPeer(vertx, "there", port, (reply, query) -> reply.header().end());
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

  private static Reply statistics(Reply reply, int values, String network, String... stations) {
    var all =
        new StatisticsPart(
            List::of, List.of(), 0, List.of(), new AnswerSources(), List.of(), List.of());
    var numbers = new double[values];
    Arrays.fill(numbers, 77);
    var period = new TimeRange(TIME, TIME + 1);
    List<StatisticsRow> rows =
        Stream.of(stations)
            .map(id -> new StationKey(network, id))
            .map(key -> new StatisticsRow(key, "p", "UTC", period, "v", "", numbers, 1, ""))
            .toList();
    return reply.message(PeerStatisticsCodec.header(all)).message(PeerStatisticsCodec.write(rows));
  }

  /** A stale digest, as on an overloaded machine, would spare the script its part. */
  private static String answeredBy(Consumer<Reply> statistics) throws InterruptedException {
    peer.script =
        (reply, query) -> {
          if (query.hasStatistics()) {
            statistics.accept(reply);
          } else {
            rows(reply);
          }
        };
    return NodeFixture.eventually(
        "statistics are requested",
        () -> {
          peer.asked.clear();
          String body = http.get(URL, "cache-control", "no-cache").expect(200).text();
          assertThat(peer.asked).anyMatch(RelayedQuery::hasStatistics);
          return body;
        });
  }

  @Test
  void validStatisticsAreReturned() throws Exception {
    assertThat(answeredBy(reply -> statistics(reply, 1, "n", "s", "t").end())).contains(FINISHED);
  }

  @Test
  void anythingElseIsReplacedByTheStatisticsOfTheRows() throws Exception {
    Map<String, Consumer<Reply>> faults =
        Map.of(
            "older release", ScriptedStatisticsIT::rows,
            "refusal", reply -> reply.status("3"),
            "no end", reply -> statistics(reply, 1, "n", "s").status("0"),
            "late failure", reply -> statistics(reply, 1, "n", "s").status("14"),
            "other network", reply -> statistics(reply, 1, "m", "s").end(),
            "other station", reply -> statistics(reply, 1, "n", "u").end(),
            "descending", reply -> statistics(reply, 1, "n", "t", "s").end(),
            "other columns", reply -> statistics(reply, 2, "n", "s").end());
    for (Map.Entry<String, Consumer<Reply>> fault : faults.entrySet()) {
      assertThat(answeredBy(fault.getValue()))
          .as(fault.getKey())
          .contains(FROM_ROWS)
          .doesNotContain(FINISHED);
    }
  }
}
