package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.rubyeye.xmemcached.XMemcachedClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real memcached with a small item limit, and one that is full. */
class MemcachedLimitsIT {
  private static final int LARGE = PartStore.PART_BYTES_MAX;

  private final List<MemcachedServer> clients = new ArrayList<>();

  @AfterEach
  void close() {
    clients.forEach(MemcachedServer::close);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-I 512k", "-I 96k -o slab_chunk_max=16384", "-I 16k -o slab_chunk_max=16384"})
  void anotherNodeReadsPartsThatExceedTheItemLimit(String options) throws Exception {
    try (Memcached server = Memcached.start(64, List.of(options.split(" ", -1)))) {
      MemcachedServer writer = client(server);
      MemcachedServer reader = client(server);
      for (int length : new int[] {0, 100_000, LARGE, 16_384, 524_288}) {
        assertThat(roundTrip(writer, reader, "part." + length, value(length, length)))
            .isEqualTo(value(length, length));
      }
    }
  }

  @Test
  void aServerWithATinyLimitStaysInUseForSmallParts() throws Exception {
    try (Memcached server = Memcached.start(64, List.of("-I", "2k", "-o", "slab_chunk_max=1024"))) {
      MemcachedServer client = client(server);
      roundTrip(client, client, "small", value(1, 100));

      assertRefusalsAreNoOutage(client);

      assertThat(roundTrip(client, client, "medium", value(2, 9_000))).isEqualTo(value(2, 9_000));
    }
  }

  @Test
  void aFullServerThatMayNotEvictStillServesWhatItHas() throws Exception {
    try (Memcached server = Memcached.start(4, List.of("-M"))) {
      MemcachedServer client = client(server);
      roundTrip(client, client, "small", value(1, 100));

      assertRefusalsAreNoOutage(client);

      assertThat(statistic(server, "curr_items")).isLessThan(10);
      assertThat(roundTrip(client, client, "small", value(2, 100))).isEqualTo(value(1, 100));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-I 1m", "-I 64k -o slab_chunk_max=16384"})
  void aFullServerEvictsOldPartsAndNeverReturnsAPartialOne(String options) throws Exception {
    try (Memcached server = Memcached.start(8, List.of(options.split(" ", -1)))) {
      MemcachedServer client = client(server);
      for (int i = 0; i < 30; i++) {
        assertThat(roundTrip(client, client, "part." + i, value(i, LARGE)))
            .isEqualTo(value(i, LARGE));
      }
      assertThat(statistic(server, "evictions")).isPositive();
      for (int i = 0; i < 30; i++) {
        byte[] found = client.get("part." + i);
        assertThat(found == null || Arrays.equals(found, value(i, LARGE)))
            .as("part %d", i)
            .isTrue();
      }
    }
  }

  /**
   * Ten failed puts in a row leave the breaker closed; timeouts of a busy machine restart the
   * count.
   */
  private static void assertRefusalsAreNoOutage(MemcachedServer client) throws Exception {
    byte[] large = value(0, LARGE);
    int refusals = 0;
    for (int i = 0; i < 1_000 && refusals < 10; i++) {
      client.probe();
      long before = client.failures();
      client.put("large." + i, large);
      refusals = client.failures() > before && !client.isSilent() ? refusals + 1 : 0;
      Thread.sleep(10);
    }
    assertThat(refusals).isEqualTo(10);
  }

  /** Stores a value unless one is there. Repeats, because a busy machine can time out any call. */
  private static byte[] roundTrip(
      MemcachedServer writer, MemcachedServer reader, String key, byte[] value) throws Exception {
    for (int i = 0; i < 1_000; i++) {
      writer.probe();
      reader.probe();
      long before = reader.failures();
      byte[] found = reader.get(key);
      if (found != null) {
        return found;
      }
      if (reader.failures() == before) {
        writer.put(key, value);
      }
      Thread.sleep(Math.min(i, 10));
    }
    throw new AssertionError(key + " is never stored");
  }

  private MemcachedServer client(Memcached server) {
    var client = new MemcachedServer("127.0.0.1", server.port());
    clients.add(client);
    return client;
  }

  private static long statistic(Memcached server, String name) throws Exception {
    var direct = new XMemcachedClient("127.0.0.1", server.port());
    try {
      return Long.parseLong(direct.getStats(30_000).values().iterator().next().get(name));
    } finally {
      direct.shutdown();
    }
  }

  private static byte[] value(int seed, int length) {
    var value = new byte[length];
    new Random(seed).nextBytes(value);
    return value;
  }
}
