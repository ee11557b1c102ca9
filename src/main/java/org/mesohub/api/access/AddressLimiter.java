package org.mesohub.api.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.netty.util.NetUtil;
import java.util.HexFormat;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.TokenBucket;

/** A token bucket for each IPv4 address and IPv6 /64 network. Thread-safe. */
public final class AddressLimiter {
  /** Beyond this, the least frequent callers get a full bucket again. */
  private static final int ADDRESSES_MAX = 50_000;

  private static final int IPV6_PREFIX_BYTES = 8;

  private final int perMinute;
  private final int burst;
  private final Cache<String, TokenBucket> buckets =
      Caffeine.newBuilder().maximumSize(ADDRESSES_MAX).executor(Runnable::run).build();

  public AddressLimiter(int perMinute, int burst) {
    this.perMinute = perMinute;
    this.burst = burst;
  }

  /** Counts a request; fails as OVERLOADED if the address has exceeded its rate. */
  public void admit(String address, long nowNanos) {
    long waitNanos = tryAcquire(address, nowNanos);
    if (waitNanos > 0) {
      throw ApiException.overloaded(
          "%s exceeds the rate limit of %d anonymous requests per minute: try again in %d ms, or send a token"
              .formatted(address, perMinute, 1 + waitNanos / 1_000_000));
    }
  }

  /** Returns 0 if the request may proceed, else the nanoseconds until one may. */
  long tryAcquire(String address, long nowNanos) {
    return buckets.get(key(address), absent -> new TokenBucket(perMinute, burst)).tryTake(nowNanos);
  }

  /** What counts as one client: an IPv4 address or an IPv6 /64 network. */
  public static String key(String address) {
    byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes == null
        ? address
        : HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_PREFIX_BYTES));
  }
}
