package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;

/**
 * Groups of stations in selections, statistics and tokens. Tests that edit use their own network.
 */
class GroupsIT {
  private static final String CONFIG =
      """
      security:
        rateLimit: {burst: 10000}
        tokens: [{principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}]
      """;

  private static final Instant TIME =
      Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MINUTES);
  private static final Instant FINISHED = TIME.minus(2, ChronoUnit.DAYS);
  private static final LocalDate DAY = LocalDate.ofInstant(TIME, ZoneOffset.UTC);
  private static final Pattern IDS = Pattern.compile("AMES|NEVADA|OGDEN|PERRY");

  /** Reads of all stations that a caller may see. Each names those that it has. */
  private static final List<String> COMMANDS =
      List.of(
          "get",
          "latest",
          "stations",
          "overview --scope=all",
          "stats -v temp --every=all",
          "check --unchecked",
          "indices --index=TXx --every=day");

  /** The same as URLs, before the name of the option {@code group}. */
  private static final List<String> URLS =
      List.of(
          "/stats.csv?var=air_temperature&",
          "/overview.csv?scope=all&",
          "/check.csv?unchecked=true&",
          "/erddap/tabledap/observations.csv?station,air_temperature&.",
          "/erddap/tabledap/observations.csv?station&distinct()&.",
          "/v2/stations/metadata?",
          "/v2/stations/latest?",
          "/v2/stations/timeseries?state=IA&recent=600&",
          "/edr/collections/insitu-observations/locations?",
          "/edr/collections/insitu-observations/radius?coords=POINT(-93%2042)&within=90&");

  @TempDir static Path folder;
  private static Federation nodes;
  private static Client lab;
  private static Client hub;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(folder, List.of("lab", "hub"));
    lab = new Client(nodes.start("lab", CONFIG).port(), "ops-token");
    hub = new Client(nodes.start("hub", CONFIG).port(), "ops-token");
    lab.ok(
        "put - --network=iowa",
        """
        station,latitude,longitude,state,County,grower
        AMES,42.0,-93.1,IA,Story,miller
        NEVADA,42.1,-93.0,IA,story,
        OGDEN,42.0,-93.2,IA,Boone,miller
        PERRY,41.9,-93.1,IA,,
        """);
    putRows("iowa", "AMES=10", "NEVADA=20", "OGDEN=40", "PERRY=30");
    lab.ok("access show iowa attribute:County");
    lab.ok("access publish iowa");
    hub.ok("peer join " + lab.ok("peer invite hub --share=iowa").strip());
    eventually("the share", () -> assertThat(hub.ok("stations")).contains("AMES"));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static void putRows(String network, String... values) {
    lab.ok(
        "put - --network=" + network,
        Stream.of(values)
            .map(one ->
                one.replace("=", "," + TIME + ",")
                    + "\n"
                    + one.replace("=", "," + FINISHED + ",")
                    + "\n")
            .collect(Collectors.joining("", "station,time,air_temperature[Cel]\n", "")));
  }

  private static Client token(String options) {
    return new Client(lab.port(), lab.ok("token create " + options).strip());
  }

  private static List<String> ids(String text) {
    return IDS.matcher(text).results().map(MatchResult::group).distinct().sorted().toList();
  }

  /** Asserts the stations that every interface gives a client for some groups. */
  private static void assertSelects(Client client, List<String> groups, String... expected) {
    var softly = new SoftAssertions();
    for (String command : COMMANDS) {
      String line =
          command + groups.stream().map(" --group="::concat).collect(Collectors.joining());
      Client.Result result = client.run(line, "");
      softly.assertThat(ids(result.out())).as("%s: %s", line, result).containsExactly(expected);
    }
    for (String start : URLS) {
      String next = start.endsWith(".") ? "&." : "&";
      String url =
          groups.isEmpty()
              ? start.replaceAll("[&?]\\.?$", "")
              : start + groups.stream().map("group="::concat).collect(Collectors.joining(next));
      String text = client.get(url).text();
      softly.assertThat(ids(text)).as("%s: %s", url, text).containsExactly(expected);
    }
    softly.assertAll();
  }

  @Test
  void a_group_selects_on_every_interface_also_for_a_visitor_and_a_partner() {
    for (Client client : List.of(lab, new Client(lab.port(), ""), hub)) {
      assertSelects(client, List.of("county=STORY"), "AMES", "NEVADA");
    }
    assertSelects(lab, List.of("county=Story", "county=Boone", "grower=miller"), "AMES", "OGDEN");
    assertThat(ids(lab.ok("get -s AMES,OGDEN --group=county=Story"))).containsExactly("AMES");
    assertThat(ids(lab.get("/pages/stations?q=county=Boone").text())).containsExactly("OGDEN");
    assertThat(lab.ok("stations --group=state=ia --attribute=county -f csv"))
        .containsPattern("time_zone,county\n.*AMES.*,Story\n");
  }

  @Test
  void an_export_and_a_workbook_have_the_stations_of_a_group() throws Exception {
    assertThat(lab.ok("export " + folder.resolve("set") + " --group=county=Story"))
        .contains(": 4 rows");
    assertThat(lab.refused("export " + folder.resolve("none") + " --group=county=Polk", ""))
        .contains("selects no station");
    Path file = folder.resolve("story.xlsx");
    lab.ok(
        "workbook --group=county=Story --from=%s --to=%s -o %s"
            .formatted(DAY.minusDays(4), DAY.plusDays(2), file));
    var text = new StringBuilder();
    try (var zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        text.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    assertThat(ids(text.toString())).containsExactly("AMES", "NEVADA");
  }

  @Test
  void a_group_without_stations_selects_none_and_names_the_nearest() {
    assertSelects(lab, List.of("county=Stroy"));
    assertSelects(hub, List.of("county=Stroy"));
    assertThat(lab.run("get --group=county=Stroy", "").err())
        .startsWith(
            "mesohub: no selected station has county=Stroy; the nearest values are Story, story, Boone\n");
    assertThat(lab.run("check --group=county=Stroy", "").err()).doesNotContain("empty group");
    assertThat(lab.run("get --group=conty=Story", "").err())
        .contains("nearest attributes are county");
    assertThat(lab.get("/v2/stations/metadata?county=Stroy").header("mesohub-warning"))
        .contains("Story");
    assertThat(lab.get("/stats.csv?var=temp&group=").status()).isEqualTo(400);
    assertThat(
            lab.post(
                    "/mesohub.v1.ObservationService/Delete",
                    "{\"selection\": {\"groups\": [\"county=Story\"]}}")
                .text())
        .contains("stations and networks only");
  }

  @Test
  void outside_readers_neither_select_nor_combine_by_a_private_attribute() {
    for (Client outsider : List.of(new Client(lab.port(), ""), hub)) {
      assertSelects(outsider, List.of("grower=miller"));
      assertThat(outsider.run("get --group=grower=mill", "").err()).doesNotContain("miller");
      assertThat(outsider.refused("stats -v temp --by=grower", ""))
          .contains("attribute of a selected station");
    }
  }

  @Test
  void statistics_combine_the_stations_of_each_value() {
    for (Client client : List.of(lab, hub)) {
      assertThat(
              client.ok(
                  "stats --group=state=IA -v temp --stat=mean --every=all --by=county -f csv"))
          .containsPattern(
              ",county=,.*,30.0,1.0,.*\n,county=Boone,.*,40.0,1.0,.*\n,county=Story,.*,15.0,2.0,");
    }
  }

  @Test
  void an_alert_rule_follows_its_group() throws Exception {
    putRows("hot", "H1=41", "H2=42");
    lab.ok("station set hot/H1 --attribute=field=east");
    lab.ok("alerts heat --set=temperature>35Cel --group=field=east --no-messages");
    eventually(
        "one alert",
        () -> assertThat(lab.ok("alerts heat")).contains(",H1,").doesNotContain("H2", "OGDEN"));

    lab.ok("station set hot/H1 --clear=field");
    eventually(
        "no alert",
        () ->
            assertThat(lab.said("alerts heat", ""))
                .contains("field=east")
                .doesNotContain("H1", "H2"));
    assertThat(lab.post("/mesohub.v1.AlertService/List", "{}").text())
        .contains("\"groups\"")
        .doesNotContain("newer node");
    lab.ok("alerts heat --remove");
  }

  @Test
  void the_mesonet_api_has_counties() {
    String text = lab.get("/v2/stations/metadata?state=IA&county=!story&complete=1").text();
    assertThat(ids(text)).containsExactly("OGDEN", "PERRY");
    assertThat(text).contains("\"COUNTY\":\"Boone\"");
  }

  @Test
  void a_token_of_a_group_reads_its_stations_and_nothing_else() {
    Client miller = token("miller --rights=read --group=grower=miller --expires=180d");

    assertSelects(miller, List.of(), "AMES", "OGDEN");
    assertSelects(miller, List.of("county=Story"), "AMES");
    assertThat(miller.run("get -s NEVADA", "").err()).contains("NEVADA is unknown");
    assertThat(ids(miller.run("get -s NEVAD", "").err())).containsExactly("AMES", "OGDEN");
    assertThat(miller.ok("days -f csv")).containsPattern(DAY + ",2,");
    assertThat(miller.ok("station show AMES")).contains("Story").doesNotContain("miller");
    assertThat(miller.ok("export " + folder.resolve("miller"))).contains(": 4 rows");
    assertThat(miller.ok("report -s AMES --month=" + YearMonth.from(DAY) + " -f json"))
        .contains("AMES");
    for (String command : List.of("commits", "status", "alerts", "objects", "sensors list")) {
      assertThat(miller.refused(command, "")).as(command).contains("group of stations");
    }
    assertThat(lab.ok("token list -f csv"))
        .containsPattern("miller,read,iowa,stored,.*,grower=miller," + DAY.plusDays(180).getYear());
  }

  @Test
  void a_change_of_an_attribute_takes_effect_at_once() {
    putRows("farm", "A1=1", "A2=2", "A3=3");
    lab.ok("station set farm/A1 --attribute=plot=north");
    Client reader = token("north --rights=read --group=plot=north");
    String table = "/erddap/tabledap/observations.csv?station,air_temperature";
    Map<String, Client> reads =
        Map.of(
            table,
            reader,
            table + "&.group=plot=north",
            lab,
            "/v2/stations/latest?network=farm",
            reader,
            "/v2/stations/latest?group=plot=north",
            lab,
            "/stats.csv?var=temp",
            reader,
            "/stats.csv?var=temp&group=plot=north",
            lab,
            "/pages/stations?q=A",
            reader);
    var tags = new HashMap<String, String>();
    reads.forEach((url, client) -> {
      assertThat(client.get(url).text()).as(url).contains("A1").doesNotContain("A2");
      tags.put(url, client.get(url).header("etag"));
    });

    lab.ok("station set farm/A2 --attribute=plot=north");
    lab.ok("station set farm/A1 --clear=plot");

    reads.forEach((url, client) -> {
      assertThat(client.get(url).text()).as(url).contains("A2").doesNotContain("A1");
      assertThat(client.get(url).header("etag"))
          .as(url)
          .satisfiesAnyOf(
              tag -> assertThat(tag).isEmpty(), tag -> assertThat(tag).isNotEqualTo(tags.get(url)));
    });
    lab.ok("station set farm/A2 --clear=plot");
    assertThat(reader.run("get", "").out()).doesNotContain("farm");
  }

  @Test
  void a_token_does_not_read_the_station_that_had_the_id_of_its_own() {
    putRows("reuse", "ROOF=17.25");
    String early = lab.ok("commits --limit=1 -f csv").lines().toList().get(1).split(",", 2)[0];
    putRows("reuse", "TEST=18.75");
    lab.ok("station rename reuse/ROOF OLD");
    lab.ok("station release reuse/ROOF --from=" + DAY.plusDays(1));
    lab.ok("station rename reuse/TEST ROOF");
    lab.ok("station set reuse/ROOF --attribute=tenant=new");
    Client tenant = token("tenant --rights=read --group=tenant=new");

    assertThat(tenant.ok("get")).contains("18.75");
    for (String options :
        List.of("", " --raw", " --history", " --history --deleted", " --as-of=" + early)) {
      assertThat(tenant.run("get -s ROOF" + options, "").out()).as(options).doesNotContain("17.25");
    }
  }

  @Test
  void a_token_that_only_puts_sets_no_attribute() {
    lab.ok("put - --network=feed", "station,latitude,longitude,customer\nIN,1,1,acme\nOUT,2,2,\n");
    Client feed = token("feed --rights=put");
    String list =
        "station,latitude,longitude,name,customer\nIN,1,1,,other\nOUT,2,2,Shed,acme\nNEW,3,3,,acme\n";

    assertThat(feed.said("put - --network=feed", list)).contains("need the right curate");
    feed.post("/observations?network=feed", list).expect(200);

    assertThat(lab.ok("stations --group=customer=acme -f csv"))
        .contains("IN")
        .doesNotContain("OUT", "NEW");
    assertThat(lab.ok("stations -n feed")).contains("NEW", "Shed");

    lab.ok(
        "put - --network=feed --source=sold",
        "station,latitude,longitude,customer\nIN,1,1,other\n");
    assertThat(token("undoer --rights=read,put,delete").refused("revert --yes --source=sold", ""))
        .contains("curate");
    lab.ok("station set feed/OUT --attribute=customer=acme");
    assertThat(lab.said("station rename feed/OUT IN", ""))
        .contains("the stations differ in customer");
  }

  @Test
  void limits_that_would_not_hold_are_refused() {
    Map.of(
            "read,put --group=grower=miller",
            "only reads",
            "read --group=state=IA",
            "whoever may put",
            "read --group=grower=nobody",
            "no station",
            "read --expires=2020-01-01",
            "not in the future",
            "read --expires=1970-01-01",
            "not in the future",
            "read --group=grower",
            "write it as",
            "read --expires=soon",
            "expected")
        .forEach((options, cause) ->
            assertThat(lab.refused("token create x --rights=" + options, "")).contains(cause));
    assertThat(hub.refused("token create x --rights=read --group=county=Story", ""))
        .contains("own networks");
  }

  @Test
  void an_expired_token_ends_its_streams_and_is_refused_with_the_time() throws Exception {
    // On a busy machine the time may pass before the stream is open.
    Map.Entry<Client, InputStream> opened = eventually("a stream", GroupsIT::openBriefly);
    Client brief = opened.getKey();

    assertThatThrownBy(opened.getValue()::readAllBytes).isInstanceOf(IOException.class);
    assertThat(brief.refused("get", "")).containsPattern("expired at \\d{4}-");
    assertThat(brief.get("/stats.csv?var=temp").status()).isEqualTo(401);
  }

  private static Map.Entry<Client, InputStream> openBriefly() {
    Client brief = token("brief --rights=read --expires=2s");
    var http = new HttpProbe(lab.port());
    return Map.entry(brief, assertDoesNotThrow(() -> http.open("/events?&token=" + brief.token())));
  }
}
