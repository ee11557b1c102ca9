package org.mesohub.cli;

import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Small puts, linearizable reads, failover and memory of Mesohub and of etcd beside it, in turns
 * and in one run. Settings are in {@code bench/cluster.sh}.
 */
final class ClusterBench {
  private static final Path OUT = Path.of(System.getProperty("bench.out"));
  private static final int ROUNDS = Integer.getInteger("bench.rounds");
  private static final int WARMUP = Integer.getInteger("bench.warmup");
  private static final int SECONDS = Integer.getInteger("bench.seconds");
  private static final int IDLE_SECONDS = Integer.getInteger("bench.idle");
  private static final int KILLS = Integer.getInteger("bench.kills");
  private static final List<String> STORES = List.of(System.getProperty("bench.stores").split(","));
  private static final List<String> SERIES = List.of(System.getProperty("bench.series").split(","));
  private static final int PUT_BYTES = 1_024;
  private static final long TRY_EVERY_NANOS = 5_000_000;

  /** A put that took longer is acknowledged, but not promptly. */
  private static final long PROMPT_NANOS = 500_000_000;

  /** Upper ends of the histogram's buckets, as bench/README.md has them. */
  private static final int[] BOUNDS_MILLIS = {250, 500, 750, 1_000, 1_250, 1_500, 2_000, 3_000};

  /** What one series gave: operations per second, latency in ms, failed operations. */
  private record Series(double rate, double p50, double p99, long errors) {}

  /** From a kill until a put that began after it was acknowledged: any, and a prompt one. */
  private record Failover(double firstMillis, double promptMillis) {}

  private final Map<String, List<Series>> results = new TreeMap<>();
  private final List<String> lines = new ArrayList<>();

  /** Failovers of each store, milliseconds, ascending; NaN when no put followed for a minute. */
  private final Map<String, double[]> failovers = new LinkedHashMap<>();

  public static void main(String[] args) throws Exception {
    new ClusterBench().run();
    System.exit(0);
  }

  private void run() throws Exception {
    var stores = new ArrayList<SmallOps>();
    try {
      open(stores);
      sayIdleMemory(stores, "10 s after the start", 10);
      sayIdleMemory(stores, IDLE_SECONDS + " s later", IDLE_SECONDS);
      for (int round = 1 - WARMUP; round <= ROUNDS; round++) {
        for (String series : SERIES) {
          String what = series.replaceAll("[0-9]", "");
          int clients = Integer.parseInt(series.substring(what.length()));
          for (SmallOps store : stores) {
            measure(store, what, clients, operation(store, what), round);
          }
        }
      }
      say("");
      say("| what | operations/s | p50 ms | p99 ms | errors |");
      say("|---|---|---|---|---|");
      results.forEach((what, series) -> say(row(what, series)));
      for (SmallOps store : stores) {
        say("| " + store.name() + " RSS after it, MiB | " + mib(store.residentKiB()) + " | | | |");
      }
      for (SmallOps store : stores) {
        if (!store.name().endsWith("1 node")) {
          failover(store);
        }
      }
      sayHistogram();
    } finally {
      for (SmallOps store : stores) {
        store.close();
      }
      Files.writeString(OUT.resolve("cluster.md"), String.join("\n", lines) + "\n");
    }
  }

  private void sayIdleMemory(List<SmallOps> stores, String when, int seconds) throws Exception {
    say("| idle RSS, MiB a node, " + when + " | |");
    Thread.sleep(seconds * 1_000L);
    for (SmallOps store : stores) {
      say("| " + store.name() + " | " + mib(store.residentKiB()) + " |");
    }
  }

  private static IntFunction<Future<?>> operation(SmallOps store, String what) {
    return switch (what) {
      case "put" -> store::put;
      case "feed" -> store::feed;
      case "get" -> store::get;
      default -> throw new IllegalArgumentException("no such series: " + what);
    };
  }

  private void open(List<SmallOps> stores) throws Exception {
    Path scripts = Path.of(System.getProperty("bench.root"), "test-cluster");
    for (String store : STORES) {
      stores.add(
          switch (store) {
            case "one" -> new SmallNodes(scripts, OUT.resolve("cluster1"), 1, PUT_BYTES);
            case "three" -> new SmallNodes(scripts, OUT.resolve("cluster3"), 3, PUT_BYTES);
            case "etcd" -> new EtcdNodes(OUT.resolve("etcd"), PUT_BYTES, List.of());
            case "etcd-quick" ->
                new EtcdNodes(
                    OUT.resolve("etcd-quick"),
                    PUT_BYTES,
                    List.of("--heartbeat-interval=30", "--election-timeout=300"));
            default -> throw new IllegalArgumentException("no such store: " + store);
          });
    }
  }

  private void measure(
      SmallOps store, String what, int clients, IntFunction<Future<?>> operation, int round)
      throws Exception {
    store.leader();
    var loop = new Loop(clients, operation, SECONDS * 1_000_000_000L);
    Series series = loop.run();
    String text = "%s, %3d clients: %s".formatted(what, clients, store.name());
    System.err.printf("round %d %s: %s%n", round, text, series);
    // Rounds up to 0 warm up.
    if (round > 0) {
      results.computeIfAbsent(text, t -> new ArrayList<>()).add(series);
    }
  }

  /** So many clients, each with one operation under way at all times. */
  private static final class Loop {
    private final int clients;
    private final IntFunction<Future<?>> operation;
    private final long nanos;
    private final ConcurrentHistogram latencies = new ConcurrentHistogram(60_000_000_000L, 3);
    private final AtomicLong errors = new AtomicLong();
    private final Map<String, Boolean> told = new ConcurrentHashMap<>();
    private final CountDownLatch running;
    private long end;

    Loop(int clients, IntFunction<Future<?>> operation, long nanos) {
      this.clients = clients;
      this.operation = operation;
      this.nanos = nanos;
      this.running = new CountDownLatch(clients);
    }

    Series run() throws InterruptedException {
      long start = System.nanoTime();
      end = start + nanos;
      for (int client = 0; client < clients; client++) {
        next(client);
      }
      running.await();
      double seconds = (System.nanoTime() - start) / 1e9;
      return new Series(
          latencies.getTotalCount() / seconds,
          latencies.getValueAtPercentile(50) / 1e6,
          latencies.getValueAtPercentile(99) / 1e6,
          errors.get());
    }

    private void next(int client) {
      long begin = System.nanoTime();
      if (begin - end > 0) {
        running.countDown();
        return;
      }
      operation
          .apply(client)
          .onComplete(
              done -> {
                if (done.succeeded()) {
                  latencies.recordValue(System.nanoTime() - begin);
                } else {
                  errors.incrementAndGet();
                  String text = String.valueOf(done.cause().getMessage());
                  if (told.putIfAbsent(text, true) == null && told.size() < 5) {
                    System.err.println("  error: " + text);
                  }
                }
                next(client);
              });
    }
  }

  /** kill -9 of the leader again and again; how long until the next put is acknowledged. */
  private void failover(SmallOps store) throws Exception {
    if (KILLS == 0) {
      return;
    }
    var first = new double[KILLS];
    var prompt = new double[KILLS];
    for (int i = 0; i < KILLS; i++) {
      SmallNodes.untilTrue(n -> store.leader() > 0, 0);
      Thread.sleep(1_000);
      Failover failover = kill(store);
      first[i] = failover.firstMillis;
      prompt[i] = failover.promptMillis;
      System.err.printf(
          Locale.ROOT, "failover of %s: %.0f ms, prompt %.0f ms%n", store.name(), first[i], prompt[i]);
      store.mend();
    }
    sayFailovers(store.name(), first);
    sayFailovers(store.name() + ", until a prompt put", prompt);
  }

  private static Failover kill(SmallOps store) throws Exception {
    var first = new AtomicLong();
    var prompt = new AtomicLong();
    store.kill(store.leader());
    long killed = System.nanoTime();
    while (prompt.get() == 0 && System.nanoTime() - killed < 60_000_000_000L) {
      long begun = System.nanoTime();
      store
          .tryPut()
          .onSuccess(
              done -> {
                long now = System.nanoTime();
                first.compareAndSet(0, now - killed);
                if (now - begun <= PROMPT_NANOS) {
                  prompt.compareAndSet(0, now - killed);
                }
              });
      LockSupport.parkNanos(TRY_EVERY_NANOS);
    }
    return new Failover(millis(first), millis(prompt));
  }

  private static double millis(AtomicLong nanos) {
    return nanos.get() == 0 ? Double.NaN : nanos.get() / 1e6;
  }

  private void sayFailovers(String what, double[] millis) {
    Arrays.sort(millis);
    failovers.put(what, millis);
    say(
        String.format(
            Locale.ROOT,
            "| failover of %s, %d kills: median %.0f ms, p99 %.0f ms, %.0f–%.0f | | | | |",
            what,
            millis.length,
            millis[millis.length / 2],
            millis[(int) Math.ceil(millis.length * 0.99) - 1],
            millis[0],
            millis[millis.length - 1]));
  }

  /** How many failovers took how long. */
  private void sayHistogram() {
    if (failovers.isEmpty()) {
      return;
    }
    var head = new StringBuilder("| failovers by ms |");
    int from = 0;
    for (int bound : BOUNDS_MILLIS) {
      head.append(String.format(Locale.ROOT, from == 0 ? " < %2$,d |" : " %,d–%,d |", from, bound));
      from = bound;
    }
    say("");
    say(head + " more |");
    say("|---".repeat(BOUNDS_MILLIS.length + 2) + "|");
    failovers.forEach((store, millis) -> say("| " + store + " | " + counts(millis) + " |"));
  }

  private static String counts(double[] millis) {
    var counts = new int[BOUNDS_MILLIS.length + 1];
    for (double each : millis) {
      int bucket = 0;
      while (bucket < BOUNDS_MILLIS.length && !(each < BOUNDS_MILLIS[bucket])) {
        bucket++;
      }
      counts[bucket]++;
    }
    return Arrays.stream(counts).mapToObj(Integer::toString).collect(Collectors.joining(" | "));
  }

  private static String row(String what, List<Series> series) {
    return String.format(
        Locale.ROOT,
        "| %s | %.0f | %.2f | %.2f | %d |",
        what,
        median(series.stream().mapToDouble(Series::rate).toArray()),
        median(series.stream().mapToDouble(Series::p50).toArray()),
        median(series.stream().mapToDouble(Series::p99).toArray()),
        series.stream().mapToLong(Series::errors).sum());
  }

  private static double median(double[] values) {
    Arrays.sort(values);
    return values[values.length / 2];
  }

  private static String mib(long[] kib) {
    return Arrays.stream(kib)
        .mapToObj(k -> Long.toString(k >> 10))
        .reduce((a, b) -> a + ", " + b)
        .orElse("");
  }

  private void say(String line) {
    System.out.println(line);
    lines.add(line);
  }
}
