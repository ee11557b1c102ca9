package org.mesohub.input.senders;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.access.AddressLimiter;
import org.mesohub.observation.StationKey;

/**
 * Limits the guessing of keys. An address with too many wrong keys is refused for the rest of a
 * minute, whatever key it sends. A station that last sent from there is exempt, so that it does not
 * suffer from a misconfigured console behind the same router. Not thread-safe.
 */
final class FailedKeys {
  static final int FAILURES_MAX = 20;
  static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int ADDRESSES_MAX = 50_000;

  private record Window(long startNanos, int failures) {}

  private final Cache<String, Window> windows =
      Caffeine.newBuilder().maximumSize(ADDRESSES_MAX).executor(Runnable::run).build();
  private final Map<StationKey, String> lastAddress = new HashMap<>();

  /**
   * Records an attempt; false if it is refused without revealing whether its key was right.
   *
   * @param station null for a wrong key
   */
  boolean admits(String address, @Nullable StationKey station, long nowNanos) {
    String client = AddressLimiter.key(address);
    Window window = windows.getIfPresent(client);
    if (window == null || nowNanos - window.startNanos >= WINDOW_NANOS) {
      window = new Window(nowNanos, 0);
    }
    if (window.failures >= FAILURES_MAX) {
      return station != null && client.equals(lastAddress.get(station));
    }
    if (station == null) {
      windows.put(client, new Window(window.startNanos, window.failures + 1));
    } else {
      lastAddress.put(station, client);
    }
    return true;
  }
}
