package org.mesohub.api.routing;

import java.util.HashMap;
import java.util.Map;

/**
 * A rate limiter per calling cluster. Unauthenticated callers can invent names, so all callers
 * beyond the first {@link #CALLERS_MAX} share one limit. Thread-safe.
 */
public final class CallerLimits {
  /** Maximum number of clusters with their own token bucket. */
  static final int CALLERS_MAX = 1_000;

  private final int perSecond;
  private final TokenBucket sharedBucket;
  private final Map<String, TokenBucket> callers = new HashMap<>();

  /**
   * @param perSecond queries per second that each cluster may send, at least 1
   */
  public CallerLimits(int perSecond) {
    this.perSecond = perSecond;
    this.sharedBucket = new TokenBucket(perSecond);
  }

  public int perSecond() {
    return perSecond;
  }

  /** Admits a query and returns 0, or returns the nanoseconds until the caller may retry. */
  public long tryTake(String caller, long nowNanos) {
    return bucketOf(caller).tryTake(nowNanos);
  }

  private synchronized TokenBucket bucketOf(String caller) {
    TokenBucket bucket = callers.get(caller);
    if (bucket == null && callers.size() < CALLERS_MAX) {
      bucket = new TokenBucket(perSecond);
      callers.put(caller, bucket);
    }
    return bucket == null ? sharedBucket : bucket;
  }
}
