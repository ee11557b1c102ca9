package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;

class EventTest {
  private static final long START = Timestamps.parse("2022-09-06T13:25:00Z");
  private static final Column AIR = Column.decimal("air_temperature", 0, "Cel");
  private static final Column DEW = Column.decimal("dew_point_temperature", 0, "Cel");
  private static final Column PRESSURE = Column.decimal("surface_air_pressure", 0, "Pa");
  private static final Column WIND = Column.decimal("wind_speed", 0, "m/s");

  private static long hour(int hour) {
    return START + hour * CheckedSeries.HOUR;
  }

  private static Finding finding(
      Column column, Check check, int from, int to, double value, StationKey... neighbours) {
    return new Finding(
        new StationKey("own", "A"),
        column,
        check,
        hour(from),
        hour(to),
        1,
        value,
        0,
        value * 0.9,
        List.of(neighbours),
        "evidence",
        null);
  }

  private static List<Event> events(Finding... findings) {
    List<String> variables = Stream.of(AIR, PRESSURE, WIND).map(Column::variable).toList();
    var station =
        new Event.Context(
            ZoneId.of("Europe/Brussels"),
            variables,
            hour(100),
            new TimeRange(hour(-48), hour(200)));
    return Event.summarize(List.of(findings), station, "own"::equals);
  }

  @Test
  void aFrozenLoggerIsOneEvent() {
    assertThat(
            events(
                finding(WIND, Check.PERSISTENCE, 0, 100, 2),
                finding(AIR, Check.PERSISTENCE, 0, 100, 16.8),
                finding(PRESSURE, Check.PERSISTENCE, 1, 100, 99_230)))
        .extracting(Event::text)
        .containsExactly(
            "All sensors frozen since Tue 6 Sep 2022 15:25 CEST (temperature 16.8 °C)");
  }

  @Test
  void aSpikeIncludesItsStepsAndTheDewPoint() {
    List<Event> events =
        events(
            finding(AIR, Check.STEP, -1, 0, 20),
            finding(AIR, Check.STEP, 0, 1, 40),
            finding(DEW, Check.RANGE, 0, 0, 39),
            finding(DEW, Check.STEP, 0, 1, 39),
            finding(AIR, Check.SPIKE, 0, 0, 40));

    assertThat(events)
        .extracting(Event::text)
        .containsExactly(
            "Spike in temperature on Tue 6 Sep 2022 15:25 CEST (40.0 °C, expected about 36.0 °C)");
    assertThat(events.get(0).fromMicros()).isEqualTo(START).isEqualTo(events.get(0).toMicros());
    assertThat(events.get(0).ongoing()).isFalse();
  }

  @Test
  void faultsThatMerelyOverlapStayApart() {
    assertThat(
            events(
                finding(DEW, Check.OFFSET, 0, 100, 9),
                finding(PRESSURE, Check.OFFSET, 0, 100, 99_230),
                finding(AIR, Check.SPIKE, 9, 9, 40),
                finding(AIR, Check.SPIKE, 190, 190, 40),
                finding(AIR.withSensor(1), Check.PERSISTENCE, 0, 100, 5),
                finding(WIND, Check.PERSISTENCE, 20, 100, 2)))
        .hasSize(6);
  }

  @Test
  void aFaultAtTheStartOfTheRangeMayBeOlder() {
    assertThat(events(finding(PRESSURE, Check.PERSISTENCE, -48, 0, 99_230)).get(0).text())
        .isEqualTo(
            "Station pressure frozen from Sun 4 Sep 2022 15:25 or earlier to Tue 6 Sep 2022 15:25 CEST (992.3 hPa)");
  }

  @Test
  void evidenceFromHiddenNetworksIsRemoved() {
    assertThat(
            events(finding(AIR, Check.NEIGHBOURS, 0, 0, 40, new StationKey("own", "B"))).toString())
        .contains("36.0 °C", "own/B");
    assertThat(
            events(finding(AIR, Check.NEIGHBOURS, 0, 0, 40, new StationKey("secret", "B")))
                .toString())
        .contains("40.0 °C")
        .doesNotContain("36.0", "secret", "=evidence");
  }

  @Test
  void aRecurringFaultIsOneEventThatOverlapsAllItsSpans() {
    List<Event> events =
        events(
            finding(AIR, Check.STEP, 0, 1, 20),
            finding(AIR, Check.NEIGHBOURS, 24, 26, 40),
            finding(AIR, Check.SPIKE, 48, 48, 40));
    assertThat(events)
        .extracting(Event::text)
        .containsExactly(
            "Spike in temperature repeatedly since Tue 6 Sep 2022 15:25, last on Thu 8 Sep 2022 15:25 CEST (40.0 °C, expected about 36.0 °C)");
    assertThat(events.get(0).findings()).hasSize(3);
    assertThat(events.get(0).fromMicros()).isEqualTo(hour(1));
    assertThat(events.get(0).toMicros()).isEqualTo(hour(48));
  }

  @Test
  void sensorsThatFreezeTogetherMayRecoverHoursApart() {
    assertThat(
            events(
                finding(AIR, Check.PERSISTENCE, 1, 31, 16),
                finding(WIND, Check.PERSISTENCE, 0, 25, 2)))
        .singleElement()
        .matches(one -> one.text().startsWith("Temperature and wind speed frozen from"));
  }

  @Test
  void everyValueOfAnEventIsAQuantity() {
    Event frozen =
        events(
                finding(AIR, Check.PERSISTENCE, 0, 10, 9),
                finding(AIR, Check.PERSISTENCE, 60, 70, 12),
                finding(AIR, Check.PERSISTENCE, 71, 80, 15))
            .get(0);
    assertThat(frozen.text()).endsWith("(12.0 °C at first, last 15.0 °C)");
    assertThat(quantities(frozen.notice()))
        .containsExactly(
            new Argument.Quantity(12, "Cel", "air_temperature", false, "12.0 °C"),
            new Argument.Quantity(15, "Cel", "air_temperature", false, "15.0 °C"));

    var near = new StationKey("own", "B");
    assertThat(quantities(events(finding(AIR, Check.OFFSET, 0, 50, 20, near)).get(0).notice()))
        .containsExactly(new Argument.Quantity(2, "Cel", "air_temperature", true, "2.0 °C"));
    assertThat(quantities(events(finding(AIR, Check.OFFSET, 0, 50, 20)).get(0).notice()))
        .containsExactly(new Argument.Quantity(2, "Cel", "air_temperature", true, "2.0 °C"));
    assertThat(quantities(events(finding(PRESSURE, Check.RANGE, 0, 0, 20_000)).get(0).notice()))
        .containsExactly(
            new Argument.Quantity(200, "hPa", "surface_air_pressure", false, "200.0 hPa"));
  }

  private static Stream<Argument> quantities(Notice notice) {
    return notice.arguments().values().stream()
        .flatMap(one ->
            one instanceof Argument.Nested nested ? quantities(nested.notice()) : Stream.of(one))
        .filter(Argument.Quantity.class::isInstance);
  }
}
