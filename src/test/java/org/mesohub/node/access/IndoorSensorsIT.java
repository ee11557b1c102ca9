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

/** What visitors learn of indoor sensors and alert rules, at the owner and at a partner. */
class IndoorSensorsIT {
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
              {"network": "home", "station": "ROOF", "sensor": {"variable": "indoor_temperature", "model": "WH32"}}]}"""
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
        .contains("exact positions: 1", "indoor sensors (withheld): indoor_temperature");
    visitor(lab).get(TABLE + ".csv").expect(401);
    lab.ok("access publish home --indoor=show");
    assertThat(lab.ok("access publish home")).contains("indoor sensors (public)");
    assertShown(visitor(lab), "home");
    String tag = visitor(lab).get(TABLE + ".csv").header("etag");
    lab.ok("access publish home --indoor=withhold");
    assertWithheld(visitor(lab), "home");
    assertHistoryWithheld(visitor(lab));
    new HttpProbe(lab.port()).get(TABLE + ".csv", "if-none-match", tag).expect(200);
    assertThat(lab.ok("station show ROOF")).contains(RULE, "indoor");

    eventually("the share", () -> hub.ok("access publish home@lab"));
    assertWithheld(visitor(hub), "home@lab");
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
        one -> !one.succeeded && one.text.contains("no anonymous access to commit"));
    assertThat(visitor.get(chart).expect(200).text()).contains("[10]").doesNotContain("19.83");
    assertThat(read(visitor, "get --history" + DAYS).text)
        .contains("the history of home has no values", "18.25");
    assertThat(visitor.ok("get --history --where=air_temperature>0" + DAYS))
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
  void a_network_that_is_public_by_the_configuration_keeps_its_columns_until_that_is_changed()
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
    assertThat(ops.ok("access list")).contains("home,public,ops,,shown");
    assertThat(visitor.ok("get" + DAYS)).contains("21.37");
    assertThat(visitor.ok("objects")).contains("sources/");
    assertThat(visitor.ok("alerts --json")).contains("rule-1").doesNotContain(RULE);

    ops.ok("access publish home --indoor=withhold");
    ops.ok("network rename home house");

    assertThat(ops.ok("access list"))
        .contains("house,public,ops,,withheld", "school,public,ops,,shown");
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

    ops.ok("backup " + folder.resolve("backup"));
    var restored = new Client(all.lose("lab").port(), "ops-token");
    restored.ok("restore " + folder.resolve("backup"));
    restored.ok("access resume");
    JsonObject preview =
        new JsonObject(
            restored
                .post("/mesohub.v1.SettingsService/PreviewPublication", "{\"network\":\"house\"}")
                .expect(200)
                .text());
    assertThat(preview.getMap())
        .containsEntry("alreadyPublic", true)
        .containsEntry("indoorWithheld", true);
    assertThat(visitor(restored).ok("get" + DAYS)).contains("ROOF").doesNotContainPattern(INDOOR);
  }
}
