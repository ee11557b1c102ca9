package org.mesohub.weather.statistics.precipitation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.storage.scan.GaugeRules;

class FlaggedGaugeTest {
  private static final long HOUR = 3_600_000_000L;

  /** The hours of the reports that a gauge takes under some bad flags from 08:00 to 08:30. */
  private static List<Integer> taken(int seconds, boolean... byValue) {
    var flags = new ArrayList<Edit>();
    for (boolean one : byValue) {
      var flag = new Change.Flag(PlainNames.PRECIPITATION, Change.Grade.BAD, "", one);
      flags.add(
          new Edit(new StationKey("n", "A"), new TimeRange(8 * HOUR, 17 * HOUR / 2), flag, ""));
    }
    String cell = GaugeRules.text(flags);
    var gauge =
        new Gauge(
            Column.decimal(PlainNames.PRECIPITATION, seconds, "mm"),
            ZoneOffset.UTC,
            GaugeRecord.NONE,
            (start, end, millimetres) -> {});
    return IntStream.of(7, 8, 9, 12)
        .filter(hour -> gauge.add(hour * HOUR, hour * HOUR, 1, cell))
        .boxed()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3_600, 21_600, 86_400})
  void a_flag_by_value_drops_only_its_rows(int seconds) {
    assertThat(taken(seconds, true)).containsExactly(7, 9, 12);
  }

  @Test
  void an_earlier_flag_drops_what_overlaps_it_even_under_a_flag_by_value() {
    assertThat(taken(3_600, false)).containsExactly(7, 12);
    assertThat(taken(21_600, false)).containsExactly(7);
    assertThat(taken(86_400, false)).containsExactly(7);
    assertThat(taken(3_600, false, true)).containsExactly(7, 12);
  }
}
