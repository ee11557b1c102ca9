package org.mesohub.api.access;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.mesohub.api.Refusal;
import org.mesohub.api.routing.TokenBucket;

/** Audits refused calls at a limited rate, so that a flood cannot fill the disk. Thread-safe. */
public final class RefusalLog {
  private final AddressLimiter perAddress = new AddressLimiter(10, 20);
  private final TokenBucket overall = new TokenBucket(120, 200);
  private final AtomicLong suppressed = new AtomicLong();
  private final LongSupplier nanoTime;

  public RefusalLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records a refusal, or counts it for {@link #flush}. */
  public void record(String action, String principal, String address, Refusal refusal) {
    long now = nanoTime.getAsLong();
    if (perAddress.tryAcquire(address, now) > 0 || overall.tryTake(now) > 0) {
      suppressed.incrementAndGet();
    } else {
      Audit.record(action, principal, address, "REFUSED", Map.of("reason", refusal.text()));
    }
  }

  /** Records how many refusals were left out since the last call. */
  public void flush() {
    long count = suppressed.getAndSet(0);
    if (count > 0) {
      Audit.record("suppressed-refusals", Audit.SYSTEM, "", "REFUSED", Map.of("count", count));
    }
  }
}
