package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.mesohub.ChildJvm;
import org.mesohub.FreePorts;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;

/** A cluster of one node, of this build or of a release. This build's commands operate it. */
final class Site implements AutoCloseable {
  static final String THIS_BUILD = "";

  final String name;
  final int port = FreePorts.one();
  private final Path folder;
  private final Path jar;
  private Process process;
  private NodeFixture node;

  /** Skips the test if the release's jar is absent. */
  Site(String name, String release, Path folder) {
    this.name = name;
    this.folder = folder;
    this.jar = release.equals(THIS_BUILD) ? null : ReleasedJar.find(release);
  }

  /** Starts an empty node in place of the running one, with further lines of configuration. */
  void start(String yaml) throws IOException, InterruptedException {
    close();
    Path own = Files.createTempDirectory(folder, name);
    Path config =
        Files.writeString(
            own.resolve("node.yaml"),
            "data: %s\nlisten: 127.0.0.1:%d\ncluster: {id: %s}\n%s\n"
                .formatted(own.resolve("data"), port, name, yaml));
    if (jar == null) {
      node = RecoveryRig.start(config);
      return;
    }
    Files.writeString(config, Files.readString(config) + "tuning: {warmUp: false}\n");
    Path log = own.resolve("node.log");
    process =
        ChildJvm.of(
                List.of(
                    "-Xmx512m",
                    "-XX:+UseSerialGC",
                    "-jar",
                    jar.toString(),
                    "serve",
                    "--config",
                    config.toString()))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    eventually(
        "the start of " + name, () -> assertThat(log).content().contains("gRPC and HTTP on"));
    node = new NodeFixture(port);
  }

  /** Runs a command, whose words are separated by spaces. */
  Ran attempt(String command) {
    return RecoveryRig.run(node, command.split(" +"));
  }

  /** The standard output of a command that must succeed. */
  String run(String command) {
    return attempt(command).succeeded().out();
  }

  void put(String csv) throws IOException {
    run("put " + Files.writeString(Files.createTempFile(folder, name, ".csv"), csv));
  }

  @Override
  public void close() {
    if (node != null) {
      node.close();
      node = null;
    }
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
