package org.mesohub.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.alerts.AlertService;
import org.mesohub.api.Alerts;
import org.mesohub.api.Caller;
import org.mesohub.api.Reach;
import org.mesohub.config.NodeConfig;
import org.mesohub.overview.Health;

/** Wires the alerts into a node. */
final class AlertModule {
  private final AlertService service;

  AlertModule(
      NodeParts parts, Supplier<Future<List<Health>>> health, Supplier<Set<String>> untracked) {
    service =
        new AlertService(
            new AlertService.Parts(
                parts.vertx(),
                parts.clusterId(),
                parts.api().calledBy(new Caller("(alerts)", Long.MAX_VALUE)).reaching(Reach.LOCAL),
                health,
                untracked,
                parts.catalogue(),
                parts.isLeader(),
                parts.featureLevel(),
                parts.registry(),
                parts.clockMicros()),
            parts.config().alerts());
  }

  Alerts api() {
    return service;
  }

  Future<?> start() {
    service.start();
    return Future.succeededFuture();
  }

  void reload(NodeConfig next) {
    service.reload(next.alerts());
  }

  Future<?> close() {
    return service.close();
  }
}
