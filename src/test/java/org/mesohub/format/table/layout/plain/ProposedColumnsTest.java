package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Answers;
import org.mesohub.format.Question;
import org.mesohub.format.TextInput;
import org.mesohub.format.table.mapping.ColumnOrigin;

/** How meanings, answers and the sender's lines decide the columns of each kind of table. */
class ProposedColumnsTest {
  private static final String DETECTED = "columns : detected";
  private static final TextInput LOGGER =
      TextInput.of(
              "TOA5,Meadow,CR1000,101,OS,CPU:m.CR1,7,Daily",
              "TIMESTAMP,RECORD,AirT_Max,Probe",
              "TS,RN,Deg C,",
              ",,Max,Smp",
              "2024-05-02 00:00:00,1,19.4,62")
          .zone("UTC");

  private static TextInput row(String headings, String cells) {
    return TextInput.of("station,time," + headings, "A,2024-05-01T12:00Z," + cells);
  }

  private static TextInput hobo(String label, String other) {
    return TextInput.of(
        "\"#\",\"Date Time, GMT-05:00\",\"Temp, °F (LGR S/N: 1, SEN S/N: 1, LBL: %s)\",%s"
            .formatted(label, other),
        "1,01/14/24 10:00:00 AM,41.1,3");
  }

  private static String only(TextInput input) {
    return String.join("\n", input.rows());
  }

  @Test
  void a_certain_column_is_read_unless_the_network_has_its_own_name() {
    TextInput running = LOGGER.stored("AirT_Max");

    assertThat(only(LOGGER)).contains("air_temperature_maximum[Cel]/86400s=19.4");
    assertThat(only(running)).contains("AirT_Max[Cel]/86400s=19.4");
    assertThat(running.ask().refusal()).contains("already has it");
    assertThat(running.accept().rows()).isEqualTo(LOGGER.rows());
  }

  @Test
  void each_choice_settles_its_question_and_the_last_keeps_the_column() {
    TextInput input = row("temp_c,rain_mm,WSPD10MAVG,Visibility", "3,0,4,10");

    assertThat(input.questions()).hasSize(2);
    for (Question question : input.questions()) {
      assertThat(question.choices())
          .hasSizeGreaterThan(1)
          .allSatisfy(choice -> assertThat(input.answered(choice.value()).questions()).hasSize(1));
      String keep = question.choices().get(question.choices().size() - 1).value();
      assertThat(input.answered(keep).rows()).isEqualTo(input.rows());
    }
  }

  @Test
  void columns_are_asked_about_while_the_time_is_open() {
    TextInput input = TextInput.of("station,slot,PRECIP,WSPD10MAVG", "A,noon,0,3");

    assertThat(input.questions()).extracting(Question::column).contains("PRECIP", "WSPD10MAVG");
    assertThat(input.refusal()).contains("time = ?", "wind_speed[?] = WSPD10MAVG");
  }

  @Test
  void a_later_answer_and_the_senders_line_replace_an_answer_with_its_factor() {
    TextInput input = row("Ch: 1", "20");
    String first = "wind_speed[m/s] = Ch: 1\nscale Ch: 1 : 0.1";
    String second = "air_temperature[Cel] = $3";

    assertThat(only(input.answered(first))).endsWith("wind_speed[m/s]=2.0");
    assertThat(only(input.answered(first, second))).endsWith("Z air_temperature[Cel]=20");
    assertThat(only(input.answered(first).mapping(DETECTED, second)))
        .endsWith("Z air_temperature[Cel]=20");
  }

  @Test
  void an_answer_may_state_the_decimal_mark() {
    TextInput input = TextInput.of("station;time;rain_mm;Count", "A;2024-05-01T12:00Z;0;1.250");

    assertThat(only(input.answered("decimal : ,"))).endsWith("Count[]=1250");
  }

  @Test
  void a_refusal_begins_with_the_next_step() {
    assertThat(row("temp", "15").refusal()).startsWith("confirm the proposals below with --accept");
    assertThat(row("temp,Compost temp (C)", "15,20").refusal())
        .startsWith("confirm")
        .contains("# Open: 'Compost");
    assertThat(row("wind_speed", "3").refusal()).startsWith("save the lines below");
  }

  @Test
  void a_profile_asks_for_station_and_zone_at_once_and_a_heading_may_only_name_the_zone() {
    TextInput input =
        TextInput.of(
            "#,Date-Time (Mountain Standard Time),Ch: 1 - RH   (%)", "1,07-14-2022 09:00:00,41");
    TextInput answered = input.station("S").zone("America/Denver");

    assertThat(input.questions()).extracting(Question::option).containsExactly("station", "zone");
    assertThat(only(answered)).contains("T15:00:00Z");
    assertThat(answered.read().warnings).anyMatch(text -> text.contains("may only name the zone"));
  }

  @Test
  void a_logger_takes_a_factor() {
    assertThat(only(LOGGER.answered("wind_speed[m/s] = Probe", "scale Probe : 0.1")))
        .contains("wind_speed[m/s]=6.2");
  }

  @Test
  void the_names_of_a_long_table_are_weighed_and_corrected() {
    assertThat(only(row("variable,value,unit", "AirT_Max,20,°C")))
        .endsWith("air_temperature_maximum[Cel]=20");
    assertThat(only(row("variable,value,unit", "x7,20,K").answered("air_temperature[Cel] = x7")))
        .endsWith("air_temperature[K]=20");
  }

  @Test
  void a_profile_reads_labels_and_other_columns() {
    TextInput input = hobo("Water", "Wind speed (m/s)");

    assertThat(only(input)).endsWith("water_temperature[[degF]]=41.1 wind_speed[m/s]=3");
    assertThat(input.read().warnings).noneMatch(text -> text.contains("air_temperature"));
  }

  @Test
  void corrections_and_answers_keep_the_rest_of_a_profile() {
    TextInput input = hobo("Stillwater", "X");
    String lines = "soil_temperature[Cel] = $3\nscale $3 : 0.1\nignore : X";

    assertThat(only(input.mapping("columns : profile", lines)))
        .isEqualTo("1 2024-01-14T15:00:00Z soil_temperature[Cel]=4.11")
        .isEqualTo(only(input.answered(lines)));
  }

  @Test
  void detected_columns_replace_a_profile() {
    TextInput input =
        TextInput.of(
                "Time,Outdoor Temperature(C),ABS Pressure(hPa),Timestamp,X",
                "2024-05-01 12:00,3,990,7,4")
            .station("S")
            .zone("UTC");

    assertThat(only(input.mapping("columns : profile", "ignore : X")))
        .doesNotContain("Timestamp", "X[");
    assertThat(input.mapping(DETECTED, "ignore : Timestamp").read().mapping())
        .startsWith("layout : plain");
    assertThat(input.mapping("columns : profile", "time = Time").refusal())
        .contains("corrects only variables");
  }

  @Test
  void a_column_that_a_profile_skips_is_proposed() {
    TextInput input = TextInput.of("# STN,YYYYMMDD,TG,Humidity (%)", "260,20240502,31,62");

    assertThat(only(input)).doesNotContain("=62");
    assertThat(input.read().warnings).anyMatch(text -> text.contains("columns : profile"));
    assertThat(only(input.accept())).contains("relative_humidity[%]/86400s=62");
    assertThat(input.answered("ignore : Humidity (%)").questions()).isEmpty();
  }

  @Test
  void an_answer_withdraws_the_own_name_unless_it_keeps_it() {
    for (TextInput input : List.of(row("temp_c,Probe", "3,62"), LOGGER)) {
      assertThat(input.answered("relative_humidity[%] = Probe").read().moves)
          .containsEntry("Probe", "relative_humidity");
      assertThat(input.answered("Probe[] = Probe").read().moves).doesNotContainKey("Probe");
    }
  }

  @Test
  void answers_are_looked_up_with_the_row_of_units() {
    Answers answers =
        Answers.NONE.withLines(
            ColumnOrigin.ANSWER,
            (network, headings) -> headings.contains("AirT_Max [Deg C]") ? "ignore : Probe" : "");
    String other = LOGGER.text().replace("Deg C", "Deg F");

    assertThat(only(new TextInput(LOGGER.text(), LOGGER.hints(), answers))).doesNotContain("Probe");
    assertThat(only(new TextInput(other, LOGGER.hints(), answers))).contains("Probe");
  }

  @Test
  void a_logger_table_does_not_take_the_interval_of_another() {
    var hourly = new TextInput(LOGGER.text().replace("Daily", "Hourly"), LOGGER.hints());
    String kept = "AirT_Max[Cel]/86400s = AirT_Max";

    assertThat(hourly.mapping(LOGGER.read().mapping()).refusal()).contains("interval is 3600 s");
    assertThat(only(hourly.answered(kept))).contains("AirT_Max[Cel]/3600s=");
  }

  @Test
  void a_line_for_a_long_table_spares_another_quantity_of_that_name() {
    TextInput input = row("variable,value,unit", "rain,3,\nB,2024-05-01T12:00Z,rain,40,mm/h");

    assertThat(only(input.mapping(DETECTED, "lwe_thickness_of_precipitation_amount[mm] = rain")))
        .contains("amount[mm]=3", "[mm/h]=40");
  }

  @Test
  void headings_and_values_may_look_like_the_syntax_of_a_mapping() {
    assertThat(only(row("temp_c,x,x,$4", "1,2,3,4"))).contains("x[]=2", "x[]#1=3", "_4[]=4");
    assertThat(
            row("temp_c,x", "1,a : b").mapping(DETECTED, "where x = a : b", "name : Hill").rows())
        .hasSize(1);
  }

  @Test
  void a_saved_mapping_refuses_a_table_without_its_columns() {
    String saved = row("temp_c", "3").read().mapping();

    assertThat(row("temp_f", "37").mapping(saved).refusal()).contains("no column 'temp_c'");
  }

  @ParameterizedTest
  @CsvSource({
    "precipitation[mm]/10min, precipitation[mm]/600s, lwe_thickness_of_precipitation_amount[mm]/600s",
    "rain[in], rain[in], lwe_thickness_of_precipitation_amount[[in_i]]",
    "temp[C], temp[C], air_temperature[Cel]",
    "humidity[%], humidity[%], relative_humidity[%]"
  })
  void an_everyday_target_keeps_its_name_and_the_variable_is_proposed(
      String target, String stored, String proposed) {
    TextInput input = row("X", "3").mapping(DETECTED, target + " = X");

    assertThat(only(input)).endsWith(" " + stored + "=3");
    assertThat(input.read().warnings).anyMatch(text -> text.contains(proposed));
  }
}
