package org.mesohub.format.source.synoptic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.SourceHints;
import org.mesohub.format.StationRecord;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;

public class SynopticReaderTest {
  public static final String SERIES =
      """
      {"STATION": [{"STATUS": "ACTIVE", "MNET_ID": "153", "STID": "WBB", "ELEVATION": "4806",
        "LATITUDE": "40.76623", "LONGITUDE": "-111.84755", "NAME": "A, \\"B\\"",
        "OBSERVATIONS": {
          "date_time": ["2018-03-16T22:00:00Z", "2018-03-16T16:05:00-0600", "later"],
          "air_temp_set_1": [12.5, null, 1], "air_temp_set_2": [54.5, 54.6, 1],
          "dew_point_temperature_set_1": [null, 3.5, 1],
          "dew_point_temperature_set_1d": [2.25, 2.5, 1],
          "weather_condition_set_1d": [null, "light rain", null]},
        "QC": {"air_temp_set_1": [[1, 2], null, null]}},
        {"STID": "KSLC", "MNET_ID": "1", "LATITUDE": null, "LONGITUDE": null,
         "OBSERVATIONS": {
           "wind_speed_value_1": {"value": 3.6, "date_time": "2018-03-16T22:00:00Z"},
           "air_temp_value_1": {"value": 1.0, "date_time": "2018-03-16T21:00:00Z"}}}],
       "SUMMARY": {"RESPONSE_CODE": 1, "RESPONSE_MESSAGE": "OK"},
       "UNITS": {"air_temp": "Celsius", "wind_speed": "m/s", "elevation": "ft",
         "dew_point_temperature": "Celsius"}}
      """;

  public static final String STATIONS =
      """
      {"STATION": [{"ID": "1", "STID": "WBB", "NAME": "U of U", "ELEVATION": "4806",
        "LATITUDE": "40.76623", "LONGITUDE": "-111.84755", "STATUS": "ACTIVE",
        "MNET_ID": "153", "STATE": "UT", "COUNTRY": "US", "TIMEZONE": "America/Denver",
        "PERIOD_OF_RECORD": {"start": "1997-01-01T00:00:00Z", "end": null}},
        {"STID": "X1", "MNET_ID": "7", "ELEVATION": null, "LATITUDE": null,
         "LONGITUDE": null, "TIMEZONE": "Nowhere"},
        {"STID": "X2", "OBSERVATIONS": {}}, {"MNET_ID": "7"}],
       "SUMMARY": {"RESPONSE_CODE": 1, "RESPONSE_MESSAGE": "OK"}}
      """;

  @Test
  void series_and_latest_values_of_several_stations() {
    Collected all = Collected.of(SERIES);

    assertThat(all.rows())
        .containsExactly(
            "153/WBB 2018-03-16T22:00:00Z SLAT=40.76623 SLON=-111.84755"
                + " surface_altitude[[ft_i]]=4806 dew_point_temperature[Cel]=2.25"
                + " air_temperature[Cel]=12.5 air_temperature_qc[]!text=failed:1, 2"
                + " air_temperature[Cel]#1=54.5",
            "153/WBB 2018-03-16T22:05:00Z SLAT=40.76623 SLON=-111.84755"
                + " surface_altitude[[ft_i]]=4806 dew_point_temperature[Cel]=3.5"
                + " present_weather_text[]!text=light rain air_temperature[Cel]#1=54.6",
            "1/KSLC 2018-03-16T22:00:00Z wind_speed[m/s]=3.6",
            "1/KSLC 2018-03-16T21:00:00Z air_temperature[Cel]=1.0");
    assertThat(all.reasons()).hasSize(1).first().asString().contains("'later'");
  }

  private static final String ROW = "7/T1 2026-01-23T15:00:00Z";

  private static String station(String members, String observations) {
    return "{\"STID\":\"T1\",\"MNET_ID\":\"7\",%s\"OBSERVATIONS\":{\"date_time\":[\"2026-01-23T15:00:00Z\"],%s}}"
        .formatted(members, observations);
  }

  /** The response with its UNITS last. Single quotes stand for double ones. */
  private static String response(String stations, String units) {
    return ("{'STATION':[" + stations + "],'UNITS':{" + units + "}}").replace('\'', '"');
  }

  private static Collected inZone(String zone, String response) {
    byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withZone(ZoneId.of(zone))),
        reader -> reader.feed(bytes, 0, bytes.length));
  }

  @Test
  void units_of_a_station_add_to_those_of_the_response_in_any_order() {
    String values = "'air_temp_set_1':[41.0],'wind_speed_set_1':[10.0]";
    String stations =
        station("'UNITS':{'position':'ft','elevation':'ft'},", values)
            + ","
            + station("", values).replace("}}", "},'UNITS':{'wind_speed':'m/s'}}")
            + ","
            + station("", values);
    String units = "'air_temp':'Fahrenheit','wind_speed':'knots'";
    String first = ("{'UNITS':{" + units + "},'STATION':[" + stations + "]}").replace('\'', '"');
    for (String response : List.of(first, response(stations, units))) {
      assertThat(Collected.of(response).rows())
          .containsExactly(
              ROW + " TMPF=41.0 SKNT=10.0",
              ROW + " TMPF=41.0 wind_speed[m/s]=10.0",
              ROW + " TMPF=41.0 SKNT=10.0");
    }
  }

  @Test
  void many_stations_wait_on_disk_for_their_units(@TempDir Path folder) {
    int count = 20_000;
    String stations =
        IntStream.range(0, count)
            .mapToObj(i -> station("", "'air_temp_set_1':[" + i + "]"))
            .collect(Collectors.joining(","));
    byte[] bytes = response(stations, "'air_temp':'Fahrenheit'").getBytes(StandardCharsets.UTF_8);

    Collected all =
        Collected.of(
            ReaderOptions.DEFAULTS.withTemporary(folder),
            reader -> reader.feed(bytes, 0, bytes.length));

    assertThat(all.rows())
        .isEqualTo(IntStream.range(0, count).mapToObj(i -> ROW + " TMPF=" + i).toList());
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wind_speed|Miles/hour|wind_speed[[mi_i]/h]",
        "precip_accum_24_hour|Inches|P24I",
        "altimeter|INHG|ALTI",
        "sea_level_pressure|Millibars|PMSL",
        "visibility|Statute miles|visibility_in_air[[mi_i]]",
        "solar_radiation|W/m**2|surface_downwelling_shortwave_flux_in_air[W/m2]",
        "wind_direction|Degrees|DRCT",
        "weather_cond_code|code|WTHR",
        "fuel_moisture|gm|fuel_moisture[%]",
        "soil_moisture_tension|centibars|soil_moisture_tension[kPa]"
      })
  void units_as_synoptic_spells_them(String name, String unit, String label) {
    Collected all =
        Collected.of(
            response(station("", "'" + name + "_set_1':[3]"), "'" + name + "':'" + unit + "'"));

    assertThat(all.rows()).containsExactly(ROW + " " + label + "=3");
    assertThat(all.warnings).isEmpty();
  }

  @Test
  void an_absent_or_unknown_unit_is_not_guessed() {
    String values = "'air_temp_set_1':[41],'wind_speed_set_1':[3],'relative_humidity_set_1':[50]";
    Collected all = Collected.of(response(station("", values), "'wind_speed':'Beaufort'"));

    assertThat(all.rows()).containsExactly(ROW + " wind_speed[Beaufort]=3 RELH=50");
    assertThat(all.rejectedCells.get(0).reason()).contains("no unit for air_temp_set_1");
    assertThat(all.warnings).singleElement().asString().contains("'Beaufort'", "wind_speed");

    Collected none = Collected.of(response(station("", "'air_temp_set_1':[41]"), ""));
    assertThat(none.rows()).isEmpty();
    assertThat(none.reasons()).singleElement().asString().contains("no unit for air_temp_set_1");
  }

  @Test
  void a_bad_value_costs_only_its_cell() {
    String values =
        "'air_temp_set_1':['err',2],'volt_set_1':[12.5,'low'],"
            + "'wind_cardinal_direction_set_1d':['NW','N'],'relative_humidity_set_1':[50]";
    String two = station("", values).replace("00Z\"]", "00Z\",\"2026-01-23T16:00:00Z\"]");
    Collected all =
        Collected.of(
            response(two, "'air_temp':'Celsius','volt':'volts','wind_cardinal_direction':'code'"));

    assertThat(all.rows())
        .containsExactly(
            ROW + " wind_cardinal_direction[]!text=NW volt[V]=12.5",
            "7/T1 2026-01-23T16:00:00Z wind_cardinal_direction[]!text=N air_temperature[Cel]=2");
    assertThat(all.rejects).isEmpty();
    assertThat(all.rejectedCells.stream().map(Reject::reason))
        .satisfiesExactly(
            reason -> assertThat(reason).contains("1 values for 2 times"),
            reason -> assertThat(reason).contains("'err'"),
            reason -> assertThat(reason).contains("'low'"));
  }

  @Test
  void times_without_an_offset_need_a_zone_and_others_must_agree_with_it() {
    String utc = response(station("", "'relative_humidity_set_1':[50]"), "");
    String local = utc.replace("T15:00:00Z", " 08:00:00");

    assertThatThrownBy(() -> Collected.of(local)).hasMessageContaining("--zone");
    assertThat(inZone("America/Denver", local).rows()).containsExactly(ROW + " RELH=50");
    assertThat(inZone("America/Denver", utc.replace("15:00:00Z", "08:00:00-0700")).rows())
        .containsExactly(ROW + " RELH=50");
    assertThatThrownBy(() -> inZone("America/Denver", utc))
        .hasMessageContaining("--zone does not apply");
  }

  @Test
  void a_network_prefix_that_is_removed_from_an_id_is_reported() {
    Collected all =
        Collected.of(
            response(station("", "'relative_humidity_set_1':[50]").replace("T1\"", "7/T1\""), ""));

    assertThat(all.rows()).containsExactly(ROW + " RELH=50");
    assertThat(all.warnings).singleElement().asString().contains("without that prefix");
  }

  @Test
  void answers_without_observations_say_what_synoptic_said() {
    assertThatThrownBy(() ->
            Collected.of(
                "{\"SUMMARY\":{\"RESPONSE_CODE\":200,\"RESPONSE_MESSAGE\":\"Invalid token\"}}"))
        .hasMessageContaining("Invalid token");
    assertThatThrownBy(() -> Collected.of("{\"a\":1}")).hasMessageContaining("Synoptic");
    assertThatThrownBy(() -> Collected.of(SERIES.substring(0, 700)))
        .hasMessageContaining("truncated");
    assertThatThrownBy(() -> Collected.of("{\"STATION\":[]} {}"))
        .hasMessageContaining("after its end");
  }

  @Test
  void stations_without_observations_are_a_station_list() {
    Collected all = Collected.of(STATIONS);

    assertThat(all.stations)
        .extracting(station -> station.details().attributes())
        .containsExactly(
            Map.of("ID", "1", "PERIOD_OF_RECORD.start", "1997-01-01T00:00:00Z"),
            Map.of("TIMEZONE", "Nowhere"));
    assertThat(all.stations)
        .map(station -> new StationRecord(station.key(), station.description()))
        .containsExactly(
            new StationRecord(
                new StationKey("153", "WBB"),
                "U of U",
                "UT",
                "US",
                new Decimal(4_076_623, 5),
                new Decimal(-11_184_755, 5),
                new Decimal(146_487, 2),
                "",
                "ACTIVE",
                "America/Denver"),
            new StationRecord(new StationKey("7", "X1"), "", "", "", null, null, null, "", "", ""));
    assertThat(all.reasons())
        .containsExactly(
            "station: it has observations, but the stations before it have none; put it in a separate file",
            "station: station id is empty or longer than 64 bytes");
  }
}
