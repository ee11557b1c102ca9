package org.mesohub.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.node.CapturedLog;

class AddressLimiterTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void an_address_gets_its_burst_and_then_its_rate() {
    var limiter = new AddressLimiter(30, 5);
    assertThat(
            LongStream.rangeClosed(0, 6_000)
                .filter(step -> limiter.tryAcquire("192.0.2.1", step * SECOND / 100) == 0))
        .hasSize(5 + 30);
    assertThat(limiter.tryAcquire("192.0.2.1", 60 * SECOND)).isEqualTo(2 * SECOND);
    assertThat(limiter.tryAcquire("192.0.2.2", 60 * SECOND)).isZero();
  }

  @Test
  void an_ipv6_network_is_one_caller() {
    var limiter = new AddressLimiter(1, 1);
    assertThat(limiter.tryAcquire("2001:db8:0:1::1", 0)).isZero();
    assertThat(limiter.tryAcquire("2001:db8:0:1:ffff::2", 0)).isPositive();
    assertThat(limiter.tryAcquire("2001:db8:0:2::1", 0)).isZero();
  }

  @Test
  void only_trusted_proxies_name_the_client() {
    var proxies = new TrustedProxies(List.of("127.0.0.1", "198.51.100.0/24", "::1"));
    assertThat(proxies.client("192.0.2.9", List.of("192.0.2.1"))).isEqualTo("192.0.2.9");
    assertThat(proxies.client("127.0.0.1", List.of("192.0.2.66, 192.0.2.1:4711", "198.51.100.7")))
        .isEqualTo("192.0.2.1");
    assertThat(proxies.client("0:0:0:0:0:0:0:1", List.of("[2001:db8::1]:80")))
        .isEqualTo("2001:db8:0:0:0:0:0:1");
    assertThat(proxies.client("127.0.0.1", List.of("unknown"))).isEqualTo("127.0.0.1");
  }

  @Test
  void a_flood_of_refusals_is_counted_and_does_not_hide_other_addresses() {
    try (var log = new CapturedLog()) {
      var refusals = new RefusalLog(() -> 0);
      var refusal = Refusal.of(ApiException.Reason.FORBIDDEN, "no\nforged line");
      IntStream.range(0, 1_000)
          .forEach(call -> refusals.record("/x", "feed", "192.0.2.1", refusal));
      refusals.record("/x", "feed", "192.0.2.2", refusal);
      refusals.flush();
      assertThat(log.text().lines().filter(line -> line.contains("192.0.2.1"))).hasSize(20);
      assertThat(log.text()).contains("192.0.2.2", "count=980").doesNotContain("\nforged");
    }
  }
}
