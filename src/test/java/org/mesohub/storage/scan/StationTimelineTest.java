package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;

class StationTimelineTest {
  private static final StationKey ROOF = new StationKey("lab", "ROOF");
  private static final Description LISTED =
      Description.of("51", "9", "200", "Roof", "", "", "", "ACTIVE", "Europe/Berlin");

  /** Nothing is recorded before time 10. */
  private static final RecordHistory OPENED =
      RecordHistory.NONE.with(
          new Edit(
              ROOF,
              new TimeRange(10, TimeRange.TIME_END_MICROS),
              new Change.Describe(LISTED, Set.of(), Map.of(), Map.of("owner", "school"), false),
              ""));

  @Test
  void anUnknownPositionStaysUnknownAndAnUnknownZoneIsTheListedOne() {
    StationTimeline timeline = StationTimeline.of(OPENED, LISTED, List.of());

    assertThat(timeline.at(9).description())
        .isEqualTo(Description.of("", "", "", "Roof", "", "", "", "", "Europe/Berlin"));
    assertThat(timeline.at(10).description()).isEqualTo(LISTED);
    assertThat(timeline.toString()).doesNotContain("school");
  }

  @Test
  void thePositionsOfAMobileStationOverrideRecords() {
    List<StationPlace> places =
        List.of(
            new StationPlace(0, 40.5, 1.5), new StationPlace(3, 42, 2), new StationPlace(5, 45, 2));
    StationTimeline timeline =
        StationTimeline.of(OPENED, Description.of("45.0", "2.0", "77"), places);

    assertThat(List.of(-1, 0, 5, 10).stream().map(time -> timeline.at(time).latitude()))
        .containsExactly("", "40.5", "45.0", "45.0");
    assertThat(timeline.at(5).elevation()).isEqualTo("77");
  }

  @Test
  void datedPeriodsInsideABoxOverrideAnUndatedList() {
    var dated = new InsideStations(Set.of(), Map.of(ROOF, List.of(new TimeRange(10, 20))));
    InsideStations inside = InsideStations.of(Set.of(ROOF)).union(dated);

    assertThat(List.of(9, 10, 19, 20).stream().map(time -> inside.contains(ROOF, time)))
        .containsExactly(false, true, true, false);
    assertThat(inside.throughout(new TimeRange(10, 20))).containsExactly(ROOF);

    assertThat(inside.throughout(new TimeRange(10, 21))).isEmpty();
  }
}
