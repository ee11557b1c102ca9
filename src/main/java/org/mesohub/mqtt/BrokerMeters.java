package org.mesohub.mqtt;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of one broker. They outlive a session that a reload replaces. */
final class BrokerMeters {
  final AtomicInteger connected = new AtomicInteger();
  final AtomicInteger waiting = new AtomicInteger();

  private final MeterRegistry registry;
  private final Map<Outcome, Counter> messages = new EnumMap<>(Outcome.class);
  private final List<Meter> all = new ArrayList<>();

  BrokerMeters(MeterRegistry registry, String broker) {
    this.registry = registry;
    all.add(
        Gauge.builder("mesohub.mqtt.connected", connected::get)
            .tag("broker", broker)
            .register(registry));
    all.add(
        Gauge.builder("mesohub.mqtt.waiting.messages", waiting::get)
            .tag("broker", broker)
            .register(registry));
    for (Outcome outcome : Outcome.values()) {
      String name = outcome.name().toLowerCase(Locale.ROOT);
      messages.put(
          outcome, registry.counter("mesohub.mqtt.messages", "broker", broker, "outcome", name));
    }
    all.addAll(messages.values());
  }

  void count(Outcome outcome) {
    Objects.requireNonNull(messages.get(outcome)).increment();
  }

  void remove() {
    all.forEach(registry::remove);
  }
}
