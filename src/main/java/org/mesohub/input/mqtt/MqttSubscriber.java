package org.mesohub.input.mqtt;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.MqttSettings;
import org.mesohub.api.config.MqttSettings.Broker;
import org.mesohub.format.Answers;
import org.mesohub.format.profile.Profiles;

/** Keeps a session with each configured broker while this node leads. It starts without them. */
public final class MqttSubscriber extends VerticleBase {
  private static final long TICK_MS = 200;
  private static final long DRAIN_POLL_MS = 20;
  private static final int DRAIN_POLLS_MAX = 100;

  /** What the sessions use of the node. */
  public record Services(
      Vertx vertx,
      String clusterId,
      NodeApi api,
      SessionStore store,
      Profiles profiles,
      Answers answers,
      BooleanSupplier isLeader,
      MeterRegistry registry,
      LongSupplier clockMicros,
      LongSupplier loggedMicros) {}

  private final Services services;

  /** By {@link Broker#name}. */
  private final Map<String, BrokerSession> sessions = new HashMap<>();

  private final MqttSettings initial;

  /** Those of the sessions, in the order of the configuration. */
  private volatile List<BrokerMeters> shown = List.of();

  /** The latest change of the sessions; each waits for the one before. */
  private Future<?> change = Future.succeededFuture();

  private long timer = -1;

  private boolean mayHaveFormerSpans;

  public MqttSubscriber(Services services, MqttSettings initial) {
    this.services = services;
    this.initial = initial;
  }

  @Override
  public Future<?> start() {
    return apply(initial);
  }

  /** Replaces the sessions whose settings have changed. Callable from any thread, once started. */
  public void reload(MqttSettings next) {
    context.runOnContext(later -> apply(next));
  }

  /** The state of each broker, as lines for an operator. Callable from any thread. */
  public List<String> status() {
    boolean leads = services.isLeader().getAsBoolean();
    return shown.stream().flatMap(meters -> meters.status(leads).stream()).toList();
  }

  @Override
  public Future<?> stop() {
    return apply(MqttSettings.NONE);
  }

  private void tick() {
    if (!sessions.isEmpty()) {
      boolean leads = services.isLeader().getAsBoolean();
      sessions.values().forEach(session -> session.tick(leads));
      if (leads && mayHaveFormerSpans && change.isComplete()) {
        mayHaveFormerSpans = false;
        StoredSpans.retainOnly(
                services.store(),
                sessions.values().stream().map(session -> session.prefix).toList())
            .onFailure(e -> mayHaveFormerSpans = true);
      }
    }
  }

  private Future<?> apply(MqttSettings settings) {
    if (timer < 0 && !settings.brokers().isEmpty()) {
      timer = vertx.setPeriodic(TICK_MS, id -> tick());
    }
    change = change.transform(previous -> replace(settings.brokers()));
    return change;
  }

  private Future<Void> replace(List<Broker> brokers) {
    List<BrokerSession> outdated =
        sessions.values().stream().filter(session -> !brokers.contains(session.broker)).toList();
    sessions.values().removeAll(outdated);
    outdated.forEach(BrokerSession::drain);
    return Future.join(outdated.stream().map(session -> retire(session, DRAIN_POLLS_MAX)).toList())
        .map(closed -> {
          open(brokers, outdated);
          return null;
        });
  }

  /** Closes a session after it has stored what it holds, if that takes little time. */
  private Future<?> retire(BrokerSession session, int polls) {
    return session.isIdle() || polls == 0
        ? session.close()
        : vertx
            .timer(DRAIN_POLL_MS, TimeUnit.MILLISECONDS)
            .compose(waited -> retire(session, polls - 1));
  }

  private void open(List<Broker> brokers, List<BrokerSession> retired) {
    Map<String, BrokerMeters> meters = new HashMap<>();
    retired.forEach(session -> meters.put(session.broker.name(), session.meters));
    List<BrokerMeters> current = new ArrayList<>();
    for (Broker broker : brokers) {
      BrokerSession session =
          sessions.computeIfAbsent(
              broker.name(),
              name -> {
                BrokerMeters kept = meters.remove(name);
                return new BrokerSession(
                    services,
                    broker,
                    kept == null ? new BrokerMeters(services.registry(), name) : kept);
              });
      current.add(session.meters);
    }
    shown = current;
    mayHaveFormerSpans = true;
    meters.values().forEach(BrokerMeters::remove);
  }
}
