package org.mesohub.format.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON of The Things Stack, rtl_433 and weewx, as files. */
class SenderFormatsTest {
  private static final String NOON = "2024-05-01T12:00:00Z";

  private final Put put = new Put();

  private List<Map<String, String>> read(String json) {
    return put.read(json.replace('\'', '"'));
  }

  private static String uplink(String members) {
    return """
    {'end_device_ids': {'device_id': 'roof', 'application_ids': {'application_id': 'wx'}},
     'received_at': '2024-05-01T12:00:00.123456789Z',
     'uplink_message': {'f_port': 2, 'f_cnt': 7, 'frm_payload': 'AQID', %s,
       'rx_metadata': [{'gateway_ids': {'gateway_id': 'g'}, 'time': '2024-05-01T11:00:00Z',
         'rssi': -80, 'location': {'latitude': 1.5, 'longitude': 2.5, 'altitude': 99}}],
       'settings': {'frequency': '868100000', 'timestamp': 12345}}}
    """
        .formatted(members);
  }

  private static String event(String time, String members) {
    return "{'time': '%s', 'model': 'Acme-TH', 'id': 7, 'channel': 'A', %s, 'mic': 'CRC'}\n"
        .formatted(time, members);
  }

  @Test
  void an_uplink_has_the_normalized_values_and_nothing_of_its_gateways() {
    var rows =
        read(
            uplink(
                """
                'decoded_payload': {'temperature': 0, 'rain_mm': 12.5}, 'normalized_payload': [
                  {'air': {'temperature': 0, 'relativeHumidity': 80}, 'rain': {'cumulative': 12.5}},
                  {'time': '2024-05-01T11:50:00Z', 'soil': {'depth': 10, 'temperature': 9.5}}]\
                """));

    assertThat(put.format).isEqualTo("tts");
    assertThat(put.sink.warnings)
        .singleElement()
        .asString()
        .contains("precipitation_gauge_total[mm] = rain.cumulative");
    assertThat(rows)
        .containsExactly(
            Map.of(
                "key", "roof " + NOON,
                "air_temperature[Cel]", "0",
                "relative_humidity[%]", "80",
                "rain_cumulative[]", "12.5"),
            Map.of("key", "roof 2024-05-01T11:50:00Z", "soil_temperature[Cel]@-0.1", "9.5"));
  }

  @Test
  void an_indoor_measurement_is_not_the_air_temperature() {
    assertThat(
            read(
                uplink(
                    "'decoded_payload': {'temp_c': 21}, 'normalized_payload': [{'air': {'location': 'indoor', 'temperature': 21}}]")))
        .containsExactly(Map.of("key", "roof " + NOON, "indoor_temperature[Cel]", "21"));
  }

  @Test
  void decoded_names_are_headings_and_no_unit_is_guessed() {
    var rows =
        read(
            uplink(
                """
                'decoded_payload': {'wind_speed_ms': 3, 'temperature': 18.5, 'BatV': 3.1, 'id': 4, 'state': 'ok'},
                'locations': {'user': {'latitude': 52.5, 'longitude': 13.4, 'source': 'SOURCE_REGISTRY'}}\
                """));

    assertThat(rows)
        .containsExactly(
            Map.of(
                "key", "roof " + NOON,
                "wind_speed[m/s]", "3",
                "temperature[]", "18.5",
                "BatV[]", "3.1",
                "id[]", "4",
                "latitude[deg]", "52.5",
                "longitude[deg]", "13.4"));
    assertThat(put.sink.warnings)
        .singleElement()
        .asString()
        .contains("air_temperature[Cel] = temperature");
  }

  @Test
  void a_mapping_without_a_time_adds_to_the_senders_names() {
    put.mapping(
        "air_temperature[Cel] = t\nscale t : 0.1\nwind_speed[m/s] = absent\nscale absent : 2");

    assertThat(read(uplink("'decoded_payload': {'t': 185, 'humidity': 60}")))
        .containsExactly(
            Map.of(
                "key",
                "roof " + NOON,
                "air_temperature[Cel]",
                "18.5",
                "relative_humidity[%]",
                "60"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "columns : detected\n"})
  void a_mapping_may_give_fahrenheit(String more) {
    put.mapping(more + "air_temperature[degF] = t");

    assertThat(read(uplink("'decoded_payload': {'t': 65}")))
        .containsExactly(Map.of("key", "roof " + NOON, "air_temperature[[degF]]", "65"));
  }

  @Test
  void a_mapping_gives_normalized_rain_its_variable() {
    put.mapping("precipitation_gauge_total[mm] = rain.cumulative");

    assertThat(read(uplink("'normalized_payload': [{'rain': {'cumulative': 12.5}}]")))
        .containsExactly(Map.of("key", "roof " + NOON, "precipitation_gauge_total[mm]", "12.5"));
  }

  @Test
  void a_mapping_with_a_time_describes_the_whole_record() {
    put.mapping("station : X\ntime = received_at\ncount[] = uplink_message.f_cnt");

    assertThat(read(uplink("'decoded_payload': {'humidity': 60}")))
        .containsExactly(Map.of("key", "X " + NOON, "count[]", "7"));
  }

  @Test
  void a_join_has_no_rows_and_an_undecoded_uplink_is_rejected() {
    String join =
        "{'end_device_ids': {'device_id': 'a'}, 'received_at': '" + NOON + "', 'join_accept': {}}";

    assertThat(read(join + "\n" + uplink("'confirmed': true"))).isEmpty();
    assertThat(put.sink.reasons()).singleElement().asString().contains("payload formatter");
  }

  @Test
  void sensors_of_rtl_433_keep_their_units_and_other_devices_are_skipped() {
    put.format("rtl_433");
    var rows =
        read(
            "{'time': '1714564800', 'model': 'Generic-Remote', 'id': 3, 'cmd': 1, 'tristate': '01'}\n"
                + event("1714564800", "'battery_ok': 1, 'temperature_C': 18.5, 'rain_mm': 100.2")
                + event("1714564860", "'temperature_F': 65, 'wind_avg_km_h': 9, 'wind_dir_deg': 90")
                + event("1714564920", "'temperature_C': 11, 'moisture': 40")
                + event("1714564980", "'temperature_C': 21, 'setpoint_C': 20")
                + "{'time': '1714564800', 'model': 'Acurite-986', 'id': 2, 'temperature_F': 0}\n"
                + "{'time': '1714564800', 'model': 'Toyota', 'type': 'TPMS', 'id': 'f1', 'temperature_C': 30}");

    assertThat(put.format).isEqualTo("rtl_433");
    assertThat(rows)
        .containsExactly(
            Map.of(
                "key", "Acme-TH-7-A " + NOON,
                "battery_ok[]", "1",
                "air_temperature[Cel]", "18.5",
                "precipitation_gauge_total[mm]", "100.2"),
            Map.of(
                "key", "Acme-TH-7-A 2024-05-01T12:01:00Z",
                "air_temperature[[degF]]", "65",
                "wind_speed[km/h]", "9",
                "wind_from_direction[deg]", "90"),
            Map.of(
                "key",
                "Acme-TH-7-A 2024-05-01T12:02:00Z",
                "soil_temperature[Cel]",
                "11",
                "moisture[]",
                "40"));
    assertThat(put.sink.notes).contains("records without weather observations: 4");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1714564800",
        "1714564800.250000",
        "2024-05-01T14:00:00+0200",
        "2024-05-01 14:00:00.250000+0200",
        "2024-05-01 12:00:00Z"
      })
  void the_absolute_times_of_rtl_433_need_no_zone(String time) {
    put.format("rtl_433");

    assertThat(read(event(time, "'humidity': 50")).get(0))
        .containsEntry("key", "Acme-TH-7-A " + NOON);
  }

  @Test
  void a_local_time_needs_the_zone() {
    put.format("rtl_433");
    String local = event("2024-05-01 14:00:00", "'humidity': 50");

    assertThatThrownBy(() -> read(local)).hasMessageContaining("--zone");
    put.zone("Europe/Berlin").station("SHED");
    assertThat(read(local).get(0)).containsEntry("key", "SHED " + NOON);
  }

  @Test
  void events_that_a_script_has_rewritten_keep_their_station() {
    put.format("rtl_433");

    assertThat(
            read(
                "{'channel': 1.0, 'humidity': 50, 'id': 7.0, 'model': 'Acme-TH', 'time': 1714564800}"))
        .containsExactly(Map.of("key", "Acme-TH-7-1 " + NOON, "relative_humidity[%]", "50"));
  }

  @ParameterizedTest
  @CsvSource({"rain_mm,mm", "rain_in,[in_i]"})
  void a_log_of_rtl_433_is_a_plain_table_whose_rain_is_a_counter(String key, String unit) {
    String values = "'uvi': 2, '" + key + "': 100.2";

    assertThat(read(event(NOON, values) + event("2024-05-01T12:01:00Z", values)).get(0))
        .containsEntry("key", "7 " + NOON)
        .containsEntry("uvi[]", "2")
        .containsEntry("precipitation_gauge_total[" + unit + "]", "100.2");
    assertThat(put.format).isEqualTo("ndjson");
    assertThat(put.sink.notes).anyMatch(note -> note.contains("--format rtl_433"));
  }

  @Test
  void the_refusal_of_a_plain_table_names_its_likely_format() {
    assertThatThrownBy(() -> read(event(NOON, "'humidity': 50")))
        .hasMessageContaining("--format rtl_433");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'model': 'WS-90', 'id': 'A', 'battery_ok': 1, 'temp_c': 5, 'rain_mm': 1 | lwe_thickness_of_precipitation_amount[mm]",
        "'usUnits': 16, 'station_id': 'A', 'temp_c': 1 | air_temperature[Cel]",
        "'usUnits': 16, 'station': 'A', 'outTemp_C': 5, 'inTemp_C': 1 | inTemp_C[]",
        "'end_device_ids': {'device_id': 'roof'}, 'station': 'A', 'temp_c': 1 | air_temperature[Cel]"
      })
  void a_plain_table_with_a_senders_keys_keeps_its_station_and_columns(
      String members, String column) {
    assertThat(read("{'dateTime': '" + NOON + "', " + members + "}").get(0))
        .containsEntry("key", "A " + NOON)
        .containsEntry(column, "1");
  }

  @Test
  void another_table_with_a_model_is_a_plain_one() {
    assertThat(read("{'time': '" + NOON + "', 'model': 'WS-2902', 'id': 'A', 'temp_c': 5}").get(0))
        .containsEntry("key", "A " + NOON)
        .containsEntry("air_temperature[Cel]", "5");
    assertThat(put.format).isEqualTo("ndjson");
  }

  @ParameterizedTest
  @CsvSource({"1,[degF],[in_i'Hg],[mi_i]/h,[in_i]", "16.0,Cel,mbar,km/h,cm", "17,Cel,mbar,m/s,mm"})
  void bare_names_of_weewx_have_the_units_of_its_system(
      String system, String degrees, String pressure, String speed, String rain) {
    put.station("W");

    assertThat(
            read(
                "{'dateTime': 1714564800, 'usUnits': %s, 'outTemp': 1, 'inTemp': 2, 'pressure': 3, 'windSpeed': 4, 'windDir': null, 'rain': 5, 'dayRain': 6, 'rainRate': 7, 'radiation': 8}"
                    .formatted(system)))
        .containsExactly(
            Map.of(
                "key",
                "W " + NOON,
                "air_temperature[" + degrees + "]",
                "1",
                "indoor_temperature[" + degrees + "]",
                "2",
                "surface_air_pressure[" + pressure + "]",
                "3",
                "wind_speed[" + speed + "]",
                "4",
                "lwe_thickness_of_precipitation_amount[" + rain + "]",
                "5",
                "precipitation_since_local_midnight[" + rain + "]",
                "6",
                "lwe_precipitation_rate[" + rain + "/h]",
                "7",
                "surface_downwelling_shortwave_flux_in_air[W/m2]",
                "8"));
  }

  @Test
  void a_suffix_goes_before_the_system_and_only_archive_rain_has_an_interval() {
    put.format("weewx").station("W");

    assertThat(
            read(
                """
                {'dateTime': '1714564800.0', 'usUnits': '16.0', 'outTemp_F': '65.1', 'rain_cm': '0.02', 'rainRate_cm_per_hour': '0.5'}
                {'dateTime': '1714565100.0', 'usUnits': '16.0', 'interval_minute': '5.0', 'rain_cm': '0.04', 'inHumidity': '30.0'}
                """))
        .containsExactly(
            Map.of(
                "key",
                "W " + NOON,
                "air_temperature[[degF]]",
                "65.1",
                "lwe_thickness_of_precipitation_amount[cm]",
                "0.02",
                "lwe_precipitation_rate[cm/h]",
                "0.5"),
            Map.of(
                "key", "W 2024-05-01T12:05:00Z",
                "lwe_thickness_of_precipitation_amount[cm]/300s", "0.04",
                "indoor_humidity[%]", "30.0"));
    assertThat(put.format).isEqualTo("weewx");
  }

  @Test
  void the_counter_of_rtl_433_is_never_read_as_the_amount_of_weewx() {
    put.format("weewx").station("W");

    assertThat(read(event("1714564800", "'rain_mm': 100"))).isEmpty();
    assertThat(put.sink.reasons()).containsExactly("the record is not of weewx");
  }

  @Test
  void a_selected_profile_reads_json() {
    put.profiles(
        Profiles.SHIPPED
            .with("farm.map", "station = box\ntime = at\nair_temperature[Cel] = t")
            .select("farm"));

    assertThat(read("{'box': 'B', 'at': '" + NOON + "', 't': 4}"))
        .containsExactly(Map.of("key", "B " + NOON, "air_temperature[Cel]", "4"));
    assertThat(put.format).isEqualTo("farm");
  }
}
