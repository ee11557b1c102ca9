package org.mesohub.format.generate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.generate.Weather.Reading;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;
import org.mesohub.weather.overview.State;

class MesonetTest {
  private static final long MINUTE = 60_000_000L;
  private static final long HOUR = 60 * MINUTE;
  private static final long NEW_YEAR = Timestamps.parse("2025-01-01T00:00:00Z");

  @Test
  void a_later_end_and_more_stations_only_add_rows() throws IOException {
    List<String> morning = rows(10, 0, NEW_YEAR - 12 * Day.MICROS, NEW_YEAR + HOUR);
    List<String> evening = rows(12, 0, NEW_YEAR - 13 * Day.MICROS, NEW_YEAR + 23 * HOUR);

    assertThat(morning).isNotEmpty().allMatch(new HashSet<>(evening)::contains);
  }

  @Test
  void recent_hours_are_unchanged_after_midnight() throws IOException {
    List<String> before = rows(10, 0, NEW_YEAR - 9 * HOUR, NEW_YEAR - MINUTE);

    assertThat(rows(10, 0, NEW_YEAR - 9 * HOUR, NEW_YEAR + HOUR)).containsAll(before);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 15, 60})
  void one_station_is_late_and_one_silent_at_any_end(int interval) throws IOException {
    for (int minute : new int[] {0, 4, 5, 6, 35, 59}) {
      long end = NEW_YEAR + minute * MINUTE;
      Map<String, Long> last = new HashMap<>();
      for (String row : rows(3, interval, end - 50 * HOUR, end)) {
        last.put(row.split(",")[1], Timestamps.parse(row.split(",")[2]));
      }
      long usual = (interval == 0 ? 60 : interval) * MINUTE;
      long fast = (interval == 0 ? 10 : interval) * MINUTE;

      assertThat(State.of(end - last.get("VALD"), usual, false)).isEqualTo(State.OK);
      assertThat(State.of(end - last.get("PENA"), fast, false)).isEqualTo(State.LATE);
      assertThat(end - last.get("ROBL")).isBetween(48 * HOUR, 49 * HOUR);
    }
  }

  @Test
  void many_stations_have_distinct_ids_and_lie_in_the_region() {
    List<MesonetStation> stations = new Mesonet(5, 20_000, 0, NEW_YEAR).stations();

    assertThat(stations.stream().map(MesonetStation::id).distinct()).hasSameSizeAs(stations);
    assertThat(stations)
        .allMatch(s -> s.latitude() >= 41.1 && s.latitude() <= 42.3)
        .allMatch(s -> s.longitude() >= -5 && s.longitude() <= -3.1)
        .allMatch(s -> s.elevation() >= 690 && s.elevation() < 1800);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void a_year_has_the_climate_of_the_region(long seed) {
    var noise = new Noise(seed);
    var weather = new Weather(noise, MesonetStation.of(noise, 0));
    List<Reading> year = hours().mapToObj(weather::at).toList();
    List<Reading> january = year.subList(0, 31 * 24);
    List<Reading> july = year.subList(181 * 24, 212 * 24);

    assertThat(of(january, Reading::celsius).getAverage()).isBetween(0.0, 7.0);
    assertThat(of(july, Reading::celsius).getAverage()).isBetween(18.0, 25.0);
    assertThat(of(year, Reading::celsius).getMin()).isBetween(-15.0, -4.0);
    assertThat(of(year, Reading::celsius).getMax()).isBetween(32.0, 42.0);
    assertThat(of(july, Reading::radiation).getMax()).isBetween(900.0, 1050.0);
    assertThat(hours().mapToDouble(t -> weather.precipitation(t, 60)).sum())
        .isBetween(350.0, 750.0);
    assertThat(year)
        .allMatch(r -> r.dewPoint() <= r.celsius() && r.gust() > r.speed() && r.speed() >= 0)
        .anyMatch(r -> r.speed() == 0);
  }

  private static LongStream hours() {
    return LongStream.range(0, 365 * 24).map(hour -> NEW_YEAR + hour * HOUR);
  }

  private static DoubleSummaryStatistics of(
      List<Reading> readings, ToDoubleFunction<Reading> value) {
    return readings.stream().mapToDouble(value).summaryStatistics();
  }

  private static List<String> rows(int stations, int interval, long from, long to)
      throws IOException {
    var mesonet = new Mesonet(1, stations, interval, to);
    List<String> rows = new ArrayList<>();
    for (int minutes : mesonet.intervals()) {
      var out = new ByteArrayOutputStream();
      mesonet.writeReports(minutes, from, out);
      out.toString(UTF_8).lines().skip(1).forEach(rows::add);
    }
    return rows;
  }
}
