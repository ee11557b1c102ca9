package org.mesohub.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;

class IsolationTest {
  private final List<StationKey> done = new ArrayList<>();
  private int attempts;

  private static List<StationKey> stations(String network, int count) {
    return IntStream.range(0, count).mapToObj(i -> new StationKey(network, "S" + i)).toList();
  }

  private Set<StationKey> run(
      List<StationKey> all, Predicate<StationKey> fails, boolean ofStations) {
    return Isolation.run(
            all,
            part -> {
              attempts++;
              if (part.stream().anyMatch(fails)) {
                throw new IllegalStateException("failed");
              }
              done.addAll(part);
            },
            e -> ofStations)
        .keySet();
  }

  @Test
  void every_other_station_is_done_once() {
    List<StationKey> all = stations("n", 20_000);
    Set<StationKey> bad = Set.of(all.get(0), all.get(777), all.get(19_999));
    assertThat(run(all, bad::contains, true)).isEqualTo(bad);
    assertThat(done).hasSize(19_997);
    assertThat(new HashSet<>(done)).hasSize(19_997);
  }

  @Test
  void a_network_that_fails_throughout_takes_few_attempts_and_spares_the_others() {
    var all = new ArrayList<>(stations("lost", 20_000));
    all.addAll(stations("other", 3));
    assertThat(run(all, one -> one.network().equals("lost"), true)).hasSize(20_000);
    assertThat(done).isEqualTo(stations("other", 3));
    assertThat(attempts).isLessThan(300);
  }

  @Test
  void an_outage_is_not_blamed_on_stations() {
    assertThatThrownBy(() -> run(stations("n", 9), one -> true, false)).hasMessage("failed");
    assertThat(attempts).isOne();
  }
}
