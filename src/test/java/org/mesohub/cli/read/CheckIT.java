package org.mesohub.cli.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.grpc.CheckCodec;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckServiceGrpcClient;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.StationServiceGrpcClient;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.weather.check.Reviews;

/** The command {@code check} against one node: ten days of eight stations in two networks. */
class CheckIT {
  private static final Instant START = Instant.parse("2024-05-01T00:00:00Z");

  @TempDir static Path folder;
  private static NodeFixture node;

  private record Run(int exit, List<String> rows, String err) {}

  /** S1 reads 8 K high from 8 May, the gauge of S2 is blocked, and S7 has no position. */
  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    var random = new Random(1);
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],lwe_thickness_of_precipitation_amount[mm]/3600s\n");
    var places = EditRequest.newBuilder();
    for (int station = 0; station < 8; station++) {
      for (int hour = 0; hour < 240; hour++) {
        double error = station == 1 && hour >= 168 ? 8 : 0;
        rows.append(
            String.format(
                Locale.ROOT,
                "%s,S%d,%s,%.1f,%d%n",
                station < 2 ? "own" : "other",
                station,
                START.plusSeconds(3_600L * hour),
                15 + 5 * Math.sin(hour * Math.PI / 12) + random.nextGaussian() / 3 + error,
                station != 2 && hour > 50 && hour <= 60 ? 4 : 0));
      }
      if (station < 7) {
        places.addEdits(EditCodec.write(place(station, "45.0" + station, TimeRange.ALL)));
      }
    }
    node.put(rows.toString().getBytes(UTF_8));
    var lastDay =
        new TimeRange(Timestamps.parse("2024-05-10T00:00:00Z"), TimeRange.TIME_END_MICROS);
    places.addEdits(EditCodec.write(place(6, "55", lastDay)));
    NodeFixture.await(node.call(StationServiceGrpcClient.Edit, List.of(places.build())));
  }

  private static Edit place(int station, String latitude, TimeRange period) {
    return new Edit(
        new StationKey(station < 2 ? "own" : "other", "S" + station),
        period,
        new Change.Describe(
            Description.of(latitude, "10", "100"), Set.of(), Map.of(), Map.of(), false),
        "");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Run run(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    int exit = Cli.run(line.split(" ", -1), console);
    return new Run(exit, out.toString(UTF_8).lines().skip(1).toList(), err.toString(UTF_8));
  }

  private static Run ok(String line) {
    Run run = run(line);
    assertThat(run.exit).as(run.err).isZero();
    return run;
  }

  @Test
  void one_station_is_compared_with_other_networks() {
    Run run = ok("check -s S1 --from 2024-05-10 --units english");
    assertThat(run.rows)
        .singleElement()
        .asString()
        .startsWith("own,S1,TMPF,offset,2024-05-10T00:00:00Z,2024-05-10T23:00:00Z,24,")
        .contains("other/S2", ",73.39,,59.04,", "on average 14.", "°F above");
    assertThat(run.err).contains("1 finding at 1 station in 24 rows: offset 1");
    assertThat(ok("check -s S0").rows).isEmpty();
    assertThat(ok("check -s S2 -v precipitation").err)
        .isEqualTo("mesohub: 1 finding at 1 station in 240 rows: dry_gauge 1\n");
  }

  @Test
  void what_was_not_checked_is_in_the_summary_and_has_its_own_listing() {
    Run run = ok("check -s S6,S7 -v temp");
    assertThat(run.rows).isEmpty();
    assertThat(run.err).contains("not checked: neighbours, no position: 240 values of other/S7");
    assertThat(ok("check -s S6 -v temp --unchecked").rows)
        .contains(
            "other,S6,air_temperature[Cel],neighbours,2024-05-10T00:00:00Z,2024-05-10T23:00:00Z,24,too few neighbours");
  }

  @Test
  void findings_become_flags_once_and_can_be_withdrawn() {
    String check = "check -n own,other --from 2024-05-01";
    List<String> found = ok(check).rows;
    assertThat(found).hasSize(2);
    assertThat(found.get(0))
        .contains("S2,", "dry_gauge,2024-05-03T00:00:00Z,2024-05-11T00:00:00Z,8,0.0,,40.0,");
    assertThat(ok(check + " --flag --dry-run").err).contains("would flag 2 spans as bad");
    String suspect = withdrawal(ok(check + " --flag --as suspect"), "2");
    assertThat(ok(check + " --flag --as suspect").err).contains("nothing new to flag");
    String bad = withdrawal(ok(check + " --flag"), "2");

    assertThat(ok("get -s S1 -v air_temperature --qc remove --from 2024-05-07T23:00:00Z").rows)
        .filteredOn(row -> !row.endsWith(","))
        .hasSize(1);
    Run again = ok(check + " --flag");
    assertThat(again.rows).isEmpty();
    assertThat(again.err).contains("nothing new to flag");
    assertThat(ok(check + " --raw").rows).isEqualTo(found);

    ok(bad);
    ok(suspect);
    assertThat(ok(check).rows).isEqualTo(found);
  }

  private static String withdrawal(Run run, String spans) {
    assertThat(run.err).contains("flagged " + spans + " spans");
    return run.err.split("undo with: mesohub ", -1)[1].lines().findFirst().orElseThrow();
  }

  private static void put(String table) {
    node.put(table.getBytes(UTF_8));
  }

  @Test
  void rows_without_a_variable_that_has_checks_have_not_passed() {
    put("network,station,time,SOLR\nsun,PV,2020-01-01T12:00:00Z,300\n");
    assertThat(ok("check -n sun").err)
        .isEqualTo("mesohub: not checked: no selected values that have checks: sun/PV\n");
  }

  @Test
  void a_box_selects_the_rows_of_a_station_that_has_left_it() {
    put(
        """
        network,station,time,latitude,longitude,air_temperature[Cel]
        van,V,2019-01-01T00:00:00Z,-30,20,99
        van,V,2019-01-02T00:00:00Z,-33,20,98
        """);
    assertThat(ok("check --bbox 19,-31,21,-29").rows)
        .singleElement()
        .asString()
        .startsWith("van,V,air_temperature[Cel],range,2019-01-01T00:00:00Z,");
  }

  @Test
  void an_earlier_commit_is_checked_under_its_ids() {
    String rows = "network,station,time,air_temperature[Cel]\npast,OLD,2018-01-01T00:00:00Z,99\n";
    long commit = node.put(rows.getBytes(UTF_8)).getCommit();
    var rename =
        new Edit(new StationKey("past", "OLD"), TimeRange.ALL, new Change.Rename("NEW"), "");
    var request = EditRequest.newBuilder().addEdits(EditCodec.write(rename)).build();
    NodeFixture.await(node.call(StationServiceGrpcClient.Edit, List.of(request)));
    assertThat(ok("check -n past --as-of " + commit).rows)
        .singleElement()
        .asString()
        .startsWith("past,OLD,air_temperature[Cel],range,");
  }

  @Test
  void a_blocked_gauge_does_not_flag_the_second_gauge_of_its_station() {
    String amount = "lwe_thickness_of_precipitation_amount";
    var rows = new StringBuilder("network,station,time,latitude,longitude,");
    rows.append("%1$s[mm]/3600s,%1$s[mm]#1/3600s\n".formatted(amount));
    for (int row = 0; row < 4 * 24; row++) {
      Instant time = Instant.parse("2016-01-01T01:00:00Z").plusSeconds(3_600L * (row % 24));
      rows.append("twin,G%d,%s,10.0%1$d,10,%d,1\n".formatted(row / 24, time, row < 24 ? 0 : 1));
    }
    put(rows.toString());
    assertThat(ok("check -n twin --flag").err).contains("dry_gauge 1", "flagged 1 span");
    assertThat(ok("get -s G0 -v " + amount + " --qc remove").rows)
        .hasSize(24)
        .allMatch(row -> row.endsWith(",,1"));
  }

  @Test
  void own_limits_come_from_a_station_list_or_an_edit() {
    put("network,station,time,soil_temperature[Cel]\nsoil,P,2015-01-01T00:00:00Z,30\n");
    put(
        """
        network,station,latitude,longitude,check_range:soil_temperature,check_step:soil_temperature
        soil,P,-50,-70,0 to 25 Cel,fast
        """);
    Run listed = ok("check -n soil");
    assertThat(listed.rows).singleElement().asString().contains(",range,", "the limit that is set");
    assertThat(listed.err).contains("a limit of soil/P was not applied", "cannot read 'fast'");

    Run refused = run("station set soil/P --attribute check_range:soil_temperature=warm");
    assertThat(refused.exit).isNotZero();
    assertThat(refused.err).contains("cannot read 'warm'");
    ok("station set soil/P --clear check_range:soil_temperature");
    assertThat(ok("check -n soil").rows).isEmpty();
  }

  @Test
  void more_flags_than_fit_a_request_are_stored_and_withdrawn() {
    int spans = StationCalls.EDITS_MAX + 1;
    var rows = new StringBuilder("network,station,time,relative_humidity_maximum[%]\n");
    for (int row = 0; row < 2 * spans; row++) {
      Instant time = Instant.parse("2015-01-01T00:00:00Z").plusSeconds(60L * row);
      rows.append("many,H,%s,%d\n".formatted(time, row % 2 == 0 ? 999 : 50));
    }
    put(rows.toString());
    String undo = withdrawal(ok("check -n many --flag"), "2,001");
    assertThat(ok("check -n many").rows).isEmpty();
    ok(undo);
    assertThat(ok("check -n many").rows).hasSize(spans);
  }

  @Test
  void the_options_of_flags_need_each_other() {
    for (String options : List.of("--as bad", "--dry-run", "--flag --as good", "--flag --raw")) {
      assertThat(run("check " + options).exit).as(options).isEqualTo(2);
    }
  }

  @Test
  void the_frozen_stations_of_vlinder_are_found() throws IOException {
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],relative_humidity[%],surface_air_pressure[Pa]\n");
    Path file = SharedData.file("qc/vlinder_2022-09.csv.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(file))) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().skip(1).toList()) {
        String[] cells = line.split(",", -1);
        rows.append(
            "vlinder,%s,%sT%sZ,%s,%s,%s\n"
                .formatted(cells[13], cells[1], cells[2], cells[3], cells[4], cells[5]));
      }
    }
    node.put(rows.toString().getBytes(UTF_8));
    List<String> found = ok("check -n vlinder -v air_temperature").rows;
    for (String start : List.of("2022-09-02T15:", "2022-09-07T06:")) {
      assertThat(found).filteredOn(row -> row.contains(",persistence," + start)).hasSize(7);
    }
    assertThat(found)
        .filteredOn(row -> !row.contains("vlinder05"))
        .noneMatch(row -> row.matches(".*,persistence,2022-09-0[13-6].*"));
  }

  /** Three days in which all sensors freeze on the second. */
  private static void putFrozen(String id) {
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],relative_humidity[%],surface_air_pressure[Pa]\n");
    for (int hour = 0; hour < 72; hour++) {
      int step = hour >= 24 && hour < 48 ? 9 : hour % 7;
      Instant time = Instant.parse("2012-03-05T00:00:00Z").plusSeconds(3_600L * hour);
      rows.append("cold,%s,%s,5.%d,6%3$d,990%3$d0\n".formatted(id, time, step));
    }
    put(rows.toString());
  }

  @Test
  void one_fault_is_one_event_in_every_interface_until_it_is_dismissed() {
    putFrozen("F");
    String text =
        "All sensors frozen from Tue 6 Mar 2012 00:00 to Tue 6 Mar 2012 23:00 UTC (temperature 5.9 °C)";
    var http = new HttpProbe(node.port());
    String report = "/report.json?station=F&month=2012-03";

    Run spans = ok("check -s F");
    assertThat(spans.rows).hasSize(3).allMatch(row -> row.endsWith(",1," + text));
    assertThat(http.get("/check.csv?station=F&by=span").text().lines().skip(1))
        .isEqualTo(spans.rows);
    assertThat(spans.err).contains("1 finding at 1 station");
    assertThat(
            http.get("/check.csv?station=F&from=2012-03&to=2013&zone=Asia/Tokyo")
                .text()
                .lines()
                .skip(1))
        .hasSize(1)
        .allMatch(row -> row.contains("2012-03-06T09:00:00+09:00"))
        .isEqualTo(ok("check -s F --by event --from 2012-03 --to 2013 --zone Asia/Tokyo").rows);
    assertThat(ok("check -s F --format table").rows).singleElement().asString().contains(text);
    assertThat(http.get("/check.csv?station=F").expect(200).text().lines().skip(1))
        .hasSize(1)
        .isEqualTo(ok("check -s F --by event").rows);
    assertThat(http.get("/check.json?station=F&by=span").expect(200).text())
        .contains(text, "unchanged for");
    assertThat(http.get(report).expect(200).text()).contains(text);

    var request = CheckRequest.newBuilder();
    request.getSelectionBuilder().addStations("F");
    var event =
        NodeFixture.await(node.call(CheckServiceGrpcClient.Check, List.of(request.build())))
            .stream()
            .flatMap(one -> one.getEventsList().stream())
            .findFirst()
            .orElseThrow();
    var edit =
        EditCodec.write(
            new Edit(
                new StationKey("cold", "F"),
                new TimeRange(event.getFromUs(), event.getToUs() + 1),
                Reviews.dismissal(CheckCodec.read(event)),
                ""));
    NodeFixture.await(
        node.call(
            StationServiceGrpcClient.Edit,
            List.of(EditRequest.newBuilder().addEdits(edit).build())));

    assertThat(ok("check -s F").rows).isEmpty();
    assertThat(ok("check -s F --raw").rows).hasSize(3);
    assertThat(http.get(report).expect(200).text()).doesNotContain("frozen");
  }

  @Test
  void a_report_omits_an_event_once_it_is_flagged() {
    putFrozen("R");
    assertThat(ok("report -s R --month 2012-03").rows.toString()).contains("All sensors frozen");
    ok("check -s R --flag --as suspect");
    assertThat(ok("report -s R --month 2012-03").rows.toString())
        .doesNotContain("All sensors frozen");
  }

  @Test
  void the_route_refuses_what_it_cannot_do() {
    for (String bad :
        List.of(
            "var=nothing",
            "from=soon",
            "from=2024-05-02&to=2024-05-01",
            "by=day",
            "units=x",
            "where=TMPF=1")) {
      new HttpProbe(node.port()).get("/check.csv?" + bad).expect(400);
    }
  }

  @Test
  void the_mesonet_api_finds_the_same_spans() {
    putFrozen("M");
    String query = "/v2/stations/qcsegments?stid=M&start=201203050000&end=201203080000";
    var segments =
        new JsonObject(new HttpProbe(node.port()).get(query).expect(200).text())
            .getJsonArray("STATION")
            .getJsonObject(0)
            .getJsonArray("QC");

    assertThat(segments)
        .hasSize(3)
        .allSatisfy(one ->
            assertThat(one.toString()).contains("2012-03-06T00:00:00Z", "2012-03-06T23:00:00Z"));
  }

  @Test
  void json_says_what_was_not_checked() {
    String body = new HttpProbe(node.port()).get("/check.json?station=S7").expect(200).text();
    JsonObject summary = new JsonObject(body).getJsonObject("summary");
    assertThat(summary.getInteger("unchecked")).isPositive();
    assertThat(summary.getJsonArray("notices").encode()).contains("not checked", "no position");
  }
}
