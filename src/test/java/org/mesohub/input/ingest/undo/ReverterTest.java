package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.RowKey;

/** Refusals, scopes and races of reverts, and the list of commits. */
class ReverterTest {
  private final UndoWorld at = new UndoWorld();

  @AfterEach
  void close() {
    at.close();
  }

  private static Map<RowKey, Map<Column, String>> row(String network, int day, int value) {
    return Map.of(
        new RowKey(new StationKey(network, "A"), IngestWorld.NOON + day * Day.MICROS),
        Map.of(UndoWorld.HUMIDITY, "" + value));
  }

  private void put(int value) {
    at.put("s", List.of(row("1", 0, value)));
  }

  private static Commits.Revert commit(long number) {
    return new Commits.Revert(number, "", "", 0, false, "ops");
  }

  private static Commits.Revert named(String put, String source) {
    return new Commits.Revert(0, put, source, 0, false, "ops");
  }

  private void assertRefused(Commits.Revert request, Reason reason, String text) {
    long before = at.state().commit();
    assertThatThrownBy(() -> at.revert(request))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    assertThat(at.state().commit()).isEqualTo(before);
  }

  private Commits.Page list(long last, int limit, Predicate<String> networks) {
    var filter = new Commits.Filter(0, last, TimeRange.ALL, "", "", "", limit);
    return CommitListing.page(
        at.state(), filter.withNetworks(networks), "", put -> Optional.empty());
  }

  @Test
  void a_caller_lists_and_reverts_only_its_networks() {
    at.put("s", List.of(row("1", 0, 1), row("2", 0, 2)));
    at.delete(TimeRange.ALL, "2");
    at.revert(commit(2));
    assertThat(list(9, 9, "1"::equals).changes())
        .extracting(Commits.Change::putId)
        .containsExactly("P1");
    for (Commits.Revert other :
        List.of(commit(1), commit(2), commit(3), named("P2", ""), named("", "s"))) {
      assertRefused(other.withNetworks("1"::equals), Reason.FORBIDDEN, "network");
    }
    at.revert(named("P1", "").withNetworks("1"::equals));
    assertThat(at.rows(0)).isEqualTo(row("2", 0, 2));
    assertThat(at.state().days().values()).allMatch(day -> day.present().equals(Set.of("2")));
    assertThat(list(9, 3, any -> true).next()).isOne();
    assertThat(list(1, 1, any -> true).changes())
        .extracting(Commits.Change::revertedBy)
        .containsExactly(4L, 0L);
  }

  @Test
  void puts_that_share_a_version_are_reverted_together_only() {
    at.put("s", List.of(row("1", 0, 1), row("1", 0, 2), row("1", 1, 3)));
    assertRefused(named("P1", ""), Reason.INVALID, "revert all of commit 1");
    assertRefused(named("P2", ""), Reason.INVALID, "the same rows");
    at.revert(named("P3", ""));
    assertThat(at.rows(0)).isEqualTo(row("1", 0, 2));
  }

  @Test
  void unknown_and_expired_targets_are_refused() {
    put(1);
    put(2);
    at.raiseFloor(1);
    assertRefused(commit(1), Reason.HISTORY_EXPIRED, "only commits after 1");
    assertRefused(named("", "s"), Reason.HISTORY_EXPIRED, "only commits after 1");
    assertRefused(commit(3), Reason.NOT_FOUND, "the newest commit is 2");
    assertRefused(named("P9", ""), Reason.NOT_FOUND, "no recorded commit");
    assertRefused(named("", "typo"), Reason.NOT_FOUND, "source typo");
    assertRefused(named("P1", "s"), Reason.INVALID, "either");
    assertRefused(commit(0), Reason.INVALID, "either");
  }

  @Test
  void days_past_retention_do_not_return() {
    at.put("s", List.of(row("1", 0, 1), row("1", 1, 2)));
    at.delete(TimeRange.ALL, "1");
    at.replace(at.state().days().firstKey(), null);
    assertRefused(named("P2", ""), Reason.HISTORY_EXPIRED, "retention");
    assertThat(at.revert(commit(2)).droppedDays()).isOne();
    assertThat(at.rows(0)).isEqualTo(row("1", 1, 2));
    at.replace(at.state().days().firstKey(), null);
    assertRefused(commit(1), Reason.HISTORY_EXPIRED, "retention");
  }

  @Test
  void a_concurrent_correction_stays() {
    put(1);
    put(2);
    at.meanwhile = () -> put(3);
    assertThat(at.revert(commit(2)).counts()).isEqualTo(new RevertDiff.Counts(0, 0, 0, 1));
    assertThat(at.rows(0)).isEqualTo(row("1", 0, 3));
  }

  @Test
  void a_value_that_a_concurrent_put_repeats_stays() {
    put(1);
    put(2);
    at.meanwhile =
        () -> {
          at.meanwhile = () -> {};
          at.put("other", List.of(row("1", 0, 2)));
        };
    assertThat(at.revert(commit(2)).repeated().keptRows()).isEqualTo(1);
    assertThat(at.rows(0)).isEqualTo(row("1", 0, 2));
  }

  @Test
  @Tag("slow")
  void a_dry_run_refuses_a_revert_that_is_too_large_for_one_commit() {
    for (int part = 0; part < 6; part++) {
      var rows = new TreeMap<RowKey, Map<Column, String>>();
      for (int day = 0; day < 15_000; day++) {
        rows.putAll(row("1", -part * 15_000 - day, 1));
      }
      at.put("s", List.of(rows));
    }
    for (boolean isDryRun : List.of(true, false)) {
      assertThatThrownBy(() -> at.revert(new Commits.Revert(0, "", "s", 0, isDryRun, "ops")))
          .hasMessageContaining("too many days");
    }
  }

  @Test
  void a_busy_day_does_not_starve_a_revert() {
    put(1);
    put(2);
    Thread caller = Thread.currentThread();
    at.meanwhile =
        () -> {
          if (Thread.currentThread().equals(caller)) {
            at.put("s", List.of(row("2", 0, (int) at.state().commit())));
          }
        };
    assertThat(at.revert(commit(2)).commit()).isEqualTo(5);
    assertThat(at.rows(0)).containsAllEntriesOf(row("1", 0, 1));
  }

  @Test
  void puts_after_the_dry_run_of_a_source_stay() {
    put(1);
    at.put("s", List.of(row("1", 1, 2)));
    at.revert(new Commits.Revert(0, "", "s", 1, false, "ops"));
    assertThat(at.rows(0)).isEqualTo(row("1", 1, 2));
  }

  @Test
  void restored_copies_still_belong_to_their_cluster() {
    try (var other = new UndoWorld()) {
      other.put("s", List.of(row("1", 0, 1)));
      at.copyRows(other);
      assertRefused(commit(1), Reason.INVALID, "another cluster");
      at.revert(commit(at.delete(TimeRange.ALL, "1")));
      assertThat(at.rows(0)).isEqualTo(row("1", 0, 1));
      other.revert(commit(1));
      at.copyDeletions(other);
      assertThat(at.rows(0)).isEmpty();
    }
  }

  @Test
  void only_a_revert_raises_the_feature_level() {
    put(1);
    assertThat(Snapshots.levelOf(at.state())).isEqualTo(2);
    at.revert(commit(1));
    assertThat(Snapshots.levelOf(at.state())).isEqualTo(11);
  }
}
