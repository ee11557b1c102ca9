package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;

/** Lengths, HEAD, ranges and {@code Expect}. */
class DownloadsIT {
  private static final String TABLE = "/erddap/tabledap/observations.";
  private static final String ONE = "?station,time,air_temperature&station=%22S1%22";
  private static final String PLOT = "/plot.png?station=1/S1&to=2018-03-16T03:00Z";

  @TempDir static Path folder;
  private static Federation clusters;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    clusters = new Federation(folder, List.of("a"));
    http = new HttpProbe(clusters.start("a", "http: {spool: 1MiB}").port());
    clusters.at("a").putFrom("Météo 100%.csv", HttpProbe.rows(60_000));
  }

  @AfterAll
  static void stop() {
    clusters.close();
  }

  private static HttpHeaders untimed(Reply reply) {
    return HttpHeaders.of(reply.headers().map(), (name, value) -> !name.equals("server-timing"));
  }

  @ParameterizedTest
  @ValueSource(strings = {TABLE + "parquet" + ONE, TABLE + "nc" + ONE, TABLE + "arrow" + ONE, PLOT})
  void aBinaryFileHasALengthAndRanges(String path) {
    Reply whole = http.get(path, "accept-encoding", "gzip").expect(200);
    int length = whole.bytes().length;
    String tag = whole.header("etag");
    assertThat(whole.header("content-length")).isEqualTo("" + length);
    assertThat(untimed(http.head(path))).isEqualTo(untimed(whole));
    Reply part = http.get(path, "range", "bytes=3-99", "if-range", tag).expect(206);
    assertThat(part.bytes()).isEqualTo(Arrays.copyOfRange(whole.bytes(), 3, 100));
    assertThat(part.header("content-range")).isEqualTo("bytes 3-99/" + length);
    for (String tail : List.of("-8", length - 8 + "-", length - 8 + "-99999999999999999999")) {
      assertThat(http.get(path, "range", "bytes=" + tail).expect(206).bytes())
          .isEqualTo(Arrays.copyOfRange(whole.bytes(), length - 8, length));
    }
    for (String ignored : List.of("bytes=9-3", "bytes=0-1,5-6", "rows=1-2")) {
      assertThat(http.get(path, "range", ignored).expect(200).bytes()).isEqualTo(whole.bytes());
    }
    assertThat(http.get(path, "range", "bytes=" + length + "-").expect(416).header("content-range"))
        .isEqualTo("bytes */" + length);
    http.get(path, "if-none-match", tag).expect(304);
    http.get(path, "range", "bytes=3-99", "if-range", "\"other\"").expect(200);
    http.get(path, "if-match", "\"other\"").expect(412);
  }

  @Test
  void sourcesArePercentEncoded() {
    assertThat(http.head(TABLE + "parquet" + ONE).header("mesohub-sources"))
        .isEqualTo("M%C3%A9t%C3%A9o 100%25.csv");
  }

  @Test
  void theRangesOfOneReadNeverMixVersions() {
    String path = TABLE + "parquet" + ONE.replace("S1", "S2");
    byte[] before = http.get(path).bytes();
    clusters
        .at("a")
        .put("network,station,time,TMPF\n1,S2,2018-03-16T09:00:00Z,1\n".getBytes(UTF_8));
    assertThat(http.get(path, "range", "bytes=0-999999").expect(206).bytes()).isEqualTo(before);

    // Other files, larger than the spool together, evict the pinned one.
    for (int minute = 10, bytes = 0; bytes <= 1 << 20; minute++) {
      bytes +=
          Integer.parseInt(
              http.head(TABLE + "arrow?station,time&time%3C2018-03-16T00:" + minute)
                  .header("content-length"));
    }
    assertThat(http.get(path, "range", "bytes=4-9").expect(412).text()).contains("has changed");
    http.head(path);
    assertThat(http.get(path, "range", "bytes=0-999999").expect(206).bytes()).isNotEqualTo(before);
  }

  @Test
  void aFileLargerThanTheSpoolIsStreamed() {
    Reply whole = http.get(TABLE + "arrow").expect(200);
    assertThat(whole.header("accept-ranges")).isEqualTo("none");
    assertThat(whole.bytes())
        .hasSizeGreaterThan(1 << 20)
        .isEqualTo(http.get(TABLE + "arrow", "te", "trailers").bytes());
    assertThat(http.get(TABLE + "arrow", "range", "bytes=4-9").expect(413).text())
        .contains("http.spool");
  }

  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  void headAndExpectWork(HttpClient.Version version) {
    var probe = new HttpProbe(http.port(), HttpClient.newBuilder().version(version).build());
    for (String path :
        List.of(
            "/",
            "/health/live",
            "/health/ready",
            "/metrics",
            "/openapi.json",
            "/pages/app.js",
            "/pages/cluster",
            "/pages/field",
            "/v2/networks",
            "/nowhere",
            PLOT,
            TABLE + "csv" + ONE,
            TABLE + "csv" + ONE.replace("S1", "NONE"))) {
      Reply get = probe.get(path);
      Reply head = probe.head(path).expect(get.status());
      assertThat(head.header("content-type")).as(path).isEqualTo(get.header("content-type"));
      assertThat(head.bytes()).as(path).isEmpty();
    }
    assertThat(probe.head("/events").expect(200).header("x-accel-buffering")).isEqualTo("no");
    assertThat(http.send(http.json("Days", "{}").expectContinue(true)).expect(200).text())
        .contains("days");
  }
}
