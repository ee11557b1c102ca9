package org.mesohub.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemcachedFragmentsTest {
  @Test
  void joinsExactlyTheFragmentsOfOneWrite() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      int limit = 1_024 << random.nextInt(4);
      var value = new byte[limit + random.nextInt(20 * limit)];
      random.nextBytes(value);
      String key = "k".repeat(1 + random.nextInt(200));
      Map<String, byte[]> items = new HashMap<>(MemcachedFragments.split(key, value, limit, 1));
      MemcachedFragments index = MemcachedFragments.index(key, items.get(key));

      assertThat(items.values()).allMatch(item -> item.length + key.length() + 80 < limit);
      assertThat(CacheEnvelope.open(key, items.get(key))).isNull();
      assertThat(MemcachedFragments.index("other", items.get(key))).isNull();
      assertThat(index.join(items)).as("seed %d", seed).isEqualTo(value);

      String victim = index.keys().get(random.nextInt(index.count()));
      items.put(victim, MemcachedFragments.split(key, value, limit, 2).get(victim));
      assertThat(index.join(items)).as("another write, seed %d", seed).isNull();
      items.remove(victim);
      assertThat(index.join(items)).as("evicted, seed %d", seed).isNull();
    }
  }
}
