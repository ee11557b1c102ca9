package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.CacheStatus;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.Selection;

/** The same URLs again and again while rows change: what is kept is what would be made now. */
@Tag("long")
class HttpCacheIT {
  private static final List<String> URLS =
      List.of(
          "/erddap/tabledap/observations.csv?station,time,air_temperature",
          "/erddap/tabledap/observations.json?station,time,air_temperature&station=%22S3%22",
          "/erddap/tabledap/observations.nccsv?&time%3E=2018-03-16",
          "/erddap/tabledap/network_1.csv?station,time,air_temperature&orderByMax(%22station,time%22)",
          "/erddap/tabledap/observations.parquet?station,time,air_temperature",
          "/v2/stations/timeseries?network=1&start=201803150000&end=201803170000",
          "/v2/stations/latest?network=1,65&vars=air_temp",
          "/v2/stations/metadata?network=1",
          "/v2/networks",
          "/v2/stations/timeseries?network=1&limit=1&start=201803150000&end=201803170000",
          "/pages/field?time=2018-03-16T01:00Z&within=1440",
          "/pages/series?station=1/S2&to=2018-03-17T00:00Z&hours=48",
          "/plot.png?station=1/S2&to=2018-03-17T00:00Z&hours=48");

  /** What these tell changes with station lists, too. */
  private static final List<String> OF_LISTS =
      List.of(
          "/erddap/tabledap/observations.csv?station,time,latitude,longitude,altitude",
          "/erddap/tabledap/observations.csv?station,time&latitude%3E=41",
          "/v2/stations/timeseries?network=1&start=201803150000"
              + "&end=201803170000&obtimezone=local&units=english",
          "/v2/stations/timeseries?stid=S1,S2&start=201803150000&end=201803170000&output=geojson",
          "/v2/stations/latest?state=UT,NV&qc=on");

  /** What these mean changes with the clock. */
  private static final List<String> UP_TO_NOW =
      List.of(
          "/erddap/tabledap/observations.csv?station,time&time%3E=now-2days",
          "/v2/stations/timeseries?network=1&recent=2880",
          "/pages/series?station=1/S2&hours=48",
          "/plot.png?station=1/S2&hours=48");

  private static final int CROWD = 12;
  private static final long NOON = 1_521_201_600_000_000L; // 2018-03-16

  @TempDir Path folder;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private CompletableFuture<HttpResponse<byte[]>> get(
      NodeFixture node, String url, String... headers) {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + url));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static byte[] body(CompletableFuture<HttpResponse<byte[]>> response) throws Exception {
    HttpResponse<byte[]> got = response.get(60, TimeUnit.SECONDS);
    assertThat(got.statusCode()).as(new String(got.body(), UTF_8)).isEqualTo(200);
    return got.body();
  }

  private static String text(CompletableFuture<HttpResponse<byte[]>> response) throws Exception {
    return new String(body(response), UTF_8);
  }

  /** A body with the tag that it had. */
  private record Had(String tag, String body) {}

  @Test
  void everyBodyIsOfNowAndSoIsItsTag() throws Exception {
    long seed = 11;
    var random = new Random(seed);
    List<String> urls = Stream.concat(URLS.stream(), OF_LISTS.stream()).toList();
    Map<String, Had> had = new HashMap<>();
    int unchanged = 0;
    try (var node = new NodeFixture(folder)) {
      node.put(rows(random).getBytes(UTF_8));
      node.put(list(random).getBytes(UTF_8));
      for (int step = 0; step < 60; step++) {
        change(node, random);
        for (int i = 0; i < 4; i++) {
          String url = urls.get(random.nextInt(urls.size()));
          String at = "seed %d step %d %s".formatted(seed, step, url);
          String now = text(get(node, url, "cache-control", "no-cache"));
          CompletableFuture<HttpResponse<byte[]>> kept = get(node, url);
          assertThat(text(kept)).as(at).isEqualTo(now);
          Had before = had.get(url);
          if (before != null
              && get(node, url, "if-none-match", before.tag).get(60, TimeUnit.SECONDS).statusCode()
                  == 304) {
            unchanged++;
            assertThat(before.body).as(at).isEqualTo(now);
          }
          kept.get().headers().firstValue("etag").ifPresent(tag -> had.put(url, new Had(tag, now)));
        }
      }
      assertThat(node.status().getCache().getHits()).isGreaterThan(20);
      assertThat(unchanged).isGreaterThan(20);
    }
  }

  /** Changes rows, or what lists say of their stations, or nothing. */
  private static void change(NodeFixture node, Random random) {
    switch (random.nextInt(8)) {
      case 0 -> node.put(rows(random).getBytes(UTF_8));
      case 1 -> node.put(list(random).getBytes(UTF_8));
      case 2 -> {
        long from = NOON - 12 * 3_600_000_000L + random.nextInt(40) * 60_000_000L;
        var minute = Selection.newBuilder().setFromUs(from).setToUs(from + 60_000_000L);
        node.delete(DeleteRequest.newBuilder().setSelection(minute).build());
      }
      default -> {}
    }
  }

  private static String list(Random random) {
    var text =
        new StringBuilder(
            "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n");
    for (int station = 0; station < 6; station++) {
      text.append(
          "%d,S%d,4%d.5,-111.9,1288,,,1,Place %d,%s,US,,,America/%s%n"
              .formatted(
                  station % 2 == 0 ? 1 : 65,
                  station,
                  random.nextInt(3),
                  random.nextInt(3),
                  random.nextBoolean() ? "UT" : "NV",
                  random.nextBoolean() ? "Denver" : "Los_Angeles"));
    }
    return text.toString();
  }

  private static String rows(Random random) {
    var text = new StringBuilder("network,station,time,SLAT,SLON,SELV,TMPF\n");
    for (int i = 0; i < 20; i++) {
      int station = random.nextInt(6);
      text.append(
          "%d,S%d,2018-03-%dT00:%02d:00Z,%s,%d.50%n"
              .formatted(
                  station % 2 == 0 ? 1 : 65,
                  station,
                  15 + random.nextInt(2),
                  random.nextInt(40),
                  random.nextBoolean() ? "40.7,-111.9,1288" : ",,",
                  random.nextInt(90)));
    }
    return text.toString();
  }

  @Test
  void rowsOfOtherDaysChangeNothingThatIsKept() throws Exception {
    String url = "/erddap/tabledap/observations.csv?station,time&time%3C2018-03-16";
    try (var node = new NodeFixture(folder)) {
      node.put("network,station,time,TMPF\n1,S1,2018-03-15T00:00:00Z,50.0\n".getBytes(UTF_8));
      byte[] first = body(get(node, url));
      node.put("network,station,time,TMPF\n1,S2,2018-03-17T00:00:00Z,50.0\n".getBytes(UTF_8));
      assertThat(text(get(node, "/erddap/info/observations/index.csv")))
          .contains("time_coverage_end,String,2018-03-17");
      long hits = node.status().getCache().getHits();
      assertThat(body(get(node, url))).isEqualTo(first);
      assertThat(node.status().getCache().getHits()).isEqualTo(hits + 1);
    }
  }

  @Test
  void aCrowdIsAnsweredByOneReading() throws Exception {
    var clock = new AtomicLong(NOON);
    try (var node = new NodeFixture(NodeFixture.config(folder), clock::incrementAndGet)) {
      node.put(rows(new Random(3)).getBytes(UTF_8));
      for (String url : Stream.concat(URLS.stream(), UP_TO_NOW.stream()).toList()) {
        CacheStatus before = node.status().getCache();
        List<CompletableFuture<HttpResponse<byte[]>>> crowd = new ArrayList<>();
        for (int i = 0; i < CROWD; i++) {
          crowd.add(get(node, url));
        }
        for (CompletableFuture<HttpResponse<byte[]>> one : crowd) {
          assertThat(body(one)).as(url).isEqualTo(body(crowd.get(0)));
        }
        CacheStatus after = node.status().getCache();
        assertThat(after.getMisses() - before.getMisses()).as(url).isEqualTo(1);
        assertThat(after.getShared() + after.getHits() - before.getShared() - before.getHits())
            .as(url)
            .isEqualTo(CROWD - 1);
      }
    }
  }

  @Test
  void aMapTellsWhatAStationListSaysSince() throws Exception {
    String url = "/pages/field?time=2018-03-15T01:00Z";
    try (var node = new NodeFixture(folder)) {
      node.put(
          "network,station,time,SLAT,SLON,TMPF\n1,S1,2018-03-15T00:30:00Z,40.7,-111.9,50.0\n"
              .getBytes(UTF_8));
      HttpResponse<byte[]> first = get(node, url).get(60, TimeUnit.SECONDS);
      String list =
          "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n"
              + "1,S1,40.7,-111.9,1288,,,1,Salt Flats,UT,US,,,America/Denver\n";
      node.put(list.getBytes(UTF_8));
      var again =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + url))
              .header("if-none-match", first.headers().firstValue("etag").orElseThrow());
      HttpResponse<String> renamed =
          client.send(again.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(renamed.statusCode()).isEqualTo(200);
      assertThat(renamed.body()).contains("Salt Flats");
    }
  }
}
