package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertConditionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          temperature < 2                | temperature < 2 Cel            | 0    | is read as °C
          temperature > 35               | temperature > 35 Cel           | 0    | is read as °C
          dewpoint > 20                  | dewpoint > 20 Cel              | 0    | is read as °C
          temperature < 275              | temperature < 275 K            | 0    | compares in K
          gust > 20                      | gust > 20 [kn_i]               | 0    | compares in k
          TMPF < 32                      | TMPF < 32 [degF]               | 0    | compares in °F
          gust > 20 kn                   |                                | 0    |
          wind_gust > 20                 | wind_gust > 20 m/s             | 0    |
          PRES < 990                     | PRES < 990 mbar                | 0    |
          temperature < 2 K              |                                | 0    | never fire
          stationPressure < 990          | stationPressure < 990 hPa      | 0    | is read as hPa
          air_temperature > 95           | air_temperature > 95 Cel       | 0    | never fire
          air_temperature < 273          | air_temperature < 273 Cel      | 0    | never resolve
          wind_speed < 0 m/s             |                                | 0    | never fire
          wind_dir = 400 deg             |                                | 0    | never fire
          wind_dir in (90, 180) deg      |                                | 0    |
          rain > 30 mm                   |                                | 0    | without a window
          rain > 1 in                    |                                | 0    | without a window
          rain > 30 in 1h                | rain > 30 mm in 1h             | 60   |
          rain > 1 in in 24h             |                                | 1440 |
          precipitation>=5mm in 10 min   |                                | 10   |
          snowfall > 10 cm in 12 hours   |                                | 720  |
          rain > 30 in in 1h             |                                | 60   | never fire
          P24I > 1 in in 1h              |                                | 60   | longer window
          battery < 11.5 V               |                                | 0    |
          battery < 11.5                 |                                | 0    | add V
                'door' = opens in 1h           |                                | 0    |
          """)
  void reads_the_unit_and_the_window_and_warns_of_mistakes(
      String when, String shown, int minutes, String warning) {
    AlertCondition parsed = AlertCondition.parse(when);
    assertThat(parsed.text()).isEqualTo(shown == null ? when : shown);
    assertThat(parsed.window()).hasMinutes(minutes);
    assertThat(parsed.warnings())
        .hasSize(warning == null ? 0 : 1)
        .allMatch(one -> one.contains(warning));
    assertThat(AlertCondition.parse(parsed.text()).text()).isEqualTo(parsed.text());
  }

  @ParameterizedTest
  @CsvSource({
    "temp > 30 in 1h, use the key for",
    "rain > 1 in 0h, not a window",
    "rain > 1 in 40d, not a window",
    "rain > 1 V in 1h, cannot be converted",
    "rain = 0 in 7d, <="
  })
  void refuses_a_window_without_a_meaning(String when, String cause) {
    assertThatThrownBy(() -> AlertCondition.parse(when)).hasMessageContaining(cause);
  }
}
