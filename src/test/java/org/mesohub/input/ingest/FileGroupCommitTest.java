package org.mesohub.input.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.input.ingest.IngestWorld.batch;
import static org.mesohub.input.ingest.IngestWorld.info;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.storage.segment.Withdrawals;

/** Files that were prepared together, and what happens before their commit. */
class FileGroupCommitTest {
  private final IngestWorld world = new IngestWorld();
  private final List<PutJob> files =
      List.of(file(1, new Row("A", 0, 1), new Row("A", 1, 1)), file(2, new Row("B", 0, 1)));

  @AfterEach
  void close() {
    world.close();
  }

  private static PutJob file(int number, Row... rows) {
    return new PutJob(
        info(new PutOptions.Token("client", number), "file" + number, "content"),
        new PutRows.Few(batch(rows), Withdrawals.NONE),
        null,
        new CompletableFuture<>());
  }

  private PreparedCommit draft(List<PutJob> jobs) {
    return world.drafter.prepareGroup(world.state(), jobs, false);
  }

  @Test
  void a_write_to_other_keys_leaves_each_file_its_counts() throws Exception {
    world.put(new Row("A", 1, 2));
    PreparedCommit draft = draft(files);
    world.put(new Row("A", 2, 1));

    assertThat(world.committer.putTogether(files, draft).get()).isTrue();

    List<PutOutcome> outcomes = files.stream().map(file -> file.done().join()).toList();
    assertThat(outcomes).extracting(PutOutcome::stored).containsExactly(1L, 1L);
    assertThat(outcomes).extracting(PutOutcome::corrected).containsExactly(1L, 0L);
    assertThat(outcomes).extracting(PutOutcome::commit).containsExactly(3L, 3L);
  }

  @Test
  void a_write_to_one_of_their_keys_stops_the_commit() throws Exception {
    PreparedCommit draft = draft(files);
    world.put(new Row("B", 0, 2));

    assertNotCommitted(files, draft);
  }

  @Test
  void a_retry_that_overtakes_them_stops_the_commit() throws Exception {
    world.put(new Row("B", 0, 1));
    PreparedCommit draft = draft(files);
    world.committer.put(files.get(1).info(), files.get(1).rows(), null).get();

    assertNotCommitted(files, draft);
  }

  @Test
  void more_repeated_cells_than_an_entry_records_stop_the_commit() throws Exception {
    Row[] rows =
        IntStream.range(0, 6_000).mapToObj(i -> new Row("STATION" + i, 0, 1)).toArray(Row[]::new);
    world.put(rows);
    List<PutJob> again =
        IntStream.range(0, 20)
            .mapToObj(
                i -> file(i, List.of(rows).subList(300 * i, 300 * i + 300).toArray(Row[]::new)))
            .toList();

    assertNotCommitted(again, draft(again));
  }

  private void assertNotCommitted(List<PutJob> jobs, PreparedCommit draft) throws Exception {
    long before = world.state().commit();
    assertThat(world.committer.putTogether(jobs, draft).get()).isFalse();
    assertThat(world.state().commit()).isEqualTo(before);
    assertThat(jobs).noneMatch(job -> job.done().isDone());
  }
}
