package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.backup.folder.Generations;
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
    return ops.ok("answers list --network " + network);
  }

  private static String id(String network) {
    return list(network).lines().toList().get(1).split(",", -1)[0];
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
    assertThat(list("a")).contains("scale x1").doesNotContain("latitude");
    assertThat(put("a", "station,time,RELH,x1\nB,2024-01-01T00:00Z,40,125\n")).contains(USED);
    assertThat(get("a --var air_temperature")).contains(",12.5");
    assertThat(put("a2 --dry-run", TABLE)).doesNotContain("air_temperature");
    assertThat(put("a --dry-run", TABLE.replace("RELH", "DRCT")))
        .contains("'x1' as Temperature, °C, times 0.1");

    assertThat(put("a --remember" + mapping("wind_speed[m/s] = $3"), TABLE))
        .doesNotContain(USED)
        .contains("'scale x1 : 0.1' was not applied");
    assertThat(list("a")).contains("wind_speed").doesNotContain("scale", "air_temperature");
    assertThat(put("a --dry-run", TABLE.replace("x1,RELH", "RELH,x1")))
        .contains("'x1' is wind_speed[m/s]", "'RELH' is relative_humidity");
    assertThat(put("a --dry-run", TABLE)).contains("wind_speed");
    ops.ok("answers forget " + id("a"));
    assertThat(put("a --dry-run", TABLE)).doesNotContain("wind_speed");
  }

  @Test
  void accepted_proposals_are_remembered_only_on_request_and_after_a_commit() {
    String table = TABLE.replace("x1", "Outside (°C)");
    put("b --accept", table);
    put("b --accept --remember --dry-run", table);
    ops.refused("put - --network b --accept --remember --sheet none", table);
    assertThat(list("b")).doesNotContain("Outside");
    put("b --accept --remember", table);
    assertThat(list("b")).contains("air_temperature[Cel] = Outside");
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
    assertThat(other.ok("answers list")).doesNotContain("secret");
    assertThat(other.refused("answers list --network d", "")).contains("no access");
    assertThat(other.refused("answers set --network d ignore:x1", "")).contains("no access");
    assertThat(other.refused("answers forget " + id("d"), "")).contains("no answer");
    assertThat(token("lab --rights read,peer").refused("answers list", "")).contains("peers");
    token("reader --rights read").refused("answers forget " + id("d"), "");
    assertThat(list("d")).contains("secret");
  }

  @Test
  void a_field_is_described_by_its_name_and_only_for_senders() {
    ops.ok("answers set --network f air_temperature[degF]=x1 ignore:RELH");
    ops.ok("answers set --network f air_temperature[Cel]=x1");
    assertThat(list("f")).contains("[Cel]", "ignore : RELH").doesNotContain("degF");
    put("f --format influx", "dust,station=S x1=21.5,RELH=77.7 1704067200000000000\n");
    assertThat(get("f")).contains("air_temperature", "21.5").doesNotContain("77.7");
    assertThat(put("f --dry-run", TABLE)).doesNotContain("air_temperature");
    assertThat(ops.refused("answers set --network f zone:UTC", "")).contains("one field");
    assertThat(ops.refused("answers set --network f air_temperature[m]=x1", "")).contains("unit");
  }

  @Test
  void fields_keep_their_scales_may_share_a_variable_and_get_warnings() {
    String set = "answers set --network k ";
    assertThat(ops.ok(set + "air_temperature[degF]=ta air_temperature[degF]=tb scale\tta:0.1"))
        .doesNotContain("warning");
    assertThat(ops.ok(set + "air_temperature[Cel]=ta")).contains("still applies");
    put("k --format influx", "dust,station=S ta=215 1704067200000000000\n");
    assertThat(get("k")).contains(",21.5");
    assertThat(ops.ok(set + "precipitation[mm]=r ignore:a,b"))
        .contains("'precipitation' is not a known variable", "'a,b' is read as one field");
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
        IntStream.range(0, 3)
            .mapToObj(i -> " ignore:" + "x".repeat(20_000) + i)
            .collect(Collectors.joining());
    ops.ok("answers set --network full" + fields);
    assertThat(ops.refused("answers set --network full" + fields.replace('x', 'y'), ""))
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

    Path backup = folder.resolve("backup");
    ops.ok("backup " + backup);
    Path saved = Generations.readExisting(backup).newest().orElseThrow().catalogue();
    assertThat(RememberedAnswers.KIND.in(Snapshots.decode(Files.readAllBytes(saved)).registers()))
        .containsKey(id("i"));
  }
}
