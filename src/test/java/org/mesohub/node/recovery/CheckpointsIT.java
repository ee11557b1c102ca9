package org.mesohub.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import com.google.protobuf.ByteString;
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
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.storage.store.CheckpointStore;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoVerticle;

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
      Checkpoints.Head head = checkpoints.write(image(first, last), true);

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
    checkpoints.write(image(1, 1_030), true);
    checkpoints.write(image(1, 1_040), true);
    List<String> before = pages();

    Checkpoints.Head head = checkpoints.write(image(1, 1_050), true);

    assertThat(pages()).isEqualTo(before);
    assertThat(head.content().getBytes()).isEqualTo(image(1_025, 1_050).encode().size());
  }

  @Test
  void aDamagedPageShortensTheJournalOnlyIfItsCopyIsLostToo() {
    checkpoints.write(image(1, 400), true);
    byte[] second =
        checkpoints.write(image(1, 410), true).content().getJournalPages(1).toByteArray();
    String hash = HexFormat.of().formatHex(second);

    store.put("journal-0-" + hash, new byte[9]).await();
    assertNewest(image(1, 410));

    store.delete(List.of("journal-1-" + hash)).await();
    assertThat(checkpoints.readIntact()).isEmpty();
    assertNewest(image(257, 410));
  }

  @Test
  void prefersAnIntactCheckpointToANewerOneWithALostPage() {
    checkpoints.write(image(1, 250), true);
    byte[] added =
        checkpoints.write(image(1, 260), true).content().getJournalPages(1).toByteArray();

    store.delete(List.of("journal-0-" + HexFormat.of().formatHex(added))).await();

    assertNewest(image(1, 250));
  }

  @Test
  void replacesDamagedPagesAfterAStart() {
    checkpoints.write(image(1, 300), true);
    checkpoints.write(image(1, 301), true);
    pages().forEach(name -> store.put(name, new byte[9]).await());

    var restarted = new Checkpoints(store);
    restarted.write(image(1, 302), true);
    restarted.write(image(1, 303), true);

    assertNewest(image(1, 303));
    assertThat(pages()).hasSize(4).noneMatch(name -> store.get(name).await().length == 9);
  }

  @Test
  void interruptedWritesKeepTheLastCheckpointAndDoNotPileUp() {
    for (int first = 1; first < 4; first++) {
      interrupt(image(first, 300));
      assertThat(store.names().await()).hasSize(3);
    }
    checkpoints.write(image(4, 300), true);
    for (int first = 130; first < 134; first++) {
      interrupt(image(first, 400));
      assertNewest(image(4, 300));
      assertThat(store.names().await()).hasSize(7);
    }
  }

  @Test
  void aCheckpointOfFormatOneRemovesThePagesOfFormatTwo() {
    new CheckpointWriter(checkpoints, null, () -> image(1, 300)).close();
    assertThat(checkpoints.heads().get(0).content().getFormat()).isEqualTo(2);
    assertNewest(image(1, 300));

    checkpoints.write(image(1, 300));
    assertThat(checkpoints.write(image(1, 300)).content().getFormat()).isOne();
    assertNewest(image(1, 300));
    assertThat(pages()).isEmpty();
  }

  @Test
  void refusesALaterFormat() {
    var head = checkpoints.write(image(1, 300), true);
    ByteString later = head.content().toBuilder().setFormat(3).build().toByteString();
    store
        .put(
            head.number() + "-head",
            JournalPages.hash(later.toByteArray()).concat(later).toByteArray())
        .await();

    assertThatThrownBy(checkpoints::readNewest).isInstanceOf(Checkpoints.LaterFormat.class);
  }

  private void interrupt(CatalogueImage image) {
    store.delete(List.of(checkpoints.write(image, true).number() + "-head")).await();
  }

  private void assertNewest(CatalogueImage expected) {
    assertThat(checkpoints.readNewest().orElseThrow().encode()).isEqualTo(expected.encode());
  }

  private List<String> pages() {
    return store.names().await().stream().filter(name -> name.startsWith("journal-")).toList();
  }

  private static CatalogueImage image(long first, long last) {
    var records =
        LongStream.rangeClosed(first, last)
            .mapToObj(commit -> CommitRecord.newBuilder().setCommit(commit).build().toByteString());
    return new CatalogueImage(
        LogHistory.at(1, 1), CatalogueImage.EMPTY.state().withJournal(records.toList()));
  }
}
