package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueRangeTest {
  private static ValueRange range(String variable, int minutes, String unit) {
    return VariableDictionary.range(Column.decimal(variable, minutes * 60, unit)).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "1,38",
    "5,63",
    "8,126",
    "15,198",
    "42,305",
    "60,401",
    "180,724",
    "600,1400",
    "1440,1825",
    "2880,2493",
    "4320,3930",
    "5760,4936",
    "44640,9300",
    "525600,26461"
  })
  void rainfallRecordsPass(int minutes, double millimetres) {
    assertThat(range(PlainNames.PRECIPITATION, minutes, "mm").contains(millimetres)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"5,mm,600", "5,[in_i],6", "60,mm,500", "1440,[in_i],99.99", "0,mm,2001", "5,mm,-1"})
  void impossibleRainFails(int minutes, String unit, double amount) {
    assertThat(range(PlainNames.PRECIPITATION, minutes, unit).contains(amount)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"60,31,true", "1440,256,true", "44640,991,true", "5,60,false", "60,100,false"})
  void snowfallIsLimitedByItsInterval(int minutes, double centimetres, boolean possible) {
    assertThat(range("thickness_of_snowfall_amount", minutes, "cm").contains(centimetres))
        .isEqualTo(possible);
  }
}
