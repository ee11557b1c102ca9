package org.mesohub.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.ChildJvm;

/** A node with 512 MB of heap in a process of its own, which can be killed. */
public final class NodeProcess implements AutoCloseable {
  private static final Pattern LISTENING =
      Pattern.compile("gRPC and HTTP on 127\\.0\\.0\\.1:(\\d+)");

  private final Process process;
  private final int port;
  private final Path data;

  /**
   * Starts it and waits until it listens.
   *
   * @param data its folder; the configuration is written beside it
   * @param more lines of configuration
   */
  public NodeProcess(Path data, String more, String... jvm) throws Exception {
    this(data, 0, more, jvm);
  }

  /**
   * The same at a port of the caller's choice.
   *
   * @param listen 0: any
   */
  public NodeProcess(Path data, int listen, String more, String... jvm) throws Exception {
    this.data = data;
    Path config = data.resolveSibling(data.getFileName() + ".yaml");
    Files.writeString(config, "data: " + data + "\nlisten: 127.0.0.1:" + listen + "\n" + more);
    process = serve(config, jvm);
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    try {
      port = port(output);
    } catch (Exception e) {
      kill();
      throw e;
    }
    // Or the pipe fills, and the node waits for it.
    Thread drain = new Thread(() -> output.lines().forEach(line -> {}), "drain");
    drain.setDaemon(true);
    drain.start();
  }

  private static Process serve(Path config, String... jvm) throws IOException {
    var command = new ArrayList<String>();
    command.add("-Xmx512m");
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(jvm));
    command.addAll(List.of("org.mesohub.Mesohub", "serve", "--config", config.toString()));
    return ChildJvm.of(command).redirectErrorStream(true).start();
  }

  /** Kills a starting node when it logs a text; returns false if it has exited before. */
  public static boolean killAt(String text, Path config, String... jvm) throws Exception {
    Process starting = serve(config, jvm);
    try {
      return starting
          .inputReader(StandardCharsets.UTF_8)
          .lines()
          .anyMatch(line -> line.contains(text));
    } finally {
      starting.destroyForcibly().waitFor();
    }
  }

  private static int port(BufferedReader output) throws Exception {
    var said = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher matcher = LISTENING.matcher(line);
      if (matcher.find()) {
        return Integer.parseInt(matcher.group(1));
      }
      said.append(line).append('\n');
    }
    throw new IllegalStateException("the node did not start: " + said);
  }

  public int port() {
    return port;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Runs the {@link LeakCheck} unless the process has ended, and then kills it. */
  @Override
  public void close() throws InterruptedException {
    try {
      if (isAlive()) {
        LeakCheck.assertReleased(pid(), port, data);
      }
    } finally {
      kill();
    }
  }

  /** kill -9. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
