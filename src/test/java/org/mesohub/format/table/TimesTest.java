package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.TextInput;

class TimesTest {
  private static TextInput table(String... times) {
    return TextInput.of(
        Stream.concat(
                Stream.of("station;time;temp_c"), Stream.of(times).map(time -> "A;" + time + ";1"))
            .toArray(String[]::new));
  }

  private static List<String> times(TextInput input) {
    return input.rows().stream().map(row -> row.split(" ", -1)[1]).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2024-05-13 12:00 +0200         | 2024-05-13T10:00:00Z
          2024-05-13T12:00:00.25-07:00   | 2024-05-13T19:00:00.250000Z
          2024-05-13 12:00:00 UTC        | 2024-05-13T12:00:00Z
          2024-05-13 24:00               | 2024-05-14T00:00:00Z
          2024/5/13 9:05                 | 2024-05-13T09:05:00Z
          1.5.2024 12:00                 | 2024-05-01T12:00:00Z
          13/05/2024 12:00 GMT+2         | 2024-05-13T10:00:00Z
          5/13/2024 12:10 AM             | 2024-05-13T00:10:00Z
          5/13/2024 1 pm MDT             | 2024-05-13T19:00:00Z
          05/13/98 12:00                 | 1998-05-13T12:00:00Z
          Wed, 01 May 2024 12:00:00 GMT  | 2024-05-01T12:00:00Z
          May 1, 2024 12:00 PM           | 2024-05-01T12:00:00Z
          01-May-24                      | 2024-05-01T23:59:00Z
          202405011200                   | 2024-05-01T12:00:00Z
          2024050112                     | 2024-05-01T12:00:00Z
          20240501T120000Z               | 2024-05-01T12:00:00Z
          1714564800                     | 2024-05-01T12:00:00Z
          1714564800500                  | 2024-05-01T12:00:00.500000Z
          """)
  void common_forms_need_no_pattern(String text, String expected) {
    assertThat(times(table(text).zone("UTC"))).containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dd.MM.yyyy HH:mm Z  | 01.07.2024 12:00 +0200 | 2024-07-01T10:00:00Z
          dd.MM.yyyy HH:mm z  | 01.07.2024 12:00 MST   | 2024-07-01T19:00:00Z
          XXX yyyy-MM-dd HH   | +02:00 2024-07-01 12   | 2024-07-01T10:00:00Z
          dd.MM.yyyy          | 1.7.2024               | 2024-07-01T23:59:00Z
          MM/dd/yy HH:mm      | 05/01/98 12:00         | 1998-05-01T12:00:00Z
          MM/dd/yy HH:mm      | 05/01/26 12:00         | 2026-05-01T12:00:00Z
          M/d/yyyy            | 5/1/2024 1:30 PM       | 2024-05-01T13:30:00Z
          yyMMddHHmm          | 2405011230             | 2024-05-01T12:30:00Z
          yyyy D HHmm         | 2024 122 2400          | 2024-05-02T00:00:00Z
          yyyy D HHmm         | 2024 122 5             | 2024-05-01T00:05:00Z
          epoch               | 86400                  | 1970-01-02T00:00:00Z
          excel               | 45413.5208333333       | 2024-05-01T12:30:00Z
          """)
  void a_pattern_reads_any_form(String pattern, String text, String expected) {
    assertThat(times(table(text).zone("UTC").timeFormat(pattern))).containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "yyyy-MM-dd hh:mm, 12-hour",
    "yyyy-mm-dd, needs yyyy with MM",
    "YYYY-MM-dd, needs yyyy",
    "yyyy-MM-DD, day of the year",
    "yyyy-MM-dd HH:mm:SS, fraction"
  })
  void a_pattern_that_would_give_wrong_times_is_refused(String pattern, String cause) {
    assertThat(table("2024-05-01 12:00").zone("UTC").timeFormat(pattern).refusal()).contains(cause);
  }

  @Test
  void an_ambiguous_date_names_both_options() {
    TextInput input = table("5/1/2024 12:00").zone("UTC");

    assertThat(input.refusal())
        .contains("--time-format d/M/yyyy or --time-format M/d/yyyy", "timeFormat");
    assertThat(times(input.timeFormat("M/d/yyyy"))).containsExactly("2024-05-01T12:00:00Z");
    assertThat(times(input.mapping("timeFormat : d/M/yyyy")))
        .containsExactly("2024-01-05T12:00:00Z");
    assertThat(table("1/1/2024", "1/2/2024", "1/3/2024").zone("UTC").refusal())
        .contains("ambiguous");
    assertThat(table("13/1/2024", "1/14/2024").zone("UTC").refusal()).contains("same order");
  }

  @Test
  void a_later_row_settles_the_order_of_day_and_month() {
    assertThat(times(table("5/1/2024", "5/13/2024").zone("UTC")))
        .startsWith("2024-05-01T23:59:00Z");
    assertThat(times(table("9/1/2016 23:50", "10/1/2016 0:00").zone("UTC")))
        .startsWith("2016-01-09T23:50:00Z");
    List<String> many = new ArrayList<>(Collections.nCopies(9_000, "5/1/2024 12:00"));
    many.add("13/1/2024 12:00");
    assertThat(times(table(many.toArray(String[]::new)).zone("UTC")))
        .startsWith("2024-01-05T12:00:00Z");
  }

  @Test
  void other_rows_overrule_the_usual_order_of_a_form() {
    assertThat(times(table("05.01.2024", "05.13.2024").zone("UTC")))
        .startsWith("2024-05-01T23:59:00Z");
    assertThat(times(table("24/05/01 23:00", "24/05/02 00:00").zone("UTC")))
        .startsWith("2024-05-01T23:00:00Z");
    assertThat(table("24.05.01", "24.05.02", "24.05.03").zone("UTC").refusal())
        .contains("yy.M.d", "d.M.yy");
    assertThat(times(table("13.05.24", "14.05.24", "15.05.24").zone("UTC")))
        .startsWith("2024-05-13T23:59:00Z");
  }

  @Test
  void the_time_may_stand_in_several_columns() {
    for (String table :
        List.of(
            "Date,Time,temp_c\n2024-05-01,0:30,1",
            "Date,Time,temp_c\n2024-05-01 00:00:00,12:30 AM,1",
            "date,hour,minute,temp_c\n2024-05-01,0,30,1",
            "date,hhmm,temp_c\n2024-05-01,30,1",
            "Year,Month,Day,Hour,Minute,temp_c\n2024,5,1,0,30,1",
            "year,doy,hour,min,temp_c\n2024,122,0,30,1")) {
      assertThat(times(TextInput.of(table).zone("UTC").station("A")))
          .as(table)
          .containsExactly("2024-05-01T00:30:00Z");
    }
    assertThat(
            TextInput.of("Date,Time,temp_c", "2024-05-01,1:00,1", "2024-05-01,,2")
                .zone("UTC")
                .station("A")
                .read()
                .rejects)
        .hasSize(1);
  }

  @Test
  void the_zone_comes_from_the_heading_or_the_sender_and_they_must_agree() {
    TextInput stated =
        TextInput.of("station,\"Date Time, GMT-07:00\",temp_c", "A,2024-05-01 12:00,1");

    assertThat(times(stated)).containsExactly("2024-05-01T19:00:00Z");
    assertThat(times(stated.zone("-07:00"))).containsExactly("2024-05-01T19:00:00Z");
    assertThat(stated.zone("UTC").refusal()).contains("header states -07:00");
    assertThat(table("2024-05-01 12:00").refusal()).contains("--zone");
    assertThat(table("2024-05-01 12:00 IST").refusal()).contains("--zone");
    assertThat(table("2024-05-01T12:00Z").zone("America/Denver").refusal())
        .contains("--zone does not apply");
  }

  @Test
  void a_repeated_hour_is_resolved_by_the_order_of_each_stations_rows() {
    ZoneId zone = ZoneId.of("Europe/Berlin");
    List<String> lines = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int step = 0; step < 18; step++) {
      Instant time = Instant.parse("2023-10-28T22:00:00Z").plusSeconds(step * 1_200L);
      for (String station : List.of("A", "B")) {
        lines.add(station + "," + LocalDateTime.ofInstant(time, zone) + "," + step);
        expected.add(station + " " + time + " air_temperature[Cel]=" + step);
      }
    }
    for (int direction = 0; direction < 2; direction++) {
      assertThat(
              TextInput.of("station,time,temp_c", String.join("\n", lines))
                  .zone(zone.getId())
                  .rows())
          .containsExactlyInAnyOrderElementsOf(expected);
      Collections.reverse(lines);
    }
  }

  @Test
  void a_repeated_hour_that_appears_once_is_rejected() {
    Collected read =
        table("2023-10-29 01:30", "2023-10-29 02:30", "2023-10-29 03:30")
            .zone("Europe/Berlin")
            .read();

    assertThat(read.rowCount()).isEqualTo(2);
    assertThat(read.reasons()).singleElement().asString().contains("02:30", "daylight saving");
  }

  @Test
  void aShortYearUnderALongOneNamesTheFormatThatReadsIt() {
    var input = TextInput.of("time,temp_c", "5/1/24 12:00,9").station("S").zone("UTC");

    assertThat(input.timeFormat("M/d/yyyy").read().reasons())
        .singleElement()
        .asString()
        .contains("'5/1/24 12:00' has a year of two digits", "write yy");
    assertThat(input.timeFormat("M/d/yy").rows()).singleElement().asString().contains("2024-05-01");
  }
}
