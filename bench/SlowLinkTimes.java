import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPOutputStream;

/**
 * Times questions at an owner, at its partner behind a {@link SlowLink}, and behind that partner as
 * a hub. The floor of a question is the owner's time, a round trip, and the transfer of its
 * compressed result.
 *
 * <p>Arguments: the port of the partner's link, and of the partner; the port of the owner; the port
 * of the link to the hub, and of the cluster behind it; the output of SlowLinkQuestions.
 * Properties: rounds; drawn, the number of drawn questions; idle, the seconds for which the idle
 * link is watched.
 */
public final class SlowLinkTimes {
  private static final int ROUNDS = Integer.getInteger("rounds", 5);
  private static final int DRAWN = Integer.getInteger("drawn", 12);
  private static final int IDLE_SECONDS = Integer.getInteger("idle", 120);
  private static final long SETTLE_MS = 60_000;
  private static final long BYTES_ALLOWED = 20_000;
  private static final int COSTLIEST = 4;
  private static final int OWN_READS = 1_000;
  private static final long OWN_PAUSE_MS = 10;
  private static final String OWN_READ =
      "/erddap/tabledap/observations.csv?time,air_temperature&station=%22VALD%22&time%3Enow-1day";
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private record Timed(double millis, long linkBytes, HttpResponse<byte[]> response) {}

  /**
   * @param ratio the partner's time as a multiple of the floor
   * @param hubRoundTrips what the way through the hub adds
   */
  private record Result(
      String path, double ownerMillis, double ratio, boolean fits, double hubRoundTrips) {}

  private final SlowLink link;
  private final int partner;
  private final int owner;
  private final int behindHub;

  private SlowLinkTimes(SlowLink link, int partner, int owner, int behindHub) {
    this.link = link;
    this.partner = partner;
    this.owner = owner;
    this.behindHub = behindHub;
  }

  public static void main(String[] args) throws Exception {
    int partner = Integer.parseInt(args[1]);
    var link = new SlowLink(Integer.parseInt(args[0]), partner, 50, 20);
    new SlowLink(Integer.parseInt(args[3]), partner, 50, 20);
    new SlowLinkTimes(link, partner, Integer.parseInt(args[2]), Integer.parseInt(args[4]))
        .run(Files.readAllLines(Path.of(args[5])));
  }

  private void run(List<String> lines) throws Exception {
    awaitRows(behindHub);
    System.out.println(
        "\n| question | owner, ms | partner, ms | ÷ floor | link, kB | allowed, kB | hub, round trips |");
    System.out.println("|---|---|---|---|---|---|---|");
    var results = new ArrayList<Result>();
    for (String path : accepted(lines)) {
      results.add(
          print(path, path, median(owner, path), median(partner, path), median(behindHub, path)));
    }
    if (IDLE_SECONDS > 0) {
      watchIdleLink(results.get(0).path);
    }
    List<Double> ratios = results.stream().map(Result::ratio).toList();
    System.out.printf(
        Locale.ROOT,
        "%nTime ÷ floor of %d questions: geometric mean %.2f, worst %.2f, %d above 3. Too many bytes: %d.%n",
        ratios.size(),
        Math.exp(ratios.stream().mapToDouble(Math::log).average().orElseThrow()),
        Collections.max(ratios),
        ratios.stream().filter(ratio -> ratio > 3).count(),
        results.stream().filter(one -> !one.fits).count());
    System.out.printf(
        Locale.ROOT,
        "The hub adds %.2f round trips, as a median.%n",
        quantile(results.stream().map(Result::hubRoundTrips).toList(), 0.5));
    compareOwnReads(results);
  }

  /** The listed questions, and the first drawn ones that the owner answers. */
  private List<String> accepted(List<String> lines) throws IOException, InterruptedException {
    var paths = new ArrayList<String>();
    int drawn = 0;
    for (String line : lines) {
      if (!line.startsWith("?")) {
        paths.add(line);
      } else if (drawn < DRAWN && send(owner, line.substring(1)).statusCode() == 200) {
        paths.add(line.substring(1));
        drawn++;
      }
    }
    return paths;
  }

  private void watchIdleLink(String path) throws IOException, InterruptedException {
    Thread.sleep(SETTLE_MS);
    long before = link.bytes();
    Thread.sleep(1_000L * IDLE_SECONDS);
    double monthly = (link.bytes() - before) / 1e6 / IDLE_SECONDS * 30 * 86_400;
    Timed first = get(partner, path);
    print("after the idle time: " + path, path, get(owner, path), first, get(behindHub, path));
    System.out.printf(Locale.ROOT, "%nThe idle link carries %.0f MB a month.%n", monthly);
  }

  /** The owner's small reads, alone and while the partner repeats its costliest questions at once. */
  private void compareOwnReads(List<Result> results)
      throws IOException, InterruptedException, ExecutionException {
    ownP99();
    double alone = ownP99();
    var stop = new AtomicBoolean();
    ExecutorService clients = Executors.newCachedThreadPool();
    List<Future<Integer>> running =
        results.stream()
            .sorted(Comparator.comparingDouble(Result::ownerMillis).reversed())
            .limit(COSTLIEST)
            .map(costly -> clients.submit(repeating(costly.path, stop)))
            .toList();
    double beside = ownP99();
    stop.set(true);
    int asked = 0;
    for (Future<Integer> client : running) {
      asked += client.get();
    }
    clients.shutdown();
    System.out.printf(
        Locale.ROOT,
        "The owner's p99 is %.1f ms alone, and %.1f ms beside %d questions of the partner: %.1f times.%n",
        alone,
        beside,
        asked,
        beside / alone);
  }

  private Callable<Integer> repeating(String path, AtomicBoolean stop) {
    return () -> {
      int count = 0;
      for (; !stop.get(); count++) {
        get(partner, path);
      }
      return count;
    };
  }

  private double ownP99() throws IOException, InterruptedException {
    var millis = new ArrayList<Double>();
    for (int i = 0; i < OWN_READS; i++) {
      millis.add(get(owner, OWN_READ).millis);
      Thread.sleep(OWN_PAUSE_MS);
    }
    return quantile(millis, 0.99);
  }

  private static double quantile(List<Double> values, double share) {
    return values.stream().sorted().toList().get((int) (share * values.size()));
  }

  private static void awaitRows(int port) throws IOException, InterruptedException {
    for (int second = 0; second < 120; second++) {
      if (send(port, "/erddap/tabledap/observations.csv?station&orderByLimit(%221%22)").statusCode()
          == 200) {
        return;
      }
      Thread.sleep(1_000);
    }
    throw new IOException("the node at port " + port + " reads no rows of the owner; see the logs");
  }

  private Result print(String name, String path, Timed atOwner, Timed atPartner, Timed throughHub)
      throws IOException {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(atOwner.response.body());
    }
    double floor = atOwner.millis + link.roundTripMillis + link.transferMillis(compressed.size());
    double allowed = 2.0 * compressed.size() + BYTES_ALLOWED;
    var result =
        new Result(
            path,
            atOwner.millis,
            atPartner.millis / floor,
            atPartner.linkBytes <= allowed,
            (throughHub.millis - atPartner.millis) / link.roundTripMillis);
    System.out.printf(
        Locale.ROOT,
        "| `%s` | %.0f | %.0f | %.2f | %.1f | %.1f | %.1f |%n",
        name,
        atOwner.millis,
        atPartner.millis,
        result.ratio,
        atPartner.linkBytes / 1e3,
        allowed / 1e3,
        result.hubRoundTrips);
    return result;
  }

  /** After as many rounds for warm-up, but one. */
  private Timed median(int port, String path) throws IOException, InterruptedException {
    var times = new ArrayList<Timed>();
    for (int round = 1 - ROUNDS; round < ROUNDS; round++) {
      Timed one = get(port, path);
      if (round >= 0) {
        times.add(one);
      }
    }
    times.sort(Comparator.comparingDouble(Timed::millis));
    return times.get(times.size() / 2);
  }

  private Timed get(int port, String path) throws IOException, InterruptedException {
    long bytes = link.bytes();
    long began = System.nanoTime();
    HttpResponse<byte[]> response = send(port, path);
    double millis = (System.nanoTime() - began) / 1e6;
    if (response.statusCode() != 200) {
      throw new IOException(path + " at port " + port + " has status " + response.statusCode());
    }
    return new Timed(millis, link.bytes() - bytes, response);
  }

  private static HttpResponse<byte[]> send(int port, String path)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
  }
}
