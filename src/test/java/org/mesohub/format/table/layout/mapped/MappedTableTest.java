package org.mesohub.format.table.layout.mapped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.StationRecord;
import org.mesohub.format.TextInput;

class MappedTableTest {
  private static final String TIME = "2024-05-01T12:00:00Z";
  private static final String KEYS = "station : A\ntime = t";

  @Test
  void missing_codes_compare_as_numbers() {
    assertThat(
            TextInput.of("t,x", TIME + ",-77.0", TIME + ",-77", TIME + ",-77.00")
                .mapping(KEYS, "missing : -77", "level[m] = x")
                .rows())
        .hasSize(3)
        .allMatch(row -> row.endsWith("=missing"));
  }

  @Test
  void a_column_may_have_its_own_codes_and_scale() {
    TextInput input = TextInput.of("t  T  P", TIME + "  56  999.0", TIME + "  999  9999.0");
    String columns = "missing : 999\nair_temperature[Cel] = T\nscale T : 0.1\nPMSL = P";

    assertThat(input.mapping(KEYS, columns, "missing P : 9999").rows())
        .containsExactly(
            "A " + TIME + " air_temperature[Cel]=5.6 PMSL=999.0",
            "A " + TIME + " air_temperature[Cel]=missing PMSL=missing");
    assertThat(input.mapping(KEYS, columns).read().warnings)
        .anyMatch(warning -> warning.contains("999.0 is possible"));
    assertThat(input.mapping(KEYS, columns, "scale Q : 2").refusal()).contains("'Q'");
  }

  @Test
  void columns_may_be_named_by_position_with_or_without_a_heading() {
    String mapping = "station = $1\ntime = $2\nTMPF = $3";

    assertThat(TextInput.of("A," + TIME + ",50").mapping(mapping).rows())
        .containsExactly("A " + TIME + " TMPF=50");
    assertThat(TextInput.of("x,y,y", "A," + TIME + ",50").mapping(mapping).rows())
        .containsExactly("A " + TIME + " TMPF=50");
  }

  @Test
  void a_long_table_names_its_variables_in_a_column() {
    TextInput input =
        TextInput.of(
            "t,what,v", TIME + ",TA,18.5", TIME + ",relative_humidity,55", TIME + ",battery,12.1");
    String mapping = KEYS + "\nvariable = what\nvalue = v";

    assertThat(input.mapping(mapping).refusal()).contains("air_temperature[?] = TA");
    assertThat(input.mapping(mapping, "air_temperature[Cel] = TA").rows())
        .containsExactly("A " + TIME + " air_temperature[Cel]=18.5 RELH=55 battery[]=12.1");
  }

  @Test
  void a_wide_table_names_its_stations_in_the_headings() {
    assertThat(
            TextInput.of("t,7201,7202", TIME + ",1,2")
                .mapping("time = t", "station = *", "TMPF = *")
                .rows())
        .containsExactly("7201 " + TIME + " TMPF=1", "7202 " + TIME + " TMPF=2");
    assertThat(
            TextInput.of("t,T_a,F_a,T_b", TIME + ",1,50,2")
                .mapping("time = t", "station = *", "TMPF = T_*", "RELH = F_*")
                .rows())
        .containsExactly("a " + TIME + " TMPF=1 RELH=50", "b " + TIME + " TMPF=2");
  }

  @Test
  void a_mapping_without_a_time_describes_a_station_list() {
    Collected read =
        TextInput.of("Nr;Ort;B;L;H", "7;Hof;50,31;11,88;1000")
            .mapping(
                "station = Nr",
                "network : dwd",
                "name = Ort",
                "country : DE",
                "latitude = B",
                "longitude = L",
                "surface_altitude[ft] = H")
            .read();

    assertThat(read.stations)
        .extracting(station ->
            "%s %s %s %s %s"
                .formatted(
                    station.key(),
                    station.name(),
                    station.country(),
                    station.latitude(),
                    station.elevation()))
        .containsExactly("dwd/7 Hof DE 50.31 304.80");
  }

  @Test
  void a_unit_that_contradicts_the_heading_and_one_that_is_implied_are_reported() {
    Collected read =
        TextInput.of("t,Temp (°F),W", TIME + ",50,3")
            .mapping(KEYS, "air_temperature[Cel] = Temp (°F)", "wind_speed = W")
            .read();

    assertThat(read.warnings)
        .hasSize(2)
        .anyMatch(text -> text.contains("says [degF]"))
        .anyMatch(text -> text.contains("wind_speed[m/s]"));
  }

  @Test
  void options_replace_the_mappings_station_but_must_agree_with_its_zone() {
    TextInput input =
        TextInput.of("t,x", "2024-05-01 12:00,1").mapping(KEYS, "zone : UTC", "TMPF = x");

    assertThat(input.station("B").rows()).containsExactly("B " + TIME + " TMPF=1");
    assertThat(input.zone("America/Denver").refusal()).contains("remove one of them");
  }

  @Test
  void station_lists_are_read_by_their_headings() {
    Collected read =
        TextInput.of(
                "Name,Lon,time_zone,Lat,Station,elevation (ft),state",
                "Roof,-111.95,America/Denver,40.77,R1,100,UT",
                "Swapped,40.77,,-111.95,R2,,")
            .read();

    assertThat(read.stations)
        .extracting(
            StationRecord::name,
            station -> station.latitude() + " " + station.elevation(),
            StationRecord::state,
            StationRecord::timeZone)
        .containsExactly(tuple("Roof", "40.77 30.48", "UT", "America/Denver"));
    assertThat(read.reasons()).containsExactly("latitude '-111.95' is not within -90 to 90");
  }

  @Test
  void an_elevation_without_a_unit_is_left_out_with_a_warning() {
    Collected read = TextInput.of("station,lat,lon,elevation", "A,40.5,-111.5,4800").read();

    assertThat(read.stations)
        .singleElement()
        .satisfies(station -> assertThat(station.elevation()).isNull());
    assertThat(read.warnings).singleElement().asString().contains("elevation_m");
  }
}
