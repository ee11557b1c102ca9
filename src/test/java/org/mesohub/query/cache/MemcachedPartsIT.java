package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.rubyeye.xmemcached.MemcachedClient;
import net.rubyeye.xmemcached.XMemcachedClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.mesohub.query.cache.MemcachedParts.Address;

class MemcachedPartsIT extends PartStoreContract {
  private static Memcached server;

  private final List<PartStore> opened = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    server = Memcached.start(64);
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @AfterEach
  void close() {
    opened.forEach(PartStore::close);
  }

  @Override
  PartStore store() {
    return store(server.port());
  }

  private PartStore store(int... ports) {
    var addresses = new ArrayList<Address>();
    for (int port : ports) {
      addresses.add(new Address("127.0.0.1", port));
    }
    var store = new MemcachedParts(addresses);
    opened.add(store);
    return store;
  }

  @Test
  void takesGarbageAndValuesOfOtherKeysForNothing() throws Exception {
    PartStore store = store();
    kept(store, "mine", new byte[] {1, 2, 3});
    kept(store, "other", new byte[] {4, 5, 6});
    MemcachedClient direct = new XMemcachedClient("127.0.0.1", server.port());
    try {
      byte[] whole = direct.get("mine", 5_000, RawBytesTranscoder.TRANSCODER);
      byte[] others = direct.get("other", 5_000, RawBytesTranscoder.TRANSCODER);
      List<byte[]> wrong = new ArrayList<>(List.of(new byte[0], new byte[1_000], others));
      for (int i = 0; i < whole.length; i++) {
        byte[] flipped = whole.clone();
        flipped[i] ^= 1;
        wrong.add(flipped);
        wrong.add(java.util.Arrays.copyOf(whole, i));
      }
      for (byte[] bytes : wrong) {
        direct.set("mine", 0, bytes, RawBytesTranscoder.TRANSCODER, 5_000);
        assertThat(await(store.get("mine"))).as("%d bytes", bytes.length).isNull();
      }
      direct.set("mine", 0, whole, RawBytesTranscoder.TRANSCODER, 5_000);
      assertThat(kept(store, "mine", new byte[] {1, 2, 3})).containsExactly(1, 2, 3);
    } finally {
      direct.shutdown();
    }
    assertThat(store.held().failures()).isPositive();
  }

  @Test
  void goesOnWithoutAServerAndComesBackToIt() throws Exception {
    try (Memcached fragile = Memcached.start(64)) {
      PartStore store = store(fragile.port());
      assertThat(kept(store, "a", new byte[] {1})).containsExactly(1);
      for (boolean hangs : new boolean[] {false, true}) {
        if (hangs) {
          fragile.freeze();
        } else {
          fragile.kill();
        }
        for (int i = 0; i < 1_000; i++) { // far too many to wait for each
          assertThat(await(store.get("a"))).isNull();
        }
        if (hangs) {
          fragile.thaw();
        } else {
          fragile.start();
        }
        assertThat(kept(store, "a", new byte[] {1})).containsExactly(1);
      }
    }
  }

  @Test
  void holdsLittleThatWaitsToBePut() throws Exception {
    try (Memcached hanging = Memcached.start(64)) {
      PartStore store = store(hanging.port());
      assertThat(kept(store, "a", new byte[] {1})).containsExactly(1);
      hanging.freeze();
      List<Future<Void>> puts = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        puts.add(store.put("big." + i, new byte[PartStore.PART_BYTES_MAX]));
      }
      long givenUp = puts.stream().filter(Future::isComplete).count();
      hanging.thaw();
      assertThat(givenUp).isGreaterThan(80);
      assertThat(kept(store, "b", new byte[] {2})).containsExactly(2);
    }
  }

  @Test
  void whatComesLateIsRightOrMissing() throws Exception {
    try (var link = new SlowLink(server.port())) {
      PartStore store = store(link.port());
      for (int i = 0; i < 20; i++) {
        kept(store, "late." + i, new byte[] {(byte) i});
      }
      for (long delay : new long[] {20, 2 * MemcachedServer.CALL_MS}) {
        link.delayMillis = delay;
        List<Future<byte[]>> gets = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
          gets.add(store.get("late." + i % 20));
        }
        for (int i = 0; i < 400; i++) {
          byte[] got = await(gets.get(i));
          assertThat(got == null || got[0] == i % 20).as("get %d", i).isTrue();
        }
      }
      link.delayMillis = 0;
      assertThat(kept(store, "late.3", new byte[] {3})).containsExactly(3);
    }
  }

  @Test
  void sharesKeysAmongServersAndMovesThoseOfOneThatGoes() throws Exception {
    try (Memcached second = Memcached.start(64)) {
      PartStore store = store(server.port(), second.port());
      for (int i = 0; i < 100; i++) {
        kept(store, "shared." + i, new byte[] {(byte) i});
      }
      second.kill();
      // Counted at the server: through the store, a call that times out looks like a missing key.
      List<String> keys = IntStream.range(0, 100).mapToObj(i -> "shared." + i).toList();
      MemcachedClient direct = new XMemcachedClient("127.0.0.1", server.port());
      Set<String> staying;
      try {
        staying = direct.get(keys, 30_000, RawBytesTranscoder.TRANSCODER).keySet();
      } finally {
        direct.shutdown();
      }
      assertThat(staying).as("keys of the server that stays").hasSizeBetween(11, 89);
      for (String key : staying) {
        for (int i = 0; await(store.get(key)) == null; i++) {
          assertThat(i).as("reads of %s", key).isLessThan(3_000);
          Thread.sleep(10);
        }
      }
      for (int i = 0; i < 100; i++) {
        assertThat(kept(store, "shared." + i, new byte[] {(byte) i})).containsExactly(i);
      }
    }
  }

  @Test
  void losesWhatDoesNotFit() throws Exception {
    try (Memcached small = Memcached.start(8)) {
      PartStore store = store(small.port());
      var part = new byte[PartStore.PART_BYTES_MAX];
      for (int i = 0; i < 50; i++) {
        part[0] = (byte) i;
        await(store.put("big." + i, part));
        byte[] got = await(store.get("big." + i));
        assertThat(got == null || got[0] == i).as("part %d", i).isTrue();
      }
    }
  }
}
