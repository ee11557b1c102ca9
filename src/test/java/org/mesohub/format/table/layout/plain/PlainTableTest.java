package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

class PlainTableTest {
  private static final String TIME = "2024-05-01T12:00:00Z";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          temp_c                   | air_temperature[Cel]
          Temp (°F)                | air_temperature[[degF]]
          tempf                    | air_temperature[[degF]]
          Outdoor Temperature [C]  | air_temperature[Cel]
          Temperatur in °C         | air_temperature[Cel]
          T2m (degC)               | air_temperature[Cel]
          temp_10m_c               | air_temperature[Cel]@10
          Max Temp (°C)            | air_temperature_maximum[Cel]
          soil_temp_5cm (°C)       | soil_temperature[Cel]@-0.05
          Dew Point °C             | dew_point_temperature[Cel]
          Humidity (%)             | relative_humidity[%]
          wind_ms                  | wind_speed[m/s]
          soil_temperature[K]@-0.05#1/3600s (K) | soil_temperature[K]@-0.05#1/3600s
          Temp - °F                | air_temperature[[degF]]
          High Wind Speed - mph    | wind_speed_of_gust[[mi_i]/h]
          windspeedmph             | wind_speed[[mi_i]/h]
          Wind Speed km/h          | wind_speed[km/h]
          Wind (°)                 | wind_from_direction[deg]
          WindGust (kt)            | wind_speed_of_gust[[kn_i]]
          Pressure (in)            | surface_air_pressure[[in_i'Hg]]
          rain_mm                  | lwe_thickness_of_precipitation_amount[mm]
          Sunshine (h)             | duration_of_sunshine[h]
          Hours of sunshine        | duration_of_sunshine[h]
          Sunshine duration (min)  | duration_of_sunshine[min]
          sunshine_min             | duration_of_sunshine[min]
          duration_of_sunshine[h]  | duration_of_sunshine[h]
          precip_24h_mm            | lwe_thickness_of_precipitation_amount[mm]/86400s
          Rain Rate (mm/hr)        | lwe_precipitation_rate[mm/h]
          Solar Radiation (W/m²)   | surface_downwelling_shortwave_flux_in_air[W/m2]
          sknt                     | wind_speed[[kn_i]]
          air_temperature_1h_9m_2 (degree_C) | air_temperature[Cel]@9#1/3600s
          """)
  void a_clear_heading_names_its_column(String heading, String column) {
    assertThat(TextInput.of("station,time," + heading, "A," + TIME + ",30").read().notes)
        .contains("'" + heading + "' is " + column);
  }

  @ParameterizedTest
  @CsvSource({
    "Indoor Temp (°C), Indoor_Temp[Cel]",
    "Temp (mV), Temp[mV]",
    "Temp Std (°C), Temp_Std[Cel]",
    "Solar (MJ/m2), Solar[MJ/m2]"
  })
  void a_heading_of_another_quantity_keeps_its_own_name(String heading, String column) {
    assertThat(TextInput.of("station,time," + heading, "A," + TIME + ",30").rows())
        .containsExactly("A " + TIME + " " + column + "=30");
  }

  @Test
  void the_offered_mapping_has_proposals_and_works_once_answered() {
    TextInput input =
        TextInput.of(
                "station,time,air_temperature,rh,Wind,note", "A,2024-05-01 12:00,15.3,55,7.2,ok")
            .zone("America/Denver");

    String refusal = input.refusal();
    String mapping = refusal.substring(refusal.indexOf("\n\n"));

    assertThat(mapping.lines().filter(line -> line.contains("?")))
        .containsExactly("wind_speed[?] = Wind");
    assertThat(input.mapping(mapping).refusal()).contains("still has a ?");
    assertThat(input.mapping(mapping.replace("[?]", "[mph]")).rows())
        .containsExactly(
            "A 2024-05-01T18:00:00Z air_temperature[Cel]=15.3 RELH=55 wind_speed[[mi_i]/h]=7.2 note[]!text=ok");
  }

  @Test
  void a_unit_is_never_guessed() {
    for (String heading :
        new String[] {"temp", "Temp (°)", "air_temp", "gust", "pressure", "rain", "elevation"}) {
      assertThat(TextInput.of("station,time,rh," + heading, "A," + TIME + ",50,20").refusal())
          .contains("'" + heading + "' has no unit");
    }
    assertThat(TextInput.of("station,time,humidity", "A," + TIME + ",0.55").refusal())
        .contains("# Proposed", "relative_humidity[1] = humidity");
  }

  @Test
  void units_may_stand_in_their_own_row_or_after_the_numbers() {
    assertThat(
            TextInput.of("station,time,temp,wind", "-,UTC,[°F],m/s", "A,2024-05-01 12:00,65,3")
                .rows())
        .containsExactly("A " + TIME + " TMPF=65 wind_speed[m/s]=3");
    assertThat(TextInput.of("station,time,Temperature", "A," + TIME + ",65.3 °F").rows())
        .containsExactly("A " + TIME + " TMPF=65.3");
  }

  @Test
  void the_station_option_supplies_what_the_table_lacks_and_nothing_else() {
    TextInput lacking = TextInput.of("id,time,temp_c", "1," + TIME + ",18.5");

    assertThat(lacking.refusal()).contains("--station");
    assertThat(lacking.station("ROOF").rows())
        .containsExactly("ROOF " + TIME + " id[]=1 air_temperature[Cel]=18.5");
    assertThat(TextInput.of("station,time,temp_c", "A," + TIME + ",1").station("ROOF").refusal())
        .contains("--station does not apply");
    assertThat(TextInput.of("station,time,temp_c", "A," + TIME + ",1").interval(60).refusal())
        .contains("--table-interval does not apply");
  }

  @Test
  void two_columns_of_one_quantity_do_not_replace_each_other() {
    assertThat(TextInput.of("station,time,temp_f,temp_c", "A," + TIME + ",50,10").rows())
        .containsExactly("A " + TIME + " air_temperature[[degF]]#1=50 air_temperature[Cel]=10");
  }

  @Test
  void rows_that_would_replace_each_other_are_refused() {
    var lines = new StringBuilder("station,time,depth,temp_c");
    for (int depth = 0; depth < 6; depth++) {
      lines.append("\nA,").append(TIME).append(',').append(depth).append(",1");
    }
    assertThat(TextInput.of(lines.toString()).refusal()).contains("repeat a station and time");
  }

  @Test
  void long_and_wide_tables_are_recognized() {
    assertThat(
            TextInput.of(
                    "station,time,variable,value,unit",
                    "A," + TIME + ",temperature,65,F",
                    "A," + TIME + ",rh,55,%")
                .rows())
        .containsExactly("A " + TIME + " TMPF=65 RELH=55");
    assertThat(
            TextInput.of(
                    "time,North - Temp (°C),South - Temp (°C)",
                    TIME + ",1,",
                    "2024-05-01T13:00Z,2,3")
                .rows())
        .containsExactly(
            "North " + TIME + " air_temperature[Cel]=1",
            "North 2024-05-01T13:00:00Z air_temperature[Cel]=2",
            "South 2024-05-01T13:00:00Z air_temperature[Cel]=3");
  }

  @Test
  void own_csv_takes_a_zone_and_keeps_texts_and_odd_values_as_they_are() {
    TextInput own =
        TextInput.of(
            "network,station,time,air_temperature[Cel],note[]!text,x[]!float32",
            "nan,A,2024-05-01 12:00,-999,NA,1.0E30",
            "nan,A,2024-05-01 13:00,NaN,,NA");

    assertThat(own.zone("America/Denver").rows())
        .containsExactly(
            "nan/A 2024-05-01T18:00:00Z air_temperature[Cel]=-999 note[]!text=NA x[]!float32=1.0E30",
            "nan/A 2024-05-01T19:00:00Z air_temperature[Cel]=missing x[]!float32=missing");
    Collected withoutZone = own.read();
    assertThat(withoutZone.rows().get(0)).contains(TIME);
    assertThat(withoutZone.warnings).singleElement().asString().contains("read as UTC");
  }

  @Test
  void a_table_without_a_heading_gets_a_mapping_by_position() {
    TextInput array =
        TextInput.of("101,2024,122,1300,18.5", "102,2024,122,1300,7,8,9", "101,2024,122,2400,9.5")
            .zone("UTC")
            .station("A");

    String refusal = array.refusal();
    String mapping =
        refusal.substring(refusal.indexOf("\n\n")).replace("?[?]", "air_temperature[Cel]");

    assertThat(array.mapping(mapping).rows())
        .containsExactly(
            "A 2024-05-01T13:00:00Z air_temperature[Cel]=18.5",
            "A 2024-05-02T00:00:00Z air_temperature[Cel]=9.5");
  }

  @Test
  void the_wis2box_template_has_the_units_of_bufr() {
    assertThat(
            TextInput.of(
                    "wsi_series,wsi_issuer,wsi_issue_number,wsi_local,year,month,day,hour,minute,air_temperature,precipitation_intensity,total_precipitation_3_hours",
                    "0,20000,0,123,2024,5,1,12,0,290.15,0.001,2.5")
                .rows())
        .containsExactly(
            "0-20000-0-123 "
                + TIME
                + " air_temperature[K]=290.15 lwe_precipitation_rate[mm/h]=3.600 lwe_thickness_of_precipitation_amount[mm]/10800s=2.5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Date,Time,AM/PM | 2024-05-01,1:30,PM          | 13:30
          Date,Time       | 2024-05-01,1:30 p. m.       | 13:30
          Date,Time       | 2024-05-01,13h30            | 13:30
          """)
  void the_time_of_day_is_read_whole(String headings, String cells, String expected) {
    assertThat(
            TextInput.of("station,%s,temp_c".formatted(headings), "A,%s,3".formatted(cells))
                .zone("UTC")
                .rows())
        .containsExactly("A 2024-05-01T%s:00Z air_temperature[Cel]=3".formatted(expected));
  }

  @Test
  void in_before_a_unit_may_mean_indoors() {
    assertThat(TextInput.of("station,time,temp_in_c,temp_out_c", "A," + TIME + ",21,3").rows())
        .singleElement()
        .asString()
        .contains("temp_in_c[]=21", "air_temperature[Cel]=3");
  }

  @Test
  void a_column_of_offsets_belongs_to_the_time() {
    assertThat(TextInput.of("station,time,timezone,temp_c", "A,2024-05-01 06:00,-06:00,3").rows())
        .containsExactly("A " + TIME + " air_temperature[Cel]=3");
  }

  @Test
  void ids_of_data_frames_are_read_as_they_were_meant() {
    Collected read =
        TextInput.of("station,time,temp_c", "433.0," + TIME + ",3", "NA," + TIME + ",4").read();

    assertThat(read.rejects).hasSize(1);
    assertThat(TextInput.of("station,time,temp_c", "433.0," + TIME + ",3").rows())
        .containsExactly("433 " + TIME + " air_temperature[Cel]=3");
  }

  @Test
  void a_long_table_does_not_let_one_height_replace_another() {
    Collected read =
        TextInput.of(
                "station,time,variable,height_m,value,unit",
                "A," + TIME + ",temp,2,18.5,C",
                "A," + TIME + ",temp,10,17.0,C")
            .read();

    assertThat(read.rejects).singleElement().asString().contains("an earlier row");
  }

  @Test
  void positions_may_have_hemispheres_or_count_longitudes_to_360() {
    Collected read =
        TextInput.of("station,lat,lon", "A,40.77 S,111.95 W", "B,40.77 N,248.05").read();

    assertThat(read.stations)
        .extracting(station -> station.latitude() + " " + station.longitude())
        .containsExactly("-40.77 -111.95", "40.77 -111.95");
  }
}
