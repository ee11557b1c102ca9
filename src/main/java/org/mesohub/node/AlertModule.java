package org.mesohub.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.api.Alerts;
import org.mesohub.config.NodeConfig;
import org.mesohub.overview.Health;

/** SKELETON. */
final class AlertModule {
  AlertModule(NodeParts parts, Supplier<Future<List<Health>>> health) {}

  Alerts api() {
    return Alerts.NONE;
  }

  Future<?> start() {
    return Future.succeededFuture();
  }

  void reload(NodeConfig next) {}

  Future<?> close() {
    return Future.succeededFuture();
  }
}
