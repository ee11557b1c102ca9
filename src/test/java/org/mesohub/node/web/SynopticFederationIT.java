package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.access.Client;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag.Grade;

/** {@code /v2} returns the rows of all clusters, or fails visibly. */
class SynopticFederationIT {
  private static final String SERIES = "timeseries?start=201803160000&end=201803162359&";

  @TempDir Path folder;
  private Federation clusters;

  private void start(String... peerKeys) throws Exception {
    clusters = new Federation(folder, List.of("a", "b"));
    clusters.start("b", "", clusters.peer("a"));
    put(
        "b",
        "1,BOTH,2018-03-16T12:00:00Z,40.0,-111,59,30",
        "1,FAR,2018-03-16T11:00:00Z,40.1,-111,68,");
    clusters.start("a", "", clusters.peer("b", peerKeys));
    put("a", "1,BOTH,2018-03-16T10:00:00Z,40.0,-111,50,", "2,OWN,2018-03-16T10:00:00Z,50,-90,50,");
  }

  @AfterEach
  void close() {
    clusters.close();
  }

  private void put(String cluster, String... rows) {
    String csv = "network,station,time,SLAT,SLON,TMPF,RELH\n" + String.join("\n", rows) + "\n";
    assertThat(clusters.at(cluster).put(csv.getBytes(UTF_8)).getStored()).isEqualTo(rows.length);
  }

  private SynopticResponse get(String path) {
    return SynopticResponse.get(clusters.at("a"), path);
  }

  private HttpProbe.Reply edr(String options) {
    String radius = "/edr/collections/insitu-observations-1/radius?coords=POINT(-111+40)&within=20";
    return new HttpProbe(clusters.at("a").port())
        .get(radius + "&parameter-name=air_temperature" + options);
  }

  private void assertUnion() {
    assertThat(EdrIT.coverages(edr("").expect(200).text()))
        .containsExactly("1:BOTH -111.0 40.0 T[10.0,15.0]", "1:FAR -111.0 40.1 T[20.0]");
    assertThat(get(SERIES + "stid=both").observed("air_temp_set_1")).isEqualTo("[10.0,15.0]");
    for (String selector :
        List.of("network=1", "bbox=-112,39,-110,41", "radius=both,20", "stid=both,far")) {
      assertThat(get(SERIES + selector).ids()).as(selector).containsExactly("BOTH", "FAR");
    }
    assertThat(
            get("latest?stid=both&vars=air_temp,relative_humidity")
                .observed("relative_humidity_value_1"))
        .contains("30.0");
    String statistics = SERIES.replace("timeseries", "statistics");
    assertThat(get(statistics + "stid=both&type=mean&vars=air_temp").body())
        .contains("\"average\":12.5,\"count\":2");
    String latency = SERIES.replace("timeseries", "latency") + "network=1";
    assertThat(get(latency).body()).contains("add scope=local");
    assertThat(get(latency + "&scope=local").ids()).containsExactly("BOTH");
    String nearest = "nearesttime?radius=40,-111,20&limit=1&within=5&attime=20180316";
    assertThat(get(nearest + "1100").ids()).containsExactly("FAR");
    assertThat(get(nearest + "1200").ids()).containsExactly("BOTH");
  }

  @Test
  void aTotalHasTheRulesOfThePeerThatHoldsTheGauge() throws Exception {
    start();
    var csv = new StringBuilder("network,station,time,precipitation_gauge_total[mm]\n");
    for (int hour = 0; hour < 8; hour++) {
      csv.append("1,FAR,2018-03-10T0%d:00Z,%d\n".formatted(hour, 100 + hour + (hour > 2 ? 30 : 0)));
    }
    clusters.at("b").put(csv.toString().getBytes(UTF_8));
    var curator = new Curator(clusters.at("b"), "FAR");
    Instant start = Instant.parse("2018-03-10T00:00:00Z");
    curator.flag("precipitation", start.plusSeconds(8_000), start.plusSeconds(9_000), Grade.BAD);
    curator.adjust(
        "precipitation",
        start.plusSeconds(6 * 3_600),
        start.plusSeconds(86_400),
        ValueAdjustment.newBuilder().setGain("2"));
    clusters.settle();

    String total = "precip?stid=far&start=201803100000&end=201803110000";
    assertThat(get(total).body()).contains("\"total_precip_value_1\":8.0");
    assertThat(get(total + "&raw=1").body()).contains("\"total_precip_value_1\":37.0");
    assertThat(clusters.at("a").page("/stats.csv?station=FAR&var=precipitation&stat=sum"))
        .contains("mm,8.0,");
  }

  @Test
  void aFlaggedDayAndADeclaredGaugeOfAPeerHold() throws Exception {
    start();
    var csv = new StringBuilder("network,station,time,precipitation_gauge_total[mm]\n");
    Instant first = Instant.parse("2018-03-10T00:00:00Z");
    for (int hour = 0; hour <= 72; hour++) {
      csv.append("1,FAR,%s,%d\n".formatted(first.plusSeconds(3_600L * hour), (40 + hour) % 100));
    }
    clusters.at("b").put(csv.toString().getBytes(UTF_8));
    var owner = new Client(clusters.at("b").port(), "", List.of());
    owner.ok("sensors gauge FAR tipping --wrap=100mm");
    owner.ok(
        "flag FAR -v precipitation --from=2018-03-11 --to=2018-03-12 --zone=UTC --as=bad --reason=test");
    clusters.settle();

    assertThat(
            clusters
                .at("a")
                .page("/stats.csv?station=FAR&var=precipitation&stat=sum&zone=UTC")
                .lines()
                .skip(1))
        .map(line -> line.split(",", -1))
        .map(cells -> cells[2] + " " + cells[5] + " " + cells[6])
        .containsExactly("2018-03-10 24.0 1.0", "2018-03-12 24.0 1.0");
    assertThat(get("precip?stid=far&start=201803100000&end=201803130000").body())
        .contains("\"total_precip_value_1\":48.0");
  }

  @Test
  void theLevelBeforeALongOutageMayBeAtAnotherCluster() throws Exception {
    start();
    String head = "network,station,time,precipitation_gauge_total[mm]\n";
    var csv = new StringBuilder(head);
    Instant back = Instant.parse("2017-06-10T12:00:00Z");
    for (int hour = -900; hour < 12; hour++) {
      csv.append("1,FAR,%s,%d\n".formatted(back.plusSeconds(3_600L * hour), hour < 0 ? 0 : 22));
    }
    clusters.at("b").put(csv.toString().getBytes(UTF_8));
    clusters.settle();
    String stats =
        "/stats.csv?station=FAR&var=precipitation&stat=sum&zone=UTC&from=2017-06-10&to=2017-06-11";
    assertThat(clusters.at("a").page(stats)).contains("mm,22.0,").doesNotContain("doubtful");

    clusters.at("a").put((head + "1,FAR,2017-05-03T12:00Z,20\n").getBytes(UTF_8));
    clusters.settle();

    assertThat(clusters.at("a").page(stats)).contains("mm,0.0,", "possible_outage doubtful");
    assertThat(get("precip?stid=far&start=201706100000&end=201706110000").body())
        .contains("\"total_precip_value_1\":0.0", "\"doubt_1\":20.0", "rose by 2.0 mm");
    String inside = stats.replace("06-10", "05-20").replace("06-11", "05-21");
    assertThat(clusters.at("a").page(inside))
        .startsWith("network,station,period")
        .doesNotContain("2017-05-20");
    assertThat(clusters.at("b").page(inside))
        .startsWith("network,station,period")
        .doesNotContain("2017-05-20");
  }

  @Test
  void splitStationsAndNewRowsAreFoundAtOnce() throws Exception {
    start();
    clusters.settle();
    assertUnion();
    assertThat(get("metadata?network=1").ids()).containsExactly("BOTH", "FAR");
    assertThat(get("metadata?network=1&scope=local").ids()).containsExactly("BOTH");
    for (int i = 10; i < 20; i++) {
      String day = "timeseries?start=201804%d0000&end=201804%d2359&".formatted(i, i);
      String query =
          List.of(
                  day + "network=" + i,
                  day + "stid=new" + i,
                  day + "bbox=0,0,9,9",
                  "latest?network=" + i,
                  "metadata?network=" + i)
              .get(i % 5);
      assertThat(get(query).ids()).isEmpty();
      put("b", "%d,New%d,2018-04-%dT10:00:00Z,5,5,50,".formatted(i, i, i));
      assertThat(get(query).ids()).as(query).containsExactly("New" + i);
    }
  }

  @Test
  @Tag("long")
  void moreStationsThanOneQueryMayNameAreReturned() throws Exception {
    start();
    put(
        "b",
        IntStream.range(0, 10_001)
            .mapToObj(i -> "3,S" + i + ",2018-03-16T10:00:00Z,5,5,50,")
            .toArray(String[]::new));
    assertThat(get(SERIES + "network=3&fields=stid").ids()).hasSize(10_001).doesNotHaveDuplicates();
    assertThat(get("latest?network=3&fields=stid&sort=stid").ids()).hasSize(10_001).isSorted();
  }

  @Test
  void aDeadPeerIsAnErrorUnlessPartialIsAllowed() throws Exception {
    start();
    clusters.settle();
    assertUnion();
    clusters.stop("b");
    for (String query :
        List.of(
            SERIES + "network=1",
            SERIES + "stid=far",
            SERIES.replace("timeseries", "precip") + "network=1",
            SERIES.replace("timeseries", "statistics") + "network=1",
            "latest?bbox=0,0,1,1",
            "metadata?stid=both",
            "../networks?id=1")) {
      SynopticResponse strict = get(query.contains("networks") ? query + "&partial=deny" : query);
      assertThat(List.of(strict.status(), strict.code())).as(query).containsExactly(503, 400);
      assertThat(strict.body()).contains("cluster b", "partial=allow");
      SynopticResponse partial = get(query + "&partial=allow");
      assertThat(partial.code()).as(query).isIn(1, 2);
      assertThat(partial.summary().getJsonArray("CLUSTERS").encode()).contains("UNREACHABLE");
      assertThat(get(query + "&scope=local").code()).as(query).isIn(1, 2);
    }
    assertThat(get(SERIES + "network=1&partial=allow").observed("air_temp_set_1"))
        .isEqualTo("[10.0]");
    assertThat(edr("").expect(503).text()).contains("cluster b", "partial=allow");
    assertThat(edr("&partial=allow").expect(200).text()).contains("[10.0]", "b: UNREACHABLE");
    assertThat(
            edr("&partial=allow&datetime=2018-03-16T11:00:00Z")
                .expect(204)
                .header("mesohub-incomplete"))
        .contains("UNREACHABLE");
  }

  @Test
  void stationsOfAPeerWithoutAListAreFoundByTheirRows() throws Exception {
    start("dial: contract");
    assertUnion();
    clusters.stop("b");
    assertThat(get(SERIES + "network=9").status()).isEqualTo(503);
  }
}
