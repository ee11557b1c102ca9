package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.Organisations.Output;

/**
 * One table of selections gives the same stations and notices through every route and command. The
 * hub has the partner farm.
 */
class OneSelectionIT {
  private static final String SPAN = "start=202001010000&end=202001040000";
  private static final Pattern CODE = Pattern.compile("\"code\":\"(\\w+)\"");

  /** Each station has one temperature, by which any output shows that it is there. */
  private static final Map<String, String> TEMPERATURES =
      Map.of(
          "uni/ROOF",
          "13.25",
          "uni/MAST",
          "17.75",
          "agro@farm/ROOF",
          "23.25",
          "agro@farm/BARN",
          "27.75");

  /** The words by which a command shows each code that concerns a selection. */
  private static final Map<String, String> WORDS =
      Map.of(
          "unknown_station", "station MSAT is unknown; the nearest names are MAST",
          "unknown_network", "network uin is unknown; the nearest names are uni",
          "station_in_other_network",
              "station BARN is not in network uni; it is stored as agro@farm/BARN",
          "namesake", "station ROOF means uni/ROOF, and not a partner's agro@farm/ROOF",
          "unshared_network", "network 'soil@farm' is not shared");

  /** Lists are separated by commas. */
  record Case(String stations, String networks, String expected, String notices) {
    boolean isIncomplete() {
      return notices.equals("unshared_network");
    }
  }

  static final List<Case> CASES =
      List.of(
          new Case("MAST", "", "uni/MAST", ""),
          new Case("TOWER", "", "uni/MAST", ""),
          new Case("BARN", "", "agro@farm/BARN", ""),
          new Case("MAST,MSAT", "", "uni/MAST", "unknown_station"),
          new Case("ROOF", "", "uni/ROOF", "namesake"),
          new Case("ROOF,BARN", "", "uni/ROOF,agro@farm/BARN", "namesake"),
          new Case("ROOF", "agro", "agro@farm/ROOF", ""),
          new Case("ROOF", "uni,agro@farm", "uni/ROOF,agro@farm/ROOF", ""),
          new Case("MAST,BARN", "uni", "uni/MAST", "station_in_other_network"),
          new Case("", "uni,uin", "uni/ROOF,uni/MAST", "unknown_network"),
          new Case("", "uni,soil@farm", "uni/ROOF,uni/MAST", "unshared_network"));

  private static Organisations all;
  private static HttpProbe hub;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    hub = new HttpProbe(all.start("hub").port());
    all.start("farm");
    put("hub", "uni", "ROOF", "13.25");
    put("hub", "uni", "TOWER", "17.75");
    all.run("hub", "station rename uni/TOWER MAST");
    put("farm", "agro", "ROOF", "23.25");
    put("farm", "agro", "BARN", "27.75");
    put("farm", "soil", "PIT", "3.5");
    all.partners("hub", "", "farm", "--share agro");
    NodeFixture.eventually(
        "the partner's stations are known",
        () ->
            assertThat(all.attempt("hub", "get", "-s", "ROOF").err())
                .contains(WORDS.get("namesake")));
  }

  private static void put(String at, String network, String station, String value) {
    var lines =
        new ArrayList<>(List.of("network,station,time,latitude,longitude,air_temperature[Cel]"));
    for (int hour = 0; hour < 72; hour++) {
      Instant time = Instant.parse("2020-01-01T00:00:00Z").plusSeconds(3_600L * hour);
      lines.add(String.join(",", network, station, time.toString(), "40", "-111", value));
    }
    all.put(at, lines.toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  private static String parameters(String stationName, Case selection) {
    return (selection.stations.isEmpty() ? "" : "&" + stationName + "=" + selection.stations)
        + (selection.networks.isEmpty() ? "" : "&network=" + selection.networks);
  }

  private static String constraint(String name, String list) {
    return list.isEmpty() ? "" : "&" + name + "=~%22" + list.replace(",", "%7C") + "%22";
  }

  private static List<String> list(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(","));
  }

  private static List<String> stationsWithValues(String output) {
    return TEMPERATURES.keySet().stream()
        .filter(key -> output.contains(TEMPERATURES.get(key)))
        .toList();
  }

  private static List<String> codes(Reply reply) {
    return CODE.matcher(reply.header("mesohub-notices"))
        .results()
        .map(one -> one.group(1))
        .filter(WORDS::containsKey)
        .toList();
  }

  @ParameterizedTest
  @FieldSource("CASES")
  void everyRouteWithValuesAgrees(Case selection) {
    String named = parameters("station", selection) + "&partial=allow";
    String mesonet = parameters("stid", selection) + "&partial=allow";
    for (String url :
        List.of(
            "/stats.csv?var=temp&every=all" + named,
            "/indices.csv?index=TXx&every=day" + named,
            "/v2/stations/timeseries?" + SPAN + mesonet,
            "/v2/stations/nearesttime?attime=202001020000&within=60" + mesonet,
            "/erddap/tabledap/observations.csv?air_temperature&.partial=allow"
                + constraint("station", selection.stations)
                + constraint("network", selection.networks))) {
      Reply reply = hub.get(url).expect(200);
      assertThat(stationsWithValues(reply.text()))
          .as(url)
          .containsExactlyInAnyOrderElementsOf(list(selection.expected));
      assertNotices(url, selection, reply);
    }
  }

  @ParameterizedTest
  @FieldSource("CASES")
  void everyOtherRouteHasTheSameNotices(Case selection) {
    String named = parameters("station", selection) + "&partial=allow";
    for (String url :
        List.of(
            "/check.csv?by=span" + named,
            "/overview.csv?scope=all" + named,
            "/v2/stations/metadata?partial=allow" + parameters("stid", selection))) {
      assertNotices(url, selection, hub.get(url).expect(200));
    }
  }

  private static void assertNotices(String url, Case selection, Reply reply) {
    assertThat(codes(reply)).as(url).isEqualTo(list(selection.notices));
    assertThat(reply.header("mesohub-incomplete"))
        .as(url)
        .isEqualTo(selection.isIncomplete() ? "farm: REFUSED" : "");
  }

  @ParameterizedTest
  @FieldSource("CASES")
  void everyCommandAgrees(Case selection) {
    String options =
        (selection.stations.isEmpty() ? "" : " -s " + selection.stations)
            + (selection.networks.isEmpty() ? "" : " -n " + selection.networks);
    List<String> withValues =
        List.of(
            "get",
            "latest",
            "stats -v temp",
            "indices --index TXx --every day",
            "overview --scope all");
    for (String command :
        Stream.concat(withValues.stream(), Stream.of("get --count", "stations", "check"))
            .toList()) {
      Output output = all.attempt("hub", (command + options).split(" "));
      String what = command + options + ": " + output;
      assertThat(output.code())
          .as(what)
          .isEqualTo(selection.isIncomplete() ? ExitCode.PARTIAL : ExitCode.OK);
      WORDS.forEach((code, words) ->
          assertThat(output.err().lines().filter(line -> line.contains(words)))
              .as(what)
              .hasSize(selection.notices.equals(code) ? 1 : 0));
      if (withValues.contains(command)) {
        assertThat(stationsWithValues(output.out()))
            .as(what)
            .containsExactlyInAnyOrderElementsOf(list(selection.expected));
      }
    }
  }

  @Test
  void anUnsharedNetworkIsRefusedUnlessAPartialResponseIsAccepted() {
    assertThat(hub.get("/stats.csv?var=temp&network=uni,soil@farm").expect(503).text())
        .contains(WORDS.get("unshared_network"));
  }

  @Test
  void theRoutesOfOneStationTakeABareIdForTheOwnOne() {
    Reply report = hub.get("/report.json?station=ROOF&month=2020-01").expect(200);
    assertThat(codes(report)).containsExactly("namesake");
    assertThat(report.text()).contains(WORDS.get("namesake"));
    assertThat(codes(hub.get("/plot.png?station=ROOF").expect(200))).containsExactly("namesake");
    assertThat(codes(hub.get("/workbook.xlsx?station=ROOF").expect(200)))
        .containsExactly("namesake");
    Reply edr =
        hub.get(
                "/edr/collections/insitu-observations/locations/ROOF?datetime=2020-01-01T00:00:00Z/2020-01-02T00:00:00Z")
            .expect(200);
    assertThat(stationsWithValues(edr.text())).containsExactly("uni/ROOF");
    assertThat(hub.get("/v2/stations/timeseries?" + SPAN + "&stid=roof").text())
        .contains("\"STID\":\"ROOF\"")
        .doesNotContain("23.25");
    assertThat(hub.get("/v2/stations/metadata?network=uni,agro").text())
        .contains("\"STID\":\"ROOF\"", "\"STID\":\"agro@farm/ROOF\"");
  }

  @Test
  void aRefusalNamesAnUnknownStationToo() {
    for (String url :
        List.of(
            "/report.json?station=MSAT",
            "/plot.png?station=MSAT",
            "/workbook.xlsx?station=MSAT",
            "/edr/collections/insitu-observations/locations/MSAT",
            "/erddap/tabledap/observations.csv?time&station=%22MSAT%22")) {
      Reply reply = hub.get(url);
      assertThat(reply.status()).as(url).isIn(400, 404);
      assertThat(reply.text()).as(url).contains("MSAT");
      assertThat(codes(reply)).as(url).containsExactly("unknown_station");
    }
  }

  @Test
  void anOwnStationDoesNotDependOnThePartnerThatHasItsNamesake() throws Exception {
    all.node("farm").stop();
    try {
      for (String url :
          List.of(
              "/stats.csv?var=temp&station=ROOF",
              "/edr/collections/insitu-observations/locations/ROOF?datetime=2020-01-01T00:00:00Z/2020-01-02T00:00:00Z",
              "/v2/stations/timeseries?" + SPAN + "&stid=ROOF",
              "/erddap/tabledap/observations.csv?latitude,air_temperature&station=%22ROOF%22")) {
        NodeFixture.eventually(
            url,
            () ->
                assertThat(stationsWithValues(hub.get(url).expect(200).text()))
                    .containsExactly("uni/ROOF"));
      }
    } finally {
      all.node("farm").start();
      all.awaitCurrent("hub", "farm");
      NodeFixture.eventually(
          "the partner answers", () -> all.run("hub", "overview --scope all -s BARN"));
    }
  }
}
