package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.station.Description;

class FieldRequestTest {
  private static final long NOW = Timestamps.parse("2020-01-01");

  private static Site site(String id, String latitude, String last, String... variables) {
    long micros = Timestamps.parse(last);
    return new Site(
        new StationKey("1", id),
        Description.of(latitude, latitude, "", "", "", "", "", "", ""),
        micros,
        micros,
        1,
        List.of(variables));
  }

  private static long latest(String query, Site... sites) {
    return FieldRequest.parse(Params.parse(query), List.of(sites), NOW).timeMicros();
  }

  @Test
  void aFewRecentStationsOutweighAnArchiveButAFastClockWithinItDoesNot() {
    var sites = new Site[200];
    Arrays.setAll(sites, i -> site("S" + i, "40", "2018-03-16 22:10", "air_temperature"));
    sites[0] = site("FAST", "40", "2018-03-17 05:10", "air_temperature");
    assertThat(latest("", sites)).isEqualTo(Timestamps.parse("2018-03-16 22:10"));

    for (String time : List.of("2019-06-01 00:00", "2019-12-31 23:50")) {
      sites[1] = site("NEW", "40", time, "air_temperature");
      assertThat(latest("", sites)).isEqualTo(Timestamps.parse(time));
    }
  }

  @Test
  void theLatestTimeIsThatOfStationsWithValuesOnTheMap() {
    Site shown = site("KSLC", "40.77", "2018-03-16 22:10", "air_temperature");
    Site nowhere = site("EDDB", "", "2019-07-01 12:50", "air_temperature");
    Site other = site("WBB", "40.7", "2018-05-01 00:00", "wind_speed");
    assertThat(latest("", shown, nowhere, other)).isEqualTo(Timestamps.parse("2018-03-16 22:10"));
    assertThat(latest("variable=wind_speed", shown, nowhere, other))
        .isEqualTo(Timestamps.parse("2018-05-01 00:00"));
    assertThat(latest("", nowhere)).isEqualTo(Timestamps.parse("2019-07-01 12:50"));
  }

  @Test
  void aStoredNameComesBeforeACommonOne() {
    Params params = Params.parse("variable=temp");
    assertThat(FieldRequest.parse(params, List.of(), NOW).variable()).isEqualTo("air_temperature");
    assertThat(
            FieldRequest.parse(params, List.of(site("A", "40", "2018-03-16", "temp")), NOW)
                .variable())
        .isEqualTo("temp");
  }

  @Test
  void theListHasTheNumbersThatOneStationReportsOrCanDerive() {
    List<Site> sites =
        List.of(
            site(
                "A",
                "40",
                "2018-03-16",
                "air_temperature",
                "relative_humidity",
                "air_temperature_qc",
                "latitude"),
            site(
                "B",
                "40",
                "2018-03-16",
                "wind_speed",
                "Radon",
                "Door",
                "raw_report",
                "dew_point_temperature"),
            site("NO_ELEVATION", "40", "2018-03-16", "surface_air_pressure"),
            site("NO_POSITION", "", "2018-03-16", "soil_temperature"));
    List<Column> stored = List.of(new Column("Door", "", 0, 0, "", ValueKind.TEXT));
    assertThat(FieldVariables.list(sites, "1", stored))
        .isEqualTo(
            Map.of(
                "air_temperature",
                false,
                "relative_humidity",
                false,
                "dew_point_temperature",
                false,
                "wind_speed",
                false,
                "Radon",
                false,
                "surface_air_pressure",
                false,
                "water_vapor_saturation_deficit_in_air",
                true,
                "wet_bulb_temperature",
                true,
                "heat_index_of_air_temperature",
                true));
    assertThat(FieldVariables.list(sites, "2", stored)).isEmpty();
  }
}
