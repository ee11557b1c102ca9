package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.HttpProbe;

/** A partner computes the statistics and totals that {@code /v2} shows of its stations. */
class MesonetAtPartnerIT {
  private static Organisations all;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    all.start("lab");
    all.start("hub");
    var lines =
        new ArrayList<>(
            List.of("network,station,time,air_temperature[Cel],precipitation_gauge_total[mm]"));
    for (int hour = 0; hour <= 72; hour++) {
      Instant time = Instant.parse("2024-07-01T00:00:00Z").plusSeconds(3_600L * hour);
      lines.add("demo,A,%s,%d,%d".formatted(time, hour % 24, 100 + hour));
    }
    all.put("lab", lines.toArray(String[]::new));
    all.partners("hub", "", "lab", "--share demo");
    eventually(
        "the shared network", () -> assertThat(all.run("hub", "stations")).contains("demo@lab"));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  private static String get(String at, String url) {
    return new HttpProbe(all.node(at).port())
        .get(url, "cache-control", "no-cache")
        .expect(200)
        .text();
  }

  /** The calls of a method that the owner has served. */
  private static long calls(String method) {
    return get("lab", "/metrics")
        .lines()
        .filter(line -> line.startsWith("mesohub_grpc_calls_seconds_count"))
        .filter(line -> line.contains("FederationService/" + method))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          precip?network=demo@lab&start=202407020000&end=202407030000             | 1 | "total_precip_value_1":24.0
          precip?pmode=last&accum_hours=3,6&end=202407030000                      | 2 | "accum_hours":6,"total":6.0
          statistics?stid=A&vars=air_temp&start=20240701&end=20240702             | 1 | "max":23.0,"mean":11.5
          statistics?network=demo@lab&type=max&start=202407020000&end=202407020500 | 1 | "maximum":5.0
          """)
  void no_rows_travel(String request, int questions, String expected) throws InterruptedException {
    long queries = calls("Query");
    long asked = calls("Ask");

    assertThat(get("hub", "/v2/stations/" + request)).contains(expected);

    eventually("the owner's metrics", () -> assertThat(calls("Ask")).isEqualTo(asked + questions));
    assertThat(calls("Query")).isEqualTo(queries);
  }
}
