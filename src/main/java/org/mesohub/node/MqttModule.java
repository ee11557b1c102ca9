package org.mesohub.node;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.MqttSettings;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.input.mqtt.MqttSubscriber;
import org.mesohub.input.mqtt.SessionStore;
import org.mesohub.storage.catalog.Registers;

/** Wires the MQTT subscriber, which is deployed with the first broker. */
final class MqttModule {
  private final NodeParts parts;
  private @Nullable MqttSubscriber subscriber;
  private Future<String> deployment = Future.succeededFuture("");

  MqttModule(NodeParts parts) {
    this.parts = parts;
  }

  Future<?> start() {
    return apply(parts.config().mqtt());
  }

  void reload(NodeConfig next) {
    apply(next.mqtt());
  }

  private synchronized Future<?> apply(MqttSettings settings) {
    MqttSubscriber running = subscriber;
    if (running != null) {
      deployment = deployment.andThen(deployed -> running.reload(settings));
    } else if (!settings.brokers().isEmpty()) {
      var services =
          new MqttSubscriber.Services(
              parts.vertx(),
              parts.clusterId(),
              parts.api(),
              new RegisterStore(),
              parts.profiles(),
              parts.answers(),
              parts.isLeader(),
              parts.registry(),
              parts.clockMicros(),
              () -> parts.catalogue().state().timeMicros());
      subscriber = new MqttSubscriber(services, settings);
      deployment = parts.vertx().deployVerticle(subscriber);
    }
    return deployment;
  }

  synchronized List<String> status() {
    return subscriber == null ? List.of() : subscriber.status();
  }

  synchronized Future<?> close() {
    return subscriber == null ? deployment : deployment.compose(parts.vertx()::undeploy);
  }

  /** Stores nothing while a member may run a release without registers. */
  private final class RegisterStore implements SessionStore {
    @Override
    public Future<byte[]> read(String name) {
      return onCallersContext(parts.catalogue().linearizable())
          .map(state -> state.registers().get(name))
          .map(value -> value == null ? new byte[0] : value.bytes().toByteArray());
    }

    @Override
    public Future<Void> write(String name, byte[] value) {
      Registers registers = parts.catalogue().state().registers();
      Registers.Value before = registers.get(name);
      var entry =
          Registers.entry(name, before == null ? 0 : before.version(), ByteString.copyFrom(value));
      return onCallersContext(parts.catalogue().submit(entry))
          .compose(applied ->
              applied.hasConflict()
                  ? Future.failedFuture(applied.getConflict().getWhat())
                  : applied.hasRefused()
                      ? Future.failedFuture(applied.getRefused().getMessage())
                      : Future.succeededFuture());
    }

    @Override
    public Future<List<String>> names(String prefix) {
      return onCallersContext(parts.catalogue().linearizable())
          .map(state -> List.copyOf(state.registers().startingWith(prefix).keySet()));
    }

    private <T> Future<T> onCallersContext(Future<T> result) {
      return Future.fromCompletionStage(
          result.toCompletionStage(), parts.vertx().getOrCreateContext());
    }
  }
}
