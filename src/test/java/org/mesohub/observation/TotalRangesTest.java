package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotalRangesTest {
  @ParameterizedTest
  @CsvSource({
    "MJ/m2, 86400, 45, 220",
    "MJ/m2, 0, 22, -15",
    "MJ/m2, 3600, 4.5, 6",
    "MJ/m2, 2592000, 1100, 2000",
    "h, 86400, 24, 26",
    "min, 3600, 60, 70",
    "h, 2592000, 744, -1"
  })
  void theRangeFollowsTheInterval(String unit, int seconds, double possible, double impossible) {
    String variable = unit.equals("MJ/m2") ? PlainNames.RADIATION_TOTAL : PlainNames.SUNSHINE;
    ValueRange range =
        VariableDictionary.range(Column.decimal(variable, seconds, unit)).orElseThrow();
    assertThat(range.contains(possible)).isTrue();
    assertThat(range.contains(impossible)).isFalse();
  }
}
