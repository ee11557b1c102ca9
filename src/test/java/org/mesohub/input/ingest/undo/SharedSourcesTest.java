package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.Commits;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.Withdrawals;

/** Puts of several sources in one commit keep their origin, their listing and their revert. */
class SharedSourcesTest {
  /** The source of puts that belong to a series. */
  private static final String OF_SERIES = "series";

  private final UndoWorld at = new UndoWorld();

  private record Put(String id, String principal, String source, String licence, Row row) {}

  @AfterEach
  void close() {
    at.close();
  }

  private static Put put(String station, String source) {
    return new Put("P" + station, "feed", source, "", new Row(station, 0, 1));
  }

  /** Queues the puts together; returns their commits. */
  private List<Long> commit(Put... puts) {
    var queued = new CompletableFuture<Boolean>();
    at.world.committer.exclusively(queued::join);
    List<CompletableFuture<PutOutcome>> outcomes = new ArrayList<>();
    for (Put put : puts) {
      PutOptions options =
          PutOptions.builder(put.principal)
              .source(put.source)
              .licence(put.licence)
              .build()
              .toBuilder()
              .series(put.source.equals(OF_SERIES) ? new PutOptions.Series() : null)
              .build();
      var info =
          new PutInfo(
              put.id,
              options,
              null,
              "t",
              0,
              List.of(),
              0,
              1,
              1,
              null,
              PutFindings.NONE,
              TableReading.getDefaultInstance());
      outcomes.add(
          at.world.committer.put(
              info, new PutRows.Few(IngestWorld.batch(put.row), Withdrawals.NONE), null));
    }
    queued.complete(true);
    return outcomes.stream().map(outcome -> outcome.join().commit()).toList();
  }

  private List<String> listed(String source) {
    var filter = new Commits.Filter(0, Long.MAX_VALUE, TimeRange.ALL, source, "", "", 9, n -> true);
    return CommitListing.page(at.state(), filter, "", put -> Optional.empty()).changes().stream()
        .filter(change -> change.kind().equals("put"))
        .map(c -> c.putId() + " " + c.principal() + " " + c.source() + " " + c.revertedBy())
        .toList();
  }

  private List<String> origins() {
    Day day = at.state().days().firstKey();
    var runs = Map.of(day, Objects.requireNonNull(at.state().days().get(day)).runs());
    List<String> all = new ArrayList<>();
    try (VersionCursor versions = at.world.engine.keptVersions(at.state(), new TreeMap<>(runs))) {
      for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
        for (int row = 0; row < batch.rows().rows(); row++) {
          Origin origin = batch.origins().get(batch.origin()[row]);
          all.add(origin.source() + " " + origin.licence());
        }
      }
    }
    return all;
  }

  @Test
  void a_file_of_a_series_shares_no_commit_with_other_puts() {
    assertThat(commit(put("A", OF_SERIES), put("B", "b"), put("C", OF_SERIES), put("D", "d")))
        .containsExactly(1L, 2L, 3L, 2L);
  }

  @Test
  void each_row_has_the_source_and_licence_of_its_put_and_principals_stay_apart() {
    assertThat(
            commit(
                new Put("P1", "feed", "c", "CC0-1.0", new Row("C", 0, 1)),
                new Put("P2", "other", "d", "", new Row("D", 0, 1)),
                new Put("P3", "feed", "", "MIT", new Row("A", 0, 1)),
                new Put("P4", "feed", "c", "", new Row("B", 0, 1))))
        .containsExactly(1L, 2L, 1L, 1L);
    assertThat(origins()).containsExactly(" MIT", "c ", "c CC0-1.0", "d ");
    assertThat(listed(""))
        .containsExactly("P2 other d 0", "P1 feed c 0", "P3 feed  0", "P4 feed c 0");
    assertThat(listed("c")).containsExactly("P1 feed c 0", "P4 feed c 0");
  }

  @Test
  void the_only_put_that_changes_something_is_listed_with_its_own_source() {
    commit(put("A", "a"));
    assertThat(commit(put("A", "again"), put("B", "b"))).containsExactly(0L, 2L);
    assertThat(listed("")).containsExactly("PB feed b 0", "PA feed a 0");
  }

  @Test
  void a_commit_of_several_sources_is_reverted_only_if_all_are_meant() {
    commit(put("A", "a"), put("B", "b"));
    assertThatThrownBy(() -> at.revert(new Commits.Revert(1, "", "", 0, false, "ops")))
        .isInstanceOf(ApiException.class)
        .hasMessageContainingAll("2 sources", "--put", "--source", "--all-sources");
    assertThat(at.rows(0)).hasSize(2);
    at.revert(new Commits.Revert(1, "", "", 0, false, "ops", any -> true, true, true, false));
    assertThat(at.rows(0)).isEmpty();
  }

  @Test
  void a_put_and_a_source_are_reverted_without_the_others() {
    commit(put("C", "c"), put("A", "a"), put("B", "b"));
    at.compact();
    at.revert(new Commits.Revert(0, "PA", "", 0, false, "ops"));
    at.revert(new Commits.Revert(0, "", "c", 0, false, "ops"));
    assertThat(at.rows(0).keySet()).extracting(key -> key.station().station()).containsExactly("B");
    assertThat(listed("")).containsExactly("PC feed c 3", "PA feed a 2", "PB feed b 0");
  }
}
