package org.mesohub.query.alerts;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.mesohub.api.Alerts.DestinationState;
import org.mesohub.api.Alerts.RuleState;

/** The metrics of alerts. They name no rule, station or destination. */
final class AlertMetrics {
  private final MeterRegistry registry;
  private final Supplier<List<RuleState>> rules;
  final Counter dropped;

  AlertMetrics(MeterRegistry registry, Supplier<List<RuleState>> rules) {
    this.registry = registry;
    this.rules = rules;
    this.dropped = registry.counter("mesohub.alerts.dropped");
    gauge("mesohub.alerts.firing", rule -> rule.firing().size());
    gauge(
        "mesohub.alerts.problems",
        rule -> rule.problems().size() + Math.min(1, rule.evaluation().failures().size()));
    gauge(
        "mesohub.alerts.pending",
        rule -> rule.destinations().stream().mapToLong(DestinationState::pending).sum());
    gauge(
        "mesohub.alerts.failing.destinations",
        rule -> rule.destinations().stream().filter(to -> !to.failure().isEmpty()).count());
    for (String channel : List.of(Destination.WEBHOOK, Destination.MAIL)) {
      deliveries(channel, true).increment(0);
      deliveries(channel, false).increment(0);
    }
  }

  private void gauge(String name, ToLongFunction<RuleState> value) {
    Gauge.builder(name, () -> rules.get().stream().mapToLong(value).sum()).register(registry);
  }

  Counter deliveries(String channel, boolean accepted) {
    return registry.counter(
        "mesohub.alerts.deliveries", "channel", channel, "outcome", accepted ? "ok" : "failed");
  }
}
