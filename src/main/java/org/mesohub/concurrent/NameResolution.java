package org.mesohub.concurrent;

import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import org.mesohub.Internal;

/**
 * Lets a new connection find a host that has moved. By default Vert.x reads {@code /etc/hosts} only
 * once, and caches a DNS record for its whole time to live.
 */
@Internal(shared = true)
public final class NameResolution {
  /** Vert.x 5.0 compares this period with {@link System#nanoTime}. */
  private static final int HOSTS_REFRESH_NANOS = 1_000_000_000;

  private static final int DNS_CACHE_SECONDS = 10;

  private NameResolution() {}

  /** The base options of every Vert.x instance that connects to other machines. */
  public static VertxOptions vertxOptions() {
    return new VertxOptions()
        .setAddressResolverOptions(
            new AddressResolverOptions()
                .setHostsRefreshPeriod(HOSTS_REFRESH_NANOS)
                .setCacheMaxTimeToLive(DNS_CACHE_SECONDS));
  }
}
