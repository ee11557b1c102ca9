package org.mesohub.node;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cache.HeapParts;
import org.mesohub.cache.LayeredParts;
import org.mesohub.cache.MemcachedParts;
import org.mesohub.cache.PartStore;
import org.mesohub.cache.ResultCache;
import org.mesohub.config.NodeConfig;
import org.mesohub.heap.HeapPlan;

/** Creates the configured result cache. */
final class ResultCacheFactory {

  private ResultCacheFactory() {}

  static ResultCache of(Vertx vertx, NodeConfig config, LongSupplier steadyNanos) {
    long heapBytes = HeapPlan.HEAP_BYTES;
    return new ResultCache(
        vertx,
        new ResultCache.Settings(
            // Memcached is shared with other builds, which may encode the same rows differently.
            config.cache().memcached().isEmpty() ? Version.TEXT : Version.build(),
            config.cache().answerBytesMax(),
            ResultCache.sharedBytesMax(heapBytes, config.limits().queriesMax()),
            HeapPlan.SHARED_RESULTS.bytes()),
        store(config.cache(), heapBytes),
        steadyNanos);
  }

  private static @Nullable PartStore store(NodeConfig.Cache cache, long heapBytes) {
    if (!cache.enabled()) {
      return null;
    }
    List<MemcachedParts.Address> servers =
        cache.memcached().stream()
            .map(server -> new MemcachedParts.Address(server.host(), server.port()))
            .toList();
    var heap = new HeapParts(Math.min(cache.memoryBytes(), HeapPlan.RESULT_CACHE.of(heapBytes)));
    return servers.isEmpty() ? heap : new LayeredParts(heap, new MemcachedParts(servers));
  }
}
