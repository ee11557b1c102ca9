package org.mesohub.cli.export.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.Restorations;
import org.mesohub.support.hash.Sha256;

class SnapshotTest {
  /** Consecutive days up to 2018-03-31 with these versions. */
  private static Snapshot snapshot(String cluster, long commit, long... versions) {
    var days = new TreeMap<LocalDate, Snapshot.DayState>();
    for (int i = 0; i < versions.length; i++) {
      days.put(
          LocalDate.of(2018, 3, 32 - versions.length + i),
          new Snapshot.DayState(versions[i], "f" + versions[i]));
    }
    return new Snapshot(cluster, commit, days, Restorations.NONE);
  }

  @Test
  void onlyALaterStateOfTheSameStoreContinuesAManifest() {
    var manifest =
        new Manifest(true, "a", 5, Map.of(), new TreeMap<>(), snapshot("a", 5, 3, 5).versions());
    assertThat(snapshot("a", 7, 6, 3, 7).conflict(manifest)).isEmpty();
    assertThat(snapshot("a", 5, 5).conflict(manifest)).as("after retention").isEmpty();
    assertThat(snapshot("b", 5, 3, 5).conflict(manifest)).get().asString().contains("cluster a");
    assertThat(snapshot("a", 4, 3, 4).conflict(manifest)).get().asString().contains("commit 5");
    assertThat(snapshot("a", 9, 4, 9).conflict(manifest)).get().asString().contains("2018-03-30");
  }

  @Test
  void filesWhoseTimesHaveNoZoneAreOutOfDate() {
    var schema = new ExportSchema(List.of(), Set.of());
    byte[] firstRevision = ("0 1 options" + schema.types()).getBytes(StandardCharsets.UTF_8);

    assertThat(snapshot("a", 5).basis(new TimeRange(0, 1), "options", schema))
        .isNotEqualTo(HexFormat.of().formatHex(Sha256.newDigest().digest(firstRevision)));
  }

  @Test
  void aDayThatExpiresDuringTheReadFailsIt() {
    assertThatThrownBy(
            () -> snapshot("a", 5, 3, 5).checkRead(TimeRange.ALL, 5, snapshot("a", 5, 5)))
        .hasMessageContaining("2018-03-30 was removed");
  }
}
