package org.mesohub.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asserts that a node holds no snapshot, slot, budget or temporary file. Background work takes them
 * at any time, so each has to be seen free once, and not all at the same moment.
 */
public final class LeakCheck {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final long POLL_NANOS = 10_000_000;
  private static final String LEASES = "mesohub_leased_chunks";
  private static final List<String> CALLS =
      List.of("mesohub_used_slots{pool=\"calls\"}", "mesohub_used_slots{pool=\"proxied_calls\"}");

  private static final List<String> GAUGES =
      List.of(
          "mesohub_pinned_snapshots",
          "mesohub_used_slots",
          "mesohub_reserved_bytes",
          "mesohub_http_held_bytes",
          "mesohub_http_listeners",
          "mesohub_send_buffered_bytes",
          LEASES);

  private LeakCheck() {}

  /** Checks a node of this process, and closes it whatever the outcome. */
  public static void close(Node node) {
    try {
      assertReleased(node, PATIENCE);
    } finally {
      NodeFixture.await(node.close());
    }
    for (String calls : CALLS) {
      await(name(node), PATIENCE, () -> Map.of(calls, gauges(node).get(calls)));
    }
  }

  static void assertReleased(Node node, Duration patience) {
    long pid = ProcessHandle.current().pid();
    boolean isMember = node.config().cluster().members() != null;
    await(name(node), patience, () -> held(gauges(node), isMember, pid, node.config().data()));
  }

  /** Checks a node of another process, which must serve its metrics without a token. */
  public static void assertReleased(long pid, int port, Path data) {
    LockSupport.parkNanos(1_000_000_000L); // a scrape is cached for this long
    assertReleased(pid, port, data, PATIENCE);
  }

  static void assertReleased(long pid, int port, Path data, Duration patience) {
    var http = new HttpProbe(port);
    await(
        "the node in " + data,
        patience,
        () -> {
          String scrape = http.get("/metrics").expect(200).text();
          return held(gauges(scrape), scrape.contains("mesohub_bus_up"), pid, data);
        });
  }

  private static String name(Node node) {
    return "the node in " + node.config().data();
  }

  private static void await(String node, Duration patience, Supplier<Map<String, Double>> sample) {
    long deadline = System.nanoTime() + patience.toNanos();
    var held = new TreeMap<>(sample.get());
    held.values().removeIf(amount -> amount == 0);
    while (!held.isEmpty()) {
      if (System.nanoTime() - deadline >= 0) {
        throw new AssertionError(
            ("%s still holds %s: fix the leak, end the test's open requests, or stop a busy node"
                    + " with NodeFixture.interrupt or NodeProcess.kill")
                .formatted(node, held));
      }
      LockSupport.parkNanos(POLL_NANOS);
      Map<String, Double> now = sample.get();
      held.keySet().removeIf(name -> now.getOrDefault(name, 0.0) == 0);
    }
  }

  private static Map<String, Double> held(
      Map<String, Double> gauges, boolean isMember, long pid, Path data) {
    for (String name : GAUGES) {
      if (gauges.keySet().stream().noneMatch(series -> series.startsWith(name))) {
        throw new AssertionError("the node does not export " + name);
      }
    }
    var held = new TreeMap<>(gauges);
    // The subscriptions of peers are calls that last until the port closes.
    CALLS.forEach(held::remove);
    // A deposed leader keeps the leases of a commit whose outcome it does not know.
    if (isMember) {
      held.remove(LEASES);
    }
    temporaryFiles(pid, data).forEach(file -> held.put("spill/" + file, 1.0));
    return held;
  }

  /** Without a scrape, which would pin a snapshot and start JMX. */
  private static Map<String, Double> gauges(Node node) {
    var values = new TreeMap<String, Double>();
    for (Meter meter : node.registry().getMeters()) {
      String name = meter.getId().getName().replace('.', '_');
      if (meter instanceof Gauge gauge && GAUGES.contains(name)) {
        String pool = meter.getId().getTag("pool");
        values.put(pool == null ? name : name + "{pool=\"" + pool + "\"}", gauge.value());
      }
    }
    return values;
  }

  private static Map<String, Double> gauges(String scrape) {
    var values = new TreeMap<String, Double>();
    scrape
        .lines()
        .filter(line -> GAUGES.stream().anyMatch(line::startsWith))
        .map(line -> line.split(" "))
        .forEach(sample -> values.put(sample[0], Double.valueOf(sample[1])));
    return values;
  }

  /**
   * Includes files that are open but unlinked, where there is {@code /proc}. Excludes those of the
   * download spool, which caches them and counts the held ones in a gauge.
   */
  private static Stream<String> temporaryFiles(long pid, Path data) {
    Path spill = canonical(data.resolve("spill"));
    Stream<Path> open = list(Path.of("/proc/" + pid + "/fd")).flatMap(LeakCheck::target);
    return Stream.concat(list(spill), open)
        .filter(file -> spill.equals(file.getParent()))
        .map(file -> file.getFileName().toString())
        .filter(name -> name.contains(".spill") && !name.startsWith("download"));
  }

  private static Path canonical(Path path) {
    try {
      return path.toFile().getCanonicalFile().toPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<Path> list(Path folder) {
    return Stream.ofNullable(folder.toFile().listFiles()).flatMap(Arrays::stream).map(File::toPath);
  }

  private static Stream<Path> target(Path descriptor) {
    try {
      return Stream.of(Files.readSymbolicLink(descriptor));
    } catch (IOException closedMeanwhile) {
      return Stream.empty();
    }
  }
}
