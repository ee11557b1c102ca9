package org.mesohub.node.widest;

import static java.util.stream.Collectors.joining;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.mesohub.node.HttpProbe;

/**
 * The network {@code wide}, with 4,000 columns: stations T0 to T39 have 100 of them each, W has
 * all, and A has many rows with none of them.
 */
final class WideStore {
  static final int COLUMNS = 4_000;
  static final int LONG_ROWS = 1_440;
  static final Instant END = Instant.now().truncatedTo(ChronoUnit.HOURS);
  static final Instant START = END.minus(Duration.ofDays(1));

  private static final int STATIONS = 40;
  private static final int OWN = COLUMNS / STATIONS;

  private WideStore() {}

  static String join(int count, String separator, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(joining(separator));
  }

  /** A table of one station, with a row for each minute before {@link #END}. */
  static String table(String station, String headings, int rows) {
    String cells = ",1".repeat(headings.split(",", -1).length);
    return "station,time,%s\n%s\n"
        .formatted(
            headings, join(rows, "\n", row -> station + "," + END.minusSeconds(60L * row) + cells));
  }

  static void fill(HttpProbe http) {
    String all = join(COLUMNS, ",", i -> "x" + i + "[m]");
    String cells = ",1".repeat(OWN);
    put(
        http,
        "station,time,%s\n%s\n"
            .formatted(
                all,
                join(
                    STATIONS,
                    "\n",
                    i ->
                        "T%d,%s%s%s%s"
                            .formatted(
                                i,
                                END,
                                ",".repeat(OWN * i),
                                cells,
                                ",".repeat(COLUMNS - OWN * (i + 1))))));
    put(http, table("W", "air_temperature[Cel]," + all, 8));
    put(
        http,
        table(
            "A", "air_temperature[Cel],lwe_thickness_of_precipitation_amount[mm]/60s", LONG_ROWS));
    put(
        http,
        "station,latitude,longitude\nA,46,7\nW,46.1,7\n"
            + join(STATIONS, "\n", i -> "T%d,46.%03d,7.1".formatted(i, i)));
  }

  static String consoleKey(HttpProbe http) {
    var request =
        http.request("/mesohub.v1.ConsoleService/Create", "content-type", "application/json")
            .POST(BodyPublishers.ofString("{\"network\": \"put\", \"station\": \"C\"}"));
    return new JsonObject(http.send(request).expect(200).text()).getString("token");
  }

  static void put(HttpProbe http, String text) {
    http.send(http.request("/observations?network=wide").POST(BodyPublishers.ofString(text)))
        .expect(200);
  }
}
