package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.config.Units;
import org.mesohub.observation.station.Description;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.ZoneChoice;

class TimeExpressionTest {
  @ParameterizedTest
  @CsvSource({
    "10min, 600",
    "10m, 600",
    "10 minutes, 600",
    "90s, 90",
    "6H, 21600",
    "2d, 172800",
    "1w, 604800"
  })
  void options_settings_and_periods_share_their_durations(String text, long seconds) {
    assertThat(TimeExpression.micros("now-" + text, 0)).hasValue(-seconds * 1_000_000);
    assertThat(TimeExpression.micros("now " + text, 0))
        .as("+ in a URL")
        .hasValue(seconds * 1_000_000);
    assertThat(Units.duration(text)).hasValue(Duration.ofSeconds(seconds));
    assertThat(Every.parse(text).seconds()).isEqualTo(seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10", "1M", "1MS", "1month", "-1h", "1.5h", "250ms", "99999999999w"})
  void other_texts_are_no_whole_seconds(String text) {
    assertThat(TimeExpression.seconds(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"utc, UTC", "05:30, +05:30", "-07:00, -07:00", "America/Denver, America/Denver"})
  void reads_puts_and_records_share_their_zones(String text, String id) {
    assertThat(ZoneChoice.parse(text).fixed()).isEqualTo(ZoneId.of(id));
    assertThat(TimeExpression.zone(text).orElse(null)).isEqualTo(ZoneId.of(id));
    var record = Description.from(field -> field == Description.Field.TIME_ZONE ? text : "");
    assertThat(record.normalized().get(Description.Field.TIME_ZONE)).isEqualTo(id);
  }
}
