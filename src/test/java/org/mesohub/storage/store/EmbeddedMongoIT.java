package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import io.vertx.core.Vertx;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.placement.Room;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException.Reason;

class EmbeddedMongoIT {
  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  @Test
  void keepsChunksOverARestart() throws Exception {
    List<Blob> blobs = blobs(30, 40_000);
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      await(deploy(mongo).put(blobs));
    }
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      ChunkStore store = deploy(mongo);
      assertThat(await(store.list(null, 100))).hasSize(30);
      for (Blob blob : blobs) {
        assertThat(await(store.get(blob.id()))).isEqualTo(blob.bytes());
      }
      await(store.put(blobs(30, 100)));
      await(store.put(blobs));
      assertThat(await(store.list(null, 100))).hasSize(60);
    }
  }

  @Test
  void aSecondProcessOnTheFolderIsToldSo() {
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      assertThat(mongo.problem()).isEmpty();
      assertThatThrownBy(() -> EmbeddedMongo.open(folder, 0))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("in use by another process");
    }
  }

  @Test
  void refusesAFolderOfANewerFormat() throws Exception {
    EmbeddedMongo.open(folder, 0).close();
    Files.writeString(folder.resolve("FORMAT"), "mesohub-store 2\n");
    assertThatThrownBy(() -> EmbeddedMongo.open(folder, 0))
        .isInstanceOfSatisfying(
            StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FOREIGN))
        .hasMessageContaining("newer release");
  }

  @Test
  void refusesAFolderOfSomethingElse() throws Exception {
    Files.writeString(folder.resolve("thesis.tex"), "x");
    assertThatThrownBy(() -> EmbeddedMongo.open(folder, 0))
        .isInstanceOfSatisfying(
            StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FOREIGN))
        .hasMessageContaining("empty folder");
  }

  @Test
  void aDataFileThatCannotBeReadIsReportedAsCorrupt() throws Exception {
    EmbeddedMongo.open(folder, 0).close();
    Files.write(folder.resolve("store.mv"), new byte[20_000]);
    assertThatThrownBy(() -> EmbeddedMongo.open(folder, 0))
        .isInstanceOfSatisfying(
            StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.CORRUPT));
    assertThatThrownBy(() -> EmbeddedMongo.open(folder, 0)).hasMessageContaining("store.mv");
  }

  @Test
  void aPortInUseIsNamed() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> EmbeddedMongo.open(folder, taken.getLocalPort()))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining(String.valueOf(taken.getLocalPort()));
    }
    EmbeddedMongo.open(folder, 0).close();
  }

  @Test
  void aStoreThatClosedItselfIsUnhealthyAndSaysSo() throws Exception {
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      ChunkStore store = deploy(mongo);
      Blob blob = blobs(1, 100).get(0);
      await(store.put(List.of(blob)));
      MVStoreException cause =
          new MVStoreException(DataUtils.ERROR_WRITING_FAILED, "out of memory");
      assertThatThrownBy(() -> mongo.store().panic(cause)).isSameAs(cause);

      assertThat(mongo.problem())
          .hasValueSatisfying(text -> assertThat(text).contains("restarts automatically"));
      for (var operation : List.of(store.probe(), store.get(blob.id()), store.put(blobs(1, 100)))) {
        StoreException failure = failure(operation);
        assertThat(failure.reason()).isEqualTo(Reason.UNAVAILABLE);
        assertThat(failure).hasMessageContaining("closed");
      }
      assertThat(mongo.failure()).as("told to who can open it anew").isCompletedWithValue(cause);
    }
  }

  @Test
  void onADiskWithoutRoomOnlyWhatFreesSpaceIsWrittenAndInTheEndNothing() throws Exception {
    var freeBytes = new AtomicLong(Room.FREE_BYTES_MIN);
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0, freeBytes::get)) {
      ChunkStore store = deploy(mongo);
      List<Blob> blobs = blobs(4, 200_000);
      await(store.put(blobs));

      freeBytes.set(Room.FREE_BYTES_MIN - 1);
      assertThat(failure(store.put(blobs(1, 100))).reason()).isEqualTo(Reason.FULL);
      assertThat(failure(store.replace(blobs.get(0))).reason()).isEqualTo(Reason.FULL);
      await(store.delete(List.of(blobs.get(3).id())));
      assertThat(await(store.list(null, 10))).hasSize(3);

      freeBytes.set(1 << 20);
      long writes = mongo.store().getFileStore().getWriteCount();
      assertThat(failure(store.delete(List.of(blobs.get(2).id()))).reason()).isEqualTo(Reason.FULL);
      mongo.compact(Duration.ofSeconds(30));
      await(store.probe());
      assertThat(await(store.get(blobs.get(2).id()))).isEqualTo(blobs.get(2).bytes());
      assertThat(mongo.store().getFileStore().getWriteCount()).isEqualTo(writes);

      freeBytes.set(Long.MAX_VALUE);
      await(store.put(blobs(1, 100)));
    }
  }

  @Test
  void compactionGivesSpaceBack() throws Exception {
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      ChunkStore store = deploy(mongo);
      List<Blob> blobs = blobs(100, 200_000);
      await(store.put(blobs));
      await(store.delete(blobs.subList(0, 90).stream().map(Blob::id).toList()));
      long before = mongo.fileBytes();
      mongo.compact(Duration.ofSeconds(30));
      assertThat(before).isGreaterThan(20_000_000);
      assertThat(mongo.fileBytes()).as("of 2 MB that are left").isLessThan(2_500_000);
      assertThat(await(store.get(blobs.get(95).id()))).isEqualTo(blobs.get(95).bytes());
    }
  }

  @Test
  @Tag("long")
  void compactionGivesSpaceBackThatWasGivenUpAMomentAgo() throws Exception {
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      ChunkStore store = deploy(mongo);
      for (int round = 0; round < 6; round++) {
        List<Blob> blobs = blobs(10 + round, 700_000);
        await(store.put(blobs));
        mongo.compact(Duration.ofSeconds(30));
        assertThat(mongo.fileBytes()).isLessThan((10 + round) * 700_000 * 12 / 10);
        await(store.delete(blobs.stream().map(Blob::id).toList()));
      }
    }
  }

  @Test
  void anUnreachableServerIsUnavailableWithinTheDeadline() throws Exception {
    MongoOptions options;
    try (EmbeddedMongo mongo = EmbeddedMongo.open(folder, 0)) {
      MongoOptions usual = MongoOptions.of(mongo.connectionString());
      options = new MongoOptions(usual.connectionString(), usual.database(), 500, 16, 16);
    }
    StoreException failure = failure(vertx.deployVerticle(new MongoVerticle(options)));
    assertThat(failure.reason()).isEqualTo(Reason.UNAVAILABLE);
  }

  private ChunkStore deploy(EmbeddedMongo mongo) throws Exception {
    MongoVerticle verticle = new MongoVerticle(patient(mongo.connectionString()));
    await(vertx.deployVerticle(verticle));
    return verticle.chunks();
  }

  private static List<Blob> blobs(int count, int bytes) {
    Random random = new Random(count * 31L + bytes);
    return IntStream.range(0, count)
        .mapToObj(i -> {
          byte[] content = new byte[bytes];
          random.nextBytes(content);
          return new Blob(ChunkId.of(content), content);
        })
        .toList();
  }
}
