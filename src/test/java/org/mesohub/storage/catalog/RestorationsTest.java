package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.CommitRows;

class RestorationsTest {
  private static CatalogueState restore(CatalogueState backup, String cluster, long millis) {
    CatalogueState empty = CatalogueState.empty(cluster).at(millis * 1_000);
    CatalogueState restored =
        RestoreOverlay.of(empty, backup, CommitRows.getDefaultInstance(), List.of());
    return empty.replacedBy(Snapshots.decode(Snapshots.encode(restored)));
  }

  @Test
  void skippedNumbersAreLostAndNotCounted() {
    CatalogueState first = CatalogueState.empty("a").committed().committed();
    CatalogueState third = restore(restore(first, "b", 10).committed(), "c", 20).committed();
    Restorations all = third.restorations();

    long[] kept = LongStream.rangeClosed(1, third.commit()).filter(n -> !all.hasLost(n)).toArray();
    assertThat(kept).containsExactly(1, 2, 10, 11, 20, 21);
    assertThat(LongStream.of(kept).mapToObj(n -> all.clusterOf(n, third.clusterId())))
        .containsExactly("a", "a", "b", "b", "c", "c");
    assertThat(LongStream.of(kept).map(n -> all.count(n, 21)).toArray())
        .containsExactly(5, 4, 3, 2, 1, 0);
    assertThat(third.commit() - all.skipped()).isEqualTo(kept.length);
  }

  @Test
  void numbersRiseEvenIfTheClockIsBehind() {
    assertThat(restore(CatalogueState.empty("a").committedAs(50), "b", 10).commit()).isEqualTo(51);
  }
}
