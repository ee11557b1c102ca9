package org.mesohub.query.cache;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * Keeps bytes for a while under keys that are never used for other bytes. Threading: any, and
 * nothing blocks; futures complete on the caller's Vert.x context. There are no failures: what
 * cannot be got, or is not what was put, is not there.
 */
public interface PartStore {
  /** Longest value, bytes: memcached takes 1 MiB with all that goes with it. */
  int PART_BYTES_MAX = 900_000;

  /** Bytes that were put under a key; null when they are not there. They are not to be changed. */
  Future<byte @Nullable []> get(String key);

  /** Keeps some bytes, perhaps; completes when it is done or given up. */
  Future<Void> put(String key, byte[] part);

  /** What it holds and has done. */
  Held held();

  /** A line for each server that is down. */
  @Internal
  default List<String> problems() {
    return List.of();
  }

  /** Lets go of connections and threads. */
  void close();

  /**
   * What a store holds and has done.
   *
   * @param bytes on this node's heap
   * @param evictions parts that had to make room; those of servers are not known
   * @param failures calls of servers that were not answered, or not with what was put
   */
  record Held(long bytes, long evictions, long failures) {}
}
