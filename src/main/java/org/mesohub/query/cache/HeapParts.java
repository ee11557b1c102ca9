package org.mesohub.query.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** Parts on this node's heap; those asked for often stay when it is full (W-TinyLFU). */
public class HeapParts implements PartStore {
  /** Parts unused for this long are dropped, so that an idle node holds little. */
  private static final Duration IDLE_MAX = Duration.ofMinutes(10);

  /** What an entry weighs beside its bytes. */
  private static final int ENTRY_BYTES = 200;

  private final LongAdder evictions = new LongAdder();
  private final Cache<String, byte[]> parts;

  @SuppressWarnings("unused") // see HeapPool.lend
  private final LongConsumer resize;

  /**
   * @param bytesMax heap that parts may take
   */
  public HeapParts(long bytesMax) {
    this.parts =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .weigher((String key, byte[] part) -> ENTRY_BYTES + part.length)
            .expireAfterAccess(IDLE_MAX)
            .scheduler(Scheduler.systemScheduler())
            .evictionListener((key, part, cause) -> evictions.increment())
            .executor(Runnable::run)
            .build();
    var eviction = parts.policy().eviction().orElseThrow();
    this.resize =
        HeapPool.PROCESS.lend(
            HeapPlan.RESULT_CACHE, limit -> eviction.setMaximum(Math.min(bytesMax, limit)));
  }

  @Override
  public Future<byte @Nullable []> get(String key) {
    return Future.succeededFuture(parts.getIfPresent(key));
  }

  @Override
  public Future<Void> put(String key, byte[] part) {
    parts.put(key, part);
    return Future.succeededFuture();
  }

  @Override
  public Held held() {
    long bytes =
        parts.policy().eviction().stream().mapToLong(e -> e.weightedSize().orElse(0)).sum();
    return new Held(bytes, evictions.sum(), 0);
  }

  @Override
  public void close() {
    parts.invalidateAll();
  }
}
