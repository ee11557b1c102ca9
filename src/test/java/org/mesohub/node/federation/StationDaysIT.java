package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;

/**
 * One rule gives a station its days, in every interface and at every cluster. Every station has 20
 * mm of rain from 20:00 to 22:00 on 1 July in Denver, which is 2 July in UTC.
 */
class StationDaysIT {
  private static final String DAYS = "&from=2024-07-01&to=2024-07-03";
  private static final String RAIN = "/stats.csv?var=precipitation&stat=sum" + DAYS + "&station=";
  private static final String FIRST = "2024-07-01";
  private static final String SECOND = "2024-07-02";

  @TempDir Path folder;
  private Organisations all;

  @BeforeEach
  void start() throws Exception {
    all = new Organisations(folder);
    all.start("owner");
  }

  @AfterEach
  void stop() {
    all.close();
  }

  /** Puts four days of a station, as the clocks of a zone show them. */
  private void put(String station, String zone) throws IOException {
    var text = new StringBuilder("time,temp_c,precip_1h_mm\n");
    for (int hour = -24; hour < 72; hour++) {
      Instant time = Instant.parse("2024-07-01T06:00:00Z").plusSeconds(3_600L * hour);
      text.append(
          "%s,%d,%d\n"
              .formatted(
                  LocalDateTime.ofInstant(time, ZoneId.of(zone)),
                  hour < 24 ? 28 : 16,
                  hour == 21 || hour == 22 ? 10 : 0));
    }
    Path file = Files.writeString(folder.resolve(station + ".csv"), text);
    all.run("owner", "put %s --network hill --station %s --zone %s".formatted(file, station, zone));
  }

  private HttpProbe http(String at) {
    return new HttpProbe(all.node(at).port());
  }

  private void setSite(String at, String zone) {
    HttpProbe http = http(at);
    http.send(
            http.request("/mesohub.v1.SettingsService/SetSite", "content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"zone\":\"" + zone + "\"}")))
        .expect(200);
  }

  private List<Map<String, String>> rows(String at, String url) {
    List<String> lines =
        http(at).get(url).expect(200).text().replaceAll("\"[^\"]*\"", "").lines().toList();
    String[] names = lines.get(0).split(",", -1);
    return lines.stream()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(cells ->
            IntStream.range(0, names.length)
                .boxed()
                .collect(Collectors.toMap(i -> names[i], i -> cells[i])))
        .toList();
  }

  /** The day that has all the rain, and its zone. */
  private List<String> wetDay(String at, String url, String column) {
    return rows(at, url).stream()
        .filter(row -> Double.parseDouble(row.get(column)) == 20)
        .map(row -> row.get("period") + " " + row.get("zone"))
        .toList();
  }

  private ListAssert<String> assertDays(String at, String station, String day, String zone) {
    assertThat(wetDay(at, RAIN + station, "sum")).as(station).containsExactly(day + " " + zone);
    return assertThat(
            wetDay(at, "/indices.csv?index=RR&every=day" + DAYS + "&station=" + station, "RR"))
        .as(station)
        .containsExactly(day + " " + zone);
  }

  @Test
  void eachSourceOfAZoneAppliesOnlyWithoutTheEarlierOnes() throws Exception {
    put("LOCAL", "America/Denver");
    put("PLAIN", "UTC");
    assertDays("owner", "LOCAL", FIRST, "America/Denver");
    assertDays("owner", "PLAIN", SECOND, "UTC");
    assertThat(wetDay("owner", RAIN + "LOCAL&zone=UTC", "sum")).containsExactly(SECOND + " UTC");
    assertThat(rows("owner", "/stats.csv?station=LOCAL&var=temp&stat=max" + DAYS))
        .extracting(row -> row.get("max"))
        .containsExactly("28.0", "16.0");
    assertThat(all.run("owner", "stations -f csv")).doesNotContain("Denver");

    all.run("owner", "station set hill/PLAIN --latitude 39.7 --longitude -105");
    assertDays("owner", "PLAIN", FIRST, "UTC-07:00");

    setSite("owner", "Europe/Paris");
    assertDays("owner", "PLAIN", SECOND, "Europe/Paris");
    assertDays("owner", "LOCAL", FIRST, "America/Denver");
    assertThat(wetDay("owner", RAIN + "PLAIN&zone=station,solar,UTC", "sum"))
        .containsExactly(FIRST + " UTC-07:00");
    assertThat(wetDay("owner", RAIN + "LOCAL&zone=station,UTC", "sum"))
        .containsExactly(FIRST + " America/Denver");

    all.run("owner", "station set hill/LOCAL --time-zone Asia/Tokyo");
    assertDays("owner", "LOCAL", SECOND, "Asia/Tokyo");
    assertThat(rows("owner", "/stats.csv?network=hill&by=all&var=precipitation&stat=sum" + DAYS))
        .extracting(row -> row.get("period") + " " + row.get("stations"))
        .containsExactly(FIRST + " 2.0", SECOND + " 2.0");
  }

  @Test
  void reportsRowsTodayAndThePagesFollowTheSite() throws Exception {
    put("PLAIN", "UTC");
    all.put(
        "owner",
        "network,station,time,air_temperature[Cel]",
        "hill,PLAIN,%s,5".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    for (String zone : List.of("UTC", "America/Denver", "Asia/Tokyo")) {
      setSite("owner", zone.equals("UTC") ? "" : zone);
      assertThat(rows("owner", "/overview.csv"))
          .extracting(row -> row.get("zone"))
          .containsExactly(zone);
      assertThat(http("owner").get("/report.json?station=PLAIN&month=2024-07").expect(200).text())
          .contains(zone);
      assertThat(http("owner").get("/pages/stations?q=PLAIN").expect(200).text())
          .contains("\"zone\":\"\"", "\"dayZone\":\"" + zone + '"');
    }
    assertThat(all.run("owner", "get -s PLAIN --from 2024-07-02 --limit 1 --zone station"))
        .contains("2024-07-02T00:00:00+09:00");
    assertThat(all.run("owner", "get -s PLAIN --from 2024-07-02 --limit 1"))
        .contains("2024-07-02T00:00:00Z");
  }

  @Test
  void aPartnerAndItsCopyHaveTheDaysOfTheOwner() throws Exception {
    put("LOCAL", "America/Denver");
    put("PLAIN", "UTC");
    all.start("reader");
    setSite("reader", "Asia/Tokyo");
    all.partners("owner", "--share hill --allow copy", "reader", "");
    eventually(
        "the share", () -> assertDays("reader", "hill@owner/LOCAL", FIRST, "America/Denver"));
    assertDays("reader", "hill@owner/PLAIN", SECOND, "UTC");

    setSite("owner", "America/Chicago");
    eventually(
        "the owner's site",
        () -> assertDays("reader", "hill@owner/PLAIN", FIRST, "America/Chicago"));

    all.run("reader", "peer copy owner hill");
    put("LATER", "UTC");
    eventually(
        "the copy",
        () ->
            assertThat(wetDay("reader", RAIN + "hill@owner/LATER&scope=local", "sum"))
                .containsExactly(FIRST + " America/Chicago"));
    all.node("owner").close();
    eventually("the stored zones", () -> assertThat(storedOfOwner()).contains("America/Chicago"));
    all.node("reader").close();
    all.start("reader");
    assertThat(wetDay("reader", RAIN + "hill@owner/LOCAL&scope=local", "sum"))
        .containsExactly(FIRST + " America/Denver");
    assertThat(wetDay("reader", RAIN + "hill@owner/PLAIN&scope=local", "sum"))
        .containsExactly(FIRST + " America/Chicago");
  }

  private String storedOfOwner() {
    Path file = folder.resolve("reader/peers/owner.holdings.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void otherClustersListANetworkBeforeItsFirstRow() throws Exception {
    all.put("owner", "network,station,name,latitude,longitude", "planned,MAST,Old mill,50,4");
    all.start("partner");
    all.start("peer");
    all.partners("owner", "--share planned", "partner", "");
    all.add("peer", "owner");
    for (String at : List.of("partner", "peer")) {
      for (String selected : List.of("", " --network planned", " -s MAST")) {
        eventually(
            at + selected,
            () -> assertThat(all.run(at, "stations -f csv" + selected)).contains("Old mill"));
      }
    }
  }

  @Test
  void mergedIdsWithCoordinatesOfOneTimeAreListedAsTheirRowShows() throws Exception {
    String heading =
        "network,station,time,latitude,longitude,surface_altitude[m],air_temperature[Cel]";
    for (String network : List.of("first", "second")) {
      List<String> rows =
          List.of(
              network + ",OLD,2024-07-01T00:00Z,50.5,4.5,111,9",
              network + ",NEW,2024-07-01T00:00Z,60.5,5.5,222,9");
      (network.equals("first") ? rows : rows.reversed())
          .forEach(row -> all.put("owner", heading, row));
      all.run("owner", "station rename %s/OLD NEW".formatted(network));
      assertThat(all.run("owner", "stations -f csv --network " + network))
          .contains(network.equals("first") ? "60.5,5.5,222" : "50.5,4.5,111");
    }
  }

  @Test
  void heldColumnsTravelAsFarAsTheyAreDisclosed() throws Exception {
    for (String line :
        List.of(
            "outdoor=air_temperature[Cel]",
            "humidity=relative_humidity[%]",
            "kitchen=indoor_temperature[Cel]")) {
      assertThat(all.attempt("owner", "sensors", "set", "--network", "home", line).code()).isZero();
    }
    var changes =
        new StringBuilder("°C,entity_id=kitchen,station=YARD value=21 1719792000000000000\n");
    for (int hour = 0; hour < 4; hour++) {
      long nanos = (1_719_792_000L + 3_600 * hour) * 1_000_000_000;
      changes.append(
          "%%,entity_id=humidity,station=YARD value=%d %d\n".formatted(60 + hour, nanos));
      if (hour % 3 == 0) {
        changes.append(
            "°C,entity_id=outdoor,station=YARD value=%d %d\n".formatted(hour == 0 ? 2 : 10, nanos));
      }
    }
    all.run(
        "owner", "put --network home " + Files.writeString(folder.resolve("changes.lp"), changes));
    all.start("reader");
    all.put("reader", "network,station,time,air_temperature[Cel]", "own,ROOF,2024-07-01T01:00Z,4");
    all.partners("owner", "--share home", "reader", "");

    // Stations of two clusters are pooled from their rows. 2, 2, 2 and 10 have the mean 4.
    String pooled = "/stats.csv?var=temp&stat=mean,count&by=all" + DAYS;
    eventually(
        "the held values",
        () ->
            assertThat(rows("reader", pooled))
                .extracting(row -> row.get("mean") + " " + row.get("count"))
                .containsExactly("4.0 5.0"));
    assertThat(listed("owner")).contains("indoor_temperature");
    assertThat(listed("reader")).contains("\"held\"").doesNotContain("indoor_temperature");
  }

  private String listed(String at) {
    return http(at).send(http(at).json("Stations", "{}")).expect(200).text();
  }
}
