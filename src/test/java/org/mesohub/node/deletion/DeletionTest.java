package org.mesohub.node.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Selection;

/** Deletions that find nothing on a node that was frozen or cut off while others led. */
class DeletionTest {
  private static final Selection NETWORK =
      new Selection(TimeRange.ALL, List.of(), Set.of("1"), null, List.of());

  @Test
  void rows_that_came_while_others_led_are_deleted() {
    try (var world = new IngestWorld()) {
      var deletion = new Deletion(world.catalogue, world.engine, world.pins, null);
      world.meanwhile(() -> world.commitElsewhere(new Row("A", 0, 50)));
      assertThat(deletion.between(NETWORK, null, false).deleted()).isOne();
      assertThat(deletion.between(NETWORK, null, false).deleted()).isZero();
    }
  }

  @Test
  void who_is_cut_off_tells_nobody_that_there_is_nothing() {
    try (var world = new IngestWorld()) {
      var deletion = new Deletion(world.catalogue, world.engine, world.pins, null);
      world.meanwhile(() -> {
        throw new LogException(LogException.Reason.INDETERMINATE, "no answer", null);
      });
      assertThatThrownBy(() -> deletion.beside(NETWORK, null, false))
          .isInstanceOf(LogException.class);
    }
  }
}
