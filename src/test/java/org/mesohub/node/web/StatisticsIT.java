package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.RealFiles;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** Statistics and derived variables through every interface. */
class StatisticsIT {
  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("alone"));
    client = new NodeClient(node.port());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** Hours from the start of 2001. */
  private static byte[] hourly(String network, String column, int from, int to) {
    var text = new StringBuilder("network,station,time," + column + "\n");
    for (int hour = from; hour < to; hour++) {
      String time = "," + Instant.ofEpochSecond(978_307_200 + 3_600L * hour) + ",";
      for (int station = 0; station < 4; station++) {
        text.append(network + ",S" + station + time + (20 + (hour * 31 + station) % 71) + "\n");
      }
    }
    return text.toString().getBytes(UTF_8);
  }

  @Test
  void commandAndHttpAgreeFromChunksTilesAndTheCache() throws Exception {
    node.put(hourly("year", "TMPF", 0, 12_000));
    String url = "/stats.csv?network=year&var=TMPF&every=3h&stat=max,max_time&zone=Europe/Berlin";
    String[] command =
        "stats -n year -v TMPF --every 3h --stat max,max_time --zone Europe/Berlin".split(" ", -1);
    String first = client.get(url);
    assertThat(first.lines().limit(2))
        .containsExactly(
            "network,station,period,variable,unit,max,max_time,coverage,basis,start,end,zone",
            "year,S0,2001-01-01T00:00+01:00,air_temperature,[degF],51.0,2001-01-01T01:00:00Z,0.6667,,2000-12-31T23:00:00Z,2001-01-01T02:00:00Z,Europe/Berlin");
    NodeFixture.eventually(
        "tiles",
        () ->
            assertThat(node.page("/metrics"))
                .containsPattern("mesohub_tiles_built_total\\S* [2-9]"));
    long hits = node.status().getCache().getHits();
    for (int i = 0; i < 4; i++) {
      assertThat(client.mesohub(command)).isEqualTo(first);
    }
    assertThat(node.status().getCache().getHits()).isGreaterThan(hits);

    node.put(
        "network,station,time,TMPF\nyear,S0,2001-01-01T00:00Z,99\nyear,S0,2001-01-01T00:10Z,999\n"
            .getBytes(UTF_8));
    assertThat(client.mesohub(command)).contains("[degF],99.0,").isEqualTo(client.get(url));
    assertThat(client.get(url + "&qc=keep")).contains("[degF],999.0,");
    assertThat(client.get("/stats?var=TMPG")).contains("unknown variable", "TMPF");
  }

  @Test
  void aFederationCountsEachRowOnceAndReportsAFailedPeer() throws Exception {
    try (var clusters = new Federation(folder, List.of("here", "there"))) {
      NodeFixture there = clusters.start("there", "");
      NodeFixture here = clusters.start("here", "", clusters.peer("there"));
      List.of(node, here).forEach(one -> one.put(hourly("both", "TMPF", 20_000, 20_060)));
      for (NodeFixture one : List.of(node, there)) {
        one.put(hourly("both", "TMPF", 20_040, 20_100));
        one.put(hourly("both", "RELH", 20_000, 20_100));
      }
      clusters.settle();
      var http = new HttpProbe(here.port(), HttpClient.newHttpClient());
      String url = "/stats.csv?network=both&var=TMPF,DWPF&derive&stat=count,median&units=metric";
      assertThat(http.get(url).expect(200).text()).contains(",derived,").isEqualTo(client.get(url));

      clusters.stop("there");
      assertThat(http.get(url).expect(503).text()).contains("there");
      assertThat(http.get(url + "&partial=allow").expect(200).header("mesohub-incomplete"))
          .contains("there");
      http.send(http.json("Stats", "{\"variables\":[\"TMPF\"]}")).expect(503);
    }
  }

  @Test
  void eachStationHasItsDerivedStatisticsInItsOwnUnit() {
    node.put("network,station,time,TMPF,RELH\nmixed,F,2005-01-03T12:00Z,68,50\n".getBytes(UTF_8));
    node.put(
        "network,station,time,air_temperature[Cel],RELH\nmixed,C,2005-01-03T12:00Z,20,50\n"
            .getBytes(UTF_8));
    assertThat(client.get("/stats.csv?network=mixed&var=dew_point&derive&stat=mean"))
        .contains(
            "C,2005-01-03,dew_point_temperature,Cel,9.27,",
            "F,2005-01-03,dew_point_temperature,[degF],48.69,");
  }

  @Test
  void observedValuesWinAndDerivedOnesAreMarked() {
    node.put(
        """
        network,station,time,TMPF,RELH,DWPF,SKNT,DRCT
        few,A,2005-01-01T00:00Z,68,50,40,0,0
        few,A,2005-01-01T01:00Z,68,999,,0,0
        few,A,2005-01-01T02:00Z,68,50,,10,180
        """
            .getBytes(UTF_8));
    assertThat(client.mesohub("get", "-n", "few", "-v", "DWPF", "--derive").lines().skip(1))
        .containsExactly(
            "few,A,2005-01-01T00:00:00Z,40,",
            "few,A,2005-01-01T01:00:00Z,,",
            "few,A,2005-01-01T02:00:00Z,48.69,dew_point_temperature");
    assertThat(client.mesohub("latest", "-n", "few", "-v", "northward_wind", "--derive"))
        .contains(",10.00,northward_wind");
    node.put("network,station,time,TMPF,RELH\nhot,A,2005-01-02T00:00Z,95,50\n".getBytes(UTF_8));
    assertThat(client.get("/stats?network=hot&var=TMPF,heat_index")).containsOnlyOnce(",derived,");
    assertThat(client.mesohub("get", "-n", "few")).doesNotContain("48.69", "derived");
    assertThat(client.table("few", "time&dew_point_temperature>9&.derive=true"))
        .containsExactly("2005-01-01T02:00:00Z,dew_point_temperature");
    assertThat(client.table("few", "station,wind_from_direction&orderByMean(\"station\")"))
        .containsExactly("A,180.0");
  }

  @Test
  @Tag("long")
  void derivedVariablesMatchMetPy() throws IOException {
    var random = new Random(1);
    var text =
        new StringBuilder(
            "network,station,time,SELV,air_temperature[Cel],RELH,dew_point_temperature[Cel],wind_speed[m/s],DRCT,altimeter_setting[hPa],surface_air_pressure[hPa]\n");
    for (int i = 0; i < 200; i++) {
      int metres = random.nextInt(2_000);
      int celsius = random.nextInt(64) - 25;
      int pressure = 980 + random.nextInt(40);
      text.append(
          "air,S%d,2006-01-01T00:00Z,%d,%d,%s,%d,%d,%s\n"
              .formatted(
                  i,
                  metres,
                  celsius,
                  i % 2 == 0
                      ? (10 + random.nextInt(90)) + ","
                      : "," + (celsius - random.nextInt(25)),
                  1 + random.nextInt(20),
                  random.nextInt(360),
                  i % 3 == 0 ? pressure + "," : "," + (pressure - metres / 9)));
    }
    node.put(text.toString().getBytes(UTF_8));
    assertThat(
            ClientPrograms.python(
                folder,
                "metpy",
                "check_statistics.py",
                "http://127.0.0.1:" + node.port(),
                "derived"))
        .contains("equal");
  }

  @Test
  @Tag("long")
  void statisticsOfRealFilesMatchPandas() throws IOException {
    for (String name : List.of("iem_asos.tsv", RealFiles.MESOWEST)) {
      client.mesohub("put", Files.write(folder.resolve(name), RealFiles.read(name)).toString());
    }
    assertThat(
            ClientPrograms.python(
                folder,
                "pandas",
                "check_statistics.py",
                "http://127.0.0.1:" + node.port(),
                "files",
                "iem_asos.tsv",
                RealFiles.MESOWEST))
        .contains("equal");
  }
}
