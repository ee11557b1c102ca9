package org.mesohub.format.detect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.TextInput;

class OwnNameCheckTest {
  private static TextInput table(String heading) {
    return TextInput.of("network,station,time," + heading, "n,A,2024-01-01T00:00:00Z,5");
  }

  @ParameterizedTest
  @CsvSource({
    "precipitation[mm],lwe_thickness_of_precipitation_amount[mm]",
    "rain[mm]/300s,lwe_thickness_of_precipitation_amount[mm]/300s",
    "precip[[in_i]],lwe_thickness_of_precipitation_amount[[in_i]]",
    "temp[Cel],air_temperature[Cel]",
    "temp[[degF]],air_temperature[[degF]]",
    "rh[%],relative_humidity[%]",
    "wind[m/s],wind_speed[m/s]"
  })
  void a_common_name_is_kept_with_a_warning(String own, String known) {
    for (TextInput input :
        List.of(table(own), table("x").mapping("station = station", "time = time", own + " = x"))) {
      assertThat(input.rows()).singleElement().asString().contains(own);
      assertThat(input.read().warnings).anyMatch(text -> text.contains("write " + known + " as"));
    }
    assertThat(table(known).read().warnings).noneMatch(text -> text.contains("own name"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rain_mm", "rain[V]", "stage[mm]"})
  void other_columns_get_none(String heading) {
    assertThat(table(heading).read().warnings).noneMatch(text -> text.contains("mapping target"));
  }
}
