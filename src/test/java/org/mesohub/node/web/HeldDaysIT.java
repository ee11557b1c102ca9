package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** A station with held values has the same statistics from stored days as from its rows. */
@Tag("long")
class HeldDaysIT {
  /** The days include a whole period of tiles, from 2019-01-24 to 2020-06-19. */
  private static final Instant START = Instant.parse("2018-11-01T00:00:00Z");

  private static final int DAYS = 620;
  private static final Map<String, String> ENTITIES =
      Map.of(
          "air_temperature[Cel]",
          "outdoor_temperature",
          "relative_humidity[%]",
          "humidity",
          "wind_speed[m/s]",
          "wind_speed",
          "precipitation_gauge_total[mm]",
          "rain_total");
  private static final String PART = "&from=2019-01-05&to=2019-04-10";
  private static final List<String> QUESTIONS =
      List.of(
          "/stats.csv?var=air_temperature&stat=mean,min,max_time,count&every=day",
          "/stats.csv?var=air_temperature,wind_speed,relative_humidity&stat=mean,count,last_time&every=month",
          "/stats.csv?var=relative_humidity&stat=mean,count&every=week" + PART,
          "/stats.csv?var=wind_speed&stat=mean&every=week&from=2018-11-20T23:30Z&to=2019-03-01T00:10Z",
          "/stats.csv?var=precipitation&stat=sum&every=day" + PART,
          "/indices.csv?index=TX,TN,TM,RR,wind_speed&every=day" + PART);

  @TempDir Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private Federation clusters;

  private static String line(String unit, String entity, Object value, long micros) {
    return "%s,entity_id=%s,station=YARD value=%s %d\n"
        .formatted(unit, entity, value, (START.toEpochMilli() * 1_000 + micros) * 1_000);
  }

  /** Reports with silences and impossible values. Those of midnight begin just before it. */
  private static String changes(Random random) {
    var lines =
        new StringBuilder(line("%", "humidity", 61, 0) + line("mm", "rain_total", 120.4, 1));
    for (int report = 1;
        report < DAYS * 32;
        report += random.nextInt(300) == 0 ? random.nextInt(200) + 1 : 1) {
      long micros = report * 2_700_000_000L - 100;
      if (random.nextInt(4) > 0) {
        lines.append(
            line(
                "°C",
                "outdoor_temperature",
                random.nextInt(900) == 0 ? 99 : (100 + random.nextInt(30)) / 10.0,
                micros));
      }
      if (random.nextInt(report / 720 % 2 == 0 ? 3 : 400) == 0) {
        lines.append(line("m/s", "wind_speed", random.nextInt(70) / 10.0, micros + 200));
      }
    }
    return lines.toString();
  }

  private void run(String... command) {
    for (String name : List.of("stored", "plain")) {
      new NodeClient(clusters.at(name).port()).mesohub(command);
    }
  }

  private void put(String name, String text, String network) throws IOException {
    run("put", Files.writeString(folder.resolve(name), text).toString(), "--network", network);
  }

  private HttpProbe.Reply get(String cluster, String path) {
    return new HttpProbe(clusters.at(cluster).port(), http)
        .get(path, "Cache-Control", "no-cache")
        .expect(200);
  }

  private void compare(String path) {
    assertThat(get("stored", path).text().lines().toList())
        .as(path)
        .hasSizeGreaterThan(1)
        .containsExactlyElementsOf(get("plain", path).text().lines().toList());
  }

  /** Each line up to its first statistic. */
  private List<List<String>> means(String path) {
    List<List<String>> lines =
        get("stored", path).text().lines().map(line -> List.of(line.split(",", -1))).toList();
    int end = lines.get(0).indexOf("mean") + 1;
    assertThat(end).isPositive();
    return lines.stream().map(line -> line.subList(0, end)).toList();
  }

  /** Compares before and after the stored days of the held station alone are in use. */
  private void compareUntilStored(List<String> questions) throws InterruptedException {
    questions.forEach(this::compare);
    for (String path : questions) {
      NodeFixture.eventually(
          path,
          120,
          () ->
              assertThat(get("stored", path + "&station=YARD").header("server-timing"))
                  .containsPattern("summaries;desc=\"([6-9]|\\d\\d)\\d days"));
      compare(path);
      compare(path + "&station=YARD");
    }
  }

  @Test
  @Timeout(300)
  void stored_days_equal_rows() throws Exception {
    try (var both = new Federation(folder, List.of("stored", "plain"))) {
      clusters = both;
      both.start("stored", "");
      both.start("plain", "cache: {tiles: 0 B}\n");
      ENTITIES.forEach(
          (column, entity) -> run("sensors", "set", "--network", "home", entity + "=" + column));
      var random = new Random(106);
      var table = new StringBuilder("station,time,air_temperature[Cel]\n");
      for (int row = 0; row < DAYS * 36; row++) {
        table.append(
            "MAST,%s,%d\n".formatted(START.plusSeconds(2_400L * row), 10 + random.nextInt(3)));
      }
      put("table.csv", table.toString(), "plain");
      put("changes.lp", changes(random), "home");
      run("station set home/YARD --time-zone America/Denver".split(" "));
      run(
          "flag -s home/YARD -v air_temperature --from 2019-01-20T05:00Z --to 2019-01-26 --as bad --reason test"
              .split(" "));
      compareUntilStored(QUESTIONS);
      // A standard deviation makes the periods from rows, and not from finished days.
      for (String path : QUESTIONS.subList(0, 4)) {
        assertThat(means(path))
            .as(path)
            .isEqualTo(means(path.replace("stat=mean", "stat=mean,std")));
      }
      // Parquet includes the sources, the removed values and the notices.
      String parquet = QUESTIONS.get(1).replace(".csv", ".parquet");
      assertThat(get("stored", parquet).bytes()).isEqualTo(get("plain", parquet).bytes());

      // These change what holds in a later period, whose own rows stay as they are.
      put("late.lp", line("%", "humidity", 75, 86_400_000_000L * 20 + 5_000_000), "home");
      compareUntilStored(QUESTIONS.subList(1, 3));
      run(
          "flag -s home/YARD -v relative_humidity --from 2018-11-21T00:00Z --to 2018-11-21T00:01Z --as bad --reason test"
              .split(" "));
      compareUntilStored(QUESTIONS.subList(1, 2));

      run(
          "flag -s home/YARD -v precipitation --from 2019-02-03 --to 2019-02-06 --as bad --reason test"
              .split(" "));
      run(
          "adjust -s home/YARD -v precipitation --from 2019-03-01 --gain 1.1 --reason test"
              .split(" "));
      compareUntilStored(QUESTIONS.subList(4, 6));

      // The total falls to zero and returns, which makes the constant readings between false.
      put(
          "outage.lp",
          line("mm", "rain_total", 0, 86_400_000_000L * 30 + 5_000_000)
              + line("mm", "rain_total", 120.4, 86_400_000_000L * 612 + 5_000_000),
          "home");
      NodeFixture.eventually(
          "the builds",
          120,
          () -> assertThat(both.at("stored").page("/metrics")).contains("mesohub_tiles_pending 0"));
      QUESTIONS.subList(4, 6).forEach(this::compare);
      compare("/stats.csv?var=precipitation&stat=sum&every=day");
    }
  }
}
