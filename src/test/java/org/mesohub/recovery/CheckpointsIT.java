package org.mesohub.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.store.ChunkStoreContract.patient;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.CatalogueImage;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.store.CheckpointStore;
import org.mesohub.store.EmbeddedMongo;
import org.mesohub.store.MongoVerticle;

class CheckpointsIT {
  private final Vertx vertx = Vertx.vertx();
  private EmbeddedMongo mongo;
  private CheckpointStore store;
  private Checkpoints checkpoints;

  @BeforeEach
  void open(@TempDir Path folder) {
    mongo = EmbeddedMongo.open(folder, 0);
    var database =
        new MongoVerticle(patient(mongo.connectionString()), mongo, Future::succeededFuture);
    vertx.deployVerticle(database).await();
    store = database.checkpoints();
    checkpoints = new Checkpoints(store);
  }

  @AfterEach
  void close() {
    vertx.close().await();
    mongo.close();
  }

  @Test
  void keepsExactlyThePagesOfTwoCheckpointsWhileTheJournalMoves() {
    var random = new Random(1);
    long first = 1;
    long last = 300;
    for (int step = 0; step < 12; step++) {
      first += random.nextInt(100);
      last += random.nextInt(200);
      Checkpoints.Head head = checkpoints.write(image(first, last));

      assertNewest(image(first, last));
      assertThat(pages())
          .hasSize(
              checkpoints.heads().stream()
                  .mapToInt(one -> one.content().getJournalPagesCount())
                  .sum());
      if (step % 3 == 2) { // as after a crash before the head was written
        store.delete(List.of(head.number() + "-head")).await();
      }
    }
  }

  @Test
  void writesOnlyTheEndOfAGrowingJournal() {
    checkpoints.write(image(1, 1_030));
    checkpoints.write(image(1, 1_040));
    List<String> before = pages();

    Checkpoints.Head head = checkpoints.write(image(1, 1_050));

    assertThat(pages()).isEqualTo(before);
    assertThat(head.content().getBytes()).isEqualTo(image(1_025, 1_050).encode().size());
  }

  @Test
  void aDamagedPageShortensTheJournalOnlyIfItsCopyIsLostToo() {
    checkpoints.write(image(1, 400));
    byte[] second = checkpoints.write(image(1, 410)).content().getJournalPages(1).toByteArray();
    String hash = HexFormat.of().formatHex(second);

    store.put("journal-0-" + hash, new byte[9]).await();
    assertNewest(image(1, 410));

    store.delete(List.of("journal-1-" + hash)).await();
    assertNewest(image(257, 410));
  }

  private void assertNewest(CatalogueImage expected) {
    assertThat(checkpoints.readNewest().orElseThrow().encode()).isEqualTo(expected.encode());
  }

  private List<String> pages() {
    return store.names().await().stream().filter(JournalPages::isPage).toList();
  }

  private static CatalogueImage image(long first, long last) {
    var records =
        LongStream.rangeClosed(first, last)
            .mapToObj(commit -> CommitRecord.newBuilder().setCommit(commit).build().toByteString());
    return new CatalogueImage(
        CatalogueImage.EMPTY.history(), CatalogueImage.EMPTY.state().withJournal(records.toList()));
  }
}
