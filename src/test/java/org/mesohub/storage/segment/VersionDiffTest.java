package org.mesohub.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.Column;

/**
 * Clusters that pass versions to each other, in any order and repeatedly, against all of them laid
 * together.
 */
class VersionDiffTest {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final Set<String> OWNED = Set.of("1\tb", "8\ta");

  /** A cluster: what it has stored, in the order of its commits. */
  private static final class Cluster {
    final String name;
    final VersionRank rank;
    final List<Version> stored = new ArrayList<>();
    long commit;

    Cluster(String name) {
      this.name = name;
      this.rank = new VersionRank(OWNED, name);
    }

    void put(RowKey key, TreeMap<Column, Object> cells, long time) {
      commit++;
      stored.add(new Version(key, cells, new Origin(commit, "", commit, time, "feed", "")));
    }

    /** As it passes a version on. */
    Version named(Version version) {
      Origin o = version.origin();
      String cluster = o.cluster().isEmpty() ? name : o.cluster();
      return new Version(
          version.key(),
          version.cells(),
          new Origin(Origin.OWN, cluster, o.originCommit(), o.originTimeMicros(), o.source(), ""));
    }

    /** Takes versions in; gives the counts. */
    PutCounts take(List<Version> incoming, RandomVersions source) {
      incoming.sort(Version.ORDER);
      VersionBatch batch = Version.batch(incoming);
      Set<RowKey> keys = new HashSet<>();
      incoming.forEach(version -> keys.add(version.key()));
      Set<Column> columns = new HashSet<>();
      batch.rows().columns().forEach(vector -> columns.add(vector.column()));
      List<Version> there = new ArrayList<>();
      for (Version version : stored) {
        if (keys.contains(version.key())) {
          var cells = new TreeMap<>(version.cells());
          cells
              .keySet()
              .removeIf(column ->
                  !columns.contains(column)
                      && columns.stream().noneMatch(c -> Version.replaces(column, c)));
          there.add(new Version(version.key(), cells, version.origin()));
        }
      }
      there.sort(Version.ORDER);
      long created = 0;
      long unchanged = 0;
      long corrected = 0;
      commit++;
      Set<RowKey> before = new HashSet<>();
      stored.forEach(version -> before.add(version.key()));
      try (var diff = new VersionDiff(batch, source.cursor(there), rank)) {
        for (PutChanges part = diff.next(); part != null; part = diff.next()) {
          created += part.counts().get(0).stored();
          unchanged += part.counts().get(0).unchanged();
          corrected += part.counts().get(0).corrected();
          VersionBatch changed = part.changed();
          if (changed == null) {
            continue;
          }
          List<Version> news = Version.list(changed);
          for (int i = 0; i < news.size(); i++) {
            Version version = news.get(i);
            Origin o = version.origin();
            assertThat(o.commit()).isEqualTo(Origin.OWN);
            assertThat(part.created()[i]).isEqualTo(before.add(version.key()));
            stored.add(new Version(version.key(), version.cells(), o.resolve(commit, 0)));
          }
        }
      }
      assertThat(created + unchanged + corrected).isEqualTo(incoming.size());
      return new PutCounts(created, unchanged, corrected);
    }

    /** Cells of each row, and whose the newest version is. */
    Map<RowKey, String> read() {
      List<Version> sorted = new ArrayList<>(stored);
      sorted.sort(Version.ORDER);
      VersionBatch rows = new Fold(Long.MAX_VALUE, List.of(), rank).stamped(Version.batch(sorted));
      var read = new TreeMap<RowKey, String>();
      for (Version row : Version.list(rows)) {
        Origin o = named(row).origin();
        read.put(
            row.key(),
            row.cells()
                + " of "
                + o.cluster()
                + " "
                + o.originCommit()
                + "@"
                + o.originTimeMicros());
      }
      return read;
    }
  }

  @Test
  void all_clusters_end_with_the_same_rows_whatever_comes_when() {
    long unchanged = 0;
    for (int seed = 0; seed < Seeds.count(500, 1_500); seed++) {
      var random = new Random(seed);
      var source = new RandomVersions(random);
      List<Cluster> clusters = NAMES.stream().map(Cluster::new).toList();
      var everywhere = new Cluster("d");
      for (int step = 0; step < 12; step++) {
        Cluster from = clusters.get(random.nextInt(3));
        if (random.nextBoolean()) {
          // Clocks are apart, and some commits have the same time.
          from.put(source.key(), source.cells(), step / 3 + random.nextInt(2));
          everywhere.stored.add(
              resolved(from.named(from.stored.get(from.stored.size() - 1)), step + 1));
          continue;
        }
        Cluster to = clusters.get(random.nextInt(3));
        List<Version> some = passed(from, to, random.nextInt(3));
        if (!some.isEmpty() && to != from) {
          to.take(some, source);
        }
      }
      // Round the ring until nothing changes, which is soon.
      int changes = 1;
      for (int round = 0; changes > 0; round++) {
        assertThat(round).as("rounds of seed " + seed).isLessThan(5);
        changes = 0;
        for (int i = 0; i < 3; i++) {
          Cluster to = clusters.get((i + 1) % 3);
          List<Version> all = passed(clusters.get(i), to, 0);
          if (!all.isEmpty()) {
            PutCounts counts = to.take(all, source);
            changes += (int) (counts.stored() + counts.corrected());
            unchanged += counts.unchanged();
          }
        }
      }
      for (Cluster cluster : clusters) {
        assertThat(cluster.read())
            .as("seed %d, cluster %s", seed, cluster.name)
            .isEqualTo(everywhere.read());
      }
    }
    assertThat(unchanged).isPositive();
  }

  private static Version resolved(Version version, long commit) {
    return new Version(version.key(), version.cells(), version.origin().resolve(commit, 0));
  }

  /** What one passes to another, which is not given what it brought itself. */
  private static List<Version> passed(Cluster from, Cluster to, int leftOut) {
    List<Version> passed = new ArrayList<>();
    for (int i = 0; i < from.stored.size(); i++) {
      Version version = from.named(from.stored.get(i));
      if (!version.origin().cluster().equals(to.name) && (leftOut == 0 || i % 3 != leftOut)) {
        passed.add(version);
      }
    }
    return passed;
  }
}
