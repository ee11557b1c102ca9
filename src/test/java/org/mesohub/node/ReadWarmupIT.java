package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.warmup.ReadWarmup;

/** The read warm-up, and what a node reports of its reads. */
class ReadWarmupIT {
  private static final String TABLE = "/erddap/tabledap/observations.csv?time,air_temperature";

  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start(@TempDir Path folder) {
    var random = new Random(1);
    var text = new StringBuilder("station,time,TMPF,SKNT,DRCT,P24I\n");
    for (int hour = 0; hour < 100 * 24; hour++) {
      Instant time = Instant.parse("2015-05-01T00:00:00Z").plusSeconds(3_600L * hour);
      for (int station = 0; station < 15; station++) {
        text.append("S" + station + "," + time + "," + random.nextInt(98) + ",")
            .append(random.nextInt(20) + "," + random.nextInt(360) + ",0\n");
      }
    }
    node = new NodeFixture(folder);
    node.put(text.toString().getBytes(UTF_8));
    http = new HttpProbe(node.port());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String timing(String path, String... headers) {
    return http.get(path, headers).expect(200).header("server-timing");
  }

  /** The metrics that clients' reads change, but not a scrape. */
  private static List<String> readMetrics() throws InterruptedException {
    Thread.sleep(1_100); // a scrape is cached for a second
    return node.page("/metrics")
        .lines()
        .filter(line ->
            line.matches(
                "mesohub_(query_|cache_(hits|misses)|grpc_calls|http_requests_seconds_count).*"))
        .filter(line -> !line.contains("\"other\""))
        .toList();
  }

  @Test
  void everyRequestIsAcceptedAndNoneIsCounted() throws Exception {
    List<String> before = readMetrics();
    var settings =
        new ReadWarmup.Settings(1, 1, Duration.ZERO, Duration.ofMinutes(5), Duration.ofMinutes(1));

    List<String> failed = node.node().warmUpReads(settings).get(5, TimeUnit.MINUTES);

    assertThat(failed).isEmpty();
    assertThat(readMetrics()).isEqualTo(before).anyMatch(line -> line.contains("query_tile_days"));
  }

  @Test
  void aResponseSaysWhatWasRead() throws Exception {
    String twoDays = TABLE + "&time%3E=2015-05-03&time%3C2015-05-05";
    assertThat(timing(twoDays))
        .matches("total;dur=[0-9.]+, plan;dur=[0-9.]+, chunks;desc=\"2 days in 1 chunk\"");
    NodeFixture.eventually(
        "a cached response", () -> assertThat(timing(twoDays)).endsWith("cache;desc=\"hit\""));

    String station = TABLE + "&station=%22S1%22";
    NodeFixture.eventually(
        "a read of tiles",
        () ->
            assertThat(timing(station, "cache-control", "no-cache"))
                .endsWith("tiles;desc=\"100 days\""));
    assertThat(readMetrics())
        .anyMatch(line -> line.matches("mesohub_query_tile_days_total\\S* [1-9].*"));
    assertThat(messages("get", "-s", "S2", "--explain", "--no-cache"))
        .containsPattern("mesohub: total [0-9.]+ ms; plan [0-9.]+ ms; tiles: 100 days\n");
    assertThat(messages("stats", "-s", "S2", "-v", "TMPF", "--explain"))
        .contains("tiles: 100 days");
    assertThat(messages("latest", "-s", "S2", "--explain")).contains("chunks: 1 day in 1 chunk");
    assertThat(messages("latest", "-s", "S2")).doesNotContain("total");
  }

  private static String messages(String... command) {
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            OutputStream.nullOutputStream(),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(command, console)).as("%s", err).isZero();
    return err.toString(UTF_8);
  }
}
