package org.mesohub.query.cache;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.FreePorts;

/** A real memcached on loopback; tests that start one are skipped where there is none. */
public final class Memcached implements AutoCloseable {
  private static final List<String> PLACES =
      List.of("/usr/bin/memcached", "/usr/local/bin/memcached", "/opt/homebrew/bin/memcached");

  private final String program;
  private final int port;
  private final int megabytes;
  private final List<String> options;
  private @Nullable Process process;

  private Memcached(String program, int port, int megabytes, List<String> options) {
    this.options = options;
    this.program = program;
    this.port = port;
    this.megabytes = megabytes;
  }

  /** Starts one with some room; skips the test when none is installed. */
  public static Memcached start(int megabytes) throws Exception {
    return start(megabytes, List.of());
  }

  /** The same with further command-line options. */
  public static Memcached start(int megabytes, List<String> options) throws Exception {
    @Nullable String program =
        Stream.of(PLACES, List.<String>of())
            .flatMap(List::stream)
            .filter(place -> new java.io.File(place).canExecute())
            .findFirst()
            .orElse(null);
    assumeTrue(program != null, "no memcached here: apt-get install memcached");
    var server = new Memcached(program, FreePorts.one(), megabytes, options);
    server.start();
    return server;
  }

  public int port() {
    return port;
  }

  /** Starts it, empty, and waits until it listens. */
  public void start() throws Exception {
    List<String> command = new ArrayList<>(List.of(program, "-u", "nobody", "-l", "127.0.0.1"));
    command.addAll(List.of("-p", "" + port, "-m", "" + megabytes));
    command.addAll(options);
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    for (int i = 0; ; i++) {
      try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        return;
      } catch (IOException e) {
        if (i == 200) {
          throw e;
        }
        Thread.sleep(50);
      }
    }
  }

  /** Ends it at once. */
  public void kill() throws Exception {
    Process running = process;
    if (running != null) {
      running.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
      process = null;
    }
  }

  /** Stops it without ending it; it answers nothing once this has returned. */
  public void freeze() throws Exception {
    signal("STOP");
    // On Linux the thread that takes the signal stops the others, and they go on until it has run.
    for (int i = 0; anyThreadRuns(); i++) {
      if (i == 2_000) {
        throw new IllegalStateException("memcached does not stop");
      }
      Thread.sleep(10);
    }
  }

  /** Lets it go on after {@link #freeze}. */
  public void thaw() throws Exception {
    signal("CONT");
  }

  private void signal(String name) throws Exception {
    new ProcessBuilder("kill", "-" + name, "" + pid()).start().waitFor();
  }

  private boolean anyThreadRuns() throws IOException {
    Path threads = Path.of("/proc", "" + pid(), "task");
    if (!Files.isDirectory(threads)) {
      return false;
    }
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      for (Path thread : all) {
        if (!Files.readString(thread.resolve("status")).contains("State:\tT")) {
          return true;
        }
      }
    }
    return false;
  }

  private long pid() {
    return Objects.requireNonNull(process, "memcached is not started").pid();
  }

  @Override
  public void close() throws Exception {
    kill();
  }
}
