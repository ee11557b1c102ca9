package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.CitedCommit;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.StationCalls;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * Every kind of question gives the same result at a partner, through a hub and from a copy as in
 * one store that has just the shared rows. Lab shares demo with hub, which passes it on to farm,
 * and keeps the neighbouring stations of secret to itself. The stations of uni are hub's. Critic
 * reads demo through hub, and has rules of its own for it, which the store named edited has too.
 */
@Tag("long")
class OwnerAnswersIT {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String ADMIN = " --token " + TOKEN;
  private static final List<String> SECRET = List.of("MONT", "TORR");
  private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
  private static final YearMonth MONTH = YearMonth.from(TODAY.minusDays(35));
  private static final String DAYS = "from=%s&to=%s".formatted(MONTH.atDay(2), MONTH.atDay(9));
  private static final String WEEK =
      "from=%s&to=%s".formatted(TODAY.minusDays(8), TODAY.minusDays(1));

  static final List<String> OF_ONE_OWNER =
      List.of(
          "/stats.csv?network=demo&var=temp&" + DAYS,
          "/stats.json?station=VALD,demo/ARRO&var=temp,precipitation&zone=station&" + DAYS,
          "/stats.csv?station=OLD&var=temp&every=week&units=english&" + DAYS,
          "/stats.csv?network=demo&var=precipitation&every=all&" + DAYS,
          "/stats.csv?network=demo&var=wind&stat=rose&every=all&" + DAYS,
          "/stats.csv?network=demo&var=temp&by=all&" + DAYS,
          "/stats.csv?network=demo&var=wind_speed&where=temp%3E2&bbox=-4.5,41,-3,42&" + DAYS,
          "/stats.csv?station=VALD&var=temp&raw=true&empty=true&every=6h&" + DAYS,
          "/indices.csv?network=demo&index=TXx,FD,PRCPTOT,CDD&every=month&from=%s&to=%s"
              .formatted(MONTH, MONTH.plusMonths(1)),
          "/report.json?station=VALD&month=" + MONTH,
          "/report.html?station=OLD&units=english&month=" + MONTH,
          "/workbook.xlsx?network=demo&" + DAYS,
          "/check.json?network=demo&" + WEEK,
          "/check.csv?network=demo&by=span&units=english&" + WEEK,
          "/check.json?station=VALD,ARRO&unchecked=true&" + DAYS);

  static final List<String> OF_TWO_OWNERS =
      List.of(
          "/stats.csv?var=temp&" + DAYS,
          "/stats.csv?station=ROOF,VALD&var=temp&zone=UTC&" + DAYS,
          "/stats.csv?var=temp&by=network&" + DAYS,
          "/indices.csv?index=TX,TN&every=day&" + DAYS,
          "/workbook.xlsx?station=ROOF,VALD&" + DAYS,
          "/check.csv?" + DAYS);

  private static Organisations all;
  private static Path scratch;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    scratch = folder;
    all = new Organisations(folder);
    for (String name : List.of("one", "edited", "lab", "hub", "farm", "store", "critic")) {
      all.start(name);
    }
    all.start(
        "site",
        "security: {anonymous: [read], tokens: [{principal: ops, token: %s, rights: [read, curate, admin]}]}"
            .formatted(TOKEN));
    all.run(
        "lab",
        "generate -q --mesonet --stations 14 --days 70 --interval 60 -o "
            + folder.resolve("files"));
    for (String file : List.of("stations.csv", "weather-60min.csv")) {
      List<String> lines =
          Files.readAllLines(folder.resolve("files").resolve(file)).stream()
              .map(OwnerAnswersIT::withFault)
              .toList();
      Predicate<String> isSecret = line -> SECRET.contains(line.split(",", 3)[1]);
      for (String at : List.of("one", "edited")) {
        all.put(at, lines.stream().filter(isSecret.negate()).toArray(String[]::new));
      }
      all.put(
          "lab",
          lines.stream()
              .map(line -> isSecret.test(line) ? line.replaceFirst("demo", "secret") : line)
              .toArray(String[]::new));
    }
    for (String at : List.of("one", "edited", "lab")) {
      edit(at);
    }
    for (String at : List.of("one", "hub")) {
      putOwnStation(at);
    }
    all.partners("hub", "", "lab", "--share demo --allow forward");
    all.partners("store", "", "lab", "--share demo --allow copy");
    all.run("store", "peer copy lab demo");
    awaitShared("hub", "demo@lab");
    all.partners("farm", "", "hub", "--share uni,demo@lab");
    all.run("lab", "peer add site --dial in");
    all.run("lab", "peer separate site --share demo --allow anonymous");
    all.run("lab", "peer share site secret");
    all.run("site", "peer add lab -e 127.0.0.1:" + all.node("lab").port() + ADMIN);
    all.run("site", "peer separate lab" + ADMIN);
    awaitShared("farm", "demo@lab");
    awaitShared("farm", "uni@hub");
    awaitShared("site", "demo@lab");
    all.partners("critic", "", "hub", "--share demo@lab");
    awaitShared("critic", "demo@lab");
    criticize("edited", "demo");
    criticize("critic", "demo@lab");
    String rows = all.run("one", "get --network demo --count");
    eventually(
        "the copy",
        () -> assertThat(all.run("store", "get --count --scope local")).isEqualTo(rows));
  }

  /**
   * For some days, the thermometer of QUIN, two of whose nearest neighbours are secret, is far off.
   */
  private static String withFault(String line) {
    String[] cells = line.split(",", -1);
    if (cells[1].equals("QUIN")
        && cells[2].matches("[0-9].*Z")
        && cells[2].compareTo(TODAY.minusDays(6).toString()) > 0
        && !cells[3].isEmpty()) {
      cells[3] = new BigDecimal(cells[3]).add(BigDecimal.TEN).toString();
    }
    return String.join(",", cells);
  }

  private static void edit(String at) {
    String period = " --from %s --to %s".formatted(MONTH.atDay(3), MONTH.atDay(5));
    all.run(
        at, "flag -s demo/VALD -v air_temperature --as bad --public --reason unplugged" + period);
    all.run(
        at, "flag -s demo/PENA -v air_temperature --as suspect --public --reason shade" + period);
    all.run(
        at,
        "adjust -s demo/ARRO -v air_temperature --offset 0.5C --public --reason drift" + period);
    all.run(at, "station rename demo/CAST OLD");
    all.run(at, "station rename demo/OLD NEW");
  }

  private static void criticize(String at, String network) {
    String period =
        " -v air_temperature --from %s --to %s".formatted(MONTH.atDay(3), MONTH.atDay(4));
    all.run(at, "flag -s %s/VILL --as bad --reason ice".formatted(network) + period);
    all.run(at, "flag -s %s/NEW --as bad --reason ice".formatted(network) + period);
    all.run(at, "adjust -s %s/ARRO --offset 2C --reason check".formatted(network) + period);
    all.run(
        at,
        "adjust -s %s/VALD -v air_temperature --offset 1C --reason offset-by-hand"
            .formatted(network));
    all.run(
        at,
        "flag -s %s/QUIN -v air_temperature --as suspect --reason warm --from %s"
            .formatted(network, TODAY.minusDays(7)));
  }

  private static void putOwnStation(String at) {
    var lines =
        new ArrayList<>(List.of("network,station,time,latitude,longitude,air_temperature[Cel]"));
    for (int hour = 0; hour < 240; hour++) {
      lines.add(
          "uni,ROOF,%s:00Z,-30,20,%d"
              .formatted(MONTH.atDay(1).atStartOfDay().plusHours(hour), hour % 24 / 2));
    }
    all.put(at, lines.toArray(String[]::new));
  }

  private static void awaitShared(String at, String network) throws InterruptedException {
    eventually(network + " at " + at, () -> assertThat(all.run(at, "stations")).contains(network));
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  private static Reply get(String at, String url) {
    return new HttpProbe(all.node(at).port()).get(url, "cache-control", "no-cache");
  }

  /** The body, without what says where the rows were put. */
  private static String body(String at, String url) {
    Reply reply = get(at, url).expect(200);
    assertThat(reply.header("mesohub-incomplete")).isEmpty();
    String text =
        url.startsWith("/workbook") ? Workbooks.sheets(reply.bytes(), scratch) : reply.text();
    if (text.contains("@lab")) {
      assertThat(text).as("the owner's name for its network").doesNotContain("demo/");
    }
    return CitedCommit.removedFrom(text)
        .replace("demo@lab", "demo")
        .replace("uni@hub", "uni")
        .replaceAll("(?s)\"mesohub_sources.*?(,\\s*\"summary|$)|,\"peers\":.*", "")
        .replaceAll("<row r=\"\\d+\"><c [^>]*><is><t>(Source|Licence of).*?</row>", "");
  }

  /** The calls for rows that a cluster has served. */
  private static long queries(String at) {
    return get(at, "/metrics")
        .text()
        .lines()
        .filter(line ->
            line.startsWith("mesohub_grpc_calls_seconds_count")
                && line.contains("FederationService/Query"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** A heartbeat that a busy machine delays makes the caller read rows, with the same result. */
  private static void assertAnsweredByOwner(String at, String url, String expected)
      throws InterruptedException {
    assertThat(body(at, url)).as(at).isEqualTo(expected);
    eventually(
        "no rows travel to " + at,
        () -> {
          long before = queries("lab");
          assertThat(body(at, url)).as(at).isEqualTo(expected);
          return assertThat(queries("lab")).isEqualTo(before);
        });
  }

  @ParameterizedTest
  @FieldSource("OF_ONE_OWNER")
  void the_owner_answers_as_one_store_would(String url) throws InterruptedException {
    String expected = body("one", url);
    assertThat(expected.lines().count() > 1 || expected.length() > 500).as(expected).isTrue();
    assertAnsweredByOwner("hub", url, expected);
    assertAnsweredByOwner("farm", url, expected);
  }

  @ParameterizedTest
  @FieldSource("OF_ONE_OWNER")
  void a_copy_answers_as_one_store_would(String url) {
    // The notes of a report name the cluster at which the rows of a copy were put.
    UnaryOperator<String> figures = text -> text.split("\"notes\"|Symbols", 2)[0];
    assertThat(figures.apply(body("store", url))).isEqualTo(figures.apply(body("one", url)));
  }

  @ParameterizedTest
  @FieldSource("OF_TWO_OWNERS")
  void the_results_of_two_owners_merge(String url) throws InterruptedException {
    String expected = body("one", url);
    assertThat(body("hub", url)).isEqualTo(expected);
    assertAnsweredByOwner("farm", url, expected);
  }

  @Test
  void stations_of_two_owners_are_pooled_from_their_statistics() {
    String url = "/stats.csv?var=temp&by=all&" + DAYS;
    assertThat(body("farm", url)).isEqualTo(body("one", url));
  }

  @Test
  void only_the_owner_names_a_commit_and_has_the_past() {
    String report = "/report.json?station=VALD&month=" + MONTH;
    for (String at : List.of("hub", "store")) {
      assertThat(get(at, report).text()).contains("\"commit\":0}").doesNotContain("from commit");
      for (String command :
          List.of("report -s VALD", "workbook -n demo@lab -o " + scratch + "/w.xlsx")) {
        assertThat(all.refused(at, command + " --as-of now")).contains("only the owner");
      }
    }
    for (String command :
        List.of("get -s VALD", "stats -v temp -n demo", "check -s demo@lab/VALD")) {
      assertThat(all.refused("hub", command + " --as-of 1")).contains("only the owner");
    }
    for (String at : List.of("one", "hub")) {
      String own = at.equals("one") ? report : report.replace("VALD", "ROOF");
      assertThat(get(at, own).expect(200).text()).contains("from commit");
      assertThat(get(at, own + "&as-of=now").expect(200).text()).doesNotContain("other clusters");
    }
  }

  @Test
  void a_report_has_the_owners_flags_and_reasons() {
    assertThat(get("farm", "/report.json?station=VALD&month=" + MONTH).text())
        .contains("Station demo@lab/VALD", "unplugged");
    assertThat(all.run("farm", "report -s ARRO --month " + MONTH + " -f json")).contains("drift");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network=demo",
        "station=VALD,OLD&units=english&var=wind_speed",
        "network=demo&state=suspect,silent&sort=station"
      })
  void an_overview_that_names_a_partners_stations_has_the_owners_rows(String query)
      throws InterruptedException {
    String url = "/overview.json?wait=60&" + query;
    for (String at : List.of("hub", "farm")) {
      eventually(
          "equal rows at " + at,
          () -> {
            long before = queries("lab");
            List<Map<String, Object>> rows = rows(at, url);
            assertThat(rows)
                .isNotEmpty()
                .allSatisfy(row -> assertThat(row.remove("cluster")).isEqualTo("lab"));
            assertThat(queries("lab")).isEqualTo(before);
            return assertThat(rows).isEqualTo(rows("lab", url));
          });
    }
  }

  /** Without the age, which follows the clock, and the findings, which may quote private values. */
  private static List<Map<String, Object>> rows(String at, String url) {
    var rows = new ArrayList<Map<String, Object>>();
    for (Object row : new JsonObject(body(at, url)).getJsonArray("stations")) {
      Map<String, Object> cells = ((JsonObject) row).getMap();
      cells.keySet().removeAll(Set.of("age", "findings", "events"));
      rows.add(cells);
    }
    return rows;
  }

  @Test
  void the_latency_of_an_own_station_needs_no_scope() {
    String url =
        "/v2/stations/latency?start=%1$s0000&end=%1$s0600&stid="
            .formatted(MONTH.atDay(2).toString().replace("-", ""));
    assertThat(body("hub", url + "ROOF")).contains("LATENCY", "T05:00:00Z");
    assertThat(get("hub", url + "ROOF,VALD").expect(400).text()).contains("add scope=local");
  }

  @Test
  void a_month_without_rows_is_not_found_and_no_failure_of_the_owner() {
    Reply reply = get("farm", "/report.json?station=VALD&month=2001-01").expect(404);
    assertThat(reply.text() + reply.headers()).contains("2001-01").doesNotContain("did not answer");
  }

  @Test
  void records_count_at_a_peer_that_has_only_other_days_of_an_own_network() throws Exception {
    all.start("desk");
    all.start("archive");
    String heading = "network,station,time,air_temperature[Cel]";
    all.put("archive", heading, "town,MAST,2001-01-01T00:00:00Z,1");
    all.run("archive", "station set town/MAST --time-zone America/Denver");
    all.put("desk", heading, "town,MAST,%sT12:00:00Z,1".formatted(MONTH.atDay(4)));
    all.add("desk", "archive");
    all.awaitCurrent("desk", "archive");
    all.partners("desk", "", "lab", "--share demo");
    awaitShared("desk", "demo@lab");
    assertThat(body("desk", "/stats.csv?var=temp&zone=station,UTC&" + DAYS).lines())
        .filteredOn(line -> line.startsWith("town,MAST"))
        .singleElement(InstanceOfAssertFactories.STRING)
        .endsWith("America/Denver");
  }

  @Test
  void a_search_finds_a_network_by_the_readers_name() {
    assertThat(body("farm", "/overview.csv?scope=all&search=demo@lab/vald").lines()).hasSize(2);
  }

  @Test
  void nothing_names_what_is_not_shared() {
    String faulty = "/overview.csv?station=QUIN&wait=60";
    String evidence = "too high\\)|expected about";
    assertThat(get("lab", faulty).text())
        .contains("unlike nearby stations")
        .containsPattern(evidence);
    assertThat(body("farm", faulty))
        .as("the shared neighbours suffice")
        .contains("unlike nearby stations")
        .containsPattern(evidence);
    var urls = new ArrayList<>(OF_TWO_OWNERS);
    urls.addAll(
        List.of(
            "/overview.json?scope=all&wait=60",
            "/check.json?by=span&" + WEEK,
            "/report.json?station=MONT"));
    for (String at : List.of("hub", "farm", "site")) {
      for (String url : urls) {
        Reply reply = get(at, url);
        String text =
            reply.status() == 200 && url.startsWith("/workbook")
                ? Workbooks.sheets(reply.bytes(), scratch)
                : reply.text();
        assertThat(text + reply.headers())
            .as(at + url)
            .doesNotContain("secret", "TORR", "Montealbín");
      }
    }
  }

  @Test
  void an_anonymous_reader_gets_what_the_owner_has_granted() throws InterruptedException {
    String url = "/stats.csv?var=temp&" + DAYS;
    assertAnsweredByOwner("site", url, body("one", url + "&network=demo"));
    String report = "/report.json?station=VALD&month=" + MONTH;
    String day = " --from %s --to %s".formatted(MONTH.atDay(1), MONTH.atDay(2));
    all.run("site", "flag -s demo@lab/VALD -v rain --as suspect --reason gate-code" + day + ADMIN);
    assertAnsweredByOwner("site", report, body("site", report));
    assertThat(body("site", report + "&token=" + TOKEN)).contains("gate-code");
    assertThat(body("site", report))
        .contains("suspect, from")
        .doesNotContain("gate-code", "reason of", "private");
    assertThat(body("site", url + "&token=" + TOKEN)).contains("secret@lab");
  }

  @ParameterizedTest
  @CsvSource({
    "secret, '', hub",
    "demo, secret, hub",
    "demo secret, '', hub",
    "demo, '', (anonymous) hub",
    "demo, '', farm store",
    "'', '', hub"
  })
  void the_owner_refuses_what_a_path_may_not_read(String readable, String selected, String path) {
    assertThat(ask("demo", "demo", "farm hub").succeeded()).isTrue();
    Future<?> call = ask(readable, selected, path);
    assertThat(call.failed()).isTrue();
  }

  private static Future<?> ask(String readable, String selected, String path) {
    var question = RelayedQuestion.newBuilder().setRevision(StatisticsRequest.REVISION);
    List<String> clusters = List.of(path.split(" "));
    question
        .getTicketBuilder()
        .setRequestId(ByteString.copyFromUtf8(UUID.randomUUID().toString().substring(0, 16)))
        .setOrigin(clusters.get(0))
        .addAllPath(clusters);
    Stream.of(readable.split(" "))
        .filter(name -> !name.isEmpty())
        .forEach(name -> question.addReadableBuilder().setNetwork(name).setShownAs(name));
    question
        .getStatisticsBuilder()
        .addVariables("temp")
        .getSelectionBuilder()
        .addAllNetworks(selected.isEmpty() ? List.of() : List.of(selected));
    Future<?> call =
        all.node("lab").call(FederationServiceGrpcClient.Ask, List.of(question.build()));
    NodeFixture.await(call.otherwiseEmpty());
    return call;
  }

  @ParameterizedTest
  @FieldSource("OF_ONE_OWNER")
  @Tag("thorough")
  void the_askers_own_rules_travel_with_its_question(String url) throws InterruptedException {
    String others = body("one", url);
    assertAnsweredByOwner("critic", url, body("edited", url));
    assertThat(body("hub", url)).isEqualTo(others);
    assertThat(body("farm", url)).isEqualTo(others);
  }

  @Test
  void the_askers_rules_change_its_results_alone() {
    String url = "/stats.csv?station=VILL&var=temp&every=all&stat=count&zone=UTC&" + DAYS;
    assertThat(body("critic", url)).contains(",144.0,");
    assertThat(get("lab", url + "&scope=local").text()).contains(",168.0,");
    String report = "/report.json?station=VALD&month=" + MONTH;
    assertThat(body("critic", report)).contains("unplugged", "offset-by-hand");
    assertThat(get("lab", report + "&scope=local").text())
        .contains("unplugged")
        .doesNotContain("offset-by-hand", "reason of");
    assertThat(all.run("lab", "flag --list")).doesNotContain("VILL");
  }

  @Test
  void the_askers_recent_flag_counts_in_its_overview() {
    String url = "/overview.csv?station=QUIN&wait=60";
    assertThat(body("hub", url)).contains("unlike nearby stations");
    assertThat(body("critic", url)).contains("QUIN", "Flagged suspect");
  }

  @Test
  void neither_a_copy_of_another_network_nor_a_hubs_records_make_rows_travel() throws Exception {
    all.start("mirror");
    all.start("client");
    all.partners("mirror", "", "lab", "--share demo,secret --allow copy,forward");
    all.run("mirror", "peer copy lab secret");
    eventually(
        "the copy", () -> assertThat(all.run("mirror", "stations --scope local")).contains("MONT"));
    String url = "/report.json?station=VALD&month=" + MONTH;
    String statistics = "/stats.csv?station=VALD&var=temp&" + DAYS;
    eventually("the owner's report", () -> assertThat(body("mirror", url)).contains("unplugged"));
    assertAnsweredByOwner("mirror", statistics, body("one", statistics));
    all.partners("client", "", "mirror", "--share demo@lab");
    awaitShared("client", "demo@lab");
    all.run("mirror", "station set demo@lab/VALD --name Renamed");
    assertThat(body("mirror", url)).contains("Renamed");
    assertAnsweredByOwner("client", url, body("one", url));
  }

  @Test
  void a_check_from_rows_leaves_out_what_the_owner_has_flagged() throws Exception {
    all.start("owner");
    all.start("reader");
    var lines = new ArrayList<>(List.of("network,station,time,air_temperature[Cel]"));
    for (int hour = 0; hour < 240; hour++) {
      lines.add(
          "town,MAST,%s:00Z,%d"
              .formatted(
                  MONTH.atDay(1).atStartOfDay().plusHours(hour), hour < 100 ? hour % 24 / 2 : 7));
    }
    all.put("owner", lines.toArray(String[]::new));
    all.add("reader", "owner");
    all.awaitCurrent("reader", "owner");
    String url = "/check.csv?station=MAST&" + DAYS;
    assertThat(body("reader", url)).contains("MAST").isEqualTo(body("owner", url));
    all.run(
        "owner",
        "flag -s town/MAST -v air_temperature --as bad --public --reason frozen --from "
            + MONTH.atDay(5));
    assertThat(body("reader", url)).doesNotContain("MAST").isEqualTo(body("owner", url));
  }

  @Test
  void the_history_of_a_partners_station_is_the_owners() {
    var atLab = new StationCalls(all.node("lab")).show("stations: 'VALD'");
    for (String named : List.of("VALD", "demo/VALD", "demo@lab/VALD")) {
      assertThat(new StationCalls(all.node("farm")).show("stations: '%s'".formatted(named)))
          .singleElement()
          .satisfies(entry -> {
            assertThat(entry.getNetwork()).isEqualTo("demo@lab");
            assertThat(entry.getHistory().getPeriodsList())
                .isNotEmpty()
                .isEqualTo(atLab.get(0).getHistory().getPeriodsList());
          });
    }
    assertThat(new StationCalls(all.node("farm")).show("stations: 'MONT'")).isEmpty();
    assertThat(new StationCalls(all.node("farm")).show("stations: 'VALD' scope: SCOPE_LOCAL"))
        .isEmpty();
  }

  @Test
  void the_history_of_a_partners_station_needs_the_right_to_its_network() {
    var anonymous = new StationCalls(all.node("site"));
    assertThat(anonymous.show("stations: ['VALD', 'MONT']"))
        .map(ShowResponse.Entry::getStation)
        .containsExactly("VALD");
    assertThat(new StationCalls(all.node("site"), TOKEN).show("stations: 'MONT'")).hasSize(1);
  }

  @Test
  void a_copy_answers_every_question_while_its_owner_is_down() throws Exception {
    all.start("field");
    all.start("vault");
    all.run("field", "put --network demo " + scratch.resolve("files/weather-60min.csv"));
    all.run("field", "station set demo/VALD --name Valley");
    all.partners("vault", "", "field", "--share demo --allow copy");
    awaitShared("vault", "demo@field");
    try (var log = new CapturedLog()) {
      all.run("vault", "peer copy field demo");
      eventually(
          "the copy", () -> assertThat(log.text()).contains("peer field: the copy is complete"));
    }
    List<String> urls =
        List.of(
            "/stats.csv?network=demo&var=temp&" + DAYS,
            "/check.csv?network=demo&" + WEEK,
            "/check.csv?station=VALD&" + WEEK,
            "/workbook.xlsx?network=demo&" + DAYS,
            "/report.json?station=VALD&month=" + MONTH);
    Function<String, String> figures = url -> body("vault", url).split("\"notes\"|Symbols", 2)[0];
    List<String> before = urls.stream().map(figures).toList();
    all.node("field").stop();
    for (String url : urls) {
      String fromCopy = eventually("the outage", () -> figures.apply(url + "&max-copy-age=1h"));
      if (!url.startsWith("/workbook")) { // a workbook states the age of the copy among its figures
        assertThat(fromCopy).isEqualTo(before.get(urls.indexOf(url)));
      }
      eventually(
          "a refusal of " + url, () -> assertThat(get("vault", url).status()).isEqualTo(503));
    }
    var histories = new StationCalls(all.node("vault"));
    assertThat(histories.show("stations: 'demo@field/VALD'")).hasSize(1);
    for (String unrecorded : List.of("demo@field/ARRO", "NOWHERE")) {
      assertThatThrownBy(() -> histories.show("stations: '%s'".formatted(unrecorded)))
          .isInstanceOfSatisfying(
              NodeFixture.Refused.class,
              e -> assertThat(e.status).isEqualTo(GrpcStatus.UNAVAILABLE));
    }
  }
}
