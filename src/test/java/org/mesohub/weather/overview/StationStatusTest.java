package org.mesohub.weather.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Finding;

class StationStatusTest {
  private static final long NOW = 400 * Day.MICROS;
  private static final StationKey KEY = new StationKey("open", "A");

  private static Status status(long lastMicros, long changed, long revised, Edit... flags) {
    return new Status(
        new Listing(
            KEY, Description.NONE, 0, lastMicros, 9, List.of(), List.of(), RecordHistory.NONE),
        lastMicros,
        lastMicros,
        300_000_000,
        new Current.Factory().of(List.of()),
        new Today(ZoneOffset.UTC, NOW).figures(),
        List.of(flags),
        List.of(),
        false,
        changed,
        revised);
  }

  @Test
  void aMissingOrOutdatedCheckIsReported() {
    Checked first = Checked.of(status(NOW - 600_000_000, 1, 1), List.of(), TimeRange.ALL, NOW);
    Checked old = Checked.of(status(NOW - Day.MICROS, 1, 1), List.of(), TimeRange.ALL, NOW);
    StationStatus missing = StationStatus.of(status(NOW, 1, 1), null, any -> true, NOW);
    assertThat(missing.findings()).isNull();
    assertThat(missing.unchecked()).isTrue();
    assertThat(StationStatus.of(status(NOW, 2, 1), first, any -> true, NOW).unchecked()).isFalse();
    assertThat(StationStatus.of(status(NOW, 2, 2), first, any -> true, NOW).unchecked()).isTrue();
    assertThat(StationStatus.of(status(NOW, 2, 1), old, any -> true, NOW).unchecked()).isTrue();
  }

  @Test
  void evidenceFromHiddenNetworksIsLeftOut() {
    var finding =
        new Finding(
            KEY,
            Column.decimal("air_temperature", 0, "Cel"),
            Check.NEIGHBOURS,
            NOW,
            NOW,
            1,
            20,
            Double.NaN,
            5,
            List.of(new StationKey("secret", "B")),
            "expected 5 Cel",
            null);
    Status status = status(NOW, 1, 1);
    Checked checked = Checked.of(status, List.of(finding), TimeRange.ALL, NOW);
    String phrase = "Temperature unlike nearby stations on Fri 5 Feb 1971 00:00 UTC (20.0 °C";
    assertThat(StationStatus.of(status, checked, "open"::equals, NOW).findings())
        .containsExactly(phrase + ")");
    assertThat(StationStatus.of(status, checked, any -> true, NOW).findings())
        .containsExactly(phrase + ", expected about 5.0 °C)");
  }

  @Test
  void theFirstRowAfterAFlagIsUncheckedAndResolvesNoAlert() {
    var flag = new Edit(KEY, new TimeRange(0, NOW - 1), new Change.Flag("all", Grade.BAD), "");
    Checked before = Checked.of(status(NOW - 2, 1, 1, flag), List.of(), TimeRange.ALL, NOW);
    Status next = status(NOW, 2, 1, flag);
    StationStatus waiting = StationStatus.of(next, before, any -> true, NOW);
    assertThat(waiting.unchecked()).isTrue();
    assertThat(waiting.health().findings()).isNull();
    assertThat(Checked.of(next, List.of(), TimeRange.ALL, NOW).isOutdatedFor(next)).isFalse();
  }

  @Test
  void aSilentStationIsCheckedForThirtyDays() {
    assertThat(Checked.appliesTo(status(NOW - 29 * Day.MICROS, 1, 1), NOW)).isTrue();
    assertThat(Checked.appliesTo(status(NOW - 31 * Day.MICROS, 1, 1), NOW)).isFalse();
  }
}
