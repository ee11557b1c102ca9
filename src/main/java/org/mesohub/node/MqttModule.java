package org.mesohub.node;

import io.vertx.core.Future;
import org.mesohub.config.NodeConfig;

/** SKELETON. */
final class MqttModule {
  MqttModule(NodeParts parts) {}

  Future<?> start() {
    return Future.succeededFuture();
  }

  void reload(NodeConfig next) {}

  Future<?> close() {
    return Future.succeededFuture();
  }
}
