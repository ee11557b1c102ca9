import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/**
 * Times questions at the owner of a network, and at a partner behind a {@link SlowLink}. The floor
 * is the owner's time, a round trip, and the transfer of the compressed result.
 *
 * <p>Arguments: the ports of the link, the partner and the owner, and a file with a path on each
 * line. Properties: rounds, and idle, the seconds for which the idle link is watched.
 */
public final class SlowLinkTimes {
  private static final int ROUNDS = Integer.getInteger("rounds", 5);
  private static final int IDLE_SECONDS = Integer.getInteger("idle", 120);
  private static final long SETTLE_MS = 60_000;
  private static final long BYTES_ALLOWED = 20_000;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private record Timed(double millis, long linkBytes, HttpResponse<byte[]> response) {}

  private final SlowLink link;
  private final int partner;
  private final int owner;

  private SlowLinkTimes(SlowLink link, int partner, int owner) {
    this.link = link;
    this.partner = partner;
    this.owner = owner;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    int partner = Integer.parseInt(args[1]);
    var link = new SlowLink(Integer.parseInt(args[0]), partner, 50, 20);
    List<String> paths =
        Files.readAllLines(Path.of(args[3])).stream().filter(one -> one.startsWith("/")).toList();
    new SlowLinkTimes(link, partner, Integer.parseInt(args[2])).run(paths);
  }

  private void run(List<String> paths) throws IOException, InterruptedException {
    awaitPartner();
    System.out.println("\n| question | owner, ms | partner, ms | ÷ floor | link, kB | allowed, kB |");
    System.out.println("|---|---|---|---|---|---|");
    var ratios = new ArrayList<Double>();
    for (String path : paths) {
      ratios.add(print(path, median(owner, path), median(partner, path)));
    }
    double mean = Math.exp(ratios.stream().mapToDouble(Math::log).average().orElseThrow());
    double worst = ratios.stream().mapToDouble(ratio -> ratio).max().orElseThrow();
    if (IDLE_SECONDS > 0) {
      Thread.sleep(SETTLE_MS);
      long before = link.bytes();
      Thread.sleep(1_000L * IDLE_SECONDS);
      double monthly = (link.bytes() - before) / 1e6 / IDLE_SECONDS * 30 * 86_400;
      Timed first = get(partner, paths.get(0));
      print("after the idle time: " + paths.get(0), get(owner, paths.get(0)), first);
      System.out.printf(Locale.ROOT, "%nThe idle link carries %.0f MB a month.%n", monthly);
    }
    System.out.printf(Locale.ROOT, "%nTime ÷ floor: geometric mean %.2f, worst %.2f.%n", mean, worst);
  }

  private void awaitPartner() throws IOException, InterruptedException {
    for (int second = 0; second < 120; second++) {
      if (send(partner, "/erddap/tabledap/observations.csv?station&orderByLimit(%221%22)").statusCode()
          == 200) {
        return;
      }
      Thread.sleep(1_000);
    }
    throw new IOException("the partner reads no rows of the owner; see the logs of both");
  }

  /** Returns the partner's time as a multiple of the floor. */
  private double print(String name, Timed atOwner, Timed atPartner) throws IOException {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(atOwner.response.body());
    }
    double floor = atOwner.millis + link.roundTripMillis + link.transferMillis(compressed.size());
    System.out.printf(
        Locale.ROOT,
        "| `%s` | %.0f | %.0f | %.2f | %.1f | %.1f |%n",
        name,
        atOwner.millis,
        atPartner.millis,
        atPartner.millis / floor,
        atPartner.linkBytes / 1e3,
        (2.0 * compressed.size() + BYTES_ALLOWED) / 1e3);
    return atPartner.millis / floor;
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
