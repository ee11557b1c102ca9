package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineFileTest {
  @TempDir Path folder;

  @Test
  void a_file_with_holes_is_tidied_up_only_while_its_disk_has_room_for_that() throws Exception {
    var freeBytes = new AtomicLong(100L << 20);
    var file =
        new EngineFile(Map.of("autoCompactFillRate", 90), freeBytes::get)
            .open(folder.resolve("store.mv"));
    try (MVStore store = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().open()) {
      store.setRetentionTime(0);
      fillWithHoles(store);

      assertThat(writesToTidy(file, store)).isZero();
      freeBytes.set(200L << 20);
      assertThat(writesToTidy(file, store)).isPositive();
    }
  }

  @Test
  void moving_the_tail_shortens_a_file_whose_holes_are_far_from_its_end() {
    var file = new EngineFile(Map.of(), () -> Long.MAX_VALUE).open(folder.resolve("store.mv"));
    try (MVStore store = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().open()) {
      // A map per value, so that each commit is an extent that lives or dies as a whole.
      for (int i = 0; i < 60; i++) {
        store.openMap("value" + i).put(0, value(i));
        store.commit();
      }
      store.setRetentionTime(0);
      for (int i = 0; i < 40; i++) {
        if (i % 4 != 0) {
          store.removeMap("value" + i);
          store.commit();
        }
      }

      for (int slice = 0; slice < 4; slice++) {
        long before = file.size();
        file.moveTail(100, 1 << 20, store);
        assertThat(before - file.size()).as("slice %d", slice).isGreaterThan(500_000);
      }
      for (int i = 40; i < 60; i++) {
        assertThat(store.<Integer, byte[]>openMap("value" + i).get(0)).isEqualTo(value(i));
      }
    }
  }

  private static byte[] value(int seed) {
    byte[] value = new byte[300_000];
    new Random(seed).nextBytes(value);
    return value;
  }

  private static long writesToTidy(EngineFile file, MVStore store) throws InterruptedException {
    long before = file.getWriteCount();
    file.doHousekeeping(store);
    store.commit();
    return file.getWriteCount() - before;
  }

  private static void fillWithHoles(MVStore store) {
    MVMap<Integer, byte[]> map = store.openMap("data");
    var random = new Random(3);
    for (int key = 0; key < 20; key++) {
      byte[] value = new byte[300_000];
      random.nextBytes(value);
      map.put(key, value);
      store.commit();
    }
    for (int key = 0; key < 20; key += 2) {
      map.remove(key);
      store.commit();
    }
  }
}
