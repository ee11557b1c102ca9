package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.Question;
import org.mesohub.format.TextInput;

class UnnamedColumnsTest {
  private static TextInput table(String headings, String cells) {
    return TextInput.of("time," + headings, "2024-05-01T12:00Z," + cells).station("S");
  }

  @Test
  void numbersAreAskedAboutIfNoMeasurementIsKnown() {
    assertThat(table("field1,sky,latitude", "21.5,clear,50.1").read().questions)
        .extracting(Question::column)
        .containsExactly("field1");
    assertThat(table("field1,field2", "21.5,60").questions())
        .extracting(Question::column)
        .contains("field1", "field2");
    assertThat(table("field1,temp_c", "3,21.5").read().questions).isEmpty();
  }

  @Test
  void aRepeatedVariableTakesTheNextFreeSensor() {
    Collected read =
        table("a,b,c", "1,2,3")
            .mapping(
                "air_temperature[Cel] = b",
                "air_temperature[Cel] = a",
                "air_temperature[Cel]#1 = c",
                "columns : detected")
            .read();

    assertThat(read.mapping()).contains("[Cel] = b", "[Cel]#2 = a", "[Cel]#1 = c");
    assertThat(read.warnings).anyMatch(text -> text.contains("'a' is a further sensor"));
  }

  @Test
  void neitherADepthNorATimeOfDayIsReadAsTheAirs() {
    Collected read = table("Temp -10 cm (°C),Temp 7h (°C)", "9,8").read();

    assertThat(read.mapping()).doesNotContain("air_temperature");
    assertThat(read.questions).hasSize(2);
  }

  @Test
  void aTruncatedMinuteIsRejected() {
    assertThat(
            TextInput.of(
                    "temp_c,time", "1,2024-05-01 09:20", "2,2024-05-01 09:30", "3,2024-05-01 09:4")
                .station("S")
                .zone("UTC")
                .read()
                .rejects)
        .hasSize(1);
  }

  @Test
  void anIndoorModuleGetsAWarning() {
    assertThat(table("CO2,Humidity,Noise", "600,45,38").read().warnings)
        .anyMatch(text -> text.contains("indoor module"));
  }

  @Test
  void anExtremeWithItsTimeAndAPortugueseEastAreRead() {
    assertThat(
            TextInput.of(
                    "time,High Temp (°F),wind_dir",
                    "2024-05-01T12:00Z,73 °F at 7:42 AM,L",
                    "2024-05-01T13:00Z,74,SE",
                    "2024-05-01T14:00Z,74,NE")
                .station("S")
                .rows()
                .get(0))
        .contains("=73", "=90");
  }
}
