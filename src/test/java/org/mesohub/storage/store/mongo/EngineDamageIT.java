package org.mesohub.storage.store.mongo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.Page;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.storage.store.StoreException;

/**
 * As long as a damaged store file opens, its chunks are intact or lost, and can be stored again.
 */
class EngineDamageIT {
  private static final int SEEDS = 12;

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    await(vertx.close());
  }

  @Test
  void damagedPagesCostTheirChunksAndNothingElse() throws Exception {
    damage(0, SEEDS);
  }

  @Test
  void aDamagedKeyOrTypeInTheIndexLosesNoChunk() throws Exception {
    List<Blob> blobs = blobs();
    String hex = blobs.stream().map(Blob::id).sorted().toList().get(blobs.size() / 3).hex();
    // An index entry is a type tag, a length and the id; in a document the id follows four bytes of
    // length.
    for (int offset : new int[] {0, -2}) {
      Path data = folder.resolve("offset" + offset);
      try (EmbeddedMongo engine = EmbeddedMongo.open(data, 0)) {
        with(engine, store -> await(store.put(blobs)));
      }
      byte[] file = Files.readAllBytes(data.resolve("store.mv"));
      int key = new String(file, StandardCharsets.ISO_8859_1).lastIndexOf("@" + hex) + 1;
      assertThat(key).isPositive();
      file[key + offset] = offset == 0 ? (byte) 'z' : (byte) -12;
      Files.write(data.resolve("store.mv"), file);

      assertThat(repair(data, blobs)).isZero();
    }
  }

  @Tag("slow")
  @Test
  void theSameWithManySeeds() throws Exception {
    damage(SEEDS, 240);
  }

  private void damage(int from, int to) throws Exception {
    List<Blob> blobs = blobs();
    Path original = folder.resolve("original");
    List<Long> pages = new ArrayList<>();
    try (EmbeddedMongo engine = EmbeddedMongo.open(original, 0)) {
      with(
          engine,
          store -> {
            for (int i = 0; i < blobs.size(); i += 30) {
              await(store.put(blobs.subList(i, i + 30)));
            }
          });
      for (String name : engine.store().getMapNames()) {
        if (name.contains("." + MongoChunkStore.COLLECTION)) {
          leaves(engine.store(), engine.store().openMap(name).getRootPage(), pages);
        }
      }
    }
    int lossy = 0;
    for (int seed = from; seed < to; seed++) {
      Path copy = Files.createDirectory(folder.resolve("seed" + seed));
      try (Stream<Path> files = Files.list(original)) {
        for (Path file : files.toList()) {
          Files.copy(file, copy.resolve(file.getFileName()));
        }
      }
      byte[] bytes = Files.readAllBytes(copy.resolve("store.mv"));
      Files.write(copy.resolve("store.mv"), damaged(bytes, pages, seed));
      try {
        lossy += repair(copy, blobs) > 0 ? 1 : 0;
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(lossy).as("seeds that cost chunks").isGreaterThan((to - from) / 4);
  }

  /** Offsets in the file of the pages below a root. */
  private static void leaves(MVStore store, Page<Object, Object> page, List<Long> offsets) {
    for (int i = 0; i < page.getRawChildPageCount(); i++) {
      long position = page.getChildPagePos(i);
      String chunk =
          store
              .getLayoutMap()
              .get("chunk." + Integer.toHexString(DataUtils.getPageChunkId(position)));
      if (chunk != null) {
        offsets.add(
            4_096 * DataUtils.readHexLong(DataUtils.parseMap(chunk), "block", 0)
                + DataUtils.getPageOffset(position));
      }
      leaves(store, page.getChildPage(i), offsets);
    }
  }

  private static byte[] damaged(byte[] file, List<Long> pages, int seed) {
    var random = new Random(seed * 7_919L);
    int page = Math.toIntExact(pages.get(random.nextInt(pages.size())));
    switch (seed % 6) {
      case 0 -> file[page + random.nextInt(10)] ^= (byte) 0xff; // its header
      case 1, 2 -> file[page + 10 + random.nextInt(110)] ^= (byte) (1 << random.nextInt(8));
      case 3 -> Arrays.fill(file, page, page + 200, (byte) 0);
      case 4 ->
          Arrays.fill(
              file, file.length - 1 - random.nextInt(file.length / 2), file.length, (byte) 0);
      default -> {
        return Arrays.copyOf(file, file.length - 1 - random.nextInt(file.length / 2));
      }
    }
    return file;
  }

  /** Gives the number of chunks that were lost. */
  private int repair(Path data, List<Blob> blobs) {
    List<Blob> lost = new ArrayList<>();
    try (EmbeddedMongo engine = EmbeddedMongo.open(data, 0)) {
      with(
          engine,
          store -> {
            await(store.list(null, 1_000));
            await(store.present(blobs.stream().map(Blob::id).toList()));
            for (Blob blob : blobs) {
              try {
                assertThat(await(store.get(blob.id()))).isEqualTo(blob.bytes());
              } catch (StoreException e) {
                assertThat(e.reason())
                    .as(e.getMessage())
                    .isIn(StoreException.Reason.NOT_FOUND, StoreException.Reason.CORRUPT);
                lost.add(blob);
              }
            }
            await(store.put(lost));
            await(store.delete(blobs.subList(0, 100).stream().map(Blob::id).toList()));
          });
      engine.compact(Duration.ofMillis(50));
      assertThat(engine.problem()).isEmpty();
    }
    try (EmbeddedMongo engine = EmbeddedMongo.open(data, 0)) {
      with(
          engine,
          store ->
              blobs
                  .subList(100, blobs.size())
                  .forEach(
                      blob -> assertThat(await(store.get(blob.id()))).isEqualTo(blob.bytes())));
    }
    return lost.size();
  }

  private void with(EmbeddedMongo engine, Consumer<ChunkStore> work) {
    var verticle =
        new MongoVerticle(patient(engine.connectionString()), engine, Future::succeededFuture);
    String id = await(vertx.deployVerticle(verticle));
    try {
      work.accept(verticle.chunks());
    } finally {
      await(vertx.undeploy(id));
    }
  }

  private static List<Blob> blobs() {
    var random = new Random(1);
    List<Blob> blobs = new ArrayList<>();
    for (int i = 0; i < 240; i++) {
      byte[] bytes = new byte[i % 24 == 0 ? 20_000 : 200 + random.nextInt(800)];
      random.nextBytes(bytes);
      blobs.add(new Blob(ChunkId.of(bytes), bytes));
    }
    return blobs;
  }

  private static <T> T await(Future<T> future) {
    return Blocking.await(future, 60_000, "the store");
  }
}
