package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.UnitSystem;

class WindUnitsTest {
  @ParameterizedTest
  @CsvSource({
    "metric-kmh, km/h, METRIC",
    "english-mph, [mi_i]/h, ENGLISH",
    "'metric-kmh,wind_speed_of_gust=kt', [kn_i], METRIC"
  })
  void aNameChoosesTheWindUnitWithinASystem(String text, String gust, UnitSystem system) {
    UnitChoice choice = UnitChoice.parse(text);

    assertThat(choice.system()).isEqualTo(system);
    assertThat(choice.unit("wind_speed_of_gust", "m/s")).isEqualTo(gust);
    assertThat(choice.unit("lwe_precipitation_rate", "mm/h")).isIn("mm/h", "[in_i]/h");
  }
}
