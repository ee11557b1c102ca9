package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.storage.store.EmbeddedMongo;

/**
 * MVStore calls {@code tryCommit} when much is unsaved. With its own threads, that commit would
 * overlap the next ones, and these tests would fail.
 */
class OverlappingCommitsTest {
  private static final int OPENINGS = 20;

  @TempDir Path folder;

  @Test
  void aCommitThatNobodyWaitsForIsWrittenWhenItReturns() {
    try (EmbeddedMongo engine = EmbeddedMongo.open(folder, 0)) {
      MVStore store = engine.store();
      store.openMap("data").put(0, new byte[4_000_000]);

      long version = store.tryCommit();

      assertThat(store.getFileStore().lastChunkVersion()).isGreaterThanOrEqualTo(version);
    }
  }

  @Test
  @Tag("long")
  void aCommitThatFollowsSuchCommitsIsThereAtTheNextOpening() {
    for (int seed = 0; seed < Seeds.count(5, 15); seed++) {
      var random = new Random(seed);
      var committed = new HashMap<Integer, ByteBuffer>();
      for (int opening = 0; opening < OPENINGS; opening++) {
        try (EmbeddedMongo engine = EmbeddedMongo.open(folder.resolve("seed" + seed), 0)) {
          MVStore store = engine.store();
          store.setRetentionTime(0);
          MVMap<Integer, byte[]> map = store.openMap("data");
          var found = new HashMap<Integer, ByteBuffer>();
          map.forEach((key, value) -> found.put(key, ByteBuffer.wrap(value)));
          assertThat(found).as("seed %d, opening %d", seed, opening).isEqualTo(committed);

          for (int commits = 2 + random.nextInt(12); commits > 0; commits--) {
            store.tryCommit();
            change(map, committed, random);
          }
          store.commit();
        }
      }
    }
  }

  private static void change(
      MVMap<Integer, byte[]> map, Map<Integer, ByteBuffer> committed, Random random) {
    for (int i = random.nextInt(5); i >= 0; i--) {
      int key = random.nextInt(100);
      var value = new byte[random.nextInt(3) == 0 ? random.nextInt(60_000) : 300];
      random.nextBytes(value);
      map.put(key, value);
      committed.put(key, ByteBuffer.wrap(value));
    }
  }
}
