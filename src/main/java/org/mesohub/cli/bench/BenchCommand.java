package org.mesohub.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.CacheOption;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures a node under a load that arrives at a constant rate. */
@Command(
    name = "bench",
    description = {
      "Benchmark a node with an open-loop load: requests arrive at a constant rate, whether or"
          + " not it keeps up.",
      "Latency is measured from each request's scheduled time. Reads query the node's existing"
          + " data; puts add rows to network 'bench'.",
      "With several nodes in --node, requests are distributed round-robin."
    })
public final class BenchCommand extends ClientCommand {
  private static final double RATE_MAX = 1e6;
  private static final int ROWS_MAX = 65_536;
  private static final int OBJECT_BYTES_MAX = 64 << 20;

  /** Servers commonly take 100 calls at once on a connection. */
  private static final int CALLS_PER_CONNECTION = 100;

  private static final int CONNECTIONS_MAX = 100;

  @Mixin CacheOption cache = new CacheOption();
  @Mixin BenchWorkloadOptions load = new BenchWorkloadOptions();

  @Option(
      names = "--rate",
      paramLabel = "PER_SECOND",
      description = "Requests per second (default: 100).")
  double rate = 100;

  @Option(
      names = "--duration",
      paramLabel = "DURATION",
      description = "Duration of the measurement (default: 30s).")
  String duration = "30s";

  @Option(
      names = "--warmup",
      paramLabel = "DURATION",
      description = "Warm-up before the measurement (default: 5s).")
  String warmup = "5s";

  @Option(names = "--put-rows", paramLabel = "N", description = "Rows per put (default: 1000).")
  int putRows = 1_000;

  @Option(
      names = "--put-from",
      paramLabel = "TIME",
      description =
          "Time of the first put's rows; each further put is a minute later (default: now-1d).")
  String putFrom = "now-1d";

  @Option(
      names = "--max-in-flight",
      paramLabel = "N",
      description = "Maximum concurrent requests (default: 1000).")
  int inFlightMax = 1_000;

  @Option(
      names = "--deadline",
      paramLabel = "DURATION",
      description =
          "Deadline of each request, from its scheduled time. It is sent to the node, and later"
              + " responses count as failed (default: --timeout).")
  @Nullable String deadline;

  @Option(
      names = "--object-size",
      paramLabel = "SIZE",
      description = "Size of each uploaded object, such as 256KiB (default: 256KiB).")
  String objectSize = "256KiB";

  @Option(
      names = "--contract",
      description = "Use only the 2018 contract; works with any server that implements it.")
  boolean contract;

  @Option(
      names = "--hdr",
      paramLabel = "FILE",
      description = "Write the latencies as an HdrHistogram log.")
  @Nullable Path hdr;

  @Option(names = "--plot", description = "Plot the latencies as text.")
  boolean plot;

  @Option(names = "--svg", paramLabel = "FILE", description = "Plot the latencies as SVG.")
  @Nullable Path svg;

  @Option(
      names = "--compare",
      paramLabel = "FILE[,FILE]",
      split = ",",
      description =
          "Compare with the log of an earlier run; with two logs, compare them without running a"
              + " benchmark.")
  List<Path> compare = List.of();

  public BenchCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws IOException {
    if (!(rate > 0 && rate <= RATE_MAX) || inFlightMax < 1 || putRows < 1 || putRows > ROWS_MAX) {
      throw CliException.usage(
          "expected --rate above 0 to 1000000, --max-in-flight from 1, --put-rows from 1 to 65536");
    }
    if (compare.size() > 2) {
      throw CliException.usage("--compare: expected one log or two");
    }
    if (compare.size() == 2) {
      show(
          LatencyLog.read(compare.get(0)),
          compare.get(0).toString(),
          LatencyLog.read(compare.get(1)),
          compare.get(1).toString());
      return ExitCode.OK;
    }
    var earlier = compare.isEmpty() ? null : LatencyLog.read(compare.get(0));
    BenchStats stats = measure();
    if (stats.succeeded() > 0) {
      if (earlier == null) {
        draw(curves(stats.latencies(), ""));
      } else {
        show(earlier, compare.get(0).toString(), stats.latencies(), "now");
      }
    }
    return stats.failed() == 0 ? ExitCode.OK : ExitCode.PARTIAL;
  }

  private BenchStats measure() throws IOException {
    Duration counted = duration("--duration", duration);
    Duration warm = duration("--warmup", warmup);
    BenchMix operations = load.mix();
    long putFromMicros = TimeArgument.parse("--put-from", putFrom, SelectionOptions.nowMicros());
    try (NodeClient client = cache.tell(connection.connect(console, connections()))) {
      if (load.fresh()) {
        client.fresh();
      }
      var random = new Random(load.seed);
      BenchCalls calls =
          contract
              ? contract(client, operations, random, putFromMicros)
              : typed(client, operations, random, putFromMicros);
      long startMillis = System.currentTimeMillis();
      BenchRun run = run(client, calls, operations, random, warm, counted);
      console.line(
          "mix "
              + operations
              + "; "
              + rate
              + "/s due for "
              + Units.formatDuration(counted)
              + " after "
              + Units.formatDuration(warm)
              + " of warm-up");
      console.print(run.report());
      run.stats().emptyReadsWarning().ifPresent(console::message);
      if (hdr != null) {
        LatencyLog.write(
            hdr,
            run.stats().latencies(),
            startMillis + warm.toMillis(),
            System.currentTimeMillis());
      }
      return run.stats();
    }
  }

  private BenchCalls typed(
      NodeClient client, BenchMix operations, Random random, long putFromMicros) {
    BenchTargets targets = BenchTargets.of(client);
    demand(!operations.readsRows() || !targets.isEmpty(), "rows", "put");
    String run = "bench-" + java.util.UUID.randomUUID();
    var rows = new BenchRows(putRows, putFromMicros, load.seed, run);
    var objects = new BenchObjects(objectBytes(), load.seed, run);
    if (operations.has(BenchMix.Op.download)) {
      objects.look(client);
      demand(!objects.isEmpty(), "objects", "upload");
    }
    return new NativeBenchCalls(targets, rows, objects, load.choice(random));
  }

  private BenchCalls contract(
      NodeClient client, BenchMix operations, Random random, long putFromMicros) {
    if (operations.hasObjects()) {
      throw CliException.usage("--contract does not support uploads or downloads of objects");
    }
    var calls = new LegacyBenchCalls(client, load.choice(random), random, putRows, putFromMicros);
    if (operations.readsRows()) {
      calls.look();
      demand(!calls.isEmpty(), "rows", "put");
    }
    return calls;
  }

  private static void demand(boolean there, String what, String op) {
    if (!there) {
      throw CliException.usage(
          "the node has no " + what + " to read: put some first, or use --mix " + op + "=1");
    }
  }

  private BenchRun run(
      NodeClient client,
      BenchCalls calls,
      BenchMix operations,
      Random random,
      Duration warm,
      Duration counted) {
    long start = System.nanoTime();
    Duration whole = warm.plus(counted);
    Duration patience = deadline == null ? client.silenceMax() : duration("--deadline", deadline);
    var schedule = new OpenLoop(rate, start, whole.toNanos(), inFlightMax);
    var run =
        new BenchRun(client, calls, patience, operations, random, schedule, start + warm.toNanos());
    try (var meter =
        new ProgressMeter(
            console,
            true,
            seconds ->
                Numbers.duration((long) seconds)
                    + "  "
                    + Numbers.grouped(run.stats().succeeded())
                    + " done, "
                    + run.stats().failed()
                    + " failed, "
                    + run.inFlight()
                    + " running")) {
      client.await(run.start(), whole.plus(patience).plus(client.silenceMax()));
    }
    return run;
  }

  /** What two runs have in common, side by side. */
  private void show(
      SortedMap<String, Histogram> before,
      String beforeName,
      SortedMap<String, Histogram> after,
      String afterName)
      throws IOException {
    console.print(LatencyTable.compare(before, after));
    var curves = new ArrayList<>(curves(before, " " + beforeName));
    curves.addAll(curves(after, " " + afterName));
    draw(curves);
  }

  /** Each kind of request; of two runs, and where there is one kind only, all together. */
  private List<LatencyPlot.Curve> curves(SortedMap<String, Histogram> series, String suffix) {
    boolean together = series.containsKey("all") && (!compare.isEmpty() || series.size() == 2);
    return series.entrySet().stream()
        .filter(one -> !together || one.getKey().equals("all"))
        .filter(one -> one.getValue().getTotalCount() > 0)
        .map(one -> new LatencyPlot.Curve(one.getKey() + suffix, one.getValue()))
        .toList();
  }

  private void draw(List<LatencyPlot.Curve> curves) throws IOException {
    if (curves.isEmpty()) {
      return;
    }
    var drawing = new LatencyPlot(curves);
    if (plot) {
      console.print(drawing.text());
    }
    if (svg != null) {
      Files.writeString(svg, drawing.svg());
    }
  }

  private int connections() {
    return Math.min(CONNECTIONS_MAX, 1 + (inFlightMax - 1) / CALLS_PER_CONNECTION);
  }

  private int objectBytes() {
    return Units.size(objectSize)
        .filter(size -> size <= OBJECT_BYTES_MAX)
        .map(Long::intValue)
        .orElseThrow(() ->
            CliException.usage(
                "--object-size '" + objectSize + "': expected a size such as 256KiB, up to 64MiB"));
  }

  private static Duration duration(String option, String text) {
    return Units.duration(text)
        .orElseThrow(() ->
            CliException.usage(option + " '" + text + "': expected a duration such as 30s or 5m"));
  }
}
