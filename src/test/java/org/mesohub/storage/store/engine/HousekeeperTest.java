package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Eventually;

@Tag("long")
class HousekeeperTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir Path folder;

  /** At this fill rate, MVStore rewrites extents only while it takes the file for idle. */
  @Test
  void rewritesTheSparseExtentsOfAnIdleFileAndCommitsThem() {
    EngineFile file = file(() -> Long.MAX_VALUE);
    try (MVStore store = open(file);
        var housekeeper = new Housekeeper(store, file)) {
      store.setRetentionTime(0);
      MVMap<Integer, byte[]> map = store.openMap("data");
      for (int key = 0; key < 60; key++) {
        map.put(key, new byte[250_000]);
        if (key % 10 == 9) {
          store.commit();
        }
      }
      for (int key = 0; key < 60; key++) {
        if (key % 10 != 0) {
          map.remove(key);
          store.commit();
        }
      }
      file.compactMoveChunks(100, Long.MAX_VALUE, store);
      long first = map.getRootPage().getChildPagePos(0);

      housekeeper.start();

      Eventually.until(
          "the first value to be written again",
          PATIENCE,
          () -> {
            long position = map.getRootPage().getChildPagePos(0);
            return position != first && position != 0;
          });
      assertThat(map.keyList()).containsExactly(0, 10, 20, 30, 40, 50);
    }
  }

  @Test
  void goesOnAfterAFailureThatLeavesTheStoreOpen() {
    var checks = new AtomicInteger();
    EngineFile file =
        file(() -> {
          checks.incrementAndGet();
          throw new IllegalStateException("in a test");
        });
    try (MVStore store = open(file);
        var housekeeper = new Housekeeper(store, file)) {
      housekeeper.start();

      Eventually.until("a second pass", PATIENCE, () -> checks.get() > 1);
      assertThat(store.isClosed()).isFalse();
    }
  }

  private EngineFile file(LongSupplier freeSpace) {
    return new EngineFile(Map.of("autoCompactFillRate", 70), freeSpace)
        .open(folder.resolve("store.mv"));
  }

  private static MVStore open(EngineFile file) {
    return new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().open();
  }
}
