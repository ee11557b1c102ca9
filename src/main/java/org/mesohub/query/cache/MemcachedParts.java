package org.mesohub.query.cache;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.support.concurrent.Threads;

/**
 * Parts on memcached servers. Each key has its order of servers (rendezvous hashing) and is at the
 * first one that answers: when one goes, its keys alone go elsewhere.
 */
public final class MemcachedParts implements PartStore {
  /** Calls at once: the client's own way is to block for each. */
  private static final int GETS = 8;

  private static final int PUTS = 2;

  /** Calls that wait for a thread; more are not made. */
  private static final int WAITING_MAX = 256;

  /** Bytes of parts that wait to be put, or are; more are not put. */
  private static final long PUT_BYTES_MAX = 8 << 20;

  private static final int IDLE_SECONDS = 30;

  /** Responding servers are probed too, so that an idle node reports an outage. */
  private static final long PROBE_MS = 500;

  private final List<MemcachedServer> servers;
  private final ThreadPoolExecutor gets = threads(GETS);

  /** Of their own: they are large, and nobody waits for them. */
  private final ThreadPoolExecutor puts = threads(PUTS);

  private final ScheduledExecutorService probes = Threads.scheduler("mesohub-memcached-probe");
  private final AtomicLong putBytes = new AtomicLong();

  /** Where a memcached listens. */
  public record Address(String host, int port) {}

  /**
   * @param addresses at least one
   */
  public MemcachedParts(List<Address> addresses) {
    this.servers = addresses.stream().map(a -> new MemcachedServer(a.host(), a.port())).toList();
    probes.scheduleWithFixedDelay(
        () -> servers.forEach(MemcachedServer::probe), PROBE_MS, PROBE_MS, TimeUnit.MILLISECONDS);
  }

  private static ThreadPoolExecutor threads(int count) {
    return Threads.pool(
        "mesohub-memcached", count, IDLE_SECONDS, new ArrayBlockingQueue<>(WAITING_MAX));
  }

  /** Takes as long as a call may, the wait for a thread and for connections included. */
  @Override
  public Future<byte @Nullable []> get(String key) {
    long lateNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MemcachedServer.CALL_MS);
    return later(gets, () -> System.nanoTime() > lateNanos ? null : server(key).get(key))
        .timeout(MemcachedServer.CALL_MS, TimeUnit.MILLISECONDS)
        .recover(late -> Future.succeededFuture(null));
  }

  @Override
  public Future<Void> put(String key, byte[] part) {
    if (putBytes.addAndGet(part.length) > PUT_BYTES_MAX) {
      putBytes.addAndGet(-part.length);
      return Future.succeededFuture();
    }
    return this.<Void>later(
            puts,
            () -> {
              server(key).put(key, part);
              return null;
            })
        .onComplete(done -> putBytes.addAndGet(-part.length));
  }

  private MemcachedServer server(String key) {
    MemcachedServer best = servers.get(0);
    for (MemcachedServer server : servers) {
      boolean better = server.rank(key) > best.rank(key);
      if (server.isSilent() == best.isSilent() ? better : best.isSilent()) {
        best = server;
      }
    }
    return best;
  }

  private <T> Future<@Nullable T> later(ThreadPoolExecutor threads, Supplier<@Nullable T> call) {
    Promise<@Nullable T> promise =
        Vertx.currentContext() instanceof ContextInternal own ? own.promise() : Promise.promise();
    try {
      threads.execute(() -> {
        T answer = null;
        try {
          answer = call.get();
        } finally {
          promise.complete(answer);
        }
      });
    } catch (RejectedExecutionException e) {
      promise.complete(null);
    }
    return promise.future();
  }

  @Internal
  @Override
  public List<String> problems() {
    return servers.stream().flatMap(server -> server.problem().stream()).toList();
  }

  @Override
  public Held held() {
    return new Held(0, 0, servers.stream().mapToLong(MemcachedServer::failures).sum());
  }

  @Override
  public void close() {
    probes.shutdownNow();
    gets.shutdownNow();
    puts.shutdownNow();
    servers.forEach(MemcachedServer::close);
  }
}
