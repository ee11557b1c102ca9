package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.storage.store.EmbeddedMongo;

/** A node whose store takes nothing for a while. */
@Tag("long")
class StalledStoreIT {
  private static final int MIB = 1 << 20;

  /** Blocks on their way, and what the connection holds. */
  private static final int AHEAD_MIB_MAX = 24;

  @TempDir Path folder;

  @Test
  void who_sends_an_object_waits_for_the_store_and_goes_on_with_it() throws Exception {
    var bytes = new byte[(AHEAD_MIB_MAX + 8) * MIB];
    new Random(3).nextBytes(bytes);
    try (EmbeddedMongo store = EmbeddedMongo.open(folder.resolve("store"), 0);
        var valve = new Valve(store.port());
        var node =
            new NodeFixture(
                ConfigFile.parse(
                    "node",
                    """
                    data: %s
                    listen: 127.0.0.1:0
                    mongo: %s
                    """
                        .formatted(
                            folder.resolve("node"),
                            store
                                .connectionString()
                                .replace(
                                    ":" + store.port() + "/", ":" + valve.port() + "/mesohub")),
                    folder))) {
      var objects = new ObjectClient(node);
      objects.put("before", "", new byte[MIB]);

      valve.shut();
      var talk = node.talk(ObjectServiceGrpcClient.Put);
      talk.send(ObjectClient.header("radar", "t"));
      assertThat(talk.next().getDurable()).isZero();
      PutObjectRequest commit = ObjectClient.commit(bytes);
      var sent = new AtomicInteger();
      CompletableFuture<Void> sending =
          CompletableFuture.runAsync(() -> {
            for (int at = 0; at < bytes.length; at += MIB) {
              talk.send(ObjectClient.data(bytes, at, at + MIB));
              sent.incrementAndGet();
            }
            talk.send(commit);
          });
      int seen;
      do {
        seen = sent.get();
        Thread.sleep(1_000);
      } while (sent.get() > seen);
      assertThat(seen).isLessThanOrEqualTo(AHEAD_MIB_MAX);
      assertThat(node.status().getNode()).isNotEmpty();

      valve.open();
      sending.join();
      PutObjectResponse answer;
      do {
        answer = talk.next();
      } while (!answer.hasObject());
      assertThat(answer.getObject().getTreeHash()).isEqualTo(commit.getCommit().getTreeHash());
      assertThat(objects.get("radar", 0, 0)).isEqualTo(bytes);
    }
  }
}
