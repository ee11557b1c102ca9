package org.mesohub.format.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.Question;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.TextInput;
import org.mesohub.format.binary.container.Archives;

class TableEvidenceTest {
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String DAILY = "precipitation_since_local_midnight[mm] = rain_mm";
  private static final LocalDateTime START = LocalDateTime.of(2024, 5, 1, 0, 0);

  private static TextInput lines(String heading, int count, IntFunction<String> line) {
    return TextInput.of(
            heading, IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n")))
        .zone("UTC");
  }

  private static TextInput every(int minutes, int count, String headings, IntFunction<?> cells) {
    return lines(
        "station,time," + headings,
        count,
        i -> "A," + START.plusMinutes((long) i * minutes) + "," + cells.apply(i));
  }

  /** A shower of five rows in every 53. */
  private static int amount(int row) {
    return row >= 0 && row % 53 >= 10 && row % 53 < 15 ? 1 + row % 2 : 0;
  }

  private static int total(int from, int to) {
    return IntStream.rangeClosed(from, to).map(TableEvidenceTest::amount).sum();
  }

  private static int sinceMidnight(int hour) {
    return total(hour - hour % 24, hour);
  }

  /** Asserts the refusal, and that each answer settles it. */
  private static void assertProposes(TextInput input, String proposal) {
    assertThat(input.refusal()).contains("nothing was stored");
    assertThat(input.questions()).extracting(Question::proposal).containsExactly(proposal);
    for (Question.Choice choice : input.questions().get(0).choices()) {
      assertThat(input.mapping("columns : detected", choice.value()).read().questions).isEmpty();
    }
    if (!proposal.isEmpty()) {
      assertThat(input.accept().read().warnings).noneMatch(text -> text.contains("as stated"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9})
  void a_daily_counter_is_found_after_a_dry_sample(int resetHour) {
    assertProposes(every(60, 5_200, "rain_mm", i -> sinceMidnight(i - 4_800 - resetHour)), DAILY);
  }

  @Test
  void a_counter_is_found_among_interleaved_stations_in_a_descending_long_table() {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      rows.add("A," + START.plusHours(i) + ",rain_mm," + sinceMidnight(i));
      rows.add("B," + START.plusHours(i) + ",rain_mm,0");
      rows.add("B," + START.plusHours(i) + ",temp_c,9");
    }
    Collections.reverse(rows);
    assertProposes(lines("station,time,variable,value", rows.size(), rows::get), DAILY);
  }

  @Test
  void one_day_of_an_hourly_counter_is_found() {
    assertProposes(every(60, 24, "rain_mm", i -> i < 10 ? 0 : i < 11 ? 1 : i < 13 ? 3 : 4), DAILY);
  }

  @Test
  void the_midnight_samples_of_a_logger_remain_readings() {
    TextInput input =
        lines(
            "TOA5,A,CR1000,1,Std,CPU:a.CR1,1,Daily\nTIMESTAMP,RECORD,AirTC\nTS,RN,Deg C\n,,Smp",
            40,
            i -> START.toLocalDate().plusDays(i) + " 00:00:00," + i + ",8.5");
    assertThat(input.rows()).hasSize(40).allMatch(row -> row.contains("T00:00:00Z air_temp"));
    assertThat(input.questions()).isEmpty();
  }

  @Test
  void reports_of_00_utc_are_stored_with_a_question() {
    TextInput input = lines("station,time,temp_c", 40, i -> "A," + START.plusDays(i) + "Z,8.5");
    assertThat(input.rows()).hasSize(40).allMatch(row -> row.contains("T00:00:00Z"));
    assertThat(input.questions()).extracting(Question::proposal).containsExactly("");
  }

  @Test
  void running_and_rolling_totals_are_distinguished() {
    assertProposes(
        every(60, 400, "rain_mm", i -> total(0, i)), "precipitation_gauge_total[mm] = rain_mm");
    assertProposes(every(60, 400, "rain_mm", i -> total(i - 23, i)), AMOUNT + "/86400s = rain_mm");
    assertProposes(every(5, 400, "rain_mm", i -> total(i - 11, i)), AMOUNT + "/3600s = rain_mm");
  }

  @Test
  void the_whole_column_revises_an_accepted_proposal() {
    TextInput input = every(60, 1_000, "temp_c,Rain_amount_U (mm)", i -> "9," + total(600, i));
    assertThat(input.accept().rows().get(0)).contains("precipitation_gauge_total");
  }

  @Test
  void a_contradicted_proposal_is_not_accepted_for_an_archive() {
    TextInput input =
        every(60, 1_000, "temp_c,Rain_amount_U (mm)", i -> "9," + total(600, i)).accept();
    byte[] table = input.text().getBytes(UTF_8);
    byte[] zip = Archives.zip(Map.of("a.csv", table, "b.csv", table));
    var options = ReaderOptions.DEFAULTS.withHints(input.hints()).withAnswers(input.answers());
    assertThatThrownBy(() -> Collected.of(options, reader -> reader.feed(zip, 0, zip.length)))
        .hasMessageContainingAll("put each table alone", "precipitation_gauge_total");
  }

  @Test
  void each_station_of_a_wide_table_is_judged_alone() {
    assertProposes(
        lines(
            "time,AL - rain_mm,BA - rain_mm",
            400,
            i -> START.plusHours(i) + "," + amount(i) + "," + sinceMidnight(i)),
        DAILY.replace("rain_mm", "BA - rain_mm"));
  }

  @Test
  void a_stated_reading_is_stored_with_a_warning() {
    assertThat(
            every(60, 400, "rain_mm", TableEvidenceTest::amount)
                .mapping("columns : detected", DAILY)
                .read()
                .warnings)
        .singleElement()
        .asString()
        .contains("as amounts do", AMOUNT);
  }

  @Test
  void ordinary_columns_with_one_odd_cell_raise_nothing() {
    assertThat(
            every(
                    60,
                    400,
                    "rain_mm,temp_c,rh,wind_dir",
                    i ->
                        i == 99
                            ? "90,50,0.5,2"
                            : amount(i) + ",10," + (40 + i % 50) + "," + i % 360)
                .read()
                .warnings)
        .isEmpty();
    assertThat(every(60, 400, "rain_mm", i -> 0).read().warnings).isEmpty();
  }

  @Test
  void weak_evidence_neither_refuses_nor_proposes() {
    for (TextInput input :
        List.of(
            every(10, 100, "rain_mm", i -> 0.2),
            every(5, 900, "rain_mm", i -> 12 * amount(i)),
            every(1, 60, "wind_dir", i -> 10 + i % 20))) {
      assertThat(input.read().questions).extracting(Question::proposal).containsExactly("");
    }
    assertThat(every(10, 6, "temp_c", i -> 70.5 + i).rows()).hasSize(6);
    assertThat(every(10, 60, "temp_c", i -> 85).rows()).hasSize(60);
  }

  @Test
  void unusual_weather_is_neither_refused_nor_converted() {
    for (TextInput input :
        List.of(
            every(1, 60, "rain_mm", i -> i % 4 == 0 ? 0.4 : 0.2),
            every(1_380, 31, "wind_dir", i -> 15 + i % 18),
            every(1, 30, "temp_c", i -> 55 + i / 10.0),
            every(1, 30, "Wind Gust (m/s)", i -> 45.5 + i),
            every(1, 30, "Sea Level Pressure (hPa)", i -> 910 + i))) {
      assertThat(input.read().questions).allMatch(one -> one.proposal().isEmpty());
    }
    assertThat(
            every(1_020, 90, "rain_mm", i -> i % 2 * 3)
                .mapping("columns : detected", DAILY)
                .read()
                .warnings)
        .isEmpty();
  }

  @Test
  void many_stations_with_few_rows_are_no_contradiction() {
    IntFunction<String> key = i -> "S" + i / 3 + "," + START.plusHours(i % 3) + ",";
    assertThat(lines("station,time,rain_mm", 90, i -> key.apply(i) + (1 + i % 3 / 5.0)).rows())
        .hasSize(90);
    assertThat(
            lines(
                    "station,time,elevation (m),Station Pressure (hPa)",
                    90,
                    i -> key.apply(i) + (i < 3 ? "1500,850" : "0," + (1005 + i % 9)))
                .read()
                .warnings)
        .isEmpty();
  }

  @Test
  void a_daily_counter_is_found_if_the_logger_is_off_at_night() {
    int[] hours = IntStream.range(0, 900).filter(i -> i % 24 >= 6 && i % 24 < 20).toArray();
    assertProposes(
        lines(
            "station,time,rain_mm",
            hours.length,
            i -> "A," + START.plusHours(hours[i]) + "," + sinceMidnight(hours[i])),
        DAILY);
  }

  @Test
  void an_event_counter_is_asked() {
    assertProposes(
        every(60, 400, "rain_mm", i -> total(i - 2, i) == 0 ? 0 : total(i - 9, i)),
        "event_rain[mm] = rain_mm");
  }

  @Test
  void the_counter_of_one_shower_and_a_light_rate_are_doubted() {
    assertThat(every(60, 14, "rain_mm", i -> total(0, i)).read().questions).hasSize(1);
    assertThat(every(10, 200, "rain_mm", i -> 1.2 * amount(i)).read().questions).hasSize(1);
  }

  @Test
  void a_doubt_about_the_times_does_not_hide_the_cause_of_a_refusal() {
    assertThat(
            lines(
                    "station,time,temp_c",
                    12_000,
                    i ->
                        "A,"
                            + START.plusDays(i % 6_000 / 12).plusHours(1 + i % 12)
                            + ","
                            + (5 + i / 6_000))
                .refusal())
        .contains("would replace each other");
  }

  @ParameterizedTest
  @CsvSource({
    "Sea Level Pressure (hPa), 840, 1, surface_air_pressure[hPa],",
    "wind_dir, 2, 2, wind_from_direction[deg], 10",
    "wind_dir, 0, 1, wind_from_direction[deg], 22.5"
  })
  void the_reading_that_fits_is_proposed(
      String heading, double low, double step, String target, String scale) {
    assertProposes(
        every(60, 100, heading, i -> low + i % 16 * step),
        target + " = " + heading + (scale == null ? "" : "\nscale " + heading + " : " + scale));
  }

  @ParameterizedTest
  @CsvSource({
    "temp_c, 60.5, 1, air_temperature[[degF]],",
    "temp_c, 280.5, 1, air_temperature[K],",
    "temp_c, 100, 10, air_temperature[Cel], 0.1",
    "RH (%), 0.25, 0.03125, relative_humidity[1],",
    "Station Pressure (hPa), 98000, 10, surface_air_pressure[Pa],"
  })
  void the_unit_that_fits_is_offered_beside_a_stated_one(
      String heading, double low, double step, String target, String scale) {
    List<Question> questions = every(60, 100, heading, i -> low + i % 16 * step).questions();
    assertThat(questions).extracting(Question::proposal).containsExactly("");
    assertThat(questions.get(0).choices().get(0).value())
        .isEqualTo(
            target + " = " + heading + (scale == null ? "" : "\nscale " + heading + " : " + scale));
  }

  @Test
  void a_variable_wind_does_not_hide_tens_of_degrees() {
    List<String> rows = every(360, 30, "wind_dir", i -> i == 1 ? 99 : 27 - i % 20).accept().rows();
    assertThat(rows.get(0)).endsWith("=270");
    assertThat(rows.get(1)).endsWith("=missing");
  }

  @Test
  void swapped_extremes_and_a_change_of_unit_are_asked() {
    assertProposes(
        every(60, 30, "Min Temp (C),Max Temp (C)", i -> (9 + i % 9) + "," + i % 9),
        "air_temperature_maximum[Cel] = Min Temp (C)\nair_temperature_minimum[Cel] = Max Temp (C)");
    assertProposes(every(60, 60, "temp_f", i -> i < 30 ? 68 : 20), "");
  }

  @Test
  void a_twelve_hour_clock_is_asked_but_mornings_are_not() {
    TextInput clock =
        lines(
            "station,time,temp_c",
            48,
            i -> "A,2024-05-%02d %02d:%02d,9".formatted(1 + i / 24, (i + 11) % 12 + 1, i));
    assertThat(clock.refusal()).contains("twelve-hour");
    assertProposes(clock, "");
    assertThat(
            lines("station,time,temp_c", 12, i -> "A," + START.plusHours(i + 1) + ",9")
                .read()
                .warnings)
        .isEmpty();
  }

  @Test
  void swapped_days_and_months_are_asked() {
    assertThat(
            lines(
                    "station,time,temp_c",
                    120,
                    i -> "A,2024-%02d-05 %02d:00,9".formatted(1 + i / 24, i % 24))
                .refusal())
        .contains("day and month");
  }

  @Test
  void the_period_of_the_rows_is_checked() {
    String mapping = "station = station\ntime = time\nair_temperature[Cel] = t";
    assertThat(lines("station,time,t", 1, i -> "A,2024-05-01,9").mapping(mapping).read().warnings)
        .anyMatch(text -> text.contains("'interval : day'"));
    assertThat(every(60, 48, "t", i -> 9).mapping(mapping, "interval : day").read().warnings)
        .anyMatch(text -> text.contains("share their date"));
    assertProposes(every(1_440, 40, "temp_c,rain_mm", i -> "9,0"), "interval : day");
    assertThat(
            lines("station,time,temp_c", 9, i -> "A," + START.plusHours(1 + 24L * i) + ",9")
                .read()
                .warnings)
        .anyMatch(text -> text.contains("one a day"));
  }

  @Test
  void rows_that_replace_each_other_after_the_sample_are_asked() {
    assertThat(
            lines(
                    "station,time,temp_c",
                    10_000,
                    i -> "A," + START.plusHours(i % 5_000) + "," + (5 + i / 5_000))
                .refusal())
        .contains("would replace each other");
  }

  @Test
  void a_table_that_lacks_its_station_and_zone_asks_about_its_values_too() {
    String text =
        lines("time,rain_mm", 400, i -> START.plusHours(i) + "," + sinceMidnight(i)).text();
    assertThat(TextInput.of(text).questions())
        .hasSize(3)
        .anyMatch(one -> one.proposal().equals(DAILY));
  }

  @ParameterizedTest
  @CsvSource({
    "Westen Osten Süden, 270 90 180",
    "O NO SW, 90 45 225",
    "O NO SE, 270 315 135",
    "ZZW O, 202.5 90",
    "S SV JZ, 360 45 225",
    "S unavailable, 180 missing"
  })
  void the_column_shows_the_language_of_its_compass_points(String words, String degrees) {
    String[] cells = words.split(" ", -1);
    assertThat(every(60, cells.length, "wind_dir", i -> cells[i]).rows())
        .map(row -> row.replaceAll(".*=", ""))
        .containsExactly(degrees.split(" ", -1));
  }

  @Test
  void an_o_that_may_be_east_or_west_is_rejected() {
    assertThat(every(60, 2, "wind_dir", i -> i == 0 ? "N" : "O").read().rejects).hasSize(1);
  }

  @Test
  void traces_and_codes_of_other_services_are_known() {
    assertThat(every(60, 2, "rain_mm", i -> i == 0 ? "Ip" : "8888").rows())
        .map(row -> row.replaceAll(".*=", ""))
        .containsExactly("0.0001", "missing");
  }
}
