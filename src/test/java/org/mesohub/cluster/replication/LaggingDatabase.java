package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;

/**
 * Documents with generations. Whatever is asked becomes an event, which somebody runs at some time;
 * removals take two and may be given up between them.
 */
final class LaggingDatabase implements ChunkStore {
  private static final int LATENESS_MAX = 20;

  private final Random random;
  private final List<Runnable> events;
  private final Map<ChunkId, Long> generations = new HashMap<>();
  private long next;
  private int removed;

  LaggingDatabase(Random random, List<Runnable> events) {
    this.random = random;
    this.events = events;
  }

  boolean has(ChunkId id) {
    return generations.containsKey(id);
  }

  int removed() {
    return removed;
  }

  @Override
  public Future<Void> put(List<Blob> chunks) {
    return later(() -> {
      chunks.forEach(chunk -> generations.putIfAbsent(chunk.id(), next++));
      return null;
    });
  }

  @Override
  public Future<Void> replace(Blob chunk) {
    return later(() -> {
      generations.put(chunk.id(), next++);
      return null;
    });
  }

  @Override
  public Future<Void> delete(Collection<ChunkId> ids) {
    Promise<Void> done = Promise.promise();
    events.add(() -> {
      Map<ChunkId, Long> seen = new HashMap<>(generations);
      seen.keySet().retainAll(Set.copyOf(ids));
      boolean slow = random.nextInt(3) == 0;
      after(
          slow ? random.nextInt(LATENESS_MAX) : 0,
          () -> {
            seen.forEach((id, generation) -> {
              removed += generations.remove(id, generation) ? 1 : 0;
            });
            done.tryComplete();
          });
      if (slow) {
        events.add(() -> done.tryFail("no answer in time"));
      }
    });
    return done.future();
  }

  /** Puts an event off so many times. */
  private void after(int turns, Runnable event) {
    events.add(turns == 0 ? event : () -> after(turns - 1, event));
  }

  @Override
  public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
    return later(() -> {
      Set<ChunkId> here = new HashSet<>(ids);
      here.retainAll(generations.keySet());
      return here;
    });
  }

  private <T extends @Nullable Object> Future<T> later(Supplier<T> work) {
    Promise<T> done = Promise.promise();
    events.add(() -> done.complete(work.get()));
    return done.future();
  }

  @Override
  public Future<byte[]> get(ChunkId id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<Void> compact() {
    return Future.succeededFuture();
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture((long) generations.size());
  }

  @Override
  public Future<Void> probe() {
    throw new UnsupportedOperationException();
  }
}
