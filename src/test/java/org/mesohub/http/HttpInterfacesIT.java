package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;

/** What every descriptor in {@link HttpRoutes#INTERFACES} gets from a running node. */
class HttpInterfacesIT {
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:%d
      security:
        rateLimit: {burst: 10000}
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put]}
          - {principal: guest, token: guest-token, rights: [read], networks: [open]}
      """;
  private static final String OPS = "Bearer ops-token";
  private static final String HEADER = "network,station,time,latitude,longitude,TMPF\n";
  private static final String LIST_HEADER =
      "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,source,variables,time_zone\n";
  private static final String STATS = "/stats.csv?var=air_temperature";
  private static final String SERIES = "?station=open/A&to=2018-03-02T00:00Z&hours=24";
  private static final long SECOND = 1_000_000;

  /**
   * A request whose response changes with the temperature of open/A at noon on 1 March 2018.
   *
   * @param indexed a path that the index must name
   * @param finite false for an endless stream, which has no ETag, and for a body with the clock
   */
  private record Sample(String tag, String indexed, String url, boolean finite) {}

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("other", "/ ", "/pages/series" + SERIES, true),
          new Sample(
              "erddap",
              "/erddap/info/",
              "/erddap/tabledap/observations.csv?station,air_temperature",
              true),
          new Sample(
              "mesonet",
              "/v2/stations/",
              "/v2/stations/timeseries?stid=A&start=201803010000&end=201803020000",
              true),
          new Sample("edr", "/edr ", "/edr/collections/insitu-observations/locations/A", true),
          new Sample("stats", "/stats.csv", STATS, true),
          new Sample("stats", "/report.html", "/report.html?station=open/A&month=2018-03", false),
          new Sample("stats", "/workbook.xlsx", "/workbook.xlsx?network=open", false),
          new Sample("stats", "/check.csv", "/check.csv?unchecked", false),
          new Sample("overview", "/overview.csv", "/overview.csv?wait=0", false),
          new Sample("other", "/plot.png", "/plot.png" + SERIES, true),
          new Sample("events", "/events", "/events?station,air_temperature", false));

  private static final AtomicLong CLOCK =
      new AtomicLong(Instant.parse("2018-03-10T00:00:00Z").getEpochSecond() * SECOND);
  private static final AtomicInteger TEMPERATURE = new AtomicInteger(20);
  private static final Map<String, Integer> REFUSALS_BY_TAG = new HashMap<>();

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    String yaml = CONFIG.formatted(folder.resolve("data"), FreePorts.some(1).get(0));
    node = new NodeFixture(ConfigFile.parse("test", yaml, folder), CLOCK::incrementAndGet);
    // HTTP/2, because the JDK cannot read the trailers of HTTP/1.1.
    http = new HttpProbe(node.port(), HttpClient.newHttpClient());
    get("/"); // upgrades the connection, which a POST would not
    correctTemperature();
    put(HEADER + "secret,B,2018-03-01T12:00:00Z,41,-112,70\n");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void put(String csv) {
    http.send(
            http.request("/observations", "authorization", OPS, "content-type", "text/csv")
                .POST(HttpRequest.BodyPublishers.ofString(csv)))
        .expect(200);
  }

  private static void correctTemperature() {
    put(HEADER + "open,A,2018-03-01T12:00:00Z,40,-111," + TEMPERATURE.addAndGet(7) + "\n");
  }

  private static Reply get(String url) {
    return http.get(url, "authorization", OPS).expect(200);
  }

  private static Reply revalidate(String url, Reply held) {
    assertThat(held.header("etag")).isNotEmpty();
    return http.get(url, "authorization", OPS, "if-none-match", held.header("etag"));
  }

  private static void assertValidUntil(String url, Runnable change) {
    Reply before = get(url);
    revalidate(url, before).expect(304);
    change.run();
    Reply after = revalidate(url, before).expect(200);
    assertThat(after.bytes()).isNotEqualTo(before.bytes());
    revalidate(url, after).expect(304);
  }

  @Test
  void everyDescriptorHasASample() {
    assertThat(HttpRoutes.INTERFACES)
        .zipSatisfy(
            SAMPLES, (descriptor, sample) -> assertThat(descriptor.covers(sample.url)).isTrue());
  }

  @ParameterizedTest
  @FieldSource("SAMPLES")
  void theIndexNamesIt(Sample sample) {
    assertThat(get("/").text()).contains("  " + sample.indexed);
  }

  @ParameterizedTest
  @FieldSource("SAMPLES")
  void aRequestWithoutATokenIsRefusedAndCountedUnderItsTag(Sample sample) throws Exception {
    http.get(sample.url).expect(401);
    String series =
        "mesohub_http_requests_seconds_count{interface=\"%s\",status=\"401\"} %d"
            .formatted(sample.tag, REFUSALS_BY_TAG.merge(sample.tag, 1, Integer::sum));
    NodeFixture.eventually(
        "the next scrape", () -> assertThat(get("/metrics").text()).contains(series));
  }

  private static boolean isProxied(String url) {
    String path = url.split("\\?", 2)[0];
    return HttpVerticle.isData(
        (HttpServerRequest)
            Proxy.newProxyInstance(
                HttpServerRequest.class.getClassLoader(),
                new Class<?>[] {HttpServerRequest.class},
                (self, method, arguments) -> path));
  }

  @Test
  void followersProxyDataButNotTheirOwnState() {
    assertThat(SAMPLES).extracting(Sample::url).allMatch(HttpInterfacesIT::isProxied);
    assertThat(
            List.of(
                "/stats",
                "/v2/unknown",
                "/pages/field",
                "/pages/stations",
                "/pages/holdings",
                "/pages/leader"))
        .allMatch(HttpInterfacesIT::isProxied);
    assertThat(
            List.of(
                "/",
                "/pages/cluster",
                "/pages/workbook",
                "/pages/app.js",
                "/metrics",
                "/health/ready",
                "/openapi.json"))
        .noneMatch(HttpInterfacesIT::isProxied);
  }

  static final List<String> FINITE =
      SAMPLES.stream().filter(Sample::finite).map(Sample::url).toList();

  @ParameterizedTest
  @FieldSource("FINITE")
  void anETagIsValidUntilARowChanges(String url) {
    assertValidUntil(url, HttpInterfacesIT::correctTemperature);
  }

  @Test
  void theETagOfStatisticsChangesWithTheZoneOfAStation() {
    String list = LIST_HEADER + "open,A,40,-111,1288,,,,Alta,UT,US,,,%s\n";
    put(list.formatted("America/Denver"));
    assertValidUntil(
        STATS + "&network=open&every=day&zone=station", () -> put(list.formatted("Asia/Tokyo")));
  }

  @Test
  void theETagOfADerivedVariableChangesWithTheElevationOfAStation() {
    String list = LIST_HEADER + "high,C,40,-111,%d,,,,Col,UT,US,,,UTC\n";
    put("network,station,time,TMPF,ALTI\nhigh,C,2018-02-01T12:00:00Z,50,30.00\n");
    put(list.formatted(1_000));
    assertValidUntil(
        "/erddap/tabledap/network_high.csv?station,surface_air_pressure&.derive=true",
        () -> put(list.formatted(2_000)));
  }

  @Test
  void theETagOfAFewAmongManyStationsChangesWithANameOfTheSameHashCode() {
    String station = "many,S%04d,40,-111,1288,,,,%s,UT,US,,,UTC\n";
    put(
        IntStream.rangeClosed(0, 2_000)
            .mapToObj(i -> station.formatted(i, "Aa"))
            .collect(Collectors.joining("", LIST_HEADER, "")));
    assertValidUntil(
        "/v2/stations/timeseries?network=many&start=201803010000&end=201803020000&limit=1&showemptystations=1",
        () -> put(LIST_HEADER + station.formatted(0, "BB")));
  }

  @Test
  void theETagOfStatisticsChangesWithTheClockOnlyIfThePeriodDoes() {
    Reply fixed = get(STATS);
    String recent = STATS + "&from=now-30d";
    Reply before = get(recent);
    CLOCK.addAndGet(25 * 86_400 * SECOND);
    assertThat(revalidate(recent, before).expect(200).text()).isNotEqualTo(before.text());
    revalidate(STATS, fixed).expect(304);
  }

  @Test
  void theCoverageOfTheDayInProgressFollowsTheClock() {
    long midnight = Instant.parse("2019-01-01T00:00:00Z").getEpochSecond() * SECOND;
    long before = CLOCK.getAndSet(midnight + 1_800 * SECOND);
    try {
      put("network,station,time,RELH\ntoday,T,2019-01-01T00:00:00Z,50\n");
      String url = "/stats.csv?var=RELH&stat=max&network=today";
      Reply early = get(url);
      assertThat(early.text()).contains(",50.0,1.0,");
      CLOCK.set(midnight + 4 * 3_600 * SECOND);
      assertThat(revalidate(url, early).expect(200).text()).contains(",50.0,0.25,");
    } finally {
      CLOCK.set(before);
    }
  }

  @Test
  void theETagOfOneCallerDoesNotValidateForOneWithAnotherScope() {
    Reply all = get(STATS);
    Reply limited =
        http.get(STATS, "authorization", "Bearer guest-token", "if-none-match", all.header("etag"));
    assertThat(all.text()).contains("secret");
    assertThat(limited.expect(200).text()).contains("open").doesNotContain("secret");
    revalidate(STATS, limited).expect(200);
  }
}
