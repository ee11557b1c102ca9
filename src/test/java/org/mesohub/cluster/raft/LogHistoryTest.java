package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Snapshots;

class LogHistoryTest {
  /** The first entry of a term is its leader's configuration, which has no stamp. */
  private record Entry(long term, long stamp) {}

  private long clock;

  private List<Entry> extended(List<Entry> log, Random random, boolean newTerm) {
    List<Entry> longer = new ArrayList<>(log);
    long term = log.isEmpty() ? 0 : log.get(log.size() - 1).term;
    for (int i = random.nextInt(8); i > 0; i--) {
      if (longer.isEmpty() || (newTerm && longer.size() == log.size()) || random.nextInt(4) == 0) {
        term += 1 + random.nextInt(2);
        longer.add(new Entry(term, LogHistory.NO_STAMP));
      } else {
        longer.add(new Entry(term, ++clock));
      }
    }
    return longer;
  }

  private static LogHistory history(List<Entry> log) {
    LogHistory history = LogHistory.EMPTY;
    for (int index = 0; index < log.size(); index++) {
      history = history.with(log.get(index).term, index, log.get(index).stamp);
    }
    return history;
  }

  private static boolean begins(List<Entry> log, List<Entry> with) {
    return log.size() >= with.size() && log.subList(0, with.size()).equals(with);
  }

  /**
   * A node that starts from an old image elects a new leader before it writes, perhaps in a used
   * term.
   */
  @Test
  void historiesConflictExactlyWhenNeitherLogBeginsWithTheOther() {
    int conflicts = 0;
    for (int seed = 0; seed < 5_000; seed++) {
      var random = new Random(seed);
      List<Entry> common = extended(List.of(), random, false);
      List<Entry> one = extended(common, random, false);
      List<Entry> other = extended(common, random, true);
      boolean conflict = !begins(one, other) && !begins(other, one);
      conflicts += conflict ? 1 : 0;

      assertThat(history(one).conflictsWith(history(other))).as("seed " + seed).isEqualTo(conflict);
      assertThat(history(other).conflictsWith(history(one))).as("seed " + seed).isEqualTo(conflict);
      assertThat(history(one).contains(history(other)))
          .as("seed " + seed)
          .isEqualTo(begins(one, other));
      assertThat(history(one).upTo(common.size() - 1).conflictsWith(history(other)))
          .as("seed " + seed)
          .isFalse();
    }
    assertThat(conflicts).isBetween(1_000, 4_500);
  }

  @Test
  void aSnapshotWithoutHistoryAgreesWithItsLogHoweverItGoesOn() {
    LogHistory whole = LogHistory.EMPTY.with(1, 0, 0).with(1, 1, 50).with(1, 2, 60).with(1, 3, 70);
    LogHistory upgraded = LogHistory.at(1, 2).with(1, 3, 70);
    assertThat(whole.contains(upgraded)).isTrue();
    assertThat(upgraded.contains(whole)).isTrue();
  }

  @Test
  void manyTermsKeepTheFirstOneAndABoundedSize() {
    LogHistory history = LogHistory.EMPTY.with(1, 0, 0).with(1, 1, 50);
    for (int term = 2; term < 2_000; term++) {
      history = history.with(term, term, 0);
    }
    assertThat(history.earlier()).hasSizeLessThan(300);
    assertThat(history.conflictsWith(LogHistory.EMPTY.with(1, 0, 0).with(1, 1, 51))).isTrue();
  }

  @Test
  void anImageIsAPlainSnapshotToAReaderWithoutHistories() {
    var image = new CatalogueImage(LogHistory.EMPTY.with(3, 7, 99), CatalogueState.empty("lab"));
    byte[] bytes = image.encode().toByteArray();
    assertThat(Snapshots.decode(bytes).clusterId()).isEqualTo("lab");
    assertThat(CatalogueImage.decode(bytes).history()).isEqualTo(image.history());
    assertThat(CatalogueImage.decode(Snapshots.encode(image.state())).history())
        .isEqualTo(LogHistory.EMPTY);
  }
}
