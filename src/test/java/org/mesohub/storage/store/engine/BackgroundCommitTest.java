package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.LongDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.storage.store.SlowFilePath;

/**
 * MVStore commits in its own threads after a second, or when much is unsaved. These tests start
 * such commits with {@code tryCommit}, and fail without {@link EngineFile#getWriteBuffer}.
 */
class BackgroundCommitTest {
  private static final int OPENINGS = 20;

  @TempDir Path folder;

  @Test
  @Tag("long")
  void aCommitThatFollowsBackgroundCommitsIsThereAtTheNextOpening() {
    for (int seed = 0; seed < Seeds.count(5, 50); seed++) {
      var random = new Random(seed);
      var committed = new HashMap<Long, ByteBuffer>();
      for (int opening = 0; opening < OPENINGS; opening++) {
        MVStore store = open(folder.resolve(seed + ".mv"));
        try {
          store.setRetentionTime(0);
          MVMap<Long, byte[]> map = map(store, new Bytes());
          var found = new HashMap<Long, ByteBuffer>();
          map.forEach((key, value) -> found.put(key, ByteBuffer.wrap(value)));
          assertThat(found).as("seed %d, opening %d", seed, opening).isEqualTo(committed);

          for (int commits = 2 + random.nextInt(12); commits > 0; commits--) {
            store.tryCommit();
            change(map, committed, random);
          }
          store.commit();
          store.sync();
        } finally {
          store.closeImmediately();
        }
      }
    }
  }

  @Test
  @Tag("long")
  void aPageThatIsReadBeforeItIsWrittenIsNotOverwrittenByTheNextCommit() {
    Path file = Path.of(SlowFilePath.of(folder.resolve("store.mv").toString()));
    try (MVStore store = open(file)) {
      var type = new Bytes();
      MVMap<Long, byte[]> map = map(store, type);
      map.put(1L, value(1));
      map.put(2L, value(2));
      type.beforeRead.set(() -> {
        store.sync();
        store.openMap("other").put(0, new byte[500_000]);
        store.commit();
      });

      store.tryCommit();
      // The page stays in memory until its extent is serialized.
      while (type.beforeRead.get() != null) {
        assertThat(map.get(1L)).isEqualTo(value(1));
      }
    }
  }

  @Test
  void aCommitDoesNotWaitForAnExtentWhoseSerializationFailed() {
    MVStore store = open(folder.resolve("store.mv"));
    var nextIsQueued = new CompletableFuture<Void>();
    var type = new Bytes();
    MVMap<Long, byte[]> map = map(store, type);
    type.beforeWrite.set(() -> {
      nextIsQueued.join();
      throw new IllegalStateException("in a test");
    });
    map.put(1L, value(1));
    store.tryCommit();
    map.put(2L, value(2));
    store.tryCommit();
    nextIsQueued.complete(null);

    assertThatThrownBy(store::sync)
        .isInstanceOf(MVStoreException.class)
        .hasRootCauseMessage("in a test");
    assertThat(store.isClosed()).isTrue();
  }

  private static MVStore open(Path path) {
    var file = new EngineFile(Map.of("cacheSize", 1), () -> Long.MAX_VALUE).open(path);
    return new MVStore.Builder().adoptFileStore(file).open();
  }

  private static MVMap<Long, byte[]> map(MVStore store, Bytes type) {
    return PrunableMap.open(store, "data", LongDataType.INSTANCE, type);
  }

  private static void change(MVMap<Long, byte[]> map, Map<Long, ByteBuffer> model, Random random) {
    for (int i = random.nextInt(5); i >= 0; i--) {
      long key = random.nextInt(100);
      var value = new byte[random.nextInt(3) == 0 ? random.nextInt(60_000) : 300];
      random.nextBytes(value);
      map.put(key, value);
      model.put(key, ByteBuffer.wrap(value));
    }
  }

  /** Too large for the page cache. */
  private static byte[] value(int seed) {
    var value = new byte[100_000];
    new Random(seed).nextBytes(value);
    return value;
  }

  /** Byte arrays, with an action that runs once before the next read or write. */
  private static final class Bytes extends BasicDataType<byte[]> {
    final AtomicReference<Runnable> beforeRead = new AtomicReference<>();
    final AtomicReference<Runnable> beforeWrite = new AtomicReference<>();

    @Override
    public byte[] read(ByteBuffer buffer) {
      runOnce(beforeRead);
      return ByteArrayDataType.INSTANCE.read(buffer);
    }

    @Override
    public void write(WriteBuffer buffer, byte[] value) {
      runOnce(beforeWrite);
      ByteArrayDataType.INSTANCE.write(buffer, value);
    }

    @Override
    public int getMemory(byte[] value) {
      return value.length;
    }

    @Override
    public byte[][] createStorage(int size) {
      return new byte[size][];
    }

    private static void runOnce(AtomicReference<Runnable> action) {
      Runnable once = action.getAndSet(null);
      if (once != null) {
        once.run();
      }
    }
  }
}
