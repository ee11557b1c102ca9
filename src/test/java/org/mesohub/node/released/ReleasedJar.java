package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.ChildJvm;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;

/** The jar of a release. Its nodes run one after the other in one {@link NodeHost} process. */
final class ReleasedJar implements Release, AutoCloseable {
  private final Path jar;
  private final Path log;
  private final Process host;
  private final PrintStream orders;
  private final BufferedReader replies;

  ReleasedJar(String version, Path folder) throws IOException {
    jar = find(version);
    log = folder.resolve(version + ".log");
    String testClasses =
        NodeHost.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    String classPath = String.join(File.pathSeparator, jar.toString(), testClasses);
    host =
        ChildJvm.of(
                List.of(
                    "-Xmx2g",
                    "-XX:+UseSerialGC",
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    classPath,
                    NodeHost.class.getName()))
            .redirectError(log.toFile())
            .start();
    orders = new PrintStream(host.getOutputStream(), true, UTF_8);
    replies = host.inputReader(UTF_8);
  }

  /** Skips the test unless {@code install_release} of deploy/tools.sh has built the jar. */
  static Path find(String version) {
    Path jar = Path.of("target/tools/releases/mesohub-" + version + ".jar");
    assumeTrue(Files.exists(jar), "no " + jar + "; deploy/slow.sh builds it");
    return jar;
  }

  @Override
  public <T> T withNode(Path data, Instant now, Visit<T> visit) throws IOException {
    int port = Integer.parseInt(order(now + " " + RecoveryRig.configure(data, "")));
    try (var node = new NodeFixture(port)) {
      return visit.at(node);
    } finally {
      order("stop");
    }
  }

  private String order(String line) throws IOException {
    orders.println(line);
    String reply = replies.readLine();
    if (reply == null) {
      throw new IOException(jar + " has exited: " + Files.readString(log));
    }
    return reply;
  }

  @Override
  public Ran run(NodeFixture node, String... arguments) throws IOException {
    var command = new ArrayList<>(List.of("-jar", jar.toString()));
    command.addAll(List.of(arguments));
    Path errors = log.resolveSibling("command.err");
    ProcessBuilder builder = ChildJvm.of(command).redirectError(errors.toFile());
    builder.environment().put("MESOHUB_NODE", "127.0.0.1:" + node.port());
    Process process = builder.start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Ran(process.onExit().join().exitValue(), out, Files.readString(errors));
  }

  @Override
  public void close() {
    host.destroyForcibly().onExit().join();
  }
}
