import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;

/**
 * Loads invented stations with 5-minute rows into a node, and times its overview. Arguments: the
 * node's URL, the number of stations, the hours of rows, and amounts or counters for their rain.
 * With any other word it times the stations that the node already has.
 */
public final class OverviewTimes {
  private static final int STEP = 300;
  private static final int ROUNDS = 9;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String node;
  private final boolean counters;
  private final double[] gauges;
  private final Random noise = new Random(1);

  private OverviewTimes(String node, int stations, boolean counters) {
    this.node = node;
    this.counters = counters;
    this.gauges = new double[stations];
  }

  public static void main(String[] args) throws Exception {
    var times = new OverviewTimes(args[0], Integer.parseInt(args[1]), args[3].equals("counters"));
    boolean invents = times.counters || args[3].equals("amounts");
    long end = Instant.now().getEpochSecond() / STEP * STEP - ROUNDS * STEP;
    if (invents) {
      times.list();
      for (long hour = Long.parseLong(args[2]); hour > 0; hour--) {
        times.put(end - hour * 3_600, 12);
      }
    }
    System.out.println("| request | seconds: median | longest |\n|---|---|---|");
    print("first, directly after the load", times.get("/overview.csv"));
    if (invents) {
      times.timeChanges(end);
    }
    for (String path : new String[] {"/overview.csv", "/overview.json", "/overview.json?limit=100"}) {
      var warm = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        warm[round] = times.get(path);
      }
      print("`" + path + "`, unchanged", warm);
    }
  }

  private void timeChanges(long end) throws IOException, InterruptedException {
    var seconds = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      put(end + (long) round * STEP, 1);
      seconds[round] = get("/overview.csv");
    }
    print("after a new row of every station", seconds);
    timeAfter(
        "a deletion at one station",
        "ObservationService/Delete",
        "{'selection':{'stations':['S%d'],'fromUs':" + end * 1_000_000 + "}}");
    timeAfter(
        "a rename",
        "StationService/Edit",
        "{'edits':[{'network':'load','station':'S%1$d','rename':'R%1$d','reason':'trial'}]}");
  }

  /** The request is a format that takes the number of a station. */
  private void timeAfter(String change, String method, String request)
      throws IOException, InterruptedException {
    var seconds = new double[3];
    for (int round = 0; round < seconds.length; round++) {
      post("/mesohub.v1." + method, "application/json", request.formatted(round).replace('\'', '"'));
      seconds[round] = get("/overview.csv");
    }
    print("after " + change, seconds);
  }

  private static void print(String request, double... seconds) {
    Arrays.sort(seconds);
    System.out.printf(
        "| %s | %.2f | %.2f |%n", request, seconds[seconds.length / 2], seconds[seconds.length - 1]);
  }

  private void list() throws IOException, InterruptedException {
    var csv = new StringBuilder("network,station,latitude,longitude,time_zone\n");
    for (int station = 0; station < gauges.length; station++) {
      csv.append("load,S" + station + "," + (30 + noise.nextInt(1_800) / 100.0) + ",");
      csv.append((-120 + noise.nextInt(4_500) / 100.0) + ",America/Denver\n");
    }
    post(csv);
  }

  /** It rains at a tenth of the stations. */
  private void put(long from, int rows) throws IOException, InterruptedException {
    var csv =
        new StringBuilder("network,station,time,air_temperature[Cel],relative_humidity[%],")
            .append("wind_speed[m/s],wind_from_direction[deg],battery_voltage[V],")
            .append(
                counters
                    ? "precipitation_gauge_total[mm]\n"
                    : "lwe_thickness_of_precipitation_amount[mm]/300s\n");
    for (long time = from; time < from + (long) rows * STEP; time += STEP) {
      String stamp = "," + Instant.ofEpochSecond(time) + ",";
      long tenths = Math.round(100 + 50 * Math.sin(2 * Math.PI * time / 86_400));
      for (int station = 0; station < gauges.length; station++) {
        double rain = station % 10 == 0 ? noise.nextInt(2) / 4.0 : 0;
        gauges[station] = rain + (counters ? gauges[station] : 0);
        csv.append("load,S").append(station).append(stamp);
        csv.append((tenths + noise.nextInt(8)) / 10.0).append(',').append(50 + noise.nextInt(5));
        csv.append(',').append(2 + noise.nextInt(3)).append(',').append(200 + noise.nextInt(30));
        csv.append(",12.6,").append(gauges[station]).append('\n');
      }
    }
    post(csv);
  }

  private void post(StringBuilder csv) throws IOException, InterruptedException {
    post("/observations", "text/csv", csv.toString());
  }

  private void post(String path, String type, String body) throws IOException, InterruptedException {
    send(
        HttpRequest.newBuilder(URI.create(node + path))
            .header("content-type", type)
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private double get(String path) throws IOException, InterruptedException {
    long begun = System.nanoTime();
    send(HttpRequest.newBuilder(URI.create(node + path)));
    return (System.nanoTime() - begun) / 1e9;
  }

  private static void send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(response.uri() + ": " + response.statusCode() + " " + response.body());
    }
  }
}
