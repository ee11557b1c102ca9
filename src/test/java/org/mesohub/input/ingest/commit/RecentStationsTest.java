package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;

class RecentStationsTest {
  private static final List<StationKey> A = List.of(new StationKey("1", "A"));
  private static final List<StationKey> B = List.of(new StationKey("1", "B"));

  private final RecentStations recent = new RecentStations();

  @Test
  void stations_are_untouched_only_if_every_commit_is_known_and_has_others() {
    recent.add(1, A);
    recent.add(2, B);
    recent.add(4, B);

    assertThat(recent.areUntouched(A, 1, 2)).isTrue();
    assertThat(recent.areUntouched(A, 0, 2)).as("the first has it").isFalse();
    assertThat(recent.areUntouched(B, 0, 2)).as("the last has it").isFalse();
    assertThat(recent.areUntouched(A, 1, 4)).as("one is unknown").isFalse();
  }

  @Test
  void a_forgotten_commit_may_have_touched_any_station() {
    recent.add(1, A);
    for (int commit = 2; commit <= 200; commit++) {
      recent.add(commit, B);
      assertThat(recent.areUntouched(A, 0, commit)).isFalse();
    }
  }
}
