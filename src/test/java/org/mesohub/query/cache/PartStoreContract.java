package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What every store of parts does. */
abstract class PartStoreContract {
  /** A store with room for 20 MB at least. */
  abstract PartStore store();

  @Test
  void givesWhatWasPut() throws Exception {
    PartStore store = store();
    var random = new Random(1);
    Map<String, byte[]> put = new HashMap<>();
    for (int length : new int[] {0, 1, 100, 65_536, PartStore.PART_BYTES_MAX}) {
      var part = new byte[length];
      random.nextBytes(part);
      String key = "AnswerWithALongNameAsTheyAreInFact-_" + length + ".0";
      put.put(key, part);
      assertThat(await(store.get(key))).as("%d bytes before", length).isNull();
      await(store.put(key, part));
    }
    for (Map.Entry<String, byte[]> one : put.entrySet()) {
      assertThat(kept(store, one.getKey(), one.getValue()))
          .as(one.getKey())
          .isEqualTo(one.getValue());
    }
  }

  @Test
  void servesManyAtOnce() throws Exception {
    PartStore store = store();
    List<Future<Void>> puts = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      puts.add(store.put("many." + i, new byte[] {(byte) i}));
    }
    for (Future<Void> one : puts) {
      await(one);
    }
    List<Future<byte[]>> gets = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      gets.add(store.get("many." + i));
    }
    for (int i = 0; i < 100; i++) {
      byte[] got = await(gets.get(i));
      assertThat(got == null || got[0] == i).as("part %d", i).isTrue();
      assertThat(kept(store, "many." + i, new byte[] {(byte) i})).containsExactly(i);
    }
  }

  /** A store may lose what it was given, or be too slow: it is given it again. */
  static byte[] kept(PartStore store, String key, byte[] part) throws Exception {
    for (int i = 0; i < 1_000; i++) {
      byte[] got = await(store.get(key));
      if (got != null) {
        return got;
      }
      await(store.put(key, part));
      Thread.sleep(10);
    }
    throw new AssertionError(key + " is never kept");
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
