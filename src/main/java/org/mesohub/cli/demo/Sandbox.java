package org.mesohub.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.node.TrainingRun;
import org.mesohub.support.disk.Platform;

/**
 * A temporary folder and child processes that do not outlive this process. Each has a shell that
 * waits for the end of a pipe from this process, so they also go after SIGKILL. Thread-safe.
 */
final class Sandbox implements AutoCloseable {
  private static final String IGNORE_SIGNALS = "trap '' INT TERM HUP QUIT; ";
  private static final String RUN =
      "trap '' INT; exec 3<&0; (" + IGNORE_SIGNALS + "read _ <&3; kill -9 $$ 2>&-) & exec \"$@\"";
  private static final String DELETE = IGNORE_SIGNALS + "read _; sleep 1; rm -rf -- \"$0\"";

  private final String shellPath =
      Platform.shell()
          .orElseThrow(() ->
              CliException.usage(
                  "the demonstration needs a POSIX shell, which Windows lacks: run mesohub serve, and load the sample on its first page"));
  private final List<Process> children = new ArrayList<>();
  private final Iterator<Integer> ports = TrainingRun.freePorts(6).iterator();
  final Path folder = Files.createTempDirectory("mesohub-demo-").toAbsolutePath();
  private boolean closed;

  Sandbox() throws IOException {
    children.add(new ProcessBuilder(shellPath, "-c", DELETE, folder.toString()).start());
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "stop"));
  }

  /** Starts a program in the folder, and appends its output to the log of that name. */
  synchronized Process start(String name, List<String> command) throws IOException {
    if (closed) {
      throw CliException.interrupted();
    }
    var shell = new ProcessBuilder(shellPath, "-c", RUN, name).directory(folder.toFile());
    shell.command().addAll(command);
    // MESOHUB_JOIN would make a temporary node a member of the user's own cluster.
    shell.environment().keySet().removeIf(variable -> variable.startsWith("MESOHUB_"));
    shell.redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
    Process child = shell.redirectErrorStream(true).start();
    children.add(child);
    return child;
  }

  /** A free address, for each of five nodes and memcached. */
  synchronized String newAddress() {
    return "127.0.0.1:" + ports.next();
  }

  Path log(String name) {
    return folder.resolve(name + ".log");
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Returns when the processes and the folder are gone. */
  @Override
  public synchronized void close() {
    closed = true;
    children.forEach(Process::destroy); // also closes the pipes
    children.forEach(child -> child.onExit().join());
  }
}
