package org.mesohub.input.mqtt;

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
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The metrics and the status of one broker. They outlive a session that a reload replaces. */
final class BrokerMeters {
  final AtomicInteger connected = new AtomicInteger();
  final AtomicInteger waiting = new AtomicInteger();

  /** Why the last connection failed or ended; empty for none. */
  volatile String connectionFailure = "";

  /** Why the current batch is being repeated; empty if it is not. */
  volatile String storeFailure = "";

  /** The last message or row that was discarded; empty for none. */
  volatile String lastFault = "";

  private final String broker;
  private final MeterRegistry registry;
  private final Map<Outcome, Counter> messages = new EnumMap<>(Outcome.class);
  private final List<Meter> all = new ArrayList<>();

  BrokerMeters(MeterRegistry registry, String broker) {
    this.broker = broker;
    this.registry = registry;
    gauge("mesohub.mqtt.connected", connected);
    gauge("mesohub.mqtt.waiting.messages", waiting);
    for (Outcome outcome : Outcome.values()) {
      messages.put(
          outcome,
          registry.counter("mesohub.mqtt.messages", "broker", broker, "outcome", name(outcome)));
    }
    all.addAll(messages.values());
  }

  void count(Outcome outcome) {
    Objects.requireNonNull(messages.get(outcome)).increment();
  }

  /** Lines for an operator, each with the broker's name. Callable from any thread. */
  List<String> status(boolean leads) {
    if (!leads) {
      return List.of(broker + ": only the leader subscribes; see its status");
    }
    boolean isConnected = connected.get() == 1;
    var summary =
        new StringJoiner(", ", (isConnected ? "subscribed" : "NOT CONNECTED") + "; messages: ", "");
    messages.forEach((outcome, counter) -> {
      if (outcome == Outcome.STORED || counter.count() > 0) {
        summary.add(String.format(Locale.ROOT, "%,.0f %s", counter.count(), name(outcome)));
      }
    });
    return Stream.of(
            summary.toString(), isConnected ? "" : connectionFailure, storeFailure, lastFault)
        .filter(line -> !line.isEmpty())
        .map(line -> broker + ": " + line)
        .toList();
  }

  private static String name(Outcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  void remove() {
    all.forEach(registry::remove);
  }

  private void gauge(String name, AtomicInteger value) {
    all.add(Gauge.builder(name, value::get).tag("broker", broker).register(registry));
  }
}
