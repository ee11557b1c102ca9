package org.mesohub.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.format.StationRecord;
import org.mesohub.grpc.ListCodec;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.catalog.StationPages;

/** The records that embed a {@link Description}, and their codecs. */
class StationRecordsTest {
  private static final StationKey KEY = new StationKey("net", "AB1");

  /** A different number in every field, including those added later. */
  private static final Description FULL = Description.from(field -> "1" + field.ordinal());

  @Test
  void every_field_survives_a_stored_page() {
    var stations = List.of(new StationDescription(KEY, FULL, "list"));

    assertThat(StationPages.decode(StationPages.encode(stations).get(0))).isEqualTo(stations);
  }

  @Test
  void every_field_survives_the_wire() {
    var station =
        new StationInfo(
            KEY,
            FULL,
            1,
            2,
            3,
            "list",
            List.of("v"),
            List.of(),
            new ListedPlace("1", "2", "3"),
            RecordHistory.of(FULL.withPositionOf(Description.of("1", "2", "3"))));

    assertThat(ListCodec.station(ResponseCodec.station(station))).isEqualTo(station);
  }

  @Test
  void positional_constructors_agree_with_the_accessors() {
    List<Located> stations =
        List.of(
            new StationDescription(
                KEY, Description.of("1", "2", "3", "n", "s", "c", "w", "a", "z"), ""),
            new Site(
                KEY,
                Description.of("1", "2", "3", "n", "s", "c", "w", "a", "z"),
                0,
                0,
                0,
                List.of()),
            new StationInfo(
                KEY,
                Description.of("1", "2", "3", "n", "s", "c", "w", "a", "z"),
                0,
                0,
                0,
                "",
                List.of(),
                List.of(),
                ListedPlace.NONE,
                RecordHistory.NONE));

    for (Located s : stations) {
      assertThat(List.of(s.latitude(), s.longitude(), s.elevation()))
          .containsExactly("1", "2", "3");
      assertThat(
              List.of(s.name(), s.state(), s.country(), s.networkName(), s.status(), s.timeZone()))
          .containsExactly("n", "s", "c", "w", "a", "z");
    }
  }

  @Test
  void a_list_entry_returns_its_numbers_digit_for_digit() {
    var negativeZero = new Decimal(0, CellState.of(true, 0, 2));
    var west = new Decimal(-111_600, 3);
    var entry = new StationRecord(KEY, "n", "s", "c", negativeZero, west, null, "w", "a", "z");

    assertThat(entry.latitude()).isEqualTo(negativeZero);
    assertThat(entry.longitude()).isEqualTo(west);
    assertThat(entry.elevation()).isNull();
    assertThat(entry.description())
        .isEqualTo(Description.of("-0.00", "-111.600", "", "n", "s", "c", "w", "a", "z"));
  }
}
