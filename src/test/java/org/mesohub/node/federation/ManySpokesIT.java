package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.query;
import static org.mesohub.node.federation.FederationIT.rows;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.FederationApi;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.ScriptedPeer.Row;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.Scope;

/** A hub with a hundred spokes, played by scripts that listen to it as clusters do. */
class ManySpokesIT {
  private static final int SPOKES = 100;
  private static final int MONDAY = 17_600;
  private static final long DAY = 86_400_000_000L;
  private static final long AGAIN_MS = 500;

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();

  /** Spokes that the hub has told what it holds since it started. */
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  @Test
  @Tag("slow")
  void a_hub_that_starts_anew_is_whole_again_and_asks_each_spoke_once_a_query() throws Exception {
    List<Integer> ports = FreePorts.some(SPOKES + 1);
    List<ScriptedPeer> spokes = new ArrayList<>();
    List<NodeConfig.Peer> peers = new ArrayList<>();
    var options = new GrpcClientOptions().setMaxMessageSize(NodeFixture.MESSAGE_BYTES_MAX);
    GrpcClient client = GrpcClient.client(vertx, options);
    for (int i = 0; i < SPOKES; i++) {
      String name = "spoke" + i;
      var row = new Row("n" + i, "s", MONDAY * DAY, i);
      var spoke =
          new ScriptedPeer(
              vertx, name, ports.get(i + 1), (reply, q) -> reply.header().rows(List.of(row)).end());
      spoke.holds(row.network(), MONDAY, MONDAY + 3_650);
      spokes.add(spoke);
      peers.add(TestPeers.of(name, List.of(new HostPort("127.0.0.1", ports.get(i + 1))), null));
      listen(client, name, ports.get(0));
    }
    var federation = new NodeConfig.Federation(peers, Duration.ofSeconds(30), 4, true);
    try (var hub =
        new NodeFixture(
            NodeFixture.config(folder.resolve("hub"), "hub", ports.get(0), federation))) {
      for (int start = 0; start < 3; start++) {
        NodeFixture.eventually(
            "all current",
            () -> {
              assertThat(states(hub)).hasSize(SPOKES).allMatch(PeerStatus::getCurrent);
              assertThat(told).hasSize(SPOKES);
              return 0;
            });
        List<Long> before = spokes.stream().map(ManySpokesIT::queries).toList();
        for (int i = 0; i < 5; i++) {
          assertThat(rows(hub, query(Scope.SCOPE_AUTO))).hasSize(SPOKES);
        }
        for (int i = 0; i < SPOKES; i++) {
          assertThat(queries(spokes.get(i))).isEqualTo(before.get(i) + 5);
        }
        hub.stop();
        told.clear();
        hub.start();
      }
    }
    for (ScriptedPeer spoke : spokes) {
      spoke.close();
    }
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** Without the circuit breaker's probes, which follow any long pause of this JVM. */
  private static long queries(ScriptedPeer spoke) {
    return spoke.asked.stream()
        .filter(call -> call.getQuery().getSelection().getToUs() != TimeRange.TIME_MIN_MICROS + 1)
        .count();
  }

  private static List<PeerStatus> states(NodeFixture hub) {
    return NodeFixture.await(
            hub.call(FederationServiceGrpcClient.Peers, List.of(PeersRequest.getDefaultInstance())))
        .get(0)
        .getPeersList();
  }

  /** Listens to the hub, and begins again whenever that ends. */
  private void listen(GrpcClient client, String name, int hub) {
    client
        .request(
            SocketAddress.inetSocketAddress(hub, "127.0.0.1"), FederationServiceGrpcClient.Digests)
        .compose(request -> {
          request.end(
              DigestsRequest.newBuilder()
                  .setCluster(name)
                  .setProtocolMin(FederationApi.PROTOCOL)
                  .setProtocolMax(FederationApi.PROTOCOL)
                  .build());
          return request.response();
        })
        .compose(response -> {
          response.handler((DigestUpdate update) -> told.add(name));
          Promise<Void> over = Promise.promise();
          // A reset does not end the stream of messages.
          response.errorHandler(reset -> over.tryComplete());
          response.end().onComplete(end -> over.tryComplete());
          return over.future();
        })
        .onComplete(over -> vertx.setTimer(AGAIN_MS, again -> listen(client, name, hub)));
  }
}
