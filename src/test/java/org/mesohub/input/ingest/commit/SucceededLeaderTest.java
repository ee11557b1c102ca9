package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOutcome;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.session.PutQueue;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Withdrawals;

/**
 * Puts that equal what a node has, while the node was frozen or cut off and others lead: what it
 * has is not what is stored, and such puts need no entry that would tell.
 */
class SucceededLeaderTest {
  private static final Row FIFTY = new Row("A", 0, 50);
  private static final Row FIFTY_ONE = new Row("A", 0, 51);

  private final IngestWorld world = new IngestWorld();

  @AfterEach
  void close() {
    world.close();
  }

  private static final Origin ORIGIN = Origin.local("s", "");

  private static Edit named(String name) {
    return new Edit(
        new StationKey("1", "A"),
        TimeRange.ALL,
        Change.Describe.listed(Description.of("", "", "", name)),
        "");
  }

  private static void cutOff() {
    throw new LogException(LogException.Reason.INDETERMINATE, "no answer of the log", null);
  }

  @Test
  void who_is_cut_off_acknowledges_no_put_that_equals_what_it_has() throws Exception {
    world.put(FIFTY);
    world.meanwhile(SucceededLeaderTest::cutOff);
    assertThatThrownBy(() -> world.put(FIFTY))
        .hasCauseInstanceOf(LogException.class)
        .hasMessageContaining("nothing was stored")
        .satisfies(failure ->
            assertThat(((LogException) failure.getCause()).reason())
                .isEqualTo(LogException.Reason.NOT_LEADER));
  }

  @Test
  void a_put_that_equals_what_was_before_another_commit_corrects_it() throws Exception {
    world.put(FIFTY);
    world.meanwhile(() -> world.commitElsewhere(FIFTY_ONE));
    assertThat(world.put(FIFTY).corrected()).isOne();
    assertThat(world.put(FIFTY).unchanged()).isOne();
    assertThat(world.put(FIFTY_ONE).corrected()).isOne();
  }

  @Test
  void so_does_one_that_was_compared_before_its_turn() throws Exception {
    world.put(FIFTY);
    world.meanwhile(() -> world.commitElsewhere(FIFTY_ONE));
    try (var puts =
        new PutQueue(
            world.committer,
            (info, rows) -> world.drafter.prepare(world.state(), rows, PutSource.of(ORIGIN), false),
            Runnable::run,
            1)) {
      var rows =
          new PutRows.Sorted(
              Sorter.sort(IngestWorld.batch(FIFTY), ORIGIN).batch(), Withdrawals.NONE);
      assertThat(
              puts.put(IngestWorld.info(null, "s", "?"), rows)
                  .get(30, TimeUnit.SECONDS)
                  .corrected())
          .isOne();
    }
  }

  @Test
  void station_lists_are_confirmed_too() {
    var stations =
        new StationPut(
            new EditWriter(
                world.catalogue,
                world.engine,
                new StationRegister(world),
                world,
                world.leases,
                world.pins,
                level -> true),
            world);
    PutInfo info = IngestWorld.info(null, "s", "?");
    stations.commit(info, List.of(named("old")));
    world.meanwhile(() -> stations.commit(info, List.of(named("new"))));
    PutOutcome again = stations.commit(info, List.of(named("old")));
    assertThat(again.corrected()).isOne();
    world.meanwhile(SucceededLeaderTest::cutOff);
    assertThatThrownBy(() -> stations.commit(info, List.of(named("old"))))
        .isInstanceOf(LogException.class);
  }
}
