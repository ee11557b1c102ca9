package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.Selection;

class SortedStationsTest {
  private static StationInfo station(StationKey key) {
    return new StationInfo(
        key,
        Description.NONE,
        0,
        0,
        1,
        "",
        List.of(),
        List.of(),
        ListedPlace.NONE,
        RecordHistory.NONE);
  }

  @Test
  void findsWhatAScanFinds() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      Supplier<String> network = () -> "n" + random.nextInt(5);
      Supplier<String> id = () -> "S" + random.nextInt(12);
      List<StationKey> keys =
          Stream.generate(() -> new StationKey(network.get(), id.get()))
              .limit(random.nextInt(40))
              .distinct()
              .sorted()
              .toList();
      List<StationSelector> named =
          Stream.generate(
                  () -> new StationSelector(random.nextBoolean() ? "" : network.get(), id.get()))
              .limit(random.nextInt(4))
              .toList();
      Set<String> networks =
          Stream.generate(network).limit(random.nextInt(3)).collect(Collectors.toSet());
      Selection selection = Selection.ALL.withStations(named).withNetworks(networks);
      var seen = new HashSet<String>();
      List<StationKey> expected =
          keys.stream()
              .filter(selection::covers)
              .filter(key -> !named.isEmpty() || seen.add(key.network()))
              .toList();

      assertThat(
              SortedStations.find(
                  keys.stream().map(SortedStationsTest::station).toList(), selection))
          .as("seed %d", seed)
          .extracting(StationInfo::key)
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }
}
