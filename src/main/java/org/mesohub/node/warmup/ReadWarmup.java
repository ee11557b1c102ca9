package org.mesohub.node.warmup;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.support.concurrent.PollPace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the read path, once per process: while a node with many rows is idle, it sends itself
 * typical requests. That loads their classes, compiles their loops and fills the metadata caches,
 * so that a user's first question is not answered by the interpreter. Failures are harmless.
 *
 * <p>A first round over one day loads the classes. Once the tiles are built, longer rounds compile
 * the loops. Nothing is sent during a put, or shortly after a client's read.
 */
public final class ReadWarmup implements AutoCloseable {
  /** The principal of its requests. No configured one has such a name. */
  public static final String PRINCIPAL = "(warm-up)";

  private static final Logger LOG = LoggerFactory.getLogger(ReadWarmup.class);

  /** Rows added between two polls that mean a load rather than a feed. */
  private static final long LOAD_ROWS = 10_000;

  private static final long POLL_MS = 250;
  private static final long CLOSE_MS = 5_000;

  /**
   * @param roundsMax of all requests, after the first round
   * @param rowsMin a smaller store is not warmed up
   * @param quiet the time without loads and clients' reads that precedes each request
   * @param budget the time of all requests after the first round
   * @param timeout after which a request is cancelled, and not repeated
   */
  public record Settings(
      int roundsMax, long rowsMin, Duration quiet, Duration budget, Duration timeout) {
    public static final Settings DEFAULT =
        new Settings(
            40, 100_000, Duration.ofSeconds(3), Duration.ofSeconds(11), Duration.ofSeconds(4));
  }

  /** A loopback port that admits only the warm-up, and that the node's metrics do not count. */
  public record Port(int number, Supplier<Future<Void>> close) {}

  /**
   * What the warm-up needs of its node.
   *
   * @param available whether the node leads, and has no put in progress
   * @param prepared whether no tiles remain to be built
   * @param mayListStations whether a list of all stations is known to fit into the heap
   * @param clientReads the number of clients' reads so far
   * @param alone whether the cluster has no peers
   * @param open opens a port for a token
   */
  public record Host(
      Vertx vertx,
      Supplier<CatalogueState> state,
      BooleanSupplier available,
      BooleanSupplier prepared,
      BooleanSupplier mayListStations,
      LongSupplier clientReads,
      BooleanSupplier alone,
      Function<String, Future<Port>> open) {}

  private final Host host;
  private final Settings settings;
  private final Thread thread = new Thread(this::run, "mesohub-warm-up");
  private final CompletableFuture<List<String>> finished = new CompletableFuture<>();
  private long rowsSeen;
  private long readsSeen;
  private long quietFromNanos = System.nanoTime();

  public ReadWarmup(Host host, Settings settings) {
    this.host = host;
    this.settings = settings;
  }

  /** Completes with the templates of the requests that failed. */
  public CompletableFuture<List<String>> start() {
    rowsSeen = host.state.get().rows();
    thread.setDaemon(true);
    thread.start();
    return finished;
  }

  private void run() {
    try {
      // With station lists, every request for positions lists all stations.
      awaitIdle(() ->
          rowsSeen >= settings.rowsMin
              && (host.state.get().stationPages().isEmpty()
                  || host.mayListStations.getAsBoolean()));
      String token = UUID.randomUUID().toString();
      Port port = await(host.open.apply(token));
      var client = new WarmupClient(host.vertx, port.number, token, host.alone, settings.timeout);
      List<String> failed;
      try {
        failed = exercise(client);
      } finally {
        client.close().eventually(port.close);
      }
      finished.complete(failed);
    } catch (InterruptedException closed) {
      finished.cancel(false);
    } catch (ExecutionException | RuntimeException e) {
      LOG.info("the read warm-up failed ({}); first queries may be slow", e.toString());
      finished.completeExceptionally(e);
    }
  }

  private List<String> exercise(WarmupClient client)
      throws InterruptedException, ExecutionException {
    var rows = new TreeMap<Day, Long>();
    host.state.get().days().forEach((day, entry) -> rows.put(day, entry.rows()));
    var requests = new WarmupRequests(rows);
    // The first attempt runs in the interpreter, and may time out on a large store.
    String sample = requests.sampleRequest();
    if (!requests.learn(await(client.json(sample).recover(slow -> client.json(sample))))) {
      return WarmupRequests.TEMPLATES;
    }
    for (String template : WarmupRequests.TEMPLATES) { // loads classes while tiles are built
      awaitIdle(() -> true);
      if (isAffordable(template)) {
        await(client.send(requests, template, 0).otherwiseEmpty());
      }
    }
    var failed = new ArrayList<String>();
    long leftNanos = settings.budget.toNanos();
    int round = 1;
    for (; leftNanos > 0 && round <= settings.roundsMax; round++) {
      for (String template : WarmupRequests.TEMPLATES) {
        awaitIdle(host.prepared);
        if (leftNanos > 0 && !failed.contains(template) && isAffordable(template)) {
          long begin = System.nanoTime();
          try {
            await(client.send(requests, template, round));
          } catch (ExecutionException e) {
            LOG.debug("warm-up request failed request={} cause={}", template, e.getMessage());
            // Later rounds have other variables, and a refusal of one says nothing of the next.
            if (round == 1 || System.nanoTime() - begin >= settings.timeout.toNanos()) {
              failed.add(template);
            }
          }
          leftNanos -= System.nanoTime() - begin;
        }
      }
    }
    LOG.debug("read warm-up finished rounds={} failed={}", round, failed.size());
    return failed;
  }

  /** These routes list all stations. */
  private boolean isAffordable(String template) {
    return !template.matches("/(v2|edr|report|indices)\\b.*")
        || host.mayListStations.getAsBoolean();
  }

  private void awaitIdle(BooleanSupplier ready) throws InterruptedException {
    var pace = new PollPace(POLL_MS);
    while (!(host.available.getAsBoolean() && isQuiet() && ready.getAsBoolean())) {
      Thread.sleep(pace.after(System.nanoTime() - quietFromNanos < 0));
    }
  }

  private boolean isQuiet() {
    long rows = host.state.get().rows();
    long reads = host.clientReads.getAsLong();
    long now = System.nanoTime();
    if (reads != readsSeen || rows - rowsSeen >= LOAD_ROWS) {
      quietFromNanos = now + settings.quiet.toNanos();
    }
    rowsSeen = rows;
    readsSeen = reads;
    return now - quietFromNanos >= 0;
  }

  private static <T> T await(Future<T> future) throws InterruptedException, ExecutionException {
    return future.toCompletionStage().toCompletableFuture().get();
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(CLOSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
