package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Resources;
import org.mesohub.format.Question;
import org.mesohub.format.TextInput;
import org.mesohub.format.table.time.TimeSpellings;

class KeysAndShapesTest {
  private static TextInput table(String... lines) {
    return TextInput.of(lines).station("S").zone("UTC");
  }

  private static List<String> stations(TextInput input) {
    return input.rows().stream().map(row -> row.substring(0, row.indexOf(' '))).distinct().toList();
  }

  static Stream<String> rewritten() {
    return Resources.lines(TimeSpellings.class, "rewrites.tsv")
        .map(line -> line.split("\t", -1)[2]);
  }

  @ParameterizedTest
  @MethodSource("rewritten")
  @ValueSource(
      strings = {
        "2024/5/1 13:5:0",
        "1 мая 2024 13:05",
        "01-mag-24 13:05",
        "1714568700000000",
        "1714568700000000000",
        "1714568700.0",
        "\0\0002024-05-01 13:05"
      })
  void rare_forms_of_times_are_read(String time) {
    String expected =
        time.startsWith("13_")
            ? "13T13:05"
            : time.contains("上午") ? "01T01:05" : time.endsWith("時") ? "01T13:00" : "01T13:05";
    assertThat(table("time;temp_c", time + ";1.5").rows())
        .containsExactly("S 2024-05-" + expected + ":00Z air_temperature[Cel]=1.5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "年/Year,月/Month,日/Day,時/Hour|2024,5,1,9",
        "yyyy,mm,dd,hh,mm|2024,5,1,9,0",
        "year,month,day,hour|2024.0,5.0,1.0,9.0",
        "Year,Day,Hour|2024,122,900",
        "date,time|20240501,90000",
        "date,time|2024-05-01 0:00,09:00",
        "date,hour|2024-05-01 00:00:00,9",
        "Date (MM/DD/YYYY),Time|05/01/2024,09:00",
        "DT,formatted|767869200,2024-05-01 09:00",
        "date,time|2024-05-01,09-00-00",
        "Year,DOY,Hour,Ts|2024,122,9,4.5",
        "hour_local,date,hour|2024-05-01T03:00:00-06:00,2024-05-01,3",
        "Timestamp,DateTime|1714554000,2024-05-01 03:00:00"
      })
  void the_columns_of_the_time_are_found(String headings, String cells) {
    assertThat(table(headings + ",temp_c", cells + ",1.5").rows())
        .singleElement()
        .asString()
        .startsWith("S 2024-05-01T09:00:00Z");
  }

  @Test
  void an_hour_is_not_taken_for_a_missing_year() {
    assertThat(table("Date,Time,temp_c", "November 15,10:00 AM,1.5").refusal()).contains("no year");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "date|240501|240502|240503",
        "Year-DOY|2024-122|2024-123|2024-124",
        "date|45413|45414|45415",
        "a,b,c|2024,5,1|2024,5,2|2024,5,3",
        "updated,seen|2024-06-01,2024-05-01|2024-06-01,2024-05-02|2024-06-01,2024-05-03",
        "date|5/1/2024|5/2/2024|5/3/2024"
      })
  void an_unclear_time_is_proposed(String headings, String first, String second, String third) {
    var input = table(headings + ",temp_c", first + ",1", second + ",2", third + ",3");

    assertThat(input.refusal()).contains("nothing was stored");
    assertThat(input.accept().rows().get(2)).startsWith("S 2024-05-03T23:59:00Z");
  }

  @Test
  void first_days_of_months_get_no_proposal() {
    assertThat(table("date,temp_c", "1/1/2024,1", "2/1/2024,2", "3/1/2024,3").questions())
        .extracting(Question::proposal)
        .containsExactly("");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " 00:00"})
  void a_footer_does_not_turn_days_into_readings(String clock) {
    var input =
        table(
            "Date,Tavg (C)",
            "13-03-2022" + clock + ",9.4",
            "14-03-2022" + clock + ",10.2",
            "15-03-2022" + clock + ",8.7",
            "Notes:,");

    assertThat(input.read().rows())
        .hasSize(3)
        .allMatch(row -> row.contains("T23:59") && row.contains("/86400s"));
  }

  @Test
  void a_table_without_a_heading_is_answered_by_column() {
    var input = table("13/03/2022,9.4,0", "14/03/2022,10.2,3.5");

    assertThat(input.refusal()).contains("interval : day");
    assertThat(input.questions()).extracting(Question::column).contains("$2", "$3");
    assertThat(input.answered("air_temperature[Cel] = $2").rows().get(1))
        .contains("2022-03-14T23:59", "/86400s=10.2")
        .doesNotContain("3.5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"CodigoEstacion", "Código da Estação", "站号"})
  void a_station_column_is_read_in_other_languages(String heading) {
    var input =
        TextInput.of(
            heading + ",time,temp_c", "1101,2022-02-14T07:00Z,1", "2202,2022-02-15T07:00Z,2");

    assertThat(stations(input)).containsExactly("1101", "2202");
    assertThat(input.station("S").refusal()).contains("--station would merge");
    assertThat(input.station("S").accept().refusal()).contains("without --station");
  }

  @Test
  void a_column_that_tells_the_rows_of_a_time_apart_is_proposed_as_the_station() {
    var input =
        TextInput.of(
            "box,time,temp_c",
            "a1,2022-02-14T07:00Z,1",
            "b1,2022-02-14T07:00Z,2",
            "a1,2022-02-14T08:00Z,3",
            "b1,2022-02-14T08:00Z,4");

    assertThat(input.refusal()).contains("station = box");
    assertThat(stations(input.accept())).containsExactly("a1", "b1");
  }

  @Test
  void a_long_table_is_proposed_with_its_variables() {
    var input =
        table(
            "entity_id,state,last_changed",
            "sensor.garden_temperature,7.4,2025-04-05T10:00Z",
            "sensor.garden_humidity,41,2025-04-05T10:00Z");

    assertThat(input.questions())
        .extracting(Question::column)
        .contains("state", "sensor.garden_temperature");
    assertThat(input.refusal()).containsOnlyOnce("variable = entity_id");
    assertThat(input.accept().rows()).singleElement().asString().contains("RELH=41");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "timestamp,Local Time|2024-05-01 09:00,2024-05-01 11:00|09:00",
        "timestamp,Zeitpunkt|2024-05-01 09:00,2024-05-01 11:00|09:00",
        "timestamp,received|2024-05-01 09:00,2024-05-01T09:15:02Z|09:00",
        "timestamp,end|2024-05-01 09:00,2024-05-01T10:00Z|09:00",
        "year,month,day,hour,created|2024,5,1,9,1715598000|09:00",
        "year,doy,hour,mm|2024,122,9,2|09:00",
        "date,Obs Time|2024-05-01,0700|23:59"
      })
  void another_column_does_not_change_the_time(String headings, String cells, String time) {
    assertThat(table(headings + ",temp_c", cells + ",1.5").rows().get(0))
        .startsWith("S 2024-05-01T" + time);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Node", "Location", "Site", "Station Name", "STA"})
  void the_given_station_holds_beside_a_changing_label(String heading) {
    var input = table("time,temp_c," + heading, "2024-05-01 09:00,1,a", "2024-05-01 10:00,2,b");

    assertThat(stations(input)).containsExactly("S");
    assertThat(stations(input.accept())).containsExactly("S");
    assertThat(input.questions()).extracting(Question::column).contains(heading);
  }

  @Test
  void the_longest_pattern_of_a_station_column_decides() {
    var input =
        TextInput.of(
            "time,Temp_Lund,Temp_Oslo,Temp_max_Lund,Temp_max_Oslo",
            "2025-04-05T10:00Z,7.4,3.1,8.4,4.1");

    assertThat(stations(input.accept())).containsExactly("Lund", "Oslo");
    assertThat(input.accept().rows().get(1)).contains("air_temperature_maximum[Cel]=4.1");
  }

  @Test
  void a_duration_in_minutes_is_no_part_of_the_time() {
    assertThat(table("year,month,day,hour,temp_c,minutes", "2024,5,1,10,8.5,42").rows().get(0))
        .contains("T10:00:00");
  }

  @Test
  void the_lowest_humidity_of_a_day_is_not_its_hour() {
    assertThat(table("fecha,temp_c,hrMax,hrMin", "2024-05-01,8.5,90,50").rows().get(0))
        .contains("2024-05-01T23:59");
  }

  @Test
  void a_console_export_is_stored_without_its_key_despite_open_minor_units() {
    var input =
        table("time,temp_c,solarradiation,feelsLike,passkey", "2024-05-01 10:00,8.5,310,7,c0ffee");
    assertThat(input.rows().get(0)).contains("air_temperature[Cel]=8.5").doesNotContain("c0ffee");
    assertThat(input.questions().toString()).contains("solarradiation", "feelsLike");
  }

  @Test
  void an_altitude_does_not_suggest_english_units() {
    assertThat(table("time,ALTI,T", "2024-05-01 10:00,220,7.7").accept().rows().get(0))
        .contains("air_temperature[Cel]=7.7");
  }

  @Test
  void a_month_is_not_proposed_as_a_day_of_the_year() {
    assertThat(table("YR,MO,temp_c,DATE", "2024,01,8.5,18", "2024,02,9.5,3").accept().rows().get(1))
        .contains("2024-02-29T23:59", "/2592000s");
  }

  @Test
  void daily_rows_of_which_some_have_a_time_of_day_are_asked_about() {
    var input =
        table(
            "date,temp_c",
            "2024-05-01,1",
            "2024-05-02,2",
            "2024-05-03 19:46,3",
            "2024-05-04 19:41,4");

    assertThat(input.questions().toString()).contains("interval : day\nstamp : date");
    assertThat(input.answered("interval : day", "stamp : date").rows())
        .hasSize(4)
        .allMatch(row -> row.contains("T23:59") && row.contains("/86400s"));
  }

  @Test
  void sites_whose_rows_would_replace_each_other_are_refused() {
    assertThat(table("time,temp_c,Site", "2024-05-01 09:00,1,a", "2024-05-01 09:00,2,b").refusal())
        .contains("would merge");
  }

  @Test
  void ordinary_tables_are_not_taken_for_other_shapes() {
    String probes =
        IntStream.rangeClosed(1, 24).mapToObj(i -> ",probe" + i).collect(Collectors.joining());

    assertThat(table("date,temp_c" + probes, "2024-05-01" + ",1".repeat(25)).rows()).hasSize(1);
    assertThat(table("time,name,state,load (kg)", "2024-05-01 09:00,a,1,2").rows()).hasSize(1);
    assertThat(TextInput.of("time,temp_air,temp_soil", "2024-05-01T09:00Z,1,2").questions())
        .extracting(Question::proposal)
        .doesNotContain("station = *");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Temp_Lund,Temp_Oslo",
        "Lund_temp_c,Oslo_temp_c",
        "T Lund (°C),T Oslo (°C)",
        "Lund AirT,Oslo AirT"
      })
  void a_column_per_station_is_proposed(String headings) {
    var input =
        TextInput.of(
            "time," + headings,
            "2025-04-05T10:00Z,7.4,3.1",
            "2025-04-05T11:00Z,8.4,4.1",
            "2025-04-05T12:00Z,9.4,5.1");

    assertThat(input.questions()).extracting(Question::proposal).contains("station = *");
    assertThat(input.accept().rows())
        .contains("Oslo 2025-04-05T10:00:00Z air_temperature[Cel]=3.1");
  }

  @Test
  void a_correction_reads_a_column_per_station() {
    var input =
        TextInput.of("time,T_Lund,T_Oslo", "2025-04-05T10:00Z,7.4,3.1")
            .mapping("columns : detected", "station = *", "air_temperature[Cel] = T_*");

    assertThat(input.rows())
        .containsExactly(
            "Lund 2025-04-05T10:00:00Z air_temperature[Cel]=7.4",
            "Oslo 2025-04-05T10:00:00Z air_temperature[Cel]=3.1");
  }

  @Test
  void a_station_list_is_read_in_other_languages() {
    var list =
        TextInput.of(
            "Código,Nombre,Fecha Instalación,Latitud,Longitud",
            "1101,La Loma,15/03/1998,5.21,-74.52");
    var readings =
        TextInput.of("Estação,Data,Latitud,Longitud,x", "1101,1998-03-15T12:00Z,5.21,-74.52,3");

    assertThat(list.read().stations)
        .singleElement()
        .asString()
        .contains("1101", "La Loma", "-74.52");
    assertThat(stations(readings)).containsExactly("1101");
  }

  @ParameterizedTest
  @CsvSource({
    "ANO;MES,2022;1,D%02d,31,day",
    "year;month,2022;1,%d,31,day",
    "date,2022-01-01,%02d:00,24,hour",
    "year,2022,%d,12,month",
    "name,temp_c,2022-01-%02d,5,time"
  })
  void times_across_the_columns_are_refused_by_name(
      String keys, String cells, String heading, int count, String unit) {
    String headings =
        IntStream.rangeClosed(1, count)
            .mapToObj(heading::formatted)
            .collect(Collectors.joining(";"));

    assertThat(table(keys + ";" + headings, cells + ";1.5".repeat(count)).refusal())
        .contains("a column for each " + unit);
  }

  @Test
  void statistics_below_a_merged_heading_are_joined_with_it() {
    assertThat(
            table("Date,Temperature,,Humidity", ",Max (C),Min (C),Avg (%)", "2024-05-01,19,6,55")
                .rows()
                .get(0))
        .contains("air_temperature_minimum[Cel]/86400s=6");
  }

  @Test
  void titles_of_two_cells_and_a_longer_row_of_units_do_not_hide_the_heading() {
    var input =
        table(
            "Station,Lund",
            "Elevation,40",
            "time,Temperature,Humidity",
            ",°C,%,Kind",
            "2024-05-01 09:00,1.5,55,point");

    assertThat(input.rows()).singleElement().asString().contains("air_temperature[Cel]=1.5");
  }

  @Test
  void periods_of_the_day_are_read_at_their_end() {
    var input =
        table(
            "date,hour,temp_c",
            "2024-05-01,09:00-10:00,1",
            "2024-05-01,10:00-11:00,2",
            "2024-05-01,23:00-00:00,3");

    assertThat(input.rows())
        .map(row -> row.substring(10, 18))
        .containsExactly("01T10:00", "01T11:00", "02T00:00");
  }
}
