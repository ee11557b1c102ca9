package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.backup.folder.Generations;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.storage.catalog.Snapshots;

/** Remembered answers and stored columns decide how later input is read. */
class RememberedAnswersIT {
  private static final String TABLE = "station,time,x1,RELH\nA,2024-01-01T00:00Z,3,40\n";
  private static final String USED = "used the remembered answer";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client ops;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    ops = new Client(node.port(), "");
    ops = token("ops --rights read,put,delete,curate,admin");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Client token(String arguments) {
    return new Client(node.port(), ops.ok("token create " + arguments).strip());
  }

  private static String mapping(String... lines) throws IOException {
    Path file = Files.createTempFile(folder, "", ".map");
    return " --mapping "
        + Files.writeString(file, "columns : detected\n" + String.join("\n", lines));
  }

  private static String put(String networkAndOptions, String input) {
    return ops.ok("put - --json --network " + networkAndOptions, input);
  }

  private static String list(String network) {
    return ops.ok("sensors list --network " + network);
  }

  private static String id(String network) {
    return list(network)
        .lines()
        .filter(line -> line.contains(",the table "))
        .findFirst()
        .orElseThrow()
        .replaceAll(".*,([0-9a-f]{12}),.*", "$1");
  }

  /** The stored lines, which the list does not tell from the records of puts. */
  private static String answers(String network) {
    return stored().values().stream()
        .filter(one -> one.getNetwork().equals(network))
        .flatMap(one -> one.getLinesList().stream())
        .collect(Collectors.joining("\n"));
  }

  private static Map<String, RememberedAnswer> stored() {
    Path backup = folder.resolve("backup");
    ops.ok("backup " + backup);
    try {
      Path saved = Generations.readExisting(backup).newest().orElseThrow().catalogue();
      return RememberedAnswers.KIND.in(Snapshots.decode(Files.readAllBytes(saved)).registers());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String get(String network) {
    return ops.ok("get --from 2024-01-01 --to 2025-01-01 --network " + network);
  }

  @Test
  void answers_apply_to_their_network_and_headings_unless_the_put_overrides_them()
      throws IOException {
    put(
        "a --remember" + mapping("air_temperature[Cel] = x1", "scale x1 : 0.1", "latitude : 5"),
        TABLE);
    assertThat(list("a"))
        .containsOnlyOnce("x1,\"Temperature, °C\",0.1,answered")
        .doesNotContain("latitude");
    assertThat(put("a", "station,time,RELH,x1\nB,2024-01-01T00:00Z,40,125\n")).contains(USED);
    assertThat(get("a --var air_temperature")).contains(",12.5");
    assertThat(put("a2 --dry-run", TABLE)).doesNotContain("air_temperature");
    assertThat(put("a --dry-run", TABLE.replace("RELH", "DRCT")))
        .contains("'x1' as Temperature, °C, times 0.1");

    assertThat(put("a --remember" + mapping("wind_speed[m/s] = $3"), TABLE))
        .doesNotContain(USED)
        .contains("'scale x1 : 0.1' was not applied");
    assertThat(answers("a")).contains("wind_speed").doesNotContain("scale", "air_temperature");
    assertThat(put("a --dry-run", TABLE.replace("x1,RELH", "RELH,x1")))
        .contains("'x1' is wind_speed[m/s]", "'RELH' is relative_humidity");
    assertThat(put("a --dry-run", TABLE)).contains("wind_speed");
    ops.ok("sensors forget --network a x1");
    assertThat(put("a --dry-run", TABLE)).doesNotContain("wind_speed");
  }

  @Test
  void accepted_proposals_are_remembered_only_on_request_and_after_a_commit() {
    String table = TABLE.replace("x1", "Outside (°C)");
    put("b --accept", table);
    put("b --accept --remember --dry-run", table);
    ops.refused("put - --network b --accept --remember --sheet none", table);
    assertThat(answers("b")).isEmpty();
    put("b --accept --remember", table);
    assertThat(answers("b")).contains("air_temperature[Cel] = Outside");
  }

  @Test
  void an_answer_does_not_apply_under_another_row_of_units() {
    String table = "station,time,Outside,RELH\n,,°C,%\nA,2024-01-01T00:00Z,33,40\n";
    put("units --accept --remember", table);
    assertThat(put("units --dry-run", table)).contains(USED);
    assertThat(put("units --dry-run", table.replace("°C", "°F"))).doesNotContain("[Cel]");
  }

  @Test
  void notation_is_remembered_for_all_stations_and_a_zone_for_one() {
    String table = "time;TMPF\n01/02/2024T12:00;1,250\n";
    put(
        "c --remember --station A --zone +02:00 --decimal , --time-format dd/MM/yyyy'T'HH:mm",
        table);
    put("c --station A", table.replace("01/", "03/").replace("250", "375"));
    assertThat(ops.refused("put - --network c --station B", table)).contains("--zone");
    assertThat(ops.refused("put - --network c --zone UTC", table)).contains("--station");
    put("c --station A --zone +05:00", table);
    assertThat(get("c")).contains("2024-02-03T10:00", ",1.375", "2024-02-01T07:00");

    token("curator --rights read,curate").ok("station rename c/A NEW");
    put("c --station NEW", table.replace("01/", "05/"));
    assertThat(get("c")).contains("2024-02-05T10:00");
  }

  @Test
  void other_networks_tokens_and_peers_neither_see_nor_change_answers() throws IOException {
    put("d --remember" + mapping("secret[m] = x1"), TABLE);
    Client other = token("other --rights read,put --network e");
    assertThat(other.ok("sensors list")).doesNotContain("secret");
    assertThat(other.refused("sensors list --network d", "")).contains("no access");
    assertThat(other.refused("sensors set --network d x2=ignore", "")).contains("no access");
    assertThat(other.refused("sensors forget --network d x1", "")).contains("no access");
    assertThat(token("lab --rights read,peer").refused("sensors list", "")).contains("peers");
    Client reader = token("reader --rights read");
    reader.refused("sensors forget --network d x1", "");
    reader.refused("sensors set --network d x2=ignore", "");
    assertThat(list("d")).contains("secret").doesNotContain("x2");
  }

  @Test
  void the_right_put_reaches_what_a_network_remembers_and_no_other_record() throws IOException {
    Client feed = token("feed --rights read,put,delete");
    put("r --remember" + mapping("wind_speed[m/s] = x1"), TABLE);
    ops.ok("sensors set --network r door=private");
    feed.ok("sensors set --network r t=air_temperature[degF]");
    feed.ok("sensors set --network r t=air_temperature[Cel]");
    for (String command :
        List.of(
            "set r/A u=ignore",
            "set --network r t=ignore --apply",
            "set --network r t=ignore --from 2024-01-01",
            "set --network r t=private",
            "set --network r x1=ignore",
            "set --network r door=ignore",
            "forget r/A x1",
            "forget --network r RELH",
            "forget --network r door")) {
      assertThat(feed.refused("sensors " + command, "")).as(command).contains("'curate'");
    }
    feed.ok("sensors forget --network r *");
    assertThat(list("r")).contains("private").doesNotContain("Temperature");
    assertThat(put("r --dry-run", TABLE)).doesNotContain("wind_speed");
  }

  @Test
  void the_headings_settings_and_zones_of_a_table_are_listed_and_forgotten() throws IOException {
    String table = "time,x1,x2\n2024-01-01 12:00,3,4\n";
    String lines = mapping("wind_speed[m/s] = $2", "ignore : x2", "missing : -99");
    put("s --remember --station A --zone +02:00" + lines, table);
    put("s --remember --station B --zone +03:00", table);
    assertThat(list("s"))
        .contains("time | x1 | x2", "missing : -99", "+02:00", "+03:00", "x2,not stored");
    assertThat(ops.ok("sensors list s/A")).contains("+02:00").doesNotContain("+03:00");

    ops.ok("sensors forget s/A zone");
    assertThat(ops.refused("put - --network s --station A", table)).contains("--zone");
    ops.ok("sensors forget --network s missing x2");
    assertThat(answers("s")).isEqualTo("wind_speed[m/s] = $2");
    assertThat(put("s --station B --dry-run", table)).contains("wind_speed");

    ops.ok("sensors set --network s rssi=ignore");
    ops.ok("sensors forget --network s * --table " + id("s"));
    assertThat(list("s").lines().skip(1)).singleElement().asString().startsWith("rssi,");
  }

  @Test
  void a_field_is_described_by_its_name_and_only_for_senders() {
    String set = "sensors set --network f ";
    ops.ok(set + "x1=air_temperature[degF] RELH=ignore");
    ops.ok(set + "x1=air_temperature[Cel]");
    assertThat(list("f")).contains("[Cel]", "RELH,not stored").doesNotContain("degF");
    put("f --format influx", "dust,station=S x1=21.5,RELH=77.7 1704067200000000000\n");
    assertThat(get("f")).contains("air_temperature", "21.5").doesNotContain("77.7");
    assertThat(put("f --dry-run", TABLE)).doesNotContain("air_temperature");
    for (String name : List.of("$2", "a|b", "t*")) {
      assertThat(ops.refused(set + name + "=ignore", "")).contains("one field");
    }
    assertThat(ops.refused(set + "y=ignore x1=air_temperature[m]", "")).contains("unit");
    ops.ok(set + "y=ignore --dry-run");
    assertThat(list("f")).doesNotContain("\ny,");
  }

  @Test
  void fields_keep_their_factors_and_may_share_a_variable() {
    String set = "sensors set --network k ";
    ops.ok(set + "ta=air_temperature[degF]*0.1 tb=air_temperature[degF] n=*2");
    assertThat(ops.ok(set + "ta=air_temperature[Cel]")).contains("times 0.1");
    assertThat(list("k")).contains("n,read by its name,2,");
    put("k --format influx", "dust,station=S ta=215,n=333 1704067200000000000\n");
    assertThat(get("k")).contains(",21.5", ",666");
  }

  @Test
  void values_that_were_sent_before_their_field_was_described_can_be_corrected() {
    String line = "dust,station=S probe=%d 170406720%d000000000\n";
    String set = "sensors set --network late probe=";
    put("late --format influx", line.formatted(11, 1));
    ops.ok(set + "water_temperature[degF]*2");
    put("late --format influx", line.formatted(12, 2));
    ops.ok(set + "soil_temperature[Cel]*1");
    put("late --format influx", line.formatted(13, 3));
    assertThat(get("late")).contains("probe", "water_temperature", ",24");

    ops.ok(set + "soil_temperature[Cel] --apply");
    assertThat(get("late --var soil_temperature")).contains("Z,11", "Z,12", "Z,13");
  }

  @Test
  void a_name_of_both_a_heading_and_a_field_needs_its_table() throws IOException {
    String set = "sensors set --network both x1=air_temperature[Cel]";
    String line = "dust,station=S x1=21.5,wind_speed=3 1704067200000000000\n";
    put("both" + mapping("wind_speed[m/s] = x1"), TABLE);
    put("both --format influx", line);
    assertThat(ops.refused(set, "")).contains("--table senders");
    assertThat(ops.refused("sensors set --network both wind_speed=wind_speed[km/h]", ""))
        .contains("--table senders");

    ops.ok(set + " --table senders");
    assertThat(put("both --format influx --dry-run", line)).contains("air_temperature");
    assertThat(put("both --dry-run", TABLE)).contains("wind_speed").doesNotContain("air_temp");
  }

  /** Ten days of a daily counter that rises by a step in four hours of every other day. */
  private static String counter(int step) {
    return IntStream.range(0, 240)
        .mapToObj(i ->
            "A,2024-07-%02dT%02d:00Z,%d\n"
                .formatted(
                    1 + i / 24, i % 24, i / 24 % 2 * step * Math.max(0, Math.min(4, i % 24 - 8))))
        .collect(Collectors.joining("", "station,time,Rain (mm)\n", ""));
  }

  @Test
  void a_contradicted_answer_is_asked_again_unless_it_was_confirmed() throws IOException {
    String amounts = mapping("lwe_thickness_of_precipitation_amount[mm] = Rain (mm)");
    put("dry --remember" + amounts, counter(0));
    assertThat(ops.refused("put - --network dry", counter(1))).contains("answer does not fit");
    assertThat(put("dry --accept --remember", counter(1))).contains("keep that reading");
    assertThat(get("dry")).contains("since_local_midnight");

    put("sure --remember" + amounts, counter(1));
    assertThat(put("sure --accept", counter(2))).contains("stored as stated");
    assertThat(get("sure")).doesNotContain("since_local_midnight");
  }

  @Test
  void an_answer_is_proposed_for_its_column_among_other_headings() throws IOException {
    put(
        "near --remember"
            + mapping(
                "soil_temperature[Cel] = Temp (C)",
                "scale Rain (mm) : 0.2",
                "dew_point_temperature[degF] = Dew"),
        "station,time,Temp (C),Rain (mm),Dew\nA,2023-01-01T00:00Z,3,1,30\n");
    String other = "id,date,Temp (°C),Gust (m/s),RH (%)\nA,2024-01-01T00:00Z,3,5,80\n";
    assertThat(put("near --dry-run", other))
        .contains("in another table", "soil_temperature[Cel] = Temp (°C)");
    // The same table with one more column and a unit spelled differently needs no answer.
    String wider = "station,time,Temp (°C),Rain (mm),Dew,Batt\nA,2024-01-01T00:00Z,3,21,2,12\n";
    assertThat(put("near", wider)).contains("'Temp (°C)' as Soil temperature", "times 0.2");
    assertThat(get("near")).contains("soil_temperature", ",4.2", "DWPF").doesNotContain("air_temp");
  }

  @Test
  void a_remembered_time_format_yields_to_the_dates() {
    String options = "dates --station A --zone UTC";
    String head = "Date,Rain (mm)\n";
    put(options + " --remember --time-format d/M/yyyy", head + "01/06/2024,1\n");
    put(options, head + "02/06/2024,1\n03/06/2024,1\n");
    String july = head + "07/01/2024,1\n07/02/2024,1\n07/03/2024,1\n";
    for (String table : new String[] {july, july + "07/13/2024,1\n"}) {
      assertThat(ops.refused("put - --network " + options, table)).contains("remembered time");
      put(options + " --accept", table);
    }
    put(options, head + "2024-08-01,1\n2024-08-02,1\n");
    assertThat(get("dates"))
        .contains("2024-06-03", "2024-07-03", "2024-08-02")
        .doesNotContain("2024-02-");
  }

  @Test
  void the_answers_of_a_network_are_limited() {
    String fields =
        IntStream.range(0, 150)
            .mapToObj(i -> " " + "x".repeat(250) + i + "=ignore")
            .collect(Collectors.joining());
    ops.ok("sensors set --network full" + fields);
    assertThat(ops.refused("sensors set --network full" + fields.replace('x', 'y'), ""))
        .contains("128 KiB");
  }

  @Test
  void a_series_keeps_its_name_while_it_has_values_and_answers_outlast_renames()
      throws IOException {
    String table =
        """
        "TOA5","A","CR1000","1","os","p","1","T"
        "TIMESTAMP","RECORD","AirT_Max"
        "TS","RN","Deg C"
        "","","Max"
        "2024-01-01 00:00:00Z",1,3
        "2024-01-02 00:00:00Z",2,4
        "2024-01-03 00:00:00Z",3,5
        """;
    String own = mapping("own AirT_Max[Cel]/86400s = $3");
    String kept = "own names: AirT_Max";
    assertThat(put("g --dry-run", table)).doesNotContain(kept);
    String first = put("g" + own, table).replaceAll("(?s).*\"put_?[iI]d\": ?\"(\\w+).*", "$1");
    put("g --remember" + mapping("wind_speed[m/s] = x1"), TABLE.replace("A,", "B,"));
    put("h", TABLE);
    ops.ok("compact");
    assertThat(put("g --dry-run", table)).contains(kept);
    assertThat(put("h --dry-run", table)).doesNotContain(kept);
    ops.ok("revert --yes --put " + first);
    assertThat(put("g --dry-run", table)).doesNotContain(kept);

    put("g" + own, table);
    ops.ok("network rename g i");
    node.restart();
    ops = new Client(node.port(), ops.token());
    for (String name : new String[] {"g", "i"}) {
      assertThat(put(name + " --dry-run", table)).contains(kept);
      assertThat(put(name + " --dry-run", TABLE)).contains(USED);
    }
    ops.ok("delete --yes --network i --station A --from 2023-12-31 --to 2024-01-04");
    assertThat(put("i --dry-run", table)).doesNotContain(kept);

    Path file = Files.writeString(folder.resolve("j.csv"), table);
    ops.ok("put " + file + " --network j" + own);
    assertThat(put("j --dry-run", table)).contains(kept);
    ops.ok("sensors set j/A AirT_Max=air_temperature_maximum[Cel] --apply");
    assertThat(put("j --dry-run", table)).doesNotContain(kept);

    assertThat(answers("g")).contains("wind_speed[m/s] = x1");
  }
}
