package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.FollowRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.ValueAdjustment;

/** New rows as server-sent events and over gRPC, heard by clients that come and go. */
@Timeout(120)
class EventsIT {
  @TempDir Path folder;

  /** Reads events up to one that has an id, and goes away. */
  private static List<String> listen(int port, String since) throws Exception {
    var url = "http://127.0.0.1:" + port + "/events?station,time,air_temperature&network=%221%22";
    var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
    connection.setRequestProperty("last-event-id", since);
    var said = new ArrayList<String>();
    try (var lines =
        new BufferedReader(
            new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
      String line = lines.readLine();
      while (!line.startsWith("id:")) {
        if (line.startsWith("data:")) {
          said.add(line.substring("data: ".length()));
        }
        line = lines.readLine();
      }
      said.add(line.substring("id: ".length()));
    } finally {
      connection.disconnect();
    }
    return said;
  }

  private static byte[] row(String network, String station, String time, String value) {
    return "network,station,time,TMPF\n%s,%s,%s,%s\n"
        .formatted(network, station, time, value)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void eachRowIsHeardOnceByWhoComesBackWithTheLastId() throws Exception {
    try (var node = new NodeFixture(folder)) {
      node.put(row("1", "KSLC", "2018-03-16T22:00:00Z", "50.0"));
      node.put(row("2", "OTHER", "2018-03-16T22:00:00Z", "50.0"));
      List<String> first = listen(node.port(), "0");
      assertThat(first.subList(0, first.size() - 1))
          .containsExactly(
              "{\"station\":\"KSLC\", \"time\":\"2018-03-16T22:00:00Z\","
                  + " \"air_temperature\":10.0}");

      node.put(row("1", "KPVU", "2018-03-15T22:00:00Z", "32.0"));
      node.put(row("1", "KSLC", "2018-03-16T22:00:00Z", "59.0")); // a correction is news
      List<String> second = listen(node.port(), first.get(first.size() - 1));
      assertThat(second.subList(0, second.size() - 1))
          .containsExactlyInAnyOrder(
              "{\"station\":\"KPVU\", \"time\":\"2018-03-15T22:00:00Z\", \"air_temperature\":0.0}",
              "{\"station\":\"KSLC\", \"time\":\"2018-03-16T22:00:00Z\","
                  + " \"air_temperature\":15.0}");
    }
  }

  /** Rows of a round as numbers of rows by station, and the commit to go on from. */
  private static Map<String, Long> follow(Vertx vertx, NodeFixture node, long after)
      throws Exception {
    return follow(vertx, node, after, false);
  }

  private static Map<String, Long> follow(Vertx vertx, NodeFixture node, long after, boolean raw)
      throws Exception {
    GrpcClient client = GrpcClient.client(vertx);
    Map<String, Long> heard = new TreeMap<>();
    Promise<Void> ended = Promise.promise();
    var call =
        NodeFixture.await(
            client.request(
                SocketAddress.inetSocketAddress(node.port(), "127.0.0.1"),
                ObservationServiceGrpcClient.Follow));
    call.response()
        .onSuccess(answer ->
            answer.handler(message -> {
              heard.computeIfAbsent("commit", none -> message.getHeader().getCommit());
              ColumnBatch batch = message.getBatch();
              batch
                  .getColumnsList()
                  .forEach(cells -> cells.getDictionaryList().forEach(text -> heard.put(text, 0L)));
              for (int row = 0; row < batch.getRows(); row++) {
                heard.merge(batch.getStations(batch.getStation(row)).getId(), 1L, Long::sum);
              }
              if (message.hasEnd()) {
                ended.tryComplete();
              }
            }))
        .onFailure(ended::tryFail);
    call.end(
        FollowRequest.newBuilder()
            .setSelection(Selection.newBuilder().addNetworks("1"))
            .setAfterCommit(after)
            .setRaw(raw)
            .build());
    NodeFixture.await(ended.future());
    call.cancel();
    return heard;
  }

  @Test
  void programsFollowByTheCommitOfTheLastRound() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var node = new NodeFixture(folder)) {
      node.put(row("1", "KSLC", "2018-03-16T22:00:00Z", "50.0"));
      node.put(row("2", "OTHER", "2018-03-16T22:00:00Z", "50.0"));
      Map<String, Long> first = follow(vertx, node, 0);
      assertThat(first).hasSize(2).containsEntry("KSLC", 1L);

      node.put(row("1", "KPVU", "2018-03-16T22:00:00Z", "32.0"));
      assertThat(follow(vertx, node, first.get("commit"))).hasSize(2).containsEntry("KPVU", 1L);

      new Curator(node, "KSLC")
          .adjust(
              "temp",
              Instant.EPOCH,
              Instant.parse("2019-01-01T00:00:00Z"),
              ValueAdjustment.newBuilder().setGain("2"));
      assertThat(follow(vertx, node, 0)).containsKey("TMPF");
      assertThat(follow(vertx, node, 0, true)).containsKey("KSLC").doesNotContainKey("TMPF");
    } finally {
      NodeFixture.await(vertx.close());
    }
  }

  /** As browsers do whose node was set up anew. */
  @Test
  void whoKnowsACommitThatIsStillToComeHearsWhatComes() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var node = new NodeFixture(folder)) {
      node.put(row("1", "KSLC", "2018-03-16T22:00:00Z", "50.0"));
      var heard =
          CompletableFuture.supplyAsync(() -> {
            try {
              return follow(vertx, node, 1_000);
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
          });
      for (int minute = 10; !heard.isDone(); minute++) {
        node.put(row("1", "KPVU", "2018-03-16T22:" + minute + ":00Z", "32.0"));
        Thread.sleep(1_000);
      }
      assertThat(heard.get()).containsKey("KPVU").doesNotContainKey("KSLC");
    } finally {
      NodeFixture.await(vertx.close());
    }
  }
}
