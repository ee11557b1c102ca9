package org.mesohub.node.delivery;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.proto.internal.v1.DeliverySetting;
import org.mesohub.storage.catalog.Registers;

/** The metrics of deliveries. They name no destination. Not thread-safe. */
final class DeliveryMetrics {
  private final DeliveryParts parts;
  private final Map<MultiGauge, ToDoubleFunction<String>> gauges = new HashMap<>();
  private final Supplier<Set<String>> active;
  private final Supplier<Set<String>> paused;
  private Set<String> names = Set.of();

  /**
   * @param waiting the backlog of a delivery at its last failure
   */
  DeliveryMetrics(MeterRegistry registry, DeliveryParts parts, ToLongFunction<String> waiting) {
    this.parts = parts;
    this.active = parts.settings().view(StoredDeliveries.KIND, Map::keySet);
    this.paused = parts.settings().view(StoredDeliveries.PAUSED, Map::keySet);
    gauges.put(
        MultiGauge.builder("mesohub.delivery.backlog").register(registry), waiting::applyAsLong);
    gauges.put(
        MultiGauge.builder("mesohub.delivery.failing").register(registry),
        name -> StoredDeliveries.stopped(registers()).containsKey(name) ? 1 : 0);
    gauges.put(
        MultiGauge.builder("mesohub.delivery.last.success.timestamp.seconds").register(registry),
        name ->
            StoredDeliveries.all(registers())
                    .getOrDefault(name, DeliverySetting.getDefaultInstance())
                    .getLastSuccessUs()
                / 1e6);
  }

  private Registers registers() {
    return parts.catalogue().state().registers();
  }

  /** Follows the names of the deliveries. */
  void update() {
    var now = new HashSet<>(active.get());
    now.addAll(paused.get());
    if (!now.equals(names)) {
      names = now;
      gauges.forEach((gauge, value) ->
          gauge.register(
              now.stream()
                  .<MultiGauge.Row<?>>map(name ->
                      MultiGauge.Row.of(Tags.of("delivery", name), () -> value.applyAsDouble(name)))
                  .toList(),
              true));
    }
  }
}
