package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDateTime;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.Question;
import org.mesohub.format.Recall;
import org.mesohub.format.TextInput;
import org.mesohub.format.table.heading.ColumnNames;

/** Tables that release 0.3.0 stored rightly keep their times, units and names. */
class EarlierReadingsTest {
  private static final LocalDateTime START = LocalDateTime.of(2024, 5, 1, 0, 0);
  private static final String TEMPERATURE = "air_temperature[Cel]";

  private static TextInput lines(String heading, int count, IntFunction<String> line) {
    return TextInput.of(
            heading, IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n")))
        .zone("UTC")
        .station("A");
  }

  private static TextInput every(int hours, int count, String headings, IntFunction<?> cells) {
    return lines(
        "time," + headings, count, i -> START.plusHours((long) i * hours) + "," + cells.apply(i));
  }

  /** For a store in which only one station has values, in these columns. */
  private static TextInput storedAt(String station, TextInput input, String... columns) {
    return new TextInput(
        input.text(),
        input.hints(),
        input
            .answers()
            .withStored((of, column) ->
                List.of("", station).contains(of.station())
                    && List.of(columns).contains(ColumnNames.describe(column))));
  }

  /** Asserts that the rows are stored with a question, which has no default. */
  private static List<String> doubted(TextInput input) {
    assertThat(input.read().questions).extracting(Question::proposal).containsExactly("");
    assertThat(input.accept().rows()).isEqualTo(input.rows());
    return input.rows();
  }

  @ParameterizedTest
  @CsvSource({
    "obs_minutes, 60",
    "obs_minutes, 55",
    "num_minutes, 55",
    "No of minutes, 55",
    "observation_minutes, 55",
    "obs_min, 60",
    "minutes, 60"
  })
  void a_count_of_minutes_is_no_part_of_the_time(String heading, int usual) {
    for (int count : List.of(1, 24)) {
      List<String> rows =
          lines(
                  "date,hour," + heading + ",temp_c",
                  count,
                  i -> "2024-05-01,%d,%d,9".formatted(i, i % 12 == 11 ? 50 : usual))
              .rows();
      assertThat(rows).hasSize(count).allMatch(row -> row.contains(":00:00Z"));
      assertThat(rows.get(0)).contains("=" + usual);
    }
  }

  @Test
  void one_full_hour_or_a_stored_series_shows_that_minutes_are_a_count() {
    String headings = "date,hour,minutes,temp_c";
    assertThat(lines(headings, 9, i -> "2024-05-01,%d,%d,9".formatted(i, i == 4 ? 60 : 45)).rows())
        .hasSize(9)
        .allMatch(row -> row.contains(":00:00Z"));
    TextInput next = lines(headings, 1, i -> "2024-05-02,3,45,9");
    assertThat(storedAt("A", next, "minutes[]").rows().get(0)).contains("T03:00", "minutes[]=45");
    assertThat(storedAt("B", next, "minutes[]").rows().get(0)).contains("T03:45");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hour,minutes", "hour,obs_minute", "obs_hour,obs_minutes"})
  void the_minute_of_a_clock_is_a_part_of_the_time(String headings) {
    assertThat(lines("date," + headings + ",temp_c", 2, i -> "2024-05-01," + i + ",53,9").rows())
        .hasSize(2)
        .allMatch(row -> row.contains(":53:00Z"));
  }

  private static TextInput withReadableMinutes(int readable) {
    return lines(
        "date,hour,minute,temp_c",
        24,
        i -> "2024-05-01,%d,%d,9".formatted(i, i < readable ? 55 : 75));
  }

  @Test
  void a_detected_reading_that_rejects_most_rows_stores_nothing() {
    TextInput input = withReadableMinutes(11);
    assertThat(input.refusal())
        .contains(
            "nothing was stored", "13 of 24 rows", "line 13", "'time = date + hour + minute'");
    assertThat(input.accept().refusal()).contains("13 of 24 rows");
    assertThat(input.questions()).extracting(Question::proposal).containsExactly("");
    assertThat(withReadableMinutes(12).read().rowCount()).isEqualTo(12);
  }

  @Test
  void a_stated_time_stores_the_readable_rows() {
    Collected read =
        withReadableMinutes(4).mapping("columns : detected", "time = date + hour + minute").read();
    assertThat(read.rowCount()).isEqualTo(4);
    assertThat(read.rejects).hasSize(20);
  }

  @Test
  void remarks_and_totals_below_a_short_table_do_not_refuse_it() {
    String text = "time,temp_c\n2024-05-01 10:00,9\nMean,9\nMaximum,9\n" + "no data\n".repeat(9);
    assertThat(TextInput.of(text).zone("UTC").station("A").read().rowCount()).isEqualTo(1);
  }

  @Test
  void damaged_lines_do_not_block_a_growing_file() {
    String stored = "time,temp_c\n2024-05-01 10:00,9\n";
    TextInput whole =
        TextInput.of(stored + "2024-05-01 1x:00,9\n".repeat(9) + "2024-05-01 11:00,8")
            .zone("UTC")
            .station("A");
    var hints =
        whole.hints().withSettings(whole.hints().settings().withContextBytes(stored.length()));
    Collected read = new TextInput(whole.text(), hints).read();
    assertThat(read.rows()).singleElement().asString().contains("T11:00:00Z");
    assertThat(read.rejects).hasSize(9);
  }

  @Test
  void one_reading_a_day_stays_at_midnight() {
    assertThat(doubted(every(24, 40, "temp_c", i -> 9 + i % 5)))
        .hasSize(40)
        .allMatch(row -> row.contains("T00:00:00Z air_temperature[Cel]="));
  }

  @Test
  void midnights_with_rain_are_refused_unless_the_station_has_such_readings() {
    TextInput input = every(24, 40, "temp_c,rain_mm", i -> "9,0");
    assertThat(doubted(storedAt("A", input, TEMPERATURE))).allMatch(row -> row.contains("T00:00"));
    assertThat(storedAt("B", input, TEMPERATURE).refusal()).contains("interval : day");
    assertThat(storedAt("A", input, TEMPERATURE, TEMPERATURE + "/86400s").accept().rows())
        .allMatch(row -> row.contains("T23:59"));
  }

  @Test
  void a_column_that_the_station_has_is_only_doubted() {
    TextInput input = every(1, 100, "Sea Level Pressure (hPa)", i -> 840 + i % 16);
    String read = "air_pressure_at_mean_sea_level[hPa]";
    assertThat(doubted(storedAt("A", input, read)).get(0)).endsWith(read + "=840");
    assertThat(storedAt("A", input, read, "surface_air_pressure[hPa]").refusal())
        .contains("too low for sea level");
  }

  @Test
  void stored_directions_are_continued_unless_the_put_accepts_a_scale() {
    TextInput input = every(1, 100, "wind_dir", i -> 5 + i % 29);
    Collected read = storedAt("A", input, "wind_from_direction[deg]").read();
    assertThat(read.rows().get(0)).endsWith("=5");
    assertThat(read.questions).extracting(Question::proposal).containsExactly("");
    assertThat(storedAt("B", input, "wind_from_direction[deg]").refusal()).contains("tens");
    assertThat(storedAt("A", input, "wind_from_direction[deg]").accept().rows().get(0))
        .endsWith("=50");
  }

  @ParameterizedTest
  @CsvSource({
    "Wind Direction (deg), 5, 2, ''",
    "Wind Direction (°), 5, 2, ''",
    "wind_dir_degrees, 5, 2, ''",
    "wind_dir, 5, 2, °",
    "temp_c, 60.5, 1, ''",
    "temp_c, 280.5, 1, ''",
    "Temperature (C), 100, 10, ''",
    "RH (%), 0.25, 0.03125, ''",
    "Station Pressure (hPa), 98000, 10, ''"
  })
  void a_stated_unit_is_doubted_and_kept(String heading, double low, double step, String suffix) {
    String first = doubted(every(1, 100, heading, i -> (low + i % 15 * step) + suffix)).get(0);
    assertThat(Double.parseDouble(first.replaceAll(".*=", ""))).isEqualTo(low);
  }

  @Test
  void a_row_of_units_and_a_long_table_state_the_unit_too() {
    IntFunction<String> time = i -> START.plusHours(i).toString().replace('T', ' ') + ":00,";
    String logger = "TOA5,A,CR1000,1,Std,CPU:a.CR1,1,Hourly\nTIMESTAMP,WindDir\nTS,degrees\n,Smp";
    for (TextInput input :
        List.of(
            lines(logger, 100, i -> time.apply(i) + (5 + i % 29)),
            lines(
                "time,variable,unit,value",
                100,
                i -> time.apply(i) + "wind_dir,deg," + (5 + i % 29)))) {
      assertThat(doubted(input).get(0)).endsWith("=5");
    }
  }

  @ParameterizedTest
  @CsvSource({"AirTemp_Hi_C, 75.5", "Outdoor Air Temp Mast (C), 285.5", "Rain_Gauge_Tot (m), 0.5"})
  void no_proposal_replaces_a_stated_unit(String heading, double value) {
    TextInput input = every(1, 4, "Wind (m/s),Dew Point (C)," + heading, i -> "3,2," + value);
    assertThat(input.accept().rows()).isEqualTo(input.rows());
  }

  @Test
  void the_answer_for_another_table_does_not_replace_a_stated_unit() {
    TextInput input =
        TextInput.of("time,Temp", ",C", "2024-05-01 10:00,9").zone("UTC").station("A");
    Recall recall =
        new Recall() {
          @Override
          public List<String> related(String heading, String reference, boolean isOpen) {
            return heading.equals("Temp") ? List.of("air_temperature[[degF]] = Temp") : List.of();
          }
        };
    var answers = input.answers().withRecords(headings -> recall);
    assertThat(doubted(new TextInput(input.text(), input.hints(), answers)).get(0))
        .endsWith(TEMPERATURE + "=9");
  }

  @ParameterizedTest
  @CsvSource({
    "sunshine_minutes, 35, sunshine_minutes[], duration_of_sunshine[min]=35",
    "Sunshine (hours), 1, Sunshine[hours], duration_of_sunshine[h]=1",
    "Sunshine (0.1 hours), 5, Sunshine[0.1 hours], duration_of_sunshine[h]=0.5",
    "Wind Heading, SW, Wind_Heading[]!text, DRCT=225"
  })
  void a_running_series_keeps_its_name(String heading, String cell, String own, String current) {
    TextInput input = every(1, 2, "rain_mm," + heading, i -> "0," + cell);
    TextInput running = storedAt("A", input, own);
    assertThat(running.rows()).allMatch(row -> row.contains(own + "=" + cell));
    assertThat(running.read().warnings).anyMatch(text -> text.contains("already has it as " + own));
    assertThat(running.read().questions).extracting(Question::proposal).containsOnly("");
    assertThat(storedAt("B", input, own).rows()).allMatch(row -> row.contains(current));
    assertThat(running.accept().rows()).allMatch(row -> row.contains(current));
  }

  @Test
  void a_running_series_needs_no_unit_when_its_name_becomes_known() {
    TextInput input =
        every(1, 2, "Temp,Rad Solar", i -> "20,410").answered("air_temperature[Cel] = Temp");

    assertThat(input.refusal()).contains("'Rad Solar' has no unit");
    assertThat(storedAt("A", input, "Rad_Solar[]").rows())
        .allMatch(row -> row.contains("Rad_Solar[]=410"));
  }

  @Test
  void a_logger_s_series_keeps_its_name() {
    TextInput input =
        TextInput.of(
                "TOA5,A,CR1000,1,Std,CPU:a.CR1,1,Hourly",
                "TIMESTAMP,RECORD,AirTC_Avg,AirTC_Max",
                "TS,RN,Deg C,Deg C",
                ",,Avg,Max",
                "2024-05-01 00:00:00,0,9.8,10.3")
            .zone("UTC");
    assertThat(input.stored("AirTC_Max").rows().get(0)).contains("AirTC_Max[Cel]/3600s=10.3");
    assertThat(input.rows().get(0)).contains("air_temperature_maximum[Cel]/3600s=10.3");
  }

  @Test
  void a_series_keeps_its_name_in_long_tables_json_and_lines() {
    for (String text :
        List.of(
            "time,variable,value\n2024-05-01T10:00Z,sunshine_minutes,35",
            "{\"time\":\"2024-05-01T10:00Z\",\"temp_c\":9,\"sunshine_minutes\":35}",
            "weather temp_c=9,sunshine_minutes=35 1714557600000000000")) {
      TextInput input = TextInput.of(text).station("A");
      assertThat(storedAt("A", input, "sunshine_minutes[]").rows().get(0))
          .contains("sunshine_minutes[]=35");
      assertThat(input.rows().get(0)).contains("duration_of_sunshine[min]=35");
    }
  }

  @Test
  void a_series_that_has_moved_to_its_variable_stays_there() {
    TextInput input = every(1, 1, "temp_c,sunshine_minutes", i -> "9,35");
    assertThat(
            storedAt("A", input, "sunshine_minutes[]", "duration_of_sunshine[min]").rows().get(0))
        .contains("duration_of_sunshine[min]=35");
  }

  @Test
  void a_station_with_a_blank_in_its_id_keeps_its_names() {
    TextInput input = every(1, 1, "temp_c,sunshine_minutes", i -> "9,35").station("Home Farm");
    assertThat(storedAt("Home_Farm", input, "sunshine_minutes[]").rows().get(0))
        .contains("sunshine_minutes[]=35");
  }
}
