package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A station remembers its sensors, and a wrong meaning is corrected in one step. */
class SensorsIT extends CommandsOnNode {
  private static final String JULY =
      "date,High Temp,Low Temp,Rain\n2023-07-13,84,61,0\n2023-07-14,85,62,0.25\n";
  private static final String JANUARY =
      "date,Notes,High Temp,Low Temp,Rain\n2024-01-13,cold,27,11,0\n2024-01-14,cold,28,12,0.25\n";
  private static final String UNKNOWN =
      "time,RH (%),t7\n2024-05-01T10:00Z,50,15.0\n2024-05-02T10:00Z,60,16.5\n";

  @Test
  void a_later_file_keeps_the_units_and_the_zone_of_the_first() {
    put("season", "--zone +02:00 --accept", JULY);
    assertThat(put("season", "", JANUARY).err())
        .doesNotContain("probably")
        .contains("zone : +02:00");
    assertThat(values("-n season"))
        .contains(
            "2024-01-13T21:59 air_temperature_maximum[[degF]]/86400s=27",
            "2024-01-14T21:59 P24I=0.25");
    assertThat(run(ops, "put - --network season --station Y", JANUARY, false).err())
        .as("the zone is one station's")
        .contains("--zone");
    assertThat(ok("put - --network season --station Y --zone UTC", JANUARY).err())
        .contains("read as other stations of the network are");
  }

  @Test
  void a_year_of_daily_files_equals_one_put() {
    String heading = "Date,Temp,Dewpoint,Humidity,Pressure at station,Rain (mm)\n";
    var random = new Random(90);
    var year = new StringBuilder(heading);
    for (int day = 0; day < 365; day += 13) {
      var file = new StringBuilder();
      double rain = 0;
      for (int hour = 0; hour < 24; hour++) {
        LocalDateTime time = LocalDateTime.of(2023, 7, 20, hour, 0).plusDays(day);
        double air = 50 + 30 * Math.cos(day / 58.0) + hour % 7;
        rain += day % 3 == 0 || (day % 3 == 1 && hour > 21) ? random.nextInt(3) * 0.2 : 0;
        file.append(
            String.format(
                Locale.ROOT,
                "%td/%<tm/%<tY %<tR,%.1f,%.1f,%d,%.2f,%.1f\n",
                time,
                air,
                air - 5,
                60 + hour,
                29 + random.nextDouble(),
                rain));
      }
      year.append(file);
      String options =
          day == 0
              ? "--zone UTC --units english --column Rain~(mm)=precipitation_since_local_midnight"
              : "";
      assertThat(put("daily", options, heading + file).err()).doesNotContain("warning: '");
    }
    put(
        "whole",
        "--zone UTC --units english --column Rain~(mm)=precipitation_since_local_midnight",
        year.toString());
    assertThat(values("-n daily")).hasSize(29 * 24 * 5).isEqualTo(values("-n whole"));
  }

  @Test
  void a_counter_stays_one_on_a_day_that_looks_like_amounts() {
    var wet = new StringBuilder("time,Rain (mm)\n");
    for (int step = 0; step < 144; step++) {
      wet.append("2024-05-01T%02d:%d0Z,%d\n".formatted(step / 6, step % 6, step / 10));
    }
    put("counter", "--accept", wet.toString());
    put(
        "counter",
        "--accept",
        "time,Rain (mm)\n2024-05-02T00:00Z,0\n2024-05-02T00:10Z,4\n2024-05-02T00:20Z,4\n");
    assertThat(values("-n counter"))
        .allMatch(value -> value.contains("precipitation_since_local_midnight"));
  }

  @Test
  void a_unit_in_the_rows_goes_before_the_record() {
    String heading = "time,temperature,temperature_unit\n";
    put("stated", "", heading + "2024-05-01T00:00Z,28,F\n2024-05-01T01:00Z,-2,C\n");
    put("stated", "", heading + "2024-05-02T00:00Z,3,C\n");
    assertThat(values("-n stated -v air_temperature"))
        .containsExactly(
            "2024-05-01T00:00 TMPF=28",
            "2024-05-01T01:00 air_temperature[Cel]=-2",
            "2024-05-02T00:00 air_temperature[Cel]=3");
  }

  @Test
  void an_added_column_takes_no_recorded_sensor() {
    put("added", "", "time,Temperature (C),RH (%)\n2024-05-01T00:00Z,10,50\n");
    put(
        "added",
        "",
        "time,Air Temperature (C),Temperature (C),RH (%)\n2024-05-02T00:00Z,20,11,50\n");
    assertThat(values("-n added"))
        .contains(
            "2024-05-02T00:00 air_temperature[Cel]=11",
            "2024-05-02T00:00 air_temperature[Cel]#1=20");
  }

  @Test
  void a_put_departs_from_a_record_with_a_warning_and_a_revert_frees_it() {
    String id =
        put("depart", "--zone UTC --accept --json", JULY)
            .out()
            .replaceFirst("(?s).*\"put_?[iI]d\":\"(\\w+).*", "$1");
    assertThat(put("depart", "--units metric --dry-run", JANUARY).err())
        .contains("later files follow its record");
    ok("revert --yes --put " + id);
    put("depart", "--zone +01:00 --units metric", JANUARY);
    assertThat(ok("sensors list depart/X")).contains("°C").doesNotContain("°F");
  }

  @Test
  void a_correction_is_one_commit_that_rules_follow_and_a_revert_undoes() {
    put("fix", "", UNKNOWN);
    ok("flag -s fix/X -v t7 --from 2024-05-02 --to 2024-05-03 --as bad --reason test");
    List<String> before = values("-n fix --raw");
    assertThat(ok("sensors set fix/X t7=temp~degC --apply --dry-run"))
        .contains("2 stored values", "nothing changed");
    assertThat(values("-n fix --raw")).isEqualTo(before);

    String commit = commitOf(ok("sensors set fix/X t7=temp~degC --apply"));
    assertThat(values("-n fix --raw -v t7"))
        .as("the heading stays a name")
        .containsExactly(
            "2024-05-01T10:00 air_temperature[Cel]=15.0",
            "2024-05-02T10:00 air_temperature[Cel]=16.5");
    assertThat(values("-n fix --qc remove -v air_temperature"))
        .containsExactly("2024-05-01T10:00 air_temperature[Cel]=15.0");
    assertThat(ok("get -n fix --where t7>14 --qc remove --count")).isEqualTo("1\n");
    assertThat(ok("stats -n fix -v t7 --stat min --every all")).contains(",15.0,");
    assertThat(ok("sensors set fix/X t7=temp~degC --apply")).contains("no stored values change");
    Run repeated = put("fix", "", UNKNOWN);
    assertThat(repeated.out()).contains("2 unchanged");
    assertThat(repeated.err()).doesNotContain("revert");

    String revert =
        ok("revert --yes --commit " + commit).replaceFirst("(?s).*commit (\\d+).*", "$1");
    assertThat(values("-n fix --raw")).isEqualTo(before);
    assertThat(values("-n fix --qc remove -v t7")).containsExactly("2024-05-01T10:00 t7[]=15.0");
    assertThat(put("fix", "", UNKNOWN).out()).contains("2 unchanged");

    ok("revert --yes --commit " + revert);
    assertThat(values("-n fix --qc remove -v air_temperature"))
        .containsExactly("2024-05-01T10:00 air_temperature[Cel]=15.0");
    assertThat(ok("sensors list fix/X")).contains(",set,");
  }

  @Test
  void a_dated_meaning_reads_each_row_by_its_time() {
    String table = "time,temp,RH (%)\n2024-05-01T10:00Z,15,50\n2024-05-02T10:00Z,59,50\n";
    put("dated", "--units metric", table);
    String commit = commitOf(ok("sensors set dated/X temp=degF --from 2024-05-02 --apply"));
    assertThat(put("dated", "", table + "2024-05-03T10:00Z,60,50\n2024-04-30T10:00Z,14,50\n").out())
        .contains("2 stored, 2 unchanged");
    assertThat(values("-n dated -v air_temperature"))
        .containsExactly(
            "2024-04-30T10:00 air_temperature[Cel]=14",
            "2024-05-01T10:00 air_temperature[Cel]=15",
            "2024-05-02T10:00 TMPF=59",
            "2024-05-03T10:00 TMPF=60");
    assertThat(ok("revert --dry-run --commit " + commit, "").err())
        .contains("put after this correction");
  }

  @Test
  void a_factor_applies_once_and_two_columns_swap() {
    put(
        "swap",
        "--column a=temp~C --column b=indoor_temperature[Cel] --column tips=rain~mm",
        "time,a,b,tips\n2024-05-01T10:00Z,21,5,3\n");
    assertThat(run(ops, "sensors set swap/X b=temp --apply", "", false).err())
        .contains("would both be");
    for (int repeat = 0; repeat < 2; repeat++) {
      ok("sensors set swap/X a=indoor b=temp tips=*0.2 --apply");
      assertThat(values("-n swap"))
          .map(value -> value.substring(17))
          .containsExactlyInAnyOrder(
              "air_temperature[Cel]=5",
              "indoor_temperature[Cel]=21",
              "lwe_thickness_of_precipitation_amount[mm]=0.6");
    }
  }

  @Test
  void a_network_is_corrected_but_for_the_stations_that_differ() {
    ok(
        "put - --network many --units metric",
        "station,time,temp\nA,2024-05-01T10:00Z,40\nB,2024-05-01T10:00Z,41\n");
    ok("sensors set many/B temp=K*7");
    ok("sensors set --network many temp=degF --apply");
    ok(
        "put - --network many",
        "station,time,temp\nA,2024-05-02T10:00Z,42\nB,2024-05-02T10:00Z,43\n");
    assertThat(values("-n many"))
        .containsExactly(
            "2024-05-01T10:00 TMPF=40",
            "2024-05-01T10:00 air_temperature[Cel]=41",
            "2024-05-02T10:00 TMPF=42",
            "2024-05-02T10:00 air_temperature[K]=301");
  }

  @ParameterizedTest
  @CsvSource({"csv", "json", "influx", "console"})
  void every_sender_follows_a_change_of_its_field(String sender) throws Exception {
    String key = sender.equals("console") ? ok("console create console/X").strip() : "";
    for (int day = 1; day <= 2; day++) {
      String time = "2024-05-0%dT10:00:00Z".formatted(day);
      switch (sender) {
        case "csv" -> put(sender, "", "time,RH (%),probe7\n" + time + ",50,28\n");
        case "json" ->
            put(sender, "", "[{\"time\":\"" + time + "\",\"humidity\":50,\"probe7\":28}]");
        case "influx" ->
            post(
                "/write?db=influx&precision=s",
                "w,station=X humidity=50,probe7=28 " + Instant.parse(time).getEpochSecond());
        default -> post("/data/report/" + key, "humidity=50&probe7=28&dateutc=" + time);
      }
      if (day == 1) {
        ok("sensors set " + sender + "/X probe7=soil_temperature[degF]@-0.1*2 --apply");
      }
    }
    assertThat(values("-n " + sender))
        .containsExactlyInAnyOrder(
            "2024-05-01T10:00 RELH=50",
            "2024-05-01T10:00 soil_temperature[[degF]]@-0.1=56",
            "2024-05-02T10:00 RELH=50",
            "2024-05-02T10:00 soil_temperature[[degF]]@-0.1=56");
  }

  @Test
  void a_console_follows_an_answer_and_its_strongest_gust_counts_on_its_day() throws Exception {
    String path = "/data/report/" + ok("console create gusts/X").strip();
    ok("sensors set --network gusts temp1f=air_temperature");
    for (String report :
        List.of(
            "01+22:00&maxdailygust=12",
            "01+23:00&maxdailygust=31",
            "02+01:00&maxdailygust=31",
            "02+06:00&maxdailygust=14")) {
      post(path, "temp1f=28&windspeedmph=8&windgustmph=12&dateutc=2024-05-" + report);
    }
    assertThat(values("-n gusts -v air_temperature"))
        .hasSize(4)
        .allMatch(value -> value.endsWith("TMPF=28"));
    assertThat(
            ok("stats -n gusts -v wind_speed_of_gust.max --stat max --every day --zone UTC --units wind_speed_of_gust=mph")
                .lines()
                .skip(1))
        .satisfiesExactly(
            first -> assertThat(first).contains(",31.0,"),
            second -> assertThat(second).contains(",14.0,"));
  }

  @Test
  void a_logger_keeps_its_interval_for_a_single_record() {
    String header =
        "TOA5,L,CR1000,1,Std,p.cr1,1,Table1\nTIMESTAMP,RECORD,AirTC_Max,Rain_mm_Tot\nTS,RN,Deg C,mm\n,,Max,Tot\n";
    put(
        "logger",
        "--zone UTC",
        header + "2024-06-01 22:00:00,1,15,0\n2024-06-01 23:00:00,2,16,0\n");
    put("logger", "", header + "2024-06-02 00:00:00,3,17,7\n");
    assertThat(values("-n logger"))
        .contains("2024-06-02T00:00 lwe_thickness_of_precipitation_amount[mm]/3600s=7");
    assertThat(ok("get -n logger --where AirTC_Max>15.5 --count")).isEqualTo("2\n");
    assertThat(values("-n logger -v AirTC_Max"))
        .hasSize(3)
        .allMatch(value -> value.contains("air_temperature_maximum[Cel]/3600s"));
  }

  @Test
  void a_nameless_station_has_the_name_of_its_file_until_the_put_is_reverted() {
    ok(
        "put - --network named --source a.csv",
        "station,station name,time,Temp (C)\nN1,North field,2024-05-01T10:00Z,5\n");
    ok(
        "put - --network named --source a.csv",
        "station,station name,time,Temp (C)\nN1,Other,2024-05-02T10:00Z,5\n");
    assertThat(ok("stations -n named")).contains("North field").doesNotContain("Other");
    ok("revert --yes --source a.csv");
    assertThat(ok("stations -n named")).doesNotContain("N1");
  }

  @Test
  void the_terminal_shows_all_columns_once_and_any_can_be_changed() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("look.csv"),
            "time,Temp,Wind Speed,cbl,smd_wd\n2024-05-01T10:00Z,45,2.5,1001.5,31\n2024-05-01T11:00Z,48,3.5,1002,33\n");
    String put = "put " + file + " --network look --station X --quiet";
    Run first = run(ops, put, "2\n4 nonsense\n4 surface_air_pressure[hPa]\n\n", true);
    assertThat(first.code()).as(first.err()).isZero();
    assertThat(first.err())
        .containsOnlyOnce("state no unit")
        .contains("Wind speed, km/h", "own column smd_wd (it may be Wind direction)");
    assertThat(values("-n look"))
        .map(value -> value.substring(17))
        .contains(
            "air_temperature[Cel]=45",
            "wind_speed[km/h]=2.5",
            "surface_air_pressure[hPa]=1002",
            "smd_wd[]=31");
    Run second = run(ops, put, "", true);
    assertThat(second.out()).as(second.err()).contains("2 unchanged");
  }

  @Test
  void a_record_needs_curate_its_values_delete_and_both_the_network() {
    put("rights", "", UNKNOWN);
    String feed = ok("token create feed --rights read,put,delete").strip();
    String curator = ok("token create curator --rights read,curate").strip();
    String other =
        ok("token create other --rights read,put,delete,curate --network elsewhere").strip();
    String set = "sensors set rights/X t7=temp~C";
    assertThat(run(feed, set, "", false).err()).contains("curate");
    assertThat(run(curator, set + " --apply", "", false).err()).contains("'delete'");
    assertThat(run(other, set, "", false).err()).contains("no access");
    assertThat(run(other, "sensors list", "", false).out()).doesNotContain("t7");
    assertThat(run(other, "sensors list X", "", false).err())
        .contains("no values")
        .doesNotContain("rights");
    assertThat(run(curator, set, "", false).err()).contains("keep their meaning");
    assertThat(
            run(feed, "revert --yes --commit " + commitOf(ok(set + " --apply")), "", false).err())
        .contains("curate");
  }

  @Test
  void beyond_the_limit_a_put_succeeds_with_a_warning() {
    String headings =
        IntStream.range(0, 250)
            .mapToObj(i -> "c" + i + "x".repeat(200))
            .collect(Collectors.joining(","));
    Run put =
        put(
            "full",
            "",
            "time,Temp (C)," + headings + "\n2024-05-01T10:00Z,5" + ",1".repeat(250) + "\n");
    assertThat(put.out()).contains("1 stored");
    assertThat(put.err()).contains("could not be recorded", "64 KiB");
  }

  @Test
  void a_correction_takes_the_copy_of_an_everyday_name_along() {
    put(
        "twin",
        "--zone UTC --table-interval 1h",
        "TOA5,L,CR1000,1,Std,p.cr1,1,T\nTIMESTAMP,RECORD,T2m\nTS,RN,Deg C\n,,Smp\n2024-06-01 22:00:00,1,15\n");
    assertThat(values("-n twin")).hasSize(2);
    ok("sensors set twin/X T2m=degF --apply");
    assertThat(values("-n twin"))
        .containsExactly("2024-06-01T22:00 TMPF=15")
        .isEqualTo(values("-n twin -v T2m"));
  }

  @ParameterizedTest
  @CsvSource({
    "solar~MJ/m2, flux_in_air[MJ/m2]",
    "solar_radiation[langley], integral_wrt_time",
    "wind_gust~km/h, wind_speed_of_gust[km/h]",
    "wind_direction, wind_from_direction[deg]"
  })
  void a_meaning_is_typed_in_everyday_words(String typed, String column) {
    assertThat(put("words", "--dry-run --column t7=" + typed, UNKNOWN).err()).contains(column);
  }

  @Test
  void a_correction_spares_traces_other_senders_and_values_with_a_factor_of_their_own()
      throws Exception {
    String heading = "time,RH (%),Rain (mm)\n";
    put(
        "spared",
        "--source a.csv --column Rain~(mm)=rain~mm*0.2",
        heading + "2024-05-01T10:00Z,50,10\n2024-05-01T11:00Z,50,T\n");
    put(
        "spared",
        "--source b.csv --column Rain~(mm)=rain~mm*0.4",
        heading + "2024-05-02T10:00Z,50,10\n");
    post("/write?db=spared&precision=s", "w,station=X precipitation_mm=7 1714730400");
    assertThat(ok("sensors set spared/X Rain~(mm)=*0.5 --apply", "").err())
        .contains("factor of their own", "InfluxDB lines");
    assertThat(values("-n spared -v rain"))
        .map(value -> Double.parseDouble(value.replaceFirst(".*=", "")))
        .containsExactly(5.0, 0.0001, 4.0, 7.0);
  }

  @Test
  void a_station_in_a_less_usual_column_has_its_own_zone() {
    String table = "site,time,Temp (C)\nA,2024-05-01 10:00,5\n";
    ok("put - --network sites --zone +02:00", table);
    assertThat(ok("put - --network sites", table).out()).contains("1 unchanged");
    assertThat(run(ops, "put - --network sites", table.replace("A,", "B,"), false).err())
        .contains("--zone");
  }

  @Test
  void a_correction_of_several_files_is_reverted_as_printed_and_outlasts_a_puts_own_answer() {
    put("several", "--source a.csv --column t7=temp~C", UNKNOWN);
    put("several", "--source b.csv", UNKNOWN.replace("-05-", "-06-"));
    List<String> before = values("-n several");
    String commit = commitOf(ok("sensors set several/X t7=degF --apply"));
    assertThat(put("several", "--dry-run --remember --column t7=degC", UNKNOWN).err())
        .contains("follow its correction");
    ok("revert --yes --commit " + commit);
    assertThat(values("-n several")).isEqualTo(before);
  }

  @Test
  void a_common_name_returns_to_its_meaning_once_its_own_column_is_corrected() throws Exception {
    post("/write?db=common&precision=s", "w,station=X rain=2 1714730400");
    ok("sensors set common/X rain=rain~mm --apply");
    assertThat(ok("stats -n common -v rain --every all")).contains("precipitation,mm,2");
  }

  @Test
  void a_days_strongest_gust_includes_the_peak_wind() {
    String reports =
        "METAR KXYZ 011451Z 25020G30KT 10SM CLR 21/10 A2990 RMK AO2 PK WND 26052/1420\nMETAR KXYZ 011551Z 25015KT 10SM CLR 21/10 A2990 RMK AO2\n";
    ok("put - --network peak --date 2024-06-02", reports);
    assertThat(
            ok(
                "stats -n peak -v wind_speed_of_gust.max --stat max --every day --units wind_speed_of_gust=kt"))
        .contains(",52.0,");
  }

  @Test
  void stations_that_were_joined_with_different_records_get_a_warning() {
    String table = "time,RH (%),Rain (mm)\n2024-05-01T10:00Z,50,10\n";
    ok("put - --network joined --station OLD --column Rain~(mm)=rain~mm*0.2", table);
    put("joined", "--column Rain~(mm)=rain~mm*0.5", table.replace("-05-", "-06-"));
    ok("station rename joined/OLD X");
    assertThat(put("joined", "--dry-run", table).err()).contains("joins ids");
    ok("sensors set joined/X Rain~(mm)=*0.1 --apply");
    assertThat(values("-n joined -v rain"))
        .map(value -> Double.parseDouble(value.replaceFirst(".*=", "")))
        .containsExactly(1.0, 1.0);
  }

  @Test
  void a_new_station_is_offered_the_networks_record_after_another_was_corrected() {
    ok("put - --network offered --station A --column t7=rain~mm*0.2", UNKNOWN);
    ok("sensors set offered/A t7=rain~in*0.01 --apply");
    assertThat(put("offered", "", UNKNOWN).err())
        .contains("proposed, but not applied", "scale t7 : 0.2");
  }

  @Test
  void a_sensor_is_marked_private_until_it_gets_a_meaning_again() {
    String table = "time,Temp (C),AirTC_Max,t7,Door\n2024-05-01T10:00Z,5,6,7,open\n";
    put("marked", "--column Temp~(C)=temp~C --column t7=private", table);
    ok("flag -s marked/X -v temp --from 2024 --as suspect --reason shield --public");
    List<String> before = values("-n marked");
    assertThat(before).anyMatch(value -> value.contains(" private_t7"));

    for (int repeat = 0; repeat < 2; repeat++) {
      assertThat(ok("sensors set marked/X Temp~(C)=private AirTC_Max=private Door=private --apply"))
          .contains("Temperature, °C, private");
    }
    put("marked", "", table.replace("T10", "T11"));
    assertThat(values("-n marked")).hasSize(8).allMatch(value -> value.contains(" private_"));
    assertThat(ok("flag --list -s marked/X"))
        .containsPattern("private_air_temperature.*shield.*,yes");

    ok("sensors set marked/X Temp~(C)=temp t7=own --apply");
    assertThat(values("-n marked"))
        .contains("2024-05-01T10:00 air_temperature[Cel]=5", "2024-05-01T11:00 t7[]=7");
  }

  @Test
  void a_marked_column_gets_a_free_number_and_leaves_no_warning_behind() {
    put(
        "rooms",
        "--column Temp2[Cel]=own --column Temp3[Cel]=own",
        "time,air_temperature[Cel],indoor_temperature[Cel],Temp2[Cel],Temp3[Cel]\n2024-05-01T10:00Z,5,20,21,22\n");
    String flag = "flag -s rooms/X -v temp --from 2024 --as bad --reason test --dry-run";
    assertThat(ok(flag, "").err()).contains("does not include Temp2[Cel], Temp3[Cel]");

    for (int repeat = 0; repeat < 2; repeat++) {
      ok("sensors set rooms/X Temp2[Cel]=indoor Temp3[Cel]=indoor --apply");
      assertThat(values("-n rooms"))
          .map(value -> value.substring(17))
          .containsExactlyInAnyOrder(
              "air_temperature[Cel]=5",
              "indoor_temperature[Cel]=20",
              "indoor_temperature[Cel]#1=21",
              "indoor_temperature[Cel]#2=22");
    }
    assertThat(ok(flag, "").err()).doesNotContain("does not include");
  }
}
