import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What flags and adjustments cost a query. {@code RuleTimes rows STATIONS} prints a year of rows,
 * and {@code RuleTimes URL STATIONS SECONDS TILES} times the queries on a node that has them.
 */
final class RuleTimes {
  private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Instant START = Instant.parse("2023-01-01T00:00:00Z");
  private static final int DAY_SECONDS = 86_400;
  private static final int DAYS = 365;
  private static final int RULES = 10_000;

  /** A JSON request may have 64 KiB. */
  private static final int REQUEST_EDITS = 250;

  private static final int CALLS_MIN = 7;
  private static final Pattern BATCH = Pattern.compile("\"batch\": ?\"([^\"]+)\"");
  private static final String OFFSET = "\"adjust\":{\"variable\":\"air_temperature\",\"offset\":\"-1.2\",\"unit\":\"Cel\"}";

  private final String base;
  private final int stations;
  private final long nanosEach;
  private final Map<String, String> queries = queries();
  private final Map<String, String> lines = new LinkedHashMap<>();

  private RuleTimes(String base, int stations, double seconds) {
    this.base = base;
    this.stations = stations;
    this.nanosEach = (long) (seconds * 1e9);
  }

  public static void main(String[] args) throws Exception {
    int stations = Integer.parseInt(args[1]);
    if (args[0].equals("rows")) {
      printRows(stations);
    } else {
      new RuleTimes(args[0], stations, Double.parseDouble(args[2])).run(new File(args[3]));
    }
  }

  /** Station S0 reports every ten minutes, the others hourly. */
  private static void printRows(int stations) {
    var random = new SplittableRandom(1);
    var out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    out.println("network,station,time,air_temperature (degC),relative_humidity (%),wind_speed (m/s)");
    for (int step = 0; step < DAYS * 144; step++) {
      String time = START.plusSeconds(step * 600L).toString();
      double mean = 10 - 12 * Math.cos(2 * Math.PI * step / (DAYS * 144)) - 5 * Math.cos(2 * Math.PI * step / 144);
      for (int station = 0; station < (step % 6 == 0 ? stations : 1); station++) {
        double temperature = Math.round(10 * (mean + 2 * random.nextGaussian())) / 10.0;
        out.println("bench,S" + station + "," + time + "," + temperature + "," + random.nextInt(20, 100) + "," + random.nextInt(150) / 10.0);
      }
    }
    out.flush();
  }

  private static Map<String, String> queries() {
    String table = "/erddap/tabledap/observations.csv?";
    String all = table + "station,time,air_temperature,relative_humidity,wind_speed";
    String own = "&station=%22S0%22";
    String year = "&time%3E=2023-01-01&time%3C2024-01-01";
    String day = "&time%3E=2023-07-01&time%3C2023-07-02";
    String one = table + "station,time,air_temperature" + year;
    String stats = "/stats.csv?var=air_temperature&stat=mean,min,max&every=1d&zone=UTC&from=2023-01-01";
    var queries = new LinkedHashMap<String, String>();
    queries.put("one station's day", all + own + day);
    queries.put("one station's year", all + own + year);
    queries.put("all stations' day", all + day);
    queries.put("above 32 Cel, all stations' year", one + "&air_temperature%3E32");
    queries.put("latest of all stations", table + "network,station,time,air_temperature&orderByMax(%22network,station,time%22)");
    queries.put("monthly means, one station", one + own + "&orderByMean(%22station,time/1month%22)");
    queries.put("monthly means, all stations", one + "&orderByMean(%22station,time/1month%22)");
    queries.put("maximum, one station", one + own + "&orderByMax(%22station,air_temperature%22)");
    queries.put("maximum of each station", one + "&orderByMax(%22station,air_temperature%22)");
    queries.put("daily statistics, one station's year", stats + "&to=2024-01-01&station=bench/S0");
    queries.put("daily statistics, all stations' month", stats + "&to=2023-02-01");
    return queries;
  }

  private void run(File tiles) throws Exception {
    awaitTiles(tiles);
    for (var query : queries.entrySet()) {
      lines.put(query.getKey(), String.format(Locale.ROOT, "| %s | %.2f |", query.getKey(), compare(query.getValue())[0]));
    }
    List<String> elsewhere = commit(spread(-2 * DAYS, RULES));
    measure();
    withdraw(elsewhere);
    commit(spread(0, RULES - stations));
    List<String> rest = commit(spread(-2 * DAYS, stations));
    measure();
    withdraw(rest);
    var throughout = new ArrayList<String>();
    for (int station = 0; station < stations; station++) {
      throughout.add(edit(station, OFFSET));
    }
    commit(throughout);
    measure();
    System.out.println("| query | no rules, ms | rules in another year | rules spread | and every station adjusted throughout |");
    System.out.println("|---|---|---|---|---|");
    lines.values().forEach(System.out::println);
  }

  /** Queries request the tiles, which are built in the background. */
  private void awaitTiles(File folder) throws Exception {
    for (int before = -1, files = 0; files != before; ) {
      for (String query : queries.values()) {
        time(query);
      }
      Thread.sleep(2_000);
      before = files;
      files = folder.exists() ? folder.list().length : 0;
      if (files == 0) {
        throw new IllegalStateException("the node has built no tiles in " + folder);
      }
    }
  }

  /** Rules of one to seven days within a year, half of them flags. */
  private List<String> spread(int firstDay, int count) {
    var random = new SplittableRandom(count);
    var edits = new ArrayList<String>();
    for (int i = 0; i < count; i++) {
      long from = START.getEpochSecond() + (long) firstDay * DAY_SECONDS + random.nextInt(DAYS * DAY_SECONDS);
      long to = from + (long) random.nextInt(1, 8) * DAY_SECONDS;
      String flag = "\"flag\":{\"variable\":\"air_temperature\",\"grade\":\"" + (random.nextBoolean() ? "BAD" : "SUSPECT") + "\"}";
      edits.add(edit(i % stations, "\"from_us\":" + from + "000000,\"to_us\":" + to + "000000," + (random.nextBoolean() ? flag : OFFSET)));
    }
    return edits;
  }

  private static String edit(int station, String change) {
    return "{\"network\":\"bench\",\"station\":\"S" + station + "\",\"reason\":\"benchmark\"," + change + "}";
  }

  /** Returns the ids of the batches. */
  private List<String> commit(List<String> edits) throws Exception {
    var batches = new ArrayList<String>();
    for (int from = 0; from < edits.size(); from += REQUEST_EDITS) {
      String body = "{\"edits\":[" + String.join(",", edits.subList(from, Math.min(edits.size(), from + REQUEST_EDITS))) + "]}";
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(base + "/mesohub.v1.StationService/Edit"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      String response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString()).body();
      Matcher batch = BATCH.matcher(response);
      if (!batch.find()) {
        throw new IOException("the edits were not stored: " + response);
      }
      batches.add(batch.group(1));
    }
    return batches;
  }

  private void withdraw(List<String> batches) throws Exception {
    commit(batches.stream().map(id -> "{\"network\":\"bench\",\"withdraw\":\"" + id + "\"}").toList());
  }

  private void measure() throws Exception {
    for (var query : queries.entrySet()) {
      double[] millis = compare(query.getValue());
      lines.merge(query.getKey(), String.format(Locale.ROOT, " %.2f |", millis[0] / millis[1]), String::concat);
    }
  }

  /** The median times of a query and of its raw form, called in turn; the first third warms up. */
  private double[] compare(String query) throws Exception {
    String raw = query + (query.startsWith("/erddap") ? "&.raw=true" : "&raw=true");
    var applied = new ArrayList<Double>();
    var stored = new ArrayList<Double>();
    for (long end = System.nanoTime() + nanosEach; applied.size() < CALLS_MIN || System.nanoTime() < end; ) {
      applied.add(time(query));
      stored.add(time(raw));
    }
    return new double[] {median(applied), median(stored)};
  }

  private static double median(List<Double> times) {
    List<Double> warm = times.stream().skip(times.size() / 3).sorted().toList();
    return warm.get(warm.size() / 2);
  }

  private double time(String query) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create(base + query)).build();
    long begun = System.nanoTime();
    HttpResponse<InputStream> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      if (response.statusCode() != 200) {
        throw new IOException(query + ": " + new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
      body.transferTo(OutputStream.nullOutputStream());
    }
    return (System.nanoTime() - begun) / 1e6;
  }
}
