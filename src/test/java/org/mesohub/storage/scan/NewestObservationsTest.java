package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.RowKey;

class NewestObservationsTest {
  private static final long NOW = 20_000 * Day.MICROS;

  private final World world = new World(0, 0, 0, World.MINUTE);
  private final NewestObservations newest = new NewestObservations(world, 2);

  @Test
  void agreesWithAFullScanWhileDataAndClockChange() {
    for (int seed = 0; seed < Seeds.count(10, 30); seed++) {
      var random = new World(seed, 5, 40, World.MINUTE);
      var search = new NewestObservations(random, 100);
      long now = 0;
      for (int step = 0; step < 30; step++) {
        switch (random.random.nextInt(4)) {
          case 0 -> now = random.time();
          case 1 -> now += random.random.nextInt(-200, 600) * World.MINUTE;
          default -> random.change(10);
        }
        assertThat(search.find(random.state(), now, Assertions::fail).timeMicros())
            .as("seed %d, step %d", seed, step)
            .isEqualTo(fullScan(random, now));
      }
    }
  }

  private static Map<String, OptionalLong> fullScan(World world, long now) {
    var times = new HashMap<String, OptionalLong>();
    try (Answer all = new QueryEngine(world).open(world.state(), Query.of(Selection.ALL))) {
      for (AnswerBatch batch = all.next(); batch != null; batch = all.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          if (batch.rows().timeMicros()[row] <= now) {
            times.merge(
                batch.rows().stationAt(row).network(),
                OptionalLong.of(batch.rows().timeMicros()[row]),
                (a, b) -> a.getAsLong() > b.getAsLong() ? a : b);
          }
        }
      }
    }
    return times;
  }

  @Test
  void readsOnlyTheNewestChunkOfEachNetworkAndOnlyOnce() {
    for (int day = 0; day < 100; day++) {
      put("live", day * Day.MICROS);
    }
    world.chunks.clear();
    put("live", 99 * Day.MICROS + 1);
    put("closed", 5);
    var expected =
        Map.of("live", OptionalLong.of(99 * Day.MICROS + 1), "closed", OptionalLong.of(5));

    assertThat(find().timeMicros()).isEqualTo(expected);
    world.chunks.clear();
    world.manifests.clear();
    assertThat(find().timeMicros()).isEqualTo(expected);
  }

  @Test
  void anUnreadableChunkMakesOnlyItsNetworkUnknownUntilItIsRepaired() {
    put("a", 9);
    var lost = Map.copyOf(world.chunks);
    world.chunks.clear();
    put("a", 1);
    put("b", 2);
    List<RuntimeException> failures = new ArrayList<>();

    assertThat(newest.find(world.state(), NOW, failures::add).timeMicros())
        .isEqualTo(Map.of("a", OptionalLong.empty(), "b", OptionalLong.of(2)));
    assertThat(failures).hasSize(1);
    world.chunks.putAll(lost);
    assertThat(find().timeMicros()).containsEntry("a", OptionalLong.of(9));
  }

  @Test
  void beyondTheLimitTheOldestNetworksAreOnlyCounted() {
    put("a", 0);
    put("b", Day.MICROS);
    put("c", Day.MICROS);
    put("d", 2 * Day.MICROS);

    assertThat(find().timeMicros()).containsOnlyKeys("b", "d");
    assertThat(find().omitted()).isEqualTo(2);
  }

  private NewestObservations.Result find() {
    return newest.find(world.state(), NOW, Assertions::fail);
  }

  private void put(String network, long micros) {
    world.put(new RowKey(new StationKey(network, "A"), micros));
  }
}
