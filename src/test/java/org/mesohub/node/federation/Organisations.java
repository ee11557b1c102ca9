package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.PeersResponse;

/** Single-node clusters in this process, which are operated through the command line. */
public final class Organisations implements AutoCloseable {
  private final Path folder;
  private final Function<NodeConfig, NodeFixture> starter;
  private final Map<String, NodeFixture> nodes = new LinkedHashMap<>();

  /** The exit code and output of a command. */
  public record Output(int code, String out, String err) {}

  public Organisations(Path folder) {
    this(folder, NodeFixture::new);
  }

  Organisations(Path folder, Function<NodeConfig, NodeFixture> starter) {
    this.folder = folder;
    this.starter = starter;
  }

  /**
   * Starts a cluster, with further lines for its configuration file. It keeps its port on restart.
   */
  public NodeFixture start(String name, String... yaml) throws Exception {
    String text =
        "data: %s\nlisten: 127.0.0.1:%d\ncluster: {id: %s}\n%s\n"
            .formatted(folder.resolve(name), FreePorts.one(), name, String.join("\n", yaml));
    var node = starter.apply(ConfigFile.parse(name, text, folder));
    nodes.put(name, node);
    return node;
  }

  /** Replaces a cluster by an empty one without a name, at the same address. */
  public NodeFixture lose(String name) throws Exception {
    int port = node(name).port();
    node(name).close();
    Path data = Files.createTempDirectory(folder, name);
    var node =
        starter.apply(
            ConfigFile.parse(
                name, "data: %s\nlisten: 127.0.0.1:%d\n".formatted(data, port), folder));
    nodes.put(name, node);
    return node;
  }

  public NodeFixture node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /**
   * Makes two clusters partners, each with its options of {@code peer separate}, and waits for
   * both.
   */
  public void partners(String one, String oneOptions, String other, String otherOptions)
      throws InterruptedException {
    add(one, other);
    run(one, "peer separate " + other + " " + oneOptions);
    add(other, one);
    run(other, "peer separate " + one + " " + otherOptions);
    awaitCurrent(one, other);
    awaitCurrent(other, one);
  }

  /** Adds a peer that is not a partner. */
  public void add(String at, String peer) {
    run(at, "peer add " + peer + " -e 127.0.0.1:" + node(peer).port());
  }

  public void awaitCurrent(String at, String peer) throws InterruptedException {
    NodeFixture.eventually(
        peer + " is current at " + at,
        () ->
            assertThat(peers(at).getPeersList())
                .anyMatch(one -> one.getCluster().equals(peer) && one.getCurrent()));
  }

  public PeersResponse peers(String at) {
    return NodeFixture.await(
            node(at)
                .call(
                    FederationServiceGrpcClient.Peers, List.of(PeersRequest.getDefaultInstance())))
        .get(0);
  }

  /** Puts the lines of a CSV file. */
  public void put(String at, String... lines) {
    node(at).put((String.join("\n", lines) + "\n").getBytes(UTF_8));
  }

  /** The standard output of a command that must succeed. Spaces separate its words. */
  public String run(String at, String command) {
    Output output = attempt(at, command.split(" +"));
    assertThat(output.code()).as("%s: %s", command, output).isZero();
    return output.out();
  }

  /** The error output of a command that must fail. */
  public String refused(String at, String command) {
    Output output = attempt(at, command.split(" +"));
    assertThat(output.code()).as("%s: %s", command, output).isNotZero();
    return output.err();
  }

  public Output attempt(String at, String... words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node(at).port()));
    return new Output(Cli.run(words, console), out.toString(UTF_8), err.toString(UTF_8));
  }

  @Override
  public void close() {
    NodeFixture.closeAll(nodes.values());
  }
}
