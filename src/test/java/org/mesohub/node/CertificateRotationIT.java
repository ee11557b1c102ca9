package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.access.Client;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** Replaces the authority and all certificates of a running cluster. */
@Tag("long")
class CertificateRotationIT {
  /** A new cluster needs three. The third then stops, so that a commit needs both others. */
  private static final int MEMBERS = 3;

  @TempDir Path folder;
  private final Node[] nodes = new Node[2];
  private List<Integer> ports;

  private static Authority authority(String name) {
    return Authority.create(name, Instant.now(), Duration.ofDays(90), new SecureRandom());
  }

  private void issue(Authority signer, Authority... trusted) throws IOException {
    Certified node = signer.node("node", List.of("127.0.0.1"), Instant.now(), Duration.ofDays(60));
    Files.writeString(folder.resolve("node.pem"), node.certificatePem());
    Files.writeString(folder.resolve("key.pem"), node.keyPem());
    Files.writeString(
        folder.resolve("ca.pem"),
        Stream.of(trusted)
            .map(one -> one.certified().certificatePem())
            .collect(Collectors.joining()));
  }

  private NodeConfig config(int node) throws ConfigException {
    List<String> members =
        IntStream.range(0, MEMBERS)
            .mapToObj(n ->
                "{id: n%d, number: %d, host: 127.0.0.1, public: '127.0.0.1:%d', discoveryPort: %d, busPort: %d, internalPort: %d}"
                    .formatted(
                        n,
                        n,
                        ports.get(4 * n),
                        ports.get(4 * n + 1),
                        ports.get(4 * n + 2),
                        ports.get(4 * n + 3)))
            .toList();
    return ConfigFile.parse(
        "test",
        """
        node: {id: n%d, number: %d}
        data: %s
        listen: 127.0.0.1:%d
        cluster: {id: rotation, members: %s}
        tls: {certificate: node.pem, key: key.pem, authority: ca.pem, public: {certificate: node.pem, key: key.pem}}
        security: {tokens: [{principal: feed, token: feed-token, rights: [read, put], networks: [a]}]}
        """
            .formatted(node, node, folder.resolve("n" + node), ports.get(4 * node), members),
        folder);
  }

  private void reloadAll() throws ConfigException {
    for (int node = 0; node < nodes.length; node++) {
      nodes[node].security().reload(config(node));
    }
  }

  /** One of the two is a follower, and both are needed for a commit. */
  private void putAtBoth(String station) {
    for (Node node : nodes) {
      var client =
          new Client(node.port(), "feed-token", List.of("--ca=" + folder.resolve("ca.pem")));
      String rows = "station,time,TMPF\n" + station + node.port() + ",2018-03-01T00:00:00Z,1\n";
      client.ok("put - --network=a", rows);
      assertThat(client.refused("put - --network=b", rows)).contains("limited to the networks [a]");
    }
  }

  @AfterEach
  void stop() {
    List<Node> started = Stream.of(nodes).filter(Objects::nonNull).toList();
    try {
      started.forEach(node -> LeakCheck.assertReleased(node, LeakCheck.PATIENCE));
    } finally {
      NodeFixture.await(Future.join(started.stream().map(Node::close).toList()));
    }
  }

  @Test
  void a_member_that_trusts_only_the_new_authority_rejoins_one_that_was_only_reloaded()
      throws Exception {
    ports = FreePorts.some(4 * MEMBERS);
    Authority old = authority("old");
    Authority next = authority("next");
    issue(old, old);
    Future<Node> first = Node.start(config(0));
    Future<Node> third = Node.start(config(2));
    nodes[1] = NodeFixture.await(Node.start(config(1)));
    nodes[0] = NodeFixture.await(first);
    NodeFixture.await(third.compose(Node::close));

    issue(next, old);
    assertThatThrownBy(this::reloadAll).hasMessageContaining("not valid under the authority");
    putAtBoth("before");

    issue(next, next);
    reloadAll();
    LeakCheck.close(nodes[1]);
    nodes[1] = NodeFixture.await(Node.start(config(1)));
    putAtBoth("after");
  }
}
