package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Question;
import org.mesohub.format.TextInput;

class ShortTableEvidenceTest {
  /** In {@code runs}, {@code 0.2*3} stands for three rows. */
  private static TextInput table(String headings, int minutes, String runs) {
    var text = new StringBuilder("station,time," + headings);
    LocalDateTime time = LocalDateTime.of(2024, 5, 1, 8, 0);
    for (String run : runs.split(" ", -1)) {
      String[] parts = (run + "*1").split("[*]", -1);
      for (int i = 0; i < Integer.parseInt(parts[1]); i++) {
        text.append("\nA,").append(time).append(',').append(parts[0]);
        time = time.plusMinutes(minutes);
      }
    }
    return TextInput.of(text.toString()).zone("UTC");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rain_mm | 10 | 0 2 4.6 2.2 1.8 3.4 1.2 0 | lwe_precipitation_rate[mm/h]
          rain_mm | 10 | 0 4 8 0 4 0 12 0 | lwe_precipitation_rate[mm/h]
          rain_mm,Daily Rain (mm) | 30 | 0,0 0.4,0.2 6,3.2 2,4.2 0,4.2 | lwe_precipitation_rate[mm/h]
          rain_mm | 10 | 0 0.2 0.6*5 0.4 0 | /3600s
          rain_mm | 360 | 0 1 3*3 2 0 0.2*4 0 | /86400s
          rain_mm | 10 | 0 0.2 0.6*2 1*2 | precipitation_since_local_midnight
          rain_mm | 10 | 31.2*2 31.4 | precipitation_gauge_total
          dailyrainin | 60 | 0 1*28 0 1*28 0 1*28 0 1*28 0 | precipitation_gauge_total
          wind_dir | 1 | 8*30 | scale wind_dir : 22.5
          """)
  void a_doubt_offers_the_right_reading(String headings, int minutes, String runs, String right) {
    var questions = table(headings, minutes, runs).read().questions;
    assertThat(questions).extracting(Question::proposal).containsExactly("");
    assertThat(questions.iterator().next().choices())
        .anyMatch(choice -> choice.value().contains(right));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rain_mm | 60 | 0*744
          rain_mm | 10 | 0 0.2*3 0 0.2 0.4 0.2*4 0*3 0.2 0
          rain_mm | 60 | 0 0.1*5 0.2 0.1*2 0
          rain_mm | 10 | 0 0.2 3.4 9.8 4 1.2 0.4 0
          rain_mm | 10 | 0.2 0.6 1.4
          rain_mm,Daily Rain (mm) | 30 | 9,9 0.2,9.2 3,12.2 0,12.2
          dailyrainin | 60 | 0 1*23 0 1*23 0 1*23 0 1*23 0
          wind_dir | 1 | 180*30
          """)
  void ordinary_weather_raises_nothing(String headings, int minutes, String runs) {
    assertThat(table(headings, minutes, runs).read().warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"60, 0*6 1.2 3.4*9", "60, 4.8*5 0*3", "5, 0*9 0.2*60", "60, 0*9 2*7 0*38 0.8*10 0"})
  void one_or_two_wet_days_show_a_daily_counter(int minutes, String runs) {
    TextInput input = table("rain_mm", minutes, runs);

    assertThat(input.refusal()).contains("hardly ever fall");
    assertThat(input.accept().rows()).allMatch(row -> row.contains("since_local_midnight"));
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 200})
  void a_log_of_tips_is_no_running_total(int tips) {
    var text = new StringBuilder("station,time,rain_in");
    for (int i = 0; i < tips; i++) {
      LocalDateTime time =
          LocalDateTime.of(2024, 5, 1, 8, 0).plusMinutes(60L * (i / 4) + 17 * (i % 4));
      text.append("\nA,").append(time).append(i % 50 == 49 ? ",0.02" : ",0.01");
    }

    assertThat(TextInput.of(text.toString()).zone("UTC").read().warnings).isEmpty();
  }

  @Test
  void a_counter_that_ends_in_rain_is_found() {
    TextInput input = table("rain_mm", 15, "0*50 0.2*14 0*30 0.2*26 1 2.4 4 6");
    assertThat(input.refusal()).contains("nothing was stored");
    assertThat(input.accept().rows())
        .last()
        .asString()
        .endsWith("precipitation_since_local_midnight[mm]=6");
  }
}
