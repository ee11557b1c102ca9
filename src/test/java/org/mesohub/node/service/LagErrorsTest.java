package org.mesohub.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.cluster.raft.ReplicatedLog.LogStatus;
import org.mesohub.storage.store.StoreException;

class LagErrorsTest {
  @Test
  void a_missing_chunk_is_lost_only_if_a_current_state_names_it() {
    var missing = new StoreException(StoreException.Reason.NOT_FOUND, "no such chunk", null);
    assertThat(LagErrors.ofOwnState(missing, true).reason()).isEqualTo(Reason.CORRUPT);
    assertThat(LagErrors.ofOwnState(missing, false).reason()).isEqualTo(Reason.UNAVAILABLE);
  }

  @Test
  void a_node_that_replays_its_log_tells_how_far_it_is() {
    assertThatNoException().isThrownBy(() -> LagErrors.checkReplayed(log(70_000, 69_990)));
    assertThatThrownBy(() -> LagErrors.checkReplayed(log(70_000, 54_000)))
        .hasMessageContaining("applied 54000 of the 70000 entries");
  }

  private static LogStatus log(long committed, long applied) {
    return new LogStatus("a", "b", "FOLLOWER", 2, committed, applied, List.of("a", "b", "c"));
  }

  @Test
  void a_corrupt_chunk_is_so_in_any_state() {
    var corrupt = new StoreException(StoreException.Reason.CORRUPT, "other bytes", null);
    assertThat(LagErrors.ofOwnState(corrupt, false).reason()).isEqualTo(Reason.CORRUPT);
  }
}
