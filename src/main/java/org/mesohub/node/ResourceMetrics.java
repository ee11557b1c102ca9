package org.mesohub.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.function.Supplier;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.grpc.PortGuard;
import org.mesohub.http.WebGuard;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.objects.LocalObjects;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.Retrieval;

/**
 * Exports what work in progress holds. Each gauge returns to 0 when that work has ended, which the
 * tests of whole nodes assert for every pool.
 */
record ResourceMetrics(MeterRegistry registry) {
  void engine(Pins pins, Leases leases, Retrieval retrieval, LocalObjects objects) {
    Gauge.builder("mesohub.pinned.snapshots", pins::held).register(registry);
    Gauge.builder("mesohub.oldest.pinned.snapshot.age.seconds", () -> pins.oldestAgeNanos() / 1e9)
        .register(registry);
    Gauge.builder("mesohub.leased.chunks", leases::count).register(registry);
    slots("queries", retrieval::running);
    slots("object_uploads", objects::activeUploads);
    slots("object_blocks", objects::heldBlocks);
  }

  /**
   * @param ports a thread-safe view of the guards of all ports
   */
  void ports(Collection<PortGuard> ports, WebGuard web, RelayTurns objectReads) {
    slots("calls", () -> ports.stream().mapToLong(PortGuard::activeCalls).sum());
    slots("proxied_calls", () -> ports.stream().mapToLong(PortGuard::proxiedCalls).sum());
    slots("follow", web.followers()::taken);
    bytes("partial_messages", () -> ports.stream().mapToLong(PortGuard::unfinishedBytes).sum());
    slots("object_reads", objectReads::taken);
    slots("plots", web::activePlots);
    slots("spool_files", web::heldFiles);
  }

  void slots(String pool, Supplier<Number> used) {
    Gauge.builder("mesohub.used.slots", used).tag("pool", pool).register(registry);
  }

  void bytes(String pool, Supplier<Number> reserved) {
    Gauge.builder("mesohub.reserved.bytes", reserved).tag("pool", pool).register(registry);
  }
}
