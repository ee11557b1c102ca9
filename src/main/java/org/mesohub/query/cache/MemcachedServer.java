package org.mesohub.query.cache;

import com.google.code.yanf4j.core.impl.StandardSocketOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import net.rubyeye.xmemcached.MemcachedClient;
import net.rubyeye.xmemcached.XMemcachedClientBuilder;
import net.rubyeye.xmemcached.exception.MemcachedException;
import net.rubyeye.xmemcached.exception.MemcachedServerException;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.concurrent.Breaker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One memcached. After some calls without an answer it is not asked for a while, then by one call
 * at a time. What comes back is believed only with its key and checksum: a server can be restarted,
 * shared with others, or broken. A server that refuses an item, as too large or for lack of memory,
 * stays in use. Each round trip blocks for {@link #CALL_MS} at most; thread-safe.
 */
final class MemcachedServer {
  /** Longest wait for an answer, milliseconds: by then computing is as good. */
  static final long CALL_MS = 200;

  private static final Logger LOG = LoggerFactory.getLogger(MemcachedServer.class);

  /**
   * Without them a large value takes many round trips, and each waits for the last one's packet.
   */
  private static final int SOCKET_BUFFER_BYTES = 1 << 20;

  private static final int CONNECTIONS = 4;

  /** Longest wait for each connection; they are made one after the other. */
  private static final long CONNECT_MS = 250;

  /** Pause between two tries to connect, milliseconds. */
  private static final long RECONNECT_MS = 1_000;

  /** Values that nobody has asked for go by themselves; this is for those of deleted rows. */
  private static final int KEPT_SECONDS = 24 * 60 * 60;

  private static final int FAILURES_MAX = 3;
  private static final long PAUSE_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The default and the minimum of memcached's {@code -I}. */
  private static final int ITEM_BYTES_DEFAULT = 1 << 20;

  private static final int ITEM_BYTES_MIN = 1 << 10;

  private final String name;
  private volatile InetSocketAddress address;
  private final Breaker breaker = new Breaker(FAILURES_MAX, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
  private final LongAdder failures = new LongAdder();
  private final AtomicBoolean refusalLogged = new AtomicBoolean();

  /** A power of two, lowered whenever the server refuses an item as too large. */
  private final AtomicInteger itemBytesMax = new AtomicInteger(ITEM_BYTES_DEFAULT);

  private @Nullable MemcachedClient client;
  private boolean closed;
  private final AtomicBoolean silent = new AtomicBoolean();
  private volatile boolean garbage;

  /** Something that is asked of the server. */
  private interface Call<T> {
    T with(MemcachedClient client)
        throws TimeoutException, InterruptedException, MemcachedException, IOException;
  }

  MemcachedServer(String host, int port) {
    this.name = host + ":" + port;
    this.address = new InetSocketAddress(host, port);
  }

  /** Where a key's place is among servers: each key has its own order of them. */
  long rank(String key) {
    long mixed = key.hashCode() * 0x9E3779B97F4A7C15L + name.hashCode() * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Whether it does not answer. */
  boolean isSilent() {
    return breaker.isOpen();
  }

  /** Calls without an answer, values that were refused, and answers that were not what was put. */
  long failures() {
    return failures.sum();
  }

  byte @Nullable [] get(String key) {
    byte[] stored = call(memcached -> memcached.get(key, CALL_MS, RawBytesTranscoder.TRANSCODER));
    if (stored == null) {
      return null;
    }
    byte[] value = CacheEnvelope.open(key, stored);
    if (value == null) {
      MemcachedFragments index = MemcachedFragments.index(key, stored);
      if (index != null) {
        Map<String, byte[]> items =
            call(memcached -> memcached.get(index.keys(), CALL_MS, RawBytesTranscoder.TRANSCODER));
        return items == null ? null : index.join(items);
      }
      failures.increment();
      if (!garbage) {
        garbage = true;
        LOG.warn(
            "memcached {} returned an entry that failed verification; such entries are ignored",
            name);
      }
    }
    return value;
  }

  void put(String key, byte[] value) {
    call(memcached -> store(memcached, key, value));
  }

  /** Stores a value, in fragments if necessary; false if the server refuses it. */
  private boolean store(MemcachedClient memcached, String key, byte[] value)
      throws TimeoutException, InterruptedException, MemcachedException {
    int limit = itemBytesMax.get();
    Map<String, byte[]> items =
        MemcachedFragments.split(key, value, limit, ThreadLocalRandom.current().nextLong());
    if (items.isEmpty()) {
      refused("its item limit is too small for " + value.length + " bytes. Raise -I to 1m.");
      return false;
    }
    try {
      for (Map.Entry<String, byte[]> item : items.entrySet()) {
        memcached.set(
            item.getKey(), KEPT_SECONDS, item.getValue(), RawBytesTranscoder.TRANSCODER, CALL_MS);
      }
      return true;
    } catch (MemcachedServerException e) {
      String reason = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
      if (reason.contains("too large") && limit > ITEM_BYTES_MIN) {
        if (itemBytesMax.compareAndSet(limit, limit / 2) && limit == ITEM_BYTES_DEFAULT) {
          LOG.info(
              "memcached {} has an item limit (-I) below 1 MiB; large entries are split", name);
        }
        return store(memcached, key, value);
      }
      if (!reason.contains("out of memory")) {
        throw e;
      }
      refused("it is out of memory. Raise -m, and run it without -M so that it evicts.");
      return false;
    }
  }

  private void refused(String reason) {
    failures.increment();
    if (!refusalLogged.getAndSet(true)) {
      LOG.warn("memcached {} does not store some results: {}", name, reason);
    }
  }

  /** Why it is not used, for the operator; empty while it responds. */
  Optional<String> problem() {
    return isSilent()
        ? Optional.of("memcached is unavailable: " + name + " does not respond")
        : Optional.empty();
  }

  /**
   * Checks that it responds; a silent one only after its pause, and at its name's current address.
   */
  void probe() {
    if (breaker.tryCall(System.nanoTime())) {
      var current =
          isSilent() ? new InetSocketAddress(address.getHostString(), address.getPort()) : address;
      if (!current.isUnresolved() && !current.equals(address)) {
        address = current;
        disconnect();
      }
      answered(memcached -> memcached.get("mesohub", CALL_MS, RawBytesTranscoder.TRANSCODER));
    }
  }

  /** Null when it did not answer, or is not asked. */
  private <T> @Nullable T call(Call<T> call) {
    return isSilent() ? null : answered(call);
  }

  private <T> @Nullable T answered(Call<T> call) {
    try {
      T answer = call.with(connected());
      breaker.succeeded();
      if (silent.compareAndSet(true, false)) {
        // It may have been restarted with other limits.
        itemBytesMax.set(ITEM_BYTES_DEFAULT);
        refusalLogged.set(false);
        LOG.info("memcached {} responds again", name);
      }
      return answer;
    } catch (InterruptedException e) {
      breaker.released();
      Thread.currentThread().interrupt();
      return null;
    } catch (TimeoutException | MemcachedException | IOException | RuntimeException e) {
      failed(e);
      return null;
    }
  }

  private void failed(Exception cause) {
    failures.increment();
    breaker.failed(System.nanoTime());
    problem()
        .filter(problem -> !silent.getAndSet(true))
        .ifPresent(problem ->
            LOG.warn("{}; queries are recomputed until it does: {}", problem, cause.toString()));
  }

  private synchronized MemcachedClient connected() throws IOException {
    if (closed) {
      throw new IOException("closed");
    }
    if (client == null) {
      var builder = new XMemcachedClientBuilder(List.of(address));
      builder.setSocketOption(StandardSocketOption.TCP_NODELAY, true);
      builder.setSocketOption(StandardSocketOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
      builder.setSocketOption(StandardSocketOption.SO_SNDBUF, SOCKET_BUFFER_BYTES);
      builder.setConnectionPoolSize(CONNECTIONS);
      builder.setConnectTimeout(CONNECT_MS);
      builder.setHealSessionInterval(RECONNECT_MS);
      builder.setOpTimeout(CALL_MS);
      client = builder.build();
      client.setEnableHeartBeat(false);
    }
    return client;
  }

  synchronized void close() {
    closed = true;
    disconnect();
  }

  private synchronized void disconnect() {
    try {
      if (client != null) {
        client.shutdown();
      }
    } catch (IOException e) {
      LOG.debug("memcached {} did not close cleanly", name, e);
    }
    client = null;
  }
}
