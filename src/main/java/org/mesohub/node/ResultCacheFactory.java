package org.mesohub.node;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.query.cache.HeapParts;
import org.mesohub.query.cache.LayeredParts;
import org.mesohub.query.cache.MemcachedParts;
import org.mesohub.query.cache.PartStore;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.support.heap.HeapPlan;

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
