package org.mesohub.federation.query;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.mesohub.api.routing.Share;

/** Counts client requests by the peers that they are routed to. Thread-safe. */
public final class RouteCounts {
  /** The observer of background work and of peers' requests. */
  public static final Consumer<FanOutPlan> UNCOUNTED = plan -> {};

  private final Map<String, Long> counts = new ConcurrentHashMap<>();

  /** Returns an observer for the plans of one request, which counts each route once. */
  public Consumer<FanOutPlan> newRequest() {
    Set<String> counted = ConcurrentHashMap.newKeySet();
    return plan -> {
      Stream<String> routes =
          plan.shares().isEmpty() && counted.isEmpty()
              ? Stream.of("")
              : plan.shares().stream().map(Share::peer);
      routes.filter(counted::add).forEach(route -> counts.merge(route, 1L, Long::sum));
    };
  }

  /** The counts by peer; the empty name stands for requests that needed none. */
  public Map<String, Long> snapshot() {
    return Map.copyOf(counts);
  }
}
