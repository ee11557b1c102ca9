package org.mesohub.observation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedStationsTest {
  private final SharedStations shared = SharedStations.current();

  private StationKey key(String network, String id) {
    byte[] bytes = ("," + id + ",").getBytes(UTF_8);
    return shared.key(network, bytes, 1, bytes.length - 1);
  }

  @Test
  void every_key_is_the_one_asked_for_though_there_are_more_than_places() {
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 100_000; i++) {
        String network = "n" + i % 3;
        String id = (i % 7 == 0 ? "Å" : "K") + i / 3;
        assertThat(key(network, id)).isEqualTo(new StationKey(network, id));
      }
    }
  }

  @Test
  void a_key_that_was_just_made_is_shared() {
    List<String> ids = IntStream.range(0, 1_000).mapToObj(i -> "C" + i).toList();

    assertThat(ids).allSatisfy(id -> assertThat(key("65", id)).isSameAs(key("65", id)));
  }
}
