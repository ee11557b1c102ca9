package org.mesohub.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.RequestZone;

class TimeArgumentTest {
  private static final long NOW = micros("2018-03-16T22:27:20Z");

  @ParameterizedTest
  @CsvSource({
    "2018-03-16, 2018-03-16T00:00:00Z",
    "2018-03-16 22:15, 2018-03-16T22:15:00Z",
    "2018-03-16 22:15:30, 2018-03-16T22:15:30Z",
    "2018-03-16T22:15, 2018-03-16T22:15:00Z",
    "2018-03-16T22:15:00Z, 2018-03-16T22:15:00Z",
    "2018-03-16T22:15:00.25Z, 2018-03-16T22:15:00.25Z",
    "2018-03-16T15:15:00-07:00, 2018-03-16T22:15:00Z",
    "20180316, 2018-03-16T00:00:00Z",
    "yesterday, 2018-03-15T00:00:00Z",
    "now, 2018-03-16T22:27:20Z",
    "now-6h, 2018-03-16T16:27:20Z",
    "now-90s, 2018-03-16T22:25:50Z",
    "now-15m, 2018-03-16T22:12:20Z",
    "now+1d, 2018-03-17T22:27:20Z",
    "now-2w, 2018-03-02T22:27:20Z",
    "2200-01-01, 2200-01-01T00:00:00Z",
  })
  void times_are_read_as_utc(String text, String expected) {
    assertThat(TimeArgument.parse("--from", text, NOW)).isEqualTo(micros(expected));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "yesteryear",
        "20181301",
        "2018-0316",
        "2018-13-01",
        "2018-02-30",
        "16.03.2018",
        "now-6",
        "now-6y",
        "now -6h",
        "1799-12-31",
        "2200-01-02",
        "now-999999999w",
        "now-30500569w"
      })
  void anything_else_is_wrong_usage_with_examples(String text) {
    assertThatThrownBy(() -> TimeArgument.parse("--from", text, NOW))
        .isInstanceOf(CliException.class)
        .hasMessageContaining("--from '" + text + "'")
        .hasMessageContaining("now-6h");
  }

  @ParameterizedTest
  @CsvSource({
    "1991, '', 1991-01-01T00:00:00Z",
    "2018-03, America/Denver, 2018-03-01T07:00:00Z",
    "2018-03-16 22:15, America/Denver, 2018-03-17T04:15:00Z",
    "2018-03-11 02:30, America/Denver, 2018-03-11T09:00:00Z",
    "2018-03-16T22:15Z, America/Denver, 2018-03-16T22:15:00Z",
    "20180301, America/Denver, 2018-03-01T07:00:00Z",
    "today, America/Denver, 2018-03-16T06:00:00Z",
    "today, Asia/Kolkata, 2018-03-16T18:30:00Z",
    "yesterday, Asia/Kolkata, 2018-03-15T18:30:00Z",
    "Tomorrow, '', 2018-03-17T00:00:00Z",
    "now-6h, +05:30, 2018-03-16T16:27:20Z",
    "2200, -07:00, 2200-01-01T00:00:00Z",
  })
  void bounds_are_in_the_zone_unless_absolute(String text, String zone, String expected) {
    assertThat(TimeArgument.bound("--from", text, TimeArgument.zone(zone), NOW))
        .isEqualTo(micros(expected));
  }

  @Test
  void yesterday_is_a_date_also_after_a_short_day() {
    long now = micros("2018-03-12T06:30:00Z"); // 00:30 on the day after clocks went forward

    assertThat(TimeArgument.bound("--from", "yesterday", TimeArgument.zone("America/Denver"), now))
        .isEqualTo(micros("2018-03-11T07:00:00Z"));
  }

  @Test
  void the_widest_range_contains_yesterday_in_every_zone() {
    TimeRange widest = RequestZone.widest("yesterday", "today", NOW);

    for (int hours = -12; hours <= 14; hours++) {
      TimeRange local = TimeArgument.range("yesterday", "today", ZoneOffset.ofHours(hours), NOW);
      assertThat(widest.intersect(local)).isEqualTo(local);
    }
  }

  private static long micros(String iso) {
    Instant instant = Instant.parse(iso);
    return instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
  }
}
