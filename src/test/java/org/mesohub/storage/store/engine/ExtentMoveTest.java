package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.h2.mvstore.Chunk;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SingleFileStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;

/**
 * Compaction can move an extent into a hole that spans the former end of the file, where recovery
 * looks for the last extent. This test shows that a crash after such a move loses nothing.
 */
class ExtentMoveTest {
  @TempDir Path folder;
  private int spanningMoves;

  @Test
  void aCrashAfterAMoveAcrossTheFormerEndOfTheFileLosesNothing() throws IOException {
    for (int seed = 0; spanningMoves < Seeds.count(5, 100); seed++) {
      assertThat(seed).as("seeds needed to reach the case").isLessThan(2_000);
      compactAndCrash(seed);
    }
  }

  private void compactAndCrash(int seed) throws IOException {
    var random = new Random(seed);
    var committed = new HashMap<String, byte[]>();
    var file = new ObservedFile(folder.resolve("store.mv"));
    try (MVStore store = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().open()) {
      store.setRetentionTime(0);
      for (int step = 0; step < 200; step++) {
        String name = "map" + random.nextInt(random.nextBoolean() ? 5 : 150);
        var value = new byte[random.nextInt(1 << (10 + random.nextInt(6)))];
        random.nextBytes(value);
        store.openMap(name).put(0, value);
        store.commit();
        committed.put(name, value);
        if (step % 10 == 9) {
          for (byte[] image : file.compact(store, random)) {
            assertRecovers(image, committed, "seed " + seed + ", step " + step);
          }
        }
      }
    }
    Files.delete(file.path);
  }

  private void assertRecovers(byte[] image, Map<String, byte[]> committed, String where)
      throws IOException {
    Path crashed = Files.write(folder.resolve("crashed.mv"), image);
    try (MVStore store = new MVStore.Builder().fileName(crashed.toString()).readOnly().open()) {
      committed.forEach((name, value) ->
          assertThat(store.<Integer, byte[]>openMap(name).get(0)).as(where).isEqualTo(value));
    }
  }

  /** Copies the file after each move or release, once an extent spans its former end. */
  private final class ObservedFile extends SingleFileStore {
    private final List<byte[]> images = new ArrayList<>();
    private final Path path;
    private long formerEnd = -1;
    private boolean movesTail;

    ObservedFile(Path path) {
      super(Map.of());
      this.path = path;
      open(path.toString(), false, null);
    }

    List<byte[]> compact(MVStore store, Random random) {
      images.clear();
      store.executeFilestoreOperation(this::dropUnusedChunks);
      formerEnd =
          getChunks().values().stream()
              .mapToLong(extent -> extent.block + extent.len)
              .max()
              .orElseThrow();
      movesTail = random.nextBoolean();
      compactMoveChunks(100, 1L << (13 + random.nextInt(6)), store);
      formerEnd = -1;
      spanningMoves += images.isEmpty() ? 0 : 1;
      return images;
    }

    @Override
    public int getMovePriority(int block) {
      return movesTail ? -block : super.getMovePriority(block);
    }

    @Override
    protected void free(long position, int length) {
      super.free(position, length);
      Map<Integer, ? extends Chunk<?>> extents = getChunks();
      if (!images.isEmpty()
          || extents.values().stream()
              .anyMatch(
                  extent -> extent.block < formerEnd && extent.block + extent.len > formerEnd)) {
        try {
          images.add(Files.readAllBytes(path));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }
}
