package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.catalog.DayEntry;
import org.pcollections.TreePVector;

class LatestRangeTest {
  private static final Day STORED = Day.of(Timestamps.parse("2018-03-20T00:00Z"));

  private static final NodeApi NODE =
      (NodeApi)
          Proxy.newProxyInstance(
              NodeApi.class.getClassLoader(),
              new Class<?>[] {NodeApi.class},
              (proxy, days, range) ->
                  Future.succeededFuture(
                      ((TimeRange) range[0]).contains(STORED.startMicros())
                          ? List.of(
                              Map.entry(
                                  STORED,
                                  new DayEntry(
                                      1, TreePVector.empty(), 1, new TreeSet<>(Set.of("wx")))))
                          : List.of()));

  private static long end(boolean federated, String now) {
    return LatestRange.of(
            ReadContext.of(NODE, Notices.acceptingFailures()),
            federated,
            TimeRange.ALL,
            Timestamps.parse(now))
        .result()
        .toMicros();
  }

  @Test
  void the_range_is_constant_while_the_horizon_crosses_a_day_without_rows() {
    assertThat(end(false, "2018-03-16T00:00Z"))
        .isEqualTo(end(false, "2018-03-16T23:58Z"))
        .isEqualTo(Timestamps.parse("2018-03-17T00:00Z"));
  }

  @Test
  void it_follows_the_clock_where_that_day_may_have_rows() {
    assertThat(end(false, "2018-03-19T07:00Z")).isEqualTo(Timestamps.parse("2018-03-20T07:01Z"));
    assertThat(end(true, "2018-03-16T07:00Z")).isEqualTo(Timestamps.parse("2018-03-17T07:01Z"));
  }
}
