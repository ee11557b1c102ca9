package org.mesohub.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.mesohub.admission.SendBudget;

/** Exports the use of the node's send buffers. */
final class SendBudgetMetrics {
  private SendBudgetMetrics() {}

  static void register(MeterRegistry registry, SendBudget budget) {
    Gauge.builder("mesohub.send.buffered.bytes", budget, SendBudget::usedBytes).register(registry);
    Gauge.builder("mesohub.send.limit.bytes", budget, SendBudget::limitBytes).register(registry);
    FunctionCounter.builder("mesohub.send.rejected", budget, SendBudget::rejections)
        .register(registry);
  }
}
