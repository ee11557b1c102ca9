package org.mesohub.federation.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.StationPlace;

class PositionConflictTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "distant, n, 60.2 24.9, 37.4 -5.9, 1",
    "across a town, n, 60.171 24.941, 60.221 24.941, 1",
    "rounded, n, 60.2 24.9, 60.151 24.949, 0",
    "at the antimeridian, n, 10.001 179.999, 10.001 -179.999, 0",
    "moved, n, 60.2 24.9, 60.2 24.9;37.4 -5.9, 0",
    "mobile, n, 60.2 24.9, 1 1;2 2;3 3, 0",
    "copied from a partner, n@lab, 60.2 24.9, 37.4 -5.9, 0"
  })
  void only_fixed_stations_without_a_common_place_conflict(
      String name, String network, String here, String there, int conflicts) {
    assertThat(
            PositionConflict.among(
                Map.of("hub", stations(network, here), "lab", stations(network, there))))
        .hasSize(conflicts);
  }

  private static List<StationInfo> stations(String network, String positions) {
    var places = new ArrayList<StationPlace>();
    for (String position : positions.split(";", -1)) {
      String[] degrees = position.split(" ", -1);
      places.add(
          new StationPlace(
              places.size(), Double.parseDouble(degrees[0]), Double.parseDouble(degrees[1])));
    }
    return List.of(
        new StationInfo(
            new StationKey(network, "ROOF"),
            Description.of("", "", ""),
            0,
            1,
            1,
            "",
            List.of(),
            places,
            NodeApi.ListedPlace.NONE,
            RecordHistory.NONE));
  }
}
