package org.mesohub.node.load;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeProcess;

/** Every kind of question gives a result or a refusal at a node with a heap of 256 MiB. */
@Tag("long")
class QuestionsInSmallHeapIT {
  private static final String HEADER =
      "network,station,time,latitude,longitude,elevation,air_temperature[Cel],relative_humidity[%],"
          + "surface_air_pressure[hPa],wind_speed[m/s],lwe_thickness_of_precipitation_amount[mm]/";
  private static final String ALL = "network=many&from=1990&to=2026";
  private static final String V2 = "network=many&start=199001010000&end=202601010000";
  private static final Instant FIRST = Instant.parse("1990-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("2025-01-01T00:00:00Z");

  private static final List<String> WITH_CHECKS =
      List.of(
          "/workbook.xlsx?" + ALL, "/check.csv?" + ALL, "/report.json?station=many/M1&year=2025");

  private static final List<String> OTHERS =
      List.of(
          "/stats.csv?var=air_temperature&every=hour&stat=mean,p90&" + ALL,
          "/stats.csv?var=air_temperature,precipitation&every=day&" + ALL,
          "/stats.csv?var=air_temperature&stat=p10,median,time_weighted_mean&" + ALL,
          "/stats.csv?var=dew_point_temperature&every=month&" + ALL,
          "/indices.csv?every=year&index=FD,TXx,Rx5day,CDD,GDD&" + ALL,
          "/indices.csv?every=day&index=TX,TN,RR&" + ALL,
          "/report.json?station=many/M1&month=2025-01",
          "/overview.csv?network=many",
          "/erddap/tabledap/network_many.csv",
          "/erddap/tabledap/network_many.parquet",
          "/erddap/tabledap/network_many.nc",
          "/erddap/tabledap/network_many.csv?station,time,air_temperature&orderBy(%22air_temperature%22)",
          "/edr/collections/insitu-observations-many/area?coords=POLYGON((7%2039,9%2039,9%2041,7%2041,7%2039))&datetime=1990-01-01T00:00:00Z/2026-01-01T00:00:00Z",
          "/v2/stations/timeseries?" + V2,
          "/v2/stations/statistics?vars=air_temp&period=day&network=many&start=19900101&end=20260101",
          "/v2/stations/precip?pmode=intervals&interval=day&" + V2,
          "/v2/stations/latest?network=many",
          "/pages/series?station=many/M1&to=2026-01-01T00:00Z&hours=8760");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir Path folder;
  private NodeProcess node;

  @BeforeEach
  void start() throws Exception {
    node = new NodeProcess(folder.resolve("data"), "", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
  }

  @Test
  @Tag("thorough")
  void checks_of_two_mornings_35_years_apart() throws Exception {
    putTwoMornings();
    ask(WITH_CHECKS);
  }

  @Test
  @Tag("slow")
  void other_questions_of_two_mornings_35_years_apart() throws Exception {
    putTwoMornings();
    ask(OTHERS);
  }

  @Test
  @Tag("slow")
  void a_year_of_rows_every_ten_minutes() throws Exception {
    for (int station = 0; station < 40; station++) {
      put(station, 365 * 144, row -> LAST.plus(Duration.ofMinutes(10L * row)));
    }
    ask(WITH_CHECKS);
    ask(OTHERS);
  }

  @Test
  @Tag("slow")
  void a_row_on_each_day_of_35_years() throws Exception {
    for (int station = 0; station < 40; station++) {
      put(station, 36 * 365, row -> FIRST.plus(Duration.ofDays(row)));
    }
    ask(WITH_CHECKS);
    ask(OTHERS);
  }

  @Test
  @Tag("slow")
  void six_hours_of_50000_stations() throws Exception {
    var random = new Random(8);
    for (int station = 0; station < 50_000; station += 10_000) {
      var list = new StringBuilder("network,station,latitude,longitude\n");
      var rows = new StringBuilder(HEADER.replace("latitude,longitude,elevation,", "") + "3600s\n");
      for (int i = station; i < station + 10_000; i++) {
        String key = (i < 45_000 ? "many,M" : "few,F") + i + ",";
        list.append(
            key + (30 + random.nextInt(20_000) / 1e3) + "," + random.nextInt(40_000) / 1e3 + "\n");
        for (int hour = 0; hour < 6; hour++) {
          rows.append(key + LAST.plus(Duration.ofHours(hour)) + ",10," + (50 + hour) + ",,,0\n");
        }
      }
      put(list.toString());
      put(rows.toString());
    }
    ask(WITH_CHECKS);
    ask(List.of("/check.csv?network=few"));
  }

  private void putTwoMornings() throws Exception {
    for (int station = 0; station < 60; station++) {
      put(station, 12, row -> (row < 6 ? FIRST : LAST).plus(Duration.ofHours(row % 6)));
    }
  }

  private void put(int station, int rows, IntFunction<Instant> time) throws Exception {
    long seconds = Duration.between(time.apply(0), time.apply(1)).toSeconds();
    String site = "," + (40 + station / 1_000.0) + ",8,100,";
    String text =
        IntStream.range(0, rows)
            .mapToObj(row ->
                "many,M"
                    + station
                    + ","
                    + time.apply(row)
                    + site
                    + row % 24 / 4.0
                    + ","
                    + (50 + row % 30)
                    + ","
                    + (1_000 + row % 7)
                    + ","
                    + row % 5
                    + ","
                    + (row % 50 == 0 ? 0.2 : 0))
            .collect(joining("\n", HEADER + seconds + "s\n", "\n"));
    put(text);
  }

  private void put(String text) throws Exception {
    HttpResponse<String> stored =
        client.send(
            request("/observations").POST(HttpRequest.BodyPublishers.ofString(text)).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(stored.statusCode()).as(stored.body()).isEqualTo(200);
  }

  private void ask(List<String> paths) throws Exception {
    for (String path : paths) {
      HttpResponse<String> response =
          client.send(
              request(path).build(),
              head ->
                  head.statusCode() == 200
                      ? HttpResponse.BodySubscribers.replacing("")
                      : HttpResponse.BodyHandlers.ofString().apply(head));
      assertThat(response.statusCode()).as("%s: %s", path, response.body()).isIn(200, 413);
    }
    assertThat(node.isAlive()).isTrue();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path));
  }
}
