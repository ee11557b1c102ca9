package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;

class StationPositionsTest {
  private static final RecordHistory MOVED = movedOnDay10("48", "9", "900");

  private static RecordHistory movedOnDay10(String... position) {
    var fields = new Change.Describe(Description.of(position), Set.of(), Map.of(), Map.of(), false);
    return RecordHistory.NONE.with(
        new Edit(
            new StationKey("n", "S"),
            new TimeRange(10 * Day.MICROS, TimeRange.TIME_END_MICROS),
            fields,
            ""));
  }

  private static StationPlace place(int day, double latitude) {
    return new StationPlace(day * Day.MICROS, latitude, 9, "500");
  }

  /** The latitude and elevation on days 5, 15, 25 and 35. */
  private static List<String> sites(RecordHistory records, StationPlace... places) {
    StationTimeline timeline = StationTimeline.of(records, Description.NONE, List.of(places));
    return IntStream.of(5, 15, 25, 35)
        .mapToObj(day -> timeline.at(day * Day.MICROS))
        .map(site -> site.latitude() + "/" + site.elevation())
        .toList();
  }

  @Test
  void aMoveOutlastsFilesThatCatchUp() {
    assertThat(sites(MOVED, place(0, 46), place(20, 48.001)))
        .containsExactly("46.0/500", "48/900", "48/900", "48/900");
  }

  @Test
  void aNewPlaceInRowsPrevailsWhileItLasts() {
    assertThat(sites(MOVED, place(0, 46), place(20, 50), place(30, 46)))
        .containsExactly("46.0/500", "48/900", "50.0/500", "48/900");
  }

  @Test
  void aMoveBeforeTheFirstRowPrevails() {
    assertThat(sites(MOVED, place(20, 46))).containsExactly("/", "48/900", "48/900", "48/900");
  }

  @Test
  void anElevationStaysWithItsSite() {
    assertThat(sites(movedOnDay10("48", "9"), place(0, 46))).endsWith("48/");
    assertThat(sites(movedOnDay10("46", "9"), place(0, 46))).endsWith("46/500");
    assertThat(sites(movedOnDay10("", "", "510"), place(0, 46))).endsWith("46.0/510");
  }

  @Test
  void aShipInPortKeepsItsPlace() {
    assertThat(sites(MOVED, place(0, 44), place(1, 45), place(2, 46))).containsOnly("46.0/500");
  }

  @Test
  void theStartOfTheRecordsIsNoMove() {
    assertThat(sites(MOVED, place(20, 48.001))).endsWith("48.001/500");
  }

  @Test
  void aPositionThatWasCorrectedAtOnceMakesNoShip() {
    assertThat(sites(MOVED, place(0, 44), place(1, 46))).endsWith("48/900");
  }
}
