package org.mesohub.cluster.raft.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.Parameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cluster.bus.BusEndpoint;
import org.mesohub.cluster.bus.EventBusRpcType;
import org.mesohub.cluster.bus.Lifelines;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.node.BusCalls;
import org.mesohub.proto.internal.v1.Greeting;
import org.mesohub.proto.internal.v1.GreetingAnswer;
import org.mesohub.proto.internal.v1.GreetingAnswer.Verdict;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

/** The handshake of node n1 with members whose release is before 0.5.0, which has level 18. */
class OlderMemberTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final Membership membership =
      new Membership(
          new Members(
              "n1",
              IntStream.rangeClosed(1, 3)
                  .mapToObj(i ->
                      new Member("n" + i, i, "127.0.0.1", 3 * i, 3 * i + 1, 3 * i + 2, "", true))
                  .toList()));
  private final BusEndpoint self = endpoint("n1");
  private final BusEndpoint second = endpoint("n2");
  private final BusEndpoint third = endpoint("n3");

  @AfterEach
  void close() {
    List.of(self, second, third).forEach(endpoint -> endpoint.close().await());
    vertx.close().await();
  }

  private BusEndpoint endpoint(String id) {
    var endpoint = new BusEndpoint(vertx, "uni", id, IDS);
    endpoint.start().await();
    return endpoint;
  }

  private JoinHandshake handshake() throws IOException {
    var peers =
        new RaftConfig.Peers(
            new BusCalls(self, new Lifelines(vertx, membership, null)), membership);
    var config =
        RaftConfig.clustered(
            "n1",
            "uni",
            IDS.stream().map(id -> new Voter(id, true)).toList(),
            folder,
            new RaftConfig.Rpc(EventBusRpcType.class, new Parameters(), peers));
    return new JoinHandshake(vertx, config, peers, LogWitness.NONE, () -> 1);
  }

  private static void welcome(BusEndpoint member, int level, boolean hasLeader) {
    byte[] response =
        GreetingAnswer.newBuilder()
            .setVerdict(Verdict.WELCOME)
            .setIncarnation(JoinHandshake.bytes(UUID.randomUUID()))
            .setFeatureLevel(level)
            .setCurrent(hasLeader)
            .build()
            .toByteArray();
    member.answerGreetings(request -> response);
  }

  /** Starts n1 on a new folder, which makes it a member. */
  private void found() throws Exception {
    welcome(second, 18, false);
    welcome(third, 18, false);
    assertOpens();
  }

  private void assertOpens() throws Exception {
    assertThat(handshake().mayOpen().await(60, TimeUnit.SECONDS)).as("as a non-voter").isFalse();
  }

  private void assertRefusesToStart(String older) {
    assertThatThrownBy(() -> handshake().mayOpen().await(60, TimeUnit.SECONDS))
        .hasMessageContainingAll("node " + older, "install 0.5.0 on every member first");
  }

  private Verdict greet(int level) throws Exception {
    var request =
        Greeting.newBuilder()
            .setNode("n2")
            .setIncarnation(JoinHandshake.bytes(new UUID(1, 2)))
            .setFeatureLevel(level);
    return GreetingAnswer.parseFrom(
            second.greet("n1", request.build().toByteArray()).get(60, TimeUnit.SECONDS))
        .getVerdict();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 16, 17})
  void its_request_is_refused_until_it_is_upgraded(int level) throws Exception {
    handshake();

    assertThatThrownBy(() -> greet(level)).hasMessageContainingAll("node n2", "install 0.5.0");
    assertThat(greet(18)).isEqualTo(Verdict.WELCOME);
    assertThat(membership.levels().refusal("n2")).isEmpty();
  }

  @Test
  void a_new_node_does_not_join_them() {
    welcome(second, 16, true);
    welcome(third, 18, true);

    assertRefusesToStart("n2");
  }

  @Test
  void an_upgraded_member_does_not_start_while_one_has_a_leader() throws Exception {
    found();
    welcome(third, 16, true);
    second.answerGreetings(null);

    assertRefusesToStart("n3");
  }

  @Test
  void an_upgraded_member_does_not_start_while_they_are_the_majority() throws Exception {
    found();
    welcome(second, 16, false);
    welcome(third, 16, false);

    assertRefusesToStart("n2");
  }

  @Test
  void one_that_returns_to_an_upgraded_cluster_keeps_nobody_from_starting() throws Exception {
    found();
    welcome(third, 16, false);
    second.answerGreetings(null);

    assertOpens();
    assertThat(membership.levels().refusal("n3")).isPresent();
  }
}
