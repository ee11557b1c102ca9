package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

/** Plain tables whose headings, periods or values could be misread. */
class UnclearTableTest {
  private static final String TIME = "2024-05-01T12:00:00Z";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";

  private static TextInput row(String headings, String cells) {
    return TextInput.of("station,time," + headings, "A," + TIME + "," + cells);
  }

  private static TextInput hours(String headings, IntFunction<String> cells) {
    return TextInput.of(
        "station,time," + headings,
        IntStream.range(0, 24)
            .mapToObj(hour -> "A,2024-05-01T%02d:00Z,%s".formatted(hour, cells.apply(hour)))
            .collect(Collectors.joining("\n")));
  }

  private static TextInput local(String... lines) {
    return TextInput.of(lines).station("A").zone("-05:00");
  }

  private static String draft(TextInput input) {
    return input.refusal().substring(input.refusal().indexOf("\n\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          °C Air Temperature            | air_temperature[Cel]
          Température maximale (°C)     | air_temperature_maximum[Cel]
          Velocidad del viento (km/h)   | wind_speed[km/h]
          平均気温(℃)                    | air_temperature[Cel]
          HumidityLowPercent            | relative_humidity_minimum[%]
          Soil Temp 10 cm (°C)          | soil_temperature[Cel]@-0.1
          Speed of maximum wind gust (km/h) | wind_speed_of_gust[km/h]
          Longitude (x)                 | longitude[deg]
          """)
  void a_synonym_names_its_column(String heading, String column) {
    assertThat(row(heading, "30").read().notes).contains("'" + heading + "' is " + column);
  }

  @ParameterizedTest
  @CsvSource({
    "Lo_RH, Lo_RH[]",
    "Total Rain (mm), Total_Rain[mm]",
    "Probe (2m), Probe_2m_[]",
    "Temp L (°C), Temp_L[Cel]"
  })
  void a_heading_that_is_understood_in_part_keeps_its_name(String heading, String column) {
    assertThat(row("temp_c," + heading, "1,30").rows().get(0)).endsWith(" " + column + "=30");
  }

  @Test
  void a_gap_filled_temperature_is_not_in_fahrenheit() {
    assertThat(row("TA_F,P_F", "24.5,0").refusal()).contains("air_temperature[Cel] = TA_F");
    assertThat(row("TA_F", "24.5").read().warnings).singleElement().asString().contains("FLUXNET");
  }

  @Test
  void the_maximum_wind_beside_a_gust_is_not_the_gust() {
    assertThat(row("Max Wind SpeedMPH,Max Gust SpeedMPH", "15,31").rows().get(0))
        .endsWith("wind_speed_maximum[[mi_i]/h]=15 wind_speed_of_gust[[mi_i]/h]=31");
  }

  @Test
  void brackets_may_hold_a_height_or_period_and_units_may_stand_above() {
    assertThat(
            TextInput.of(
                    "00001;Unit;Grad C;mm",
                    "Datum;Uhrzeit (UTC);Temperatur (2m);Niederschlag (letzte Stunde)",
                    "13.04.20;08:00;-3,1;0,4")
                .station("A")
                .rows())
        .containsExactly(
            "A 2020-04-13T08:00:00Z air_temperature[Cel]=-3.1 " + RAIN + "[mm]/3600s=0.4");
  }

  @Test
  void a_unit_may_have_a_factor() {
    assertThat(row("Wind Dir (10s deg),Temp (0.1 °C)", "27,215").rows().get(0))
        .endsWith("DRCT=270 air_temperature[Cel]=21.5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          elevation_m,Pressure (inHg)        | 1650,30.01 | about 830 hPa
          elevation_m,Station Pressure (hPa) | 1650,1016  | about 830 hPa
          Pressure (hPa)                     | 1016       | assumption
          elevation_m,Pressure (hPa)         | 150,1000   | assumption
          Pressure (hPa)                     | 840        |
          Station Pressure (hPa)             | 1016       |
          elevation_m,Pressure (hPa)         | 3,1016     |
          """)
  void pressure_is_that_at_the_station_with_a_warning_unless_it_is_settled(
      String headings, String cells, String warning) {
    Collected read = row(headings, cells).read();

    assertThat(read.rows().get(0)).contains("surface_air_pressure");
    assertThat(read.warnings)
        .hasSize(warning == null ? 0 : 1)
        .allMatch(text -> text.contains(warning));
  }

  @Test
  void values_that_contradict_a_heading_are_reported() {
    assertThat(hours("RH (%)", hour -> "0." + (50 + hour)).read().warnings)
        .anyMatch(text -> text.contains("fraction"));
    assertThat(hours("wind_dir", hour -> "" + (hour + 9)).read().warnings)
        .singleElement()
        .asString()
        .contains("tens");
    assertThat(hours("rain_mm", hour -> "" + hour / 3).refusal()).contains("running total");
    assertThat(hours("temp_c,dew_c", hour -> "20,50").read().warnings)
        .anyMatch(text -> text.contains("exceed those of 'temp_c'"));
    assertThat(
            hours("rain_mm,wind_dir,rh", hour -> hour % 3 + "," + 15 * hour + ",55")
                .read()
                .warnings)
        .isEmpty();
  }

  @Test
  void a_draft_leaves_doubts_open_and_rejects_no_text() {
    assertThat(draft(row("temp,Pressure (hPa),Clock (LST)", "3,1016,noon")))
        .contains("?[?] = Pressure (hPa)", "Clock[]!text = Clock (LST)");
  }

  @Test
  void a_minority_without_units_does_not_block_a_table() {
    Collected read = row("temp_c,wind_ms,Visibility,Wind Chill", "3,2,10,").read();

    assertThat(read.rows().get(0)).endsWith("wind_speed[m/s]=2 Visibility[]=10");
    assertThat(read.warnings).singleElement().asString().contains("'Visibility' has no unit");
  }

  @Test
  void undeclared_codes_are_missing_or_reported() {
    Collected read =
        TextInput.of(
                "station,time,temp_f,precip_mm,SDK,Station Pressure (hPa)",
                "A,2020-07-01T00:00Z,71,0,2.5,999.9",
                "A,2020-07-01T01:00Z,-99,999.9,-999,999.9",
                "A,2020-07-01T02:00Z,99.9,0,9999.9,999.9")
            .read();

    assertThat(read.rows().get(1))
        .endsWith(
            "TMPF=missing " + RAIN + "[mm]=missing SDK[]=missing surface_air_pressure[hPa]=999.9");
    assertThat(read.rows().get(2)).contains("TMPF=99.9", "SDK[]=9999.9");
    assertThat(read.warnings)
        .hasSize(4)
        .anyMatch(text -> text.contains("9999.9, in 1 row, looks like"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Date           | 2023-07-13 | 2023-07-14T04:59:00Z | 86400
          Year,Month,Day | 2023,7,13  | 2023-07-14T04:59:00Z | 86400
          Year,DOY       | 2023,194   | 2023-07-14T04:59:00Z | 86400
          Month          | 2024-02    | 2024-03-01T04:59:00Z | 2592000
          Year,Month     | 2023,Dec   | 2024-01-01T04:59:00Z | 2592000
          """)
  void a_summary_has_its_interval_and_ends_its_period(
      String headings, String cells, String time, int seconds) {
    assertThat(
            local(headings + ",Mean Temp (°C),Total Rain (mm),Sky", cells + ",21.5,4,fair").rows())
        .singleElement()
        .asString()
        .contains(
            "A %s air_temperature[Cel]/%ds=21.5 %s[mm]/%2$ds=4 Sky[]!text=fair table_date[]!text="
                .formatted(time, seconds, RAIN));
  }

  @Test
  void first_days_of_months_are_months_and_their_tmax_is_no_extreme() {
    assertThat(local("date,tmax_c,rain_mm", "2023-01-01,8,40", "2023-02-01,9,30").rows().get(1))
        .endsWith(
            "A 2023-03-01T04:59:00Z tmax_c[]/2592000s=9 "
                + RAIN
                + "[mm]/2592000s=30 table_date[]!text=2023-02-28");
  }

  @Test
  void the_time_of_an_extreme_is_not_that_of_the_row() {
    assertThat(local("Date,Max Temp (°C),Time", "2023-07-13,30,14:10").rows().get(0))
        .contains("14T04:59:00Z air_temperature_maximum[Cel]/86400s=30 Time[]!text=14:10");
  }

  @ParameterizedTest
  @CsvSource({
    "Noroeste, 315",
    "Südost, 135",
    "Sud-Ouest, 225",
    "north-northeast, 22.5",
    "Este, 90"
  })
  void compass_points_may_be_spelled_out(String word, String degrees) {
    assertThat(row("wind_dir", word).rows().get(0)).endsWith("DRCT=" + degrees);
  }

  @Test
  void an_unknown_period_is_reported() {
    Collected weekly = local("date,rain_mm", "2023-01-02,1", "2023-01-09,2", "2023-01-16,3").read();
    Collected midnights =
        local("date,rain_mm", "2023-01-02 00:00,1", "2023-01-03 00:00,2", "2023-01-04 00:00,3")
            .read();

    assertThat(weekly.rows().get(0)).contains("T05:00:00Z " + RAIN + "[mm]=1 ");
    assertThat(weekly.warnings).singleElement().asString().contains("a week or more");
    assertThat(midnights.rows().get(0)).contains("03T04:59:00Z " + RAIN + "[mm]/86400s=1 ");
    assertThat(midnights.warnings).singleElement().asString().contains("all times are midnight");
  }

  @Test
  void a_reading_at_midnight_and_an_amount_that_ends_then_keep_their_time() {
    assertThat(local("date,temp_c", "2023-01-02 00:00,1").rows())
        .containsExactly("A 2023-01-02T05:00:00Z air_temperature[Cel]=1");
    assertThat(local("date,precip_24h_mm", "2023-01-02,1").rows())
        .containsExactly(
            "A 2023-01-02T05:00:00Z " + RAIN + "[mm]/86400s=1 table_date[]!text=2023-01-02");
  }

  @Test
  void a_past_day_that_may_begin_with_its_year_is_a_question() {
    assertThat(local("time,temp_c", "21.04.08 12:00,1", "21.04.08 12:15,2").refusal())
        .contains("d.M.yy", "yy.M.d");
  }

  @Test
  void a_time_of_day_may_have_a_zone_and_no_colon() {
    assertThat(
            TextInput.of("Data;Hora UTC;Temp (°C)", "2020/01/13;0100 UTC;19,5").station("A").rows())
        .containsExactly("A 2020-01-13T01:00:00Z air_temperature[Cel]=19.5");
  }

  @Test
  void two_ids_are_not_merged_under_one_name() {
    String rows = "HILL,11," + TIME + ",1\nHILL,12,2024-05-02T12:00Z,2";

    assertThat(TextInput.of("Station Name,WMO No,time,temp_c", rows).refusal())
        .contains("'WMO No' has several stations");
    assertThat(TextInput.of("Station Name,Climate ID,time,temp_c", rows).rows().get(1))
        .startsWith("12 ");
  }

  @Test
  void variants_of_known_formats_are_read_or_named() {
    assertThat(
            TextInput.of(
                    "STATION,DATE,REPORTTPYE,HOURLYDRYBULBTEMPF,HOURLYStationPressure,HOURLYPrecip",
                    "WBAN:99999,2016-05-01 10:53,FM-15,50,29.80,0.05")
                .zone("-06:00")
                .rows()
                .get(0))
        .contains("TMPF=50", "/3600s=0.05");
    assertThat(
            TextInput.of(
                    "STATION|DATE|wind_direction|wind_direction_Measurement_Code|visibility|visibility_Source_Code",
                    "USW00099999|2024-05-01T10:00:00|VRB|V-Variable|150|393")
                .rows()
                .get(0))
        .endsWith("DRCT=missing visibility_in_air[km]=0.150");
    assertThat(TextInput.of("{\"head\":{\"transaction\":0},\"data\":[{\"vals\":[1]}]}").refusal())
        .contains("CSIJSON");
  }

  @Test
  void a_unit_that_cannot_be_converted_gets_a_warning() {
    assertThat(local("time,wind_speed[Bft]@3", "2023-01-02 10:00,1").read().warnings)
        .singleElement()
        .asString()
        .contains("'Bft' of wind_speed is unknown and cannot be converted to m/s");
  }
}
