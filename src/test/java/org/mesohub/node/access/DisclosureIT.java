package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.federation.Organisations;

/** What visitors, partners and limited tokens get of a network, as its owner chooses. */
class DisclosureIT {
  private static final String OPS =
      "rateLimit: {burst: 10000}, tokens: [{principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}]";
  private static final String RULE = "burglar";

  /** The names, and the values 21.37 °C and 19.83 °C, also in degrees Fahrenheit. */
  private static final Pattern INDOOR =
      Pattern.compile("(?i)indoor|(?<![0-9:])(21\\.37|70\\.466|19\\.83|67\\.694)(?![0-9])");

  private static final String CALL = "/mesohub.v1.ObservationService/";
  private static final String TABLE = "/erddap/tabledap/observations";
  private static final String EDR = "/edr/collections/insitu-observations";
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);
  private static final String FROM = NOW.minus(3, ChronoUnit.DAYS).toString().substring(0, 10);
  private static final String TO = NOW.plus(2, ChronoUnit.DAYS).toString().substring(0, 10);
  private static final String DAYS = " --from=" + FROM + " --to=" + TO;

  /** Reads that show indoor sensors to a caller who may see them. */
  private static final List<String> REVEALING =
      List.of(
          "get" + DAYS,
          "get --derive --units=english --qc=mark" + DAYS,
          "latest",
          "/mesohub.v1.StationService/Show {\"stations\":[\"ROOF\"]}",
          CALL + "Stations {}",
          "/overview.json?scope=all",
          "/erddap/info/observations/index.csv",
          TABLE + ".csv",
          TABLE + ".nc",
          TABLE + ".csv?&orderByMax(%22station,time%22)",
          EDR,
          EDR + "/locations/NET:ROOF",
          "/v2/stations/metadata?sensorvars=1",
          "/v2/stations/latest?stid=ROOF",
          "/v2/stations/timeseries?stid=ROOF&recent=600");

  /** Reads that succeed for every caller, and may mention other variables. */
  private static final List<String> OTHERS =
      List.of(
          "get --var=snow_depth" + DAYS,
          "stats --var=temp" + DAYS,
          "check" + DAYS,
          "/indices.csv?station=NET/ROOF&index=TXx",
          "/report.json?station=NET/ROOF&month=" + NOW.minusSeconds(600).toString().substring(0, 7),
          "/workbook.xlsx?from=" + FROM + "&to=" + TO,
          "/plot.png?station=NET/ROOF",
          "/pages/series?station=NET/ROOF",
          "/grpcComm.CommunicationService/getHandler {\"fromSender\":\"external-client\",\"getRequest\":{\"queryParams\":{\"fromUtc\":\"%s 00:00:00\",\"toUtc\":\"%s 00:00:00\"}}}"
              .formatted(FROM, TO),
          "/pages/variables",
          "/pages/columns",
          "/pages/holdings");

  /** Reads that name the variable VAR. */
  private static final List<String> NAMING =
      List.of(
          "get --var=VAR" + DAYS,
          "get --var=temp --where=VAR>0" + DAYS,
          "get --count --where=VAR>0" + DAYS,
          "latest --var=VAR",
          "stats --var=VAR" + DAYS,
          "stats --var=temp --where=VAR>0" + DAYS,
          "/overview.csv?scope=all&var=VAR",
          TABLE + ".csv?station&VAR%3E0",
          EDR + "/locations/NET:ROOF?parameter-name=VAR");

  @TempDir Path folder;
  private Organisations all;

  private record Response(boolean succeeded, String text) {
    boolean reveals() {
      return INDOOR.matcher(text).find() || text.contains(RULE);
    }

    /** A refusal repeats the name that it does not know. */
    Response withoutQuoted(String name) {
      return new Response(succeeded, text.replaceAll("['\"]" + name, ""));
    }
  }

  @BeforeEach
  void open() {
    all = new Organisations(folder);
  }

  @AfterEach
  void close() {
    all.close();
  }

  private Client start(String name, String security, String... yaml) throws Exception {
    String text = "security: {" + security + "}\n" + String.join("\n", yaml);
    return new Client(all.start(name, text).port(), "ops-token");
  }

  private static Client visitor(Client ops) {
    return new Client(ops.port(), "");
  }

  /** A console with a flagged indoor value, a second sensor marked as indoor, and a dismissal. */
  private static void putHome(Client ops) {
    String rows = "station,time,latitude,longitude,TMPF,indoor_temperature[Cel],Den\n";
    for (int minutes : List.of(2 * 24 * 60, 20, 10)) {
      rows += "ROOF,%s,40,-111,50,21.37,19.83\n".formatted(NOW.minusSeconds(60L * minutes));
    }
    ops.ok("put - --network=home --column=Den=indoor_temperature[Cel]#1", rows);
    ops.ok("flag -s home/ROOF -v indoor_temperature --as=suspect --reason=oven" + DAYS);
    ops.post(
            "/mesohub.v1.StationService/Edit",
            """
            {"edits": [
              {"network": "home", "station": "ROOF", "dismissal": {"alert": "%s"}},
              {"network": "home", "station": "ROOF", "sensor": {"variable": "indoor_temperature", "model": "WH32"}}]}\
            """
                .formatted(RULE))
        .expect(200);
  }

  /** Runs a command, or requests a path; a body after the path makes it a POST. */
  private Response read(Client client, String request) throws IOException {
    if (!request.startsWith("/")) {
      Client.Result result = client.run(request, "");
      return new Response(result.code() == 0, result.out() + result.err());
    }
    String[] parts = request.split(" ", 2);
    HttpProbe.Reply reply =
        parts.length == 1 ? client.get(request) : client.post(parts[0], parts[1]);
    var text = new StringBuilder(new String(reply.bytes(), ISO_8859_1));
    Pattern.compile("\"data\":\"([^\"]+)") // the 2018 contract
        .matcher(reply.text())
        .results()
        .forEach(data -> text.append(new String(Base64.getDecoder().decode(data.group(1)), UTF_8)));
    if (reply.text().startsWith("PK")) {
      Path file = Files.write(folder.resolve("response.xlsx"), reply.bytes());
      try (var workbook = new ZipFile(file.toFile())) {
        for (ZipEntry part : workbook.stream().toList()) {
          text.append(new String(workbook.getInputStream(part).readAllBytes(), UTF_8));
        }
      }
    }
    return new Response(reply.status() == 200, text.toString());
  }

  /** Fails with all requests whose responses do not pass a test. */
  private void assertAll(
      Client client, String network, List<String> requests, Predicate<Response> test)
      throws IOException {
    var failed = new ArrayList<String>();
    for (String request : requests) {
      Response response = read(client, request.replace("NET", network));
      if (!test.test(response)) {
        failed.add("%s: %.300s%n".formatted(request, response));
      }
    }
    assertThat(failed).isEmpty();
  }

  private static List<String> naming(String variable) {
    return NAMING.stream().map(request -> request.replace("VAR", variable)).toList();
  }

  private void assertShown(Client client, String network) throws IOException {
    assertAll(client, network, REVEALING, one -> one.succeeded && one.reveals());
    assertAll(client, network, naming("indoor_temperature"), Response::succeeded);
  }

  private void assertWithheld(Client visitor, String network) throws IOException {
    for (List<String> requests : List.of(REVEALING, OTHERS)) {
      assertAll(visitor, network, requests, one -> one.succeeded && !one.reveals());
    }
    for (String name : List.of("indoor_temperature", "Den")) {
      assertAll(
          visitor,
          network,
          naming(name),
          one -> !one.succeeded && !one.withoutQuoted(name).reveals());
    }
    assertThat(visitor.ok("latest")).contains("ROOF", ",50");
    assertThat(visitor.get("/overview.csv?scope=all").text()).doesNotContain("suspect");
  }

  private static String events(Client visitor) throws Exception {
    try (var lines =
        new BufferedReader(
            new InputStreamReader(
                new HttpProbe(visitor.port()).open("/events?&.since=0"), UTF_8))) {
      return lines.lines().takeWhile(line -> !line.startsWith("id:")).collect(Collectors.joining());
    }
  }

  /** The reads that only a cluster with the rows can serve. */
  private static void assertHistoryWithheld(Client visitor) throws Exception {
    for (String text : List.of(visitor.ok("get --history" + DAYS), events(visitor))) {
      assertThat(text).contains("ROOF").doesNotContainPattern(INDOOR);
    }
  }

  @Test
  void visitors_of_the_owner_and_of_a_partner_get_no_indoor_sensor() throws Exception {
    Client lab = start("lab", OPS);
    Client hub = start("hub", OPS);
    putHome(lab);
    hub.ok("peer join " + lab.ok("peer invite hub --share=home --allow=anonymous,copy").strip());

    assertThat(lab.ok("access publish home --dry-run"))
        .contains("exact positions: 1", "withheld:\n  indoor sensors: indoor_temperature");
    visitor(lab).get(TABLE + ".csv").expect(401);
    lab.ok("access publish home --indoor=show");
    assertThat(lab.ok("access publish home")).contains("all indoor sensors");
    assertShown(visitor(lab), "home");
    String tag = visitor(lab).get(TABLE + ".csv").header("etag");
    lab.ok("access publish home --indoor=withhold");
    assertWithheld(visitor(lab), "home");
    assertHistoryWithheld(visitor(lab));
    new HttpProbe(lab.port()).get(TABLE + ".csv", "if-none-match", tag).expect(200);
    assertThat(lab.ok("station show ROOF")).contains(RULE, "indoor");

    eventually("the share", () -> hub.ok("access publish home@lab"));
    assertWithheld(visitor(hub), "home@lab");
    assertWithheld(hub, "home@lab");
    lab.ok("peer share hub home --allow=anonymous,copy,indoor");
    assertShown(hub, "home@lab");
    assertWithheld(visitor(hub), "home@lab");

    hub.ok("peer copy lab home");
    eventually("the copy", () -> assertThat(hub.ok("get --history" + DAYS)).contains("21.37"));
    assertWithheld(visitor(hub), "home@lab");
    assertHistoryWithheld(visitor(hub));
  }

  @Test
  void visitors_get_no_earlier_version_of_a_column_that_became_indoor() throws Exception {
    Client ops = start("lab", OPS);
    Client visitor = visitor(ops);
    String rows = "station,time,latitude,longitude,TMPF,Den\n%s,%s,40,-111,50,%s\n";
    String put = "put - --column=Den=air_temperature[Cel]#1 --network=";
    ops.ok(put + "home", rows.formatted("ROOF", NOW.minusSeconds(600), "19.83"));
    ops.ok(put + "school", rows.formatted("HALL", NOW.minusSeconds(600), "18.25"));
    String before = " --as-of=" + lastCommit(ops) + DAYS;
    ops.ok("access publish home");
    ops.ok("access publish school --indoor=show");
    String chart = "/pages/series?station=home/ROOF&units=metric";
    assertThat(visitor.get(chart).text()).contains("19.83");

    ops.ok("sensors set home/ROOF Den=indoor --apply");

    assertAll(
        visitor,
        "home",
        List.of(
            "get --history" + DAYS,
            "get --history --deletions" + DAYS,
            "get --history" + before,
            "get --as-of=" + lastCommit(ops) + DAYS,
            "/v2/stations/latency?stid=ROOF&recent=600"),
        one -> one.succeeded && one.text.contains("ROOF") && !one.text.contains("19.83"));
    assertAll(
        visitor,
        "home",
        List.of(
            "get" + before,
            "latest" + before,
            "stats --var=temp" + before,
            "get --count --where=air_temperature>0" + before,
            chart + "&as-of=1"),
        one -> !one.succeeded && one.text.contains("is withheld, because earlier values"));
    assertThat(visitor.get(chart).expect(200).text()).contains("[10]").doesNotContain("19.83");
    assertThat(read(visitor, "get --history" + DAYS).text)
        .contains("the history of home has no values", "18.25");
    assertThat(visitor.ok("get --history --where=air_temperature>0Cel" + DAYS))
        .contains("HALL")
        .doesNotContain("ROOF");
    visitor.ok("export " + folder.resolve("export") + DAYS);
    for (String option : List.of(" --history" + DAYS, before)) {
      assertThat(ops.ok("get" + option)).contains("19.83");
      assertThat(read(visitor, "get --station=school/HALL" + option).text)
          .contains("18.25")
          .doesNotContain("indoor");
    }
  }

  private static String lastCommit(Client ops) {
    return new JsonObject(ops.post(CALL + "Commits", "{\"limit\":1}").expect(200).text())
        .getJsonArray("commits")
        .getJsonObject(0)
        .getString("commit");
  }

  @Test
  void a_network_that_is_public_by_the_configuration_withholds_indoor_sensors_until_chosen()
      throws Exception {
    Client ops =
        start(
            "lab",
            OPS + ", anonymous: [read]",
            "objects: {keepSources: true}",
            "alerts: [{name: " + RULE + ", when: silent, webhook: 'http://127.0.0.1:1/'}]");
    Client visitor = visitor(ops);
    putHome(ops);
    ops.ok(
        "put - --network=school",
        "station,time,TMPF,indoor_temperature[Cel]\nHALL,%s,51,18.25\n".formatted(NOW));
    assertThat(ops.ok("access list")).contains("home,public,ops,,withheld");
    assertThat(visitor.ok("get" + DAYS)).contains("ROOF").doesNotContainPattern(INDOOR);
    assertThat(ops.ok("alerts --json")).contains(RULE);
    assertThat(visitor.ok("alerts --json")).doesNotContain(RULE, "silent");

    ops.ok("access show school indoor");

    ops.ok("network rename home house");

    assertThat(ops.ok("access list"))
        .contains("house,public,ops,,withheld", "school,public,ops,,shown");
    assertThat(ops.ok("objects")).contains("sources/");
    assertThat(visitor.ok("objects")).doesNotContain("sources/");
    assertThat(visitor.ok("get --network=house" + DAYS)).doesNotContainPattern(INDOOR);
    for (String request :
        List.of(
            "get --qc=mark" + DAYS,
            "latest",
            "stats --var=indoor_temperature" + DAYS,
            "stats --var=indoor_temperature --by=all" + DAYS,
            "/overview.csv?var=indoor_temperature",
            TABLE + ".csv?indoor_temperature&orderByMax(%22indoor_temperature%22)",
            TABLE + ".csv?station,indoor_temperature&orderByMean(%22station%22)")) {
      assertThat(read(visitor, request).text)
          .as(request)
          .contains("18.25")
          .doesNotContain("21.37", "19.83", "suspect");
    }
    for (String request :
        List.of(
            "get --where=indoor_temperature>0" + DAYS,
            TABLE + ".csv?station&indoor_temperature%3E0")) {
      assertThat(read(visitor, request).text).as(request).contains("HALL").doesNotContain("ROOF");
    }
  }

  @Test
  void choices_follow_a_rename_and_a_restore() throws Exception {
    Client ops = start("lab", OPS);
    putFarm(ops, "farm");
    ops.ok("access publish farm");
    ops.ok("access show farm pond");
    ops.ok("access withhold farm humidity");
    ops.ok("network rename farm dale");
    ops.ok("backup " + folder.resolve("backup"));

    var restored = new Client(all.lose("lab").port(), "ops-token");
    restored.ok("restore " + folder.resolve("backup"));

    assertThat(restored.ok("access resume")).contains("public networks: dale");
    assertThat(visitor(restored).ok("get" + DAYS))
        .contains("10.5", "0.77")
        .doesNotContain("63.21", "18.88", "21.37");
  }

  private static void putFarm(Client ops, String network) {
    ops.ok(
        "put - --network=" + network,
        "station,time,air_temperature[Cel],relative_humidity[%],indoor_temperature[Cel],pond[m],Lounge[m]\n"
            + "BARN,%s,10.5,63.21,21.37,0.77,18.88\n".formatted(NOW.minusSeconds(600)));
    ops.ok("station set " + network + "/BARN --attribute=phone=555-0100 --attribute=soil=loam");
    ops.ok("station note " + network + "/BARN gate-code");
  }

  /** Everything that a reader gets of the station of {@link #putFarm}. */
  private static String farm(Client reader, String network) {
    String station = network + "/BARN";
    return reader.ok("get --station=" + station + DAYS)
        + reader.ok("latest --station=" + station)
        + reader
            .post("/mesohub.v1.StationService/Show", "{\"stations\":[\"" + station + "\"]}")
            .expect(200)
            .text();
  }

  @Test
  void all_outside_readers_get_what_is_chosen_and_nothing_else() throws Exception {
    Client lab = start("lab", OPS);
    Client hub = start("hub", OPS);
    putFarm(lab, "farm");
    putFarm(lab, "own");
    Client.Result invited = lab.run("peer invite hub --share=farm", "");
    assertThat(invited.err())
        .contains("columns of unknown meaning: Lounge, pond", "attributes: phone, soil");
    hub.ok("peer join " + invited.out().strip());
    lab.ok("access publish farm");
    var limited =
        new Client(
            lab.port(), lab.ok("token create own --rights=read,delete --network=own").strip());
    var writer = new Client(lab.port(), lab.ok("token create feed --rights=put").strip());
    Map<Client, String> outside =
        Map.of(visitor(lab), "farm", limited, "farm", writer, "farm", hub, "farm@lab");

    outside.forEach((reader, network) ->
        assertThat(farm(reader, network))
            .contains("10.5", "63.21")
            .doesNotContain(
                "21.37",
                "pond",
                "0.77",
                "Lounge",
                "18.88",
                "phone",
                "555-0100",
                "loam",
                "gate-code"));

    assertThat(lab.run("access withhold farm humdity", "").err())
        .contains("no variable or heading 'humdity'");
    lab.ok("access show farm pond attribute:soil");
    lab.ok("access withhold farm humidity");
    lab.ok(
        "put - --network=farm",
        "station,time,later[m]\nBARN,%s,4.44\n".formatted(NOW.minusSeconds(600)));

    outside.forEach((reader, network) -> {
      assertThat(farm(reader, network))
          .contains("10.5", "0.77", "loam")
          .doesNotContain("63.21", "21.37", "Lounge", "later", "4.44", "phone", "gate-code");
      String rows = " --network=" + network + DAYS;
      assertThat(reader.ok("get --where=pond>0" + rows)).contains("BARN");
      assertThat(reader.ok("get --where=humidity>0" + rows)).doesNotContain("BARN");
      assertThat(reader.ok("stats --var=humidity" + rows)).doesNotContain("63.2");
      assertThat(reader.ok("get --var=dew_point_temperature --derive" + rows))
          .doesNotContain("3.80");
    });
    lab.ok("flag -s farm/BARN -v temp --as=suspect --reason=shield --public" + DAYS);
    lab.ok("adjust -s farm/BARN -v pond --gain=2 --reason=secret" + DAYS);
    for (Client reader : List.of(visitor(lab), limited)) {
      assertThat(reader.ok("station show farm/BARN"))
          .contains("shield", "gain 2")
          .doesNotContain("secret", "gate-code", ",ops");
    }
    assertThat(hub.ok("get --var=temp" + DAYS)).doesNotContain("own");
    assertThat(lab.ok("get --var=dew_point_temperature --derive --network=farm" + DAYS))
        .contains("3.80");

    assertThat(farm(limited, "own")).contains("63.21", "21.37", "18.88", "555-0100", "gate-code");
    assertThat(limited.ok("get -f csv" + DAYS).lines().skip(1))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("farm,").doesNotContain("63.21", "21.37", "18.88"),
            row -> assertThat(row).startsWith("own,").contains("63.21", "21.37", "18.88"));
    assertThat(limited.run("delete --network=farm --yes", "").err()).contains("no access to");
    limited.ok("delete --station=BARN --yes");
    assertThat(lab.ok("get" + DAYS)).contains("farm,").doesNotContain("own,");
    lab.ok("access publish farm --stop");
    assertThat(limited.run("get --network=farm" + DAYS, "").err()).contains("no access to");
  }

  @Test
  void a_mark_covers_a_heading_that_a_profile_names_by_a_pattern_and_its_corrections_by_hand()
      throws Exception {
    Client ops = start("lab", OPS);
    String put = "put - --network=home --station=ECO --zone=UTC";
    ops.ok(
        put,
        """
        Time,Outdoor Temperature(℃),ABS Pressure(hPa),Gust(m/s),Wind Direction(°)
        2024/07/13 01:00,13.5,990.0,5.17,200
        2024/07/13 02:00,13.0,990.1,6.17,201
        """);
    ops.ok(put + " --source=fix", "time,wind_speed_of_gust[m/s]\n2024-07-13T02:00Z,7.17\n");
    ops.ok("access publish home");
    assertThat(visitor(ops).ok("get")).contains("5.17", "7.17");

    assertThat(ops.ok("sensors set home/ECO air_temperature=degF --apply"))
        .contains("2 stored values");
    ops.ok("sensors set home/ECO Gust(m/s)=private --apply");

    assertThat(visitor(ops).ok("get")).contains("13.5").doesNotContain(".17");
    assertThat(ops.ok("get --var=private_wind_speed_of_gust")).contains("5.17", "7.17");
    ops.ok("sensors set home/ECO Gust(m/s)=wind_speed_of_gust --apply");
    assertThat(visitor(ops).ok("get")).contains("5.17", "7.17");
  }

  @Test
  void latest_is_the_last_row_with_a_disclosed_value_whether_or_not_a_withheld_one_fails()
      throws Exception {
    Client lab = start("lab", OPS);
    Client hub = start("hub", OPS);
    lab.ok(
        "put - --network=home",
        """
        station,time,air_temperature[Cel],indoor_temperature[Cel]
        BESIDE,2024-03-01T00:00Z,5,21
        BESIDE,2024-05-01T00:00Z,99,21
        ALONE,2024-03-01T00:00Z,6,
        ALONE,2024-04-01T00:00Z,,21
        ALONE,2024-05-01T00:00Z,,21
        INSIDE,2024-04-01T00:00Z,,21
        INSIDE,2024-05-01T00:00Z,,21
        """);
    lab.ok("access publish home");
    hub.ok("peer join " + lab.ok("peer invite hub --share=home").strip());
    eventually("the share", () -> assertThat(hub.ok("get --network=home@lab")).contains("INSIDE"));
    assertLatestDisclosed(visitor(lab), "home");
    assertLatestDisclosed(hub, "home@lab");

    for (String station : List.of("BESIDE", "ALONE", "INSIDE")) {
      lab.ok(
          "flag -v indoor_temperature --as=bad --reason=oven --from=2024-04-20 --to=2024-05-10 -s home/"
              + station);
    }

    assertLatestDisclosed(visitor(lab), "home");
    assertLatestDisclosed(hub, "home@lab");
  }

  private static void assertLatestDisclosed(Client reader, String network) {
    String alone = network + ",ALONE,2024-03-01T00:00:00Z,6";
    assertThat(reader.ok("latest --network=" + network).lines().skip(1))
        .containsExactly(
            alone,
            network + ",BESIDE,2024-03-01T00:00:00Z,5",
            network + ",INSIDE,2024-05-01T00:00:00Z,");
    assertThat(reader.ok("latest -s " + network + "/ALONE").lines().skip(1)).containsExactly(alone);
  }

  @Test
  void a_withheld_variable_takes_its_extremes_and_the_texts_of_reports_with_it() throws Exception {
    Client ops = start("lab", OPS);
    ops.ok(
        "put - --network=air",
        "2019/07/01 11:53\nKJFK 011153Z 32010KT 10SM FEW250 19/16 A2992 RMK AO2 T01890156 10211 20172\n");
    ops.ok("access publish air");
    assertThat(visitor(ops).ok("get")).contains("T01890156", "18.9", "21.1");

    ops.ok("access withhold air temperature");

    assertThat(visitor(ops).ok("get")).contains("15.6").doesNotContain("T01890156", "18.9", "21.1");
  }

  @Test
  void a_withheld_variable_takes_the_column_of_its_heading_with_it() throws Exception {
    Client ops = start("lab", OPS);
    ops.ok(
        "put - --network=farm --zone=UTC --accept",
        """
        "TOA5","MAST","CR1000","1","Std.22","CPU:mast.CR1","1","Table"
        "TIMESTAMP","RECORD","T2m","Pond"
        "TS","RN","Deg C",""
        "","","Avg","Avg"
        "2016-01-09 15:30:00",0,0.711,42.5
        "2016-01-09 15:40:00",1,0.812,42.6
        """);
    ops.ok("access publish farm");
    ops.ok("access show farm unknown");
    assertThat(visitor(ops).ok("get")).contains("air_temperature", "T2m", "0.711");

    ops.ok("access withhold farm air_temperature");

    assertThat(visitor(ops).ok("get")).contains("42.5").doesNotContain("0.711");
  }

  @Test
  void totals_of_rain_apply_the_rules_of_their_gauge_for_every_reader() throws Exception {
    Client ops = start("lab", OPS);
    ops.ok(
        "put - --network=farm",
        """
        station,time,precipitation_since_0000_utc[mm],private_pump[mm]
        A,2024-05-01T01:00Z,0,1
        A,2024-05-01T02:00Z,2,1
        A,2024-05-01T03:00Z,9,1
        A,2024-05-01T04:00Z,10,1
        """);
    ops.ok("adjust -s farm/A -v rain --gain=3 --reason=funnel --from=2024-05-01T03:00Z");
    ops.ok("adjust -s farm/A -v private_pump --gain=2 --reason=pump");
    ops.ok("access publish farm");

    String total =
        "stats -v precipitation --every=day --zone=UTC -f csv --from=2024-05-01 --to=2024-05-02";
    assertThat(visitor(ops).ok(total)).contains("farm,A").isEqualTo(ops.ok(total));
  }
}
