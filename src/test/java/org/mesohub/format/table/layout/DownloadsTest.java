package org.mesohub.format.table.layout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

/** CSV downloads of IEM and Synoptic. */
class DownloadsTest {
  private static TextInput synoptic(String names, String units, String row) {
    return TextInput.of(
        "# These data are provisional.",
        "# STATION: S",
        "Station_ID,Date_Time," + names,
        ",," + units,
        "S," + row);
  }

  @Test
  void iem_metric_columns_are_numbers_unless_their_original_is_there() {
    assertThat(
            TextInput.of(
                    "station,valid,tmpc,sped,p01m,dwpf,dwpc",
                    "S,2024-01-15 11:53,-1.10,11.5,T,32,0")
                .zone("UTC")
                .rows())
        .containsExactly(
            "S 2024-01-15T11:53:00Z air_temperature[Cel]=-1.10 wind_speed[[mi_i]/h]=11.5 lwe_thickness_of_precipitation_amount[mm]/3600s=0.0001 DWPF=32");
  }

  @Test
  void iem_refuses_a_zone_that_contradicts_its_own() {
    TextInput input =
        TextInput.of(
            "#DEBUG: Time Zone -> America/Chicago", "station,valid,tmpf", "S,2024-01-15 11:53,30");

    assertThat(input.zone("America/Chicago").rows())
        .containsExactly("S 2024-01-15T17:53:00Z TMPF=30");
    assertThat(input.zone("UTC").refusal()).contains("America/Chicago", "without --zone");
  }

  @Test
  void synoptic_times_are_american_and_may_be_local() {
    assertThat(synoptic("air_temp_set_1", "Fahrenheit", "01/04/2021 16:15 CST,30").rows())
        .containsExactly("S 2021-01-04T22:15:00Z TMPF=30");
    assertThat(
            synoptic("air_temp_set_1", "Fahrenheit", "2021-07-04 16:15,86")
                .zone("America/Denver")
                .rows())
        .containsExactly("S 2021-07-04T22:15:00Z TMPF=86");
  }

  @Test
  void synoptic_codes_may_be_text_and_an_unknown_unit_is_not_replaced() {
    Collected read =
        synoptic(
                "wind_cardinal_direction_set_1d,air_temp_set_1",
                "code,Rankine",
                "2021-07-04T16:15Z,NW,540")
            .read();

    assertThat(read.rows())
        .containsExactly(
            "default/S 2021-07-04T16:15:00Z wind_cardinal_direction[]!text=NW air_temp[Rankine]=540");
    assertThat(read.warnings).singleElement().asString().contains("Rankine");
  }
}
