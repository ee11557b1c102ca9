package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/** The store file shrinks without a call of {@code compact}. */
class IdleCompactionIT {
  private static final Duration PERIOD = Duration.ofMillis(20);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Too little for MVStore's own housekeeping, so that it leaves the holes where they are. */
  private static final long SCARCE_BYTES = 150L << 20;

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final Random random = new Random(1);
  private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
  private final AtomicInteger spaceChecks = new AtomicInteger();
  private final List<Blob> live = new ArrayList<>();
  private EmbeddedMongo mongo;
  private MongoVerticle database;

  @BeforeEach
  void open() throws Exception {
    mongo =
        EmbeddedMongo.open(
            folder,
            0,
            () -> {
              if (Thread.currentThread().getName().equals("mesohub-store-idle")) {
                spaceChecks.incrementAndGet();
              }
              return freeBytes.get();
            });
    database = new MongoVerticle(patient(mongo.connectionString()), mongo, Future::succeededFuture);
    await(vertx.deployVerticle(database));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
    mongo.close();
  }

  @Test
  void reclaimsReplacedCheckpointsAlthoughNoChunkWasRemoved() throws Exception {
    var checkpoints = new ArrayList<String>();
    for (int i = 0; i < 20; i++) {
      live.addAll(put(2, 250_000));
      checkpoints.add("part-" + i);
      await(database.checkpoints().put("part-" + i, bytes(200_000)));
    }
    await(database.checkpoints().delete(checkpoints));
    assertThat(ratio()).isGreaterThan(1.35);

    mongo.compactWhenIdle(PERIOD);

    assertShrinks();
  }

  @Test
  void movesAnExtentThatIsLargerThanASlice() throws Exception {
    List<Blob> removed = put(8, 500_000);
    // One value, as puts share a commit only by chance.
    byte[] large = bytes(11_000_000);
    mongo.store().openMap("large").put(1, large);
    mongo.store().commit();
    await(database.chunks().delete(removed.stream().map(Blob::id).toList()));
    assertThat(mongo.fileBytes()).isGreaterThan(15_000_000);

    mongo.compactWhenIdle(PERIOD);

    until(() -> mongo.fileBytes() < 13_000_000);
    mongo.close();
    open();
    assertThat(Arrays.equals(mongo.store().<Integer, byte[]>openMap("large").get(1), large))
        .isTrue();
  }

  @Test
  void mergesHolesThatAreSmallerThanTheLastExtents() throws Exception {
    freeBytes.set(SCARCE_BYTES);
    var removed = new ArrayList<Blob>();
    for (int i = 0; i < 60; i++) {
      removed.addAll(put(1, 400_000));
      live.addAll(put(1, 200_000));
    }
    for (int i = 0; i < 16; i++) {
      live.addAll(put(1, 1_000_000));
    }
    await(database.chunks().delete(removed.stream().map(Blob::id).toList()));
    assertThat(ratio()).isGreaterThan(1.7);

    freeBytes.set(Long.MAX_VALUE);
    mongo.compactWhenIdle(PERIOD);

    assertShrinks();
  }

  @Test
  void waitsWhileTheDiskIsNearlyFull() throws Exception {
    freeBytes.set(SCARCE_BYTES);
    List<Blob> removed = put(8, 500_000);
    live.addAll(put(8, 500_000));
    await(database.chunks().delete(removed.stream().map(Blob::id).toList()));
    long bytes = mongo.fileBytes();

    mongo.compactWhenIdle(PERIOD);
    until(() -> spaceChecks.get() >= 10);
    assertThat(mongo.fileBytes()).isEqualTo(bytes);

    freeBytes.set(Long.MAX_VALUE);
    assertShrinks();
  }

  @Test
  void keepsEveryChunkThatIsPutBetweenItsSlices() throws Exception {
    mongo.compactWhenIdle(Duration.ofMillis(2));
    for (int round = 0; round < 25; round++) {
      List<Blob> blobs = put(6, 100_000 + random.nextInt(200_000));
      live.addAll(blobs.subList(0, 2));
      await(database.chunks().delete(blobs.subList(2, 6).stream().map(Blob::id).toList()));
      Thread.sleep(random.nextInt(60));
    }
    assertShrinks();
  }

  /** Also checks that the file, opened again, has every live chunk and no other. */
  private void assertShrinks() throws Exception {
    until(() -> ratio() <= 1.2);
    mongo.close();
    open();
    assertThat((double) Files.size(EmbeddedMongo.dataFile(folder))).isLessThan(1.3 * liveBytes());
    assertThat(await(database.chunks().list(null, 1_000))).hasSameSizeAs(live);
    for (Blob blob : live) {
      assertThat(await(database.chunks().get(blob.id()))).isEqualTo(blob.bytes());
    }
  }

  private void until(BooleanSupplier done) throws InterruptedException {
    long begin = System.nanoTime();
    while (!done.getAsBoolean()) {
      assertThat(System.nanoTime() - begin)
          .as("the file still has %d bytes", mongo.fileBytes())
          .isLessThan(PATIENCE.toNanos());
      Thread.sleep(PERIOD.toMillis());
    }
  }

  private double ratio() {
    return (double) mongo.fileBytes() / liveBytes();
  }

  private long liveBytes() {
    return live.stream().mapToLong(blob -> blob.bytes().length).sum();
  }

  private List<Blob> put(int count, int size) throws Exception {
    var blobs = new ArrayList<Blob>();
    for (int i = 0; i < count; i++) {
      byte[] content = bytes(size);
      blobs.add(new Blob(ChunkId.of(content), content));
    }
    await(database.chunks().put(blobs));
    return blobs;
  }

  private byte[] bytes(int size) {
    var content = new byte[size];
    random.nextBytes(content);
    return content;
  }
}
