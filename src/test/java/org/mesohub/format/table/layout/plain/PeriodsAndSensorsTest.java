package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.TextInput;

class PeriodsAndSensorsTest {
  private static TextInput table(String... lines) {
    return TextInput.of(lines).station("S");
  }

  @Test
  void an_amount_is_moved_from_its_start_only_if_accepted() {
    TextInput input =
        table("Interval start,Rain (mm)", "2024-06-02T00:00Z,5", "2024-06-02T01:00Z,0");

    assertThat(input.rows().get(0)).contains("06-02T00:00");
    assertThat(input.questions()).hasSize(1);
    assertThat(input.answered("stamp : end").questions()).isEmpty();
    assertThat(input.accept().rows().get(0)).contains("06-02T01:00", "=5");
  }

  @Test
  void a_day_between_two_midnights_has_the_date_of_its_start() {
    TextInput input =
        table(
            "Start,End,Rain (mm)",
            "2024-06-02T00:00Z,2024-06-03T00:00Z,1",
            "2024-06-03T00:00Z,2024-06-04T00:00Z,0");

    assertThat(input.accept().rows().get(0))
        .startsWith("S 2024-06-02T23:59")
        .contains("[mm]/86400s=1");
  }

  @Test
  void the_offered_mapping_reads_midnights_as_accepting_does() {
    TextInput input =
        table(
            "time,Temp",
            IntStream.range(1, 9)
                .mapToObj(day -> "2024-06-0" + day + "T00:00Z,7" + day)
                .collect(Collectors.joining("\n")));
    String refusal = input.refusal();

    assertThat(input.mapping(refusal.substring(refusal.indexOf("\n\n"))).rows())
        .isEqualTo(input.accept().rows())
        .allMatch(row -> row.contains("T23:59"));
  }

  @Test
  void a_saved_mapping_follows_reordered_groups() {
    String lower = ",Temperature(C),Humidity(%),Temperature(C),Humidity(%)";
    String saved =
        table("Time,Outdoor,,Indoor,", lower, "2024-06-01T00:00Z,13,70,30,40").read().mapping();

    assertThat(
            table("Time,Indoor,,Outdoor,", lower, "2024-07-01T00:00Z,30,40,14,70")
                .mapping(saved)
                .rows()
                .get(0))
        .contains("air_temperature[Cel]=14");
  }

  @Test
  void a_saved_mapping_keeps_the_order_of_day_and_month() {
    String saved = table("Date,temp_c", "13/06/2024 10:00,9").zone("UTC").read().mapping();

    assertThat(table("Date,temp_c", "01/07/2024 10:00,9").mapping(saved).rows().get(0))
        .contains("2024-07-01T10:00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "station,time,humidity1\nS,2024-06-01T10:00Z,%s",
        "weather,station=S humidity1=%s 1700000000000000000",
        "{'end_device_ids':{'device_id':'S'},'received_at':'2024-06-01T10:00:00Z','uplink_message':{'decoded_payload':{'humidity1':%s}}}"
      })
  void a_numbered_humidity_is_a_fraction_only_with_such_values(String form) {
    String text = form.replace('\'', '"');

    assertThat(TextInput.of(text.formatted("44")).stored("relative_humidity").rows().get(0))
        .contains("RELH=44");
    assertThat(TextInput.of(text.formatted("0.44")).accept().rows().get(0))
        .contains("relative_humidity[1]=0.44");
  }

  @Test
  void an_empty_sensor_keeps_its_number() {
    assertThat(table("time,Temp 1 (C),Temp 2 (C)", "2024-06-01T10:00Z,,9").accept().rows().get(0))
        .contains("air_temperature[Cel]#1=9");
  }

  @Test
  void the_last_hours_of_a_day_are_not_its_total() {
    assertThat(
            table("date,prec_20 hrs,prec_24 hrs,daily_prec,temp_c", "2024-06-01,3.2,1.2,4.4,9")
                .zone("UTC")
                .accept()
                .rows()
                .get(0))
        .contains("precipitation_amount[mm]/86400s=4.4");
  }

  @Test
  void a_possible_depth_and_doubtful_directions_are_asked_about() {
    TextInput input = table("time,Temp 10cm (C),Wind to (deg)", "2024-06-01T10:00Z,9,200");

    assertThat(input.questions()).hasSize(2).allMatch(one -> one.proposal().isEmpty());
    assertThat(input.accept().rows().get(0)).doesNotContain("wind_from_direction");
    assertThat(table("time,Wind (m/s),Direzione", "2024-06-01T10:00Z,3,upriver").rows().get(0))
        .contains("upriver");
  }
}
