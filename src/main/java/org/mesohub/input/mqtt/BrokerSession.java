package org.mesohub.input.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import io.vertx.mqtt.MqttConnectionException;
import io.vertx.mqtt.messages.MqttPublishMessage;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.MqttSettings.Broker;
import org.mesohub.support.concurrent.Backoff;
import org.mesohub.support.hash.Sha256;
import org.slf4j.event.Level;

/**
 * The cluster's persistent session with one broker. It connects while this node leads, and only
 * with an empty {@link Inbox}, so that no redelivery overtakes its original. Confined to one
 * context.
 */
final class BrokerSession {
  static final String PREFIX = "mqtt/";

  private static final int KEEP_ALIVE_SECONDS = 30;
  private static final int CONNECT_TIMEOUT_MS = 15_000;
  private static final long DISCONNECT_TIMEOUT_MS = 1_000;
  private static final long BACKOFF_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long BACKOFF_MAX_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** A connection that ends sooner does not reset the back-off. */
  private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int SUBSCRIPTION_REFUSED = 0x80;

  /** Of its names in the store. */
  final String prefix;

  final Broker broker;
  final BrokerMeters meters;

  private final MqttSubscriber.Services services;
  private final String clientId;
  private final String topicsName;
  private final BrokerLog log;
  private final Inbox inbox;

  /** The connection that is open or being opened. */
  private @Nullable MqttClient client;

  /** Whether a message was left to the broker, and so all later ones must be. */
  private boolean isSkipping;

  /**
   * The messages that were acknowledged before the ping that is under way; null if none is. A
   * broker reads its connection in order, so the response shows that it has their acknowledgements.
   */
  private @Nullable List<ReceivedMessage> confirming;

  private long pingNanos;

  private final Backoff backoffNanos = new Backoff(BACKOFF_MIN_NANOS, BACKOFF_MAX_NANOS);
  private long attemptNanos = System.nanoTime();

  BrokerSession(MqttSubscriber.Services services, Broker broker, BrokerMeters meters) {
    this.services = services;
    this.broker = broker;
    this.meters = meters;
    // Every broker accepts 23 letters and digits.
    this.clientId =
        broker.clientId().isEmpty()
            ? "mesohub" + digest(services.clusterId() + " " + broker.user())
            : broker.clientId();
    this.prefix = PREFIX + digest(broker.url() + " " + clientId);
    this.topicsName = prefix + "/topics";
    this.log = new BrokerLog(broker.name(), services.clockMicros());
    this.inbox = new Inbox(services, broker, prefix, meters, log);
  }

  private static String digest(String text) {
    return HexFormat.of().formatHex(Sha256.of(text), 0, 8);
  }

  /** Connects or disconnects as needed; to be called several times a second. */
  void tick(boolean leads) {
    if (!leads) {
      close();
    } else if (isIdle() && client != null && isSkipping) {
      disconnect();
    } else if (inbox.isEmpty() && client == null && System.nanoTime() - attemptNanos >= 0) {
      connect();
    } else {
      pingIfDue();
    }
  }

  /** Takes no further messages. */
  void drain() {
    isSkipping = true;
  }

  boolean isIdle() {
    return inbox.isEmpty() && confirming == null && (client == null || !inbox.hasUnconfirmed());
  }

  /** Disconnects; the broker keeps the session. Never fails. */
  Future<?> close() {
    inbox.abandon();
    return disconnect();
  }

  private Future<?> disconnect() {
    MqttClient open = client;
    client = null;
    confirming = null;
    if (open == null) {
      return Future.succeededFuture();
    }
    meters.connected.set(0);
    inbox.disconnected();
    return open.disconnect().timeout(DISCONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwiseEmpty();
  }

  private void connect() {
    MqttClient opened = CuttingClient.create(services.vertx(), options());
    client = opened;
    isSkipping = false;
    attemptNanos = System.nanoTime();
    pingNanos = attemptNanos;
    // The messages of a persistent session follow the broker's CONNACK at once.
    opened.publishHandler(message -> received(opened, message));
    opened.pingResponseHandler(response -> pinged(opened));
    opened.closeHandler(closed -> lost(opened, "the connection was closed"));
    opened.exceptionHandler(failure -> lost(opened, explained(failure)));
    services
        .store()
        .read(topicsName)
        .compose(topics ->
            client == opened ? inbox.open(topics.length > 0) : Future.failedFuture("closed"))
        .compose(ready ->
            client == opened
                ? opened.connect(broker.address().port(), broker.address().host())
                : Future.failedFuture("closed"))
        .compose(accepted -> subscribe(opened).map(accepted))
        .timeout(CONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .onComplete(
            accepted -> connected(opened, accepted.isSessionPresent()),
            failure -> lost(opened, explained(failure)));
  }

  private MqttClientOptions options() {
    var options =
        new MqttClientOptions()
            .setClientId(clientId)
            .setCleanSession(false)
            .setKeepAliveInterval(KEEP_ALIVE_SECONDS);
    options.setAutoAck(false);
    // The response to a ping of the client's own would be taken for a confirmation.
    options.setAutoKeepAlive(false);
    options.setConnectTimeout(CONNECT_TIMEOUT_MS);
    if (!broker.user().isEmpty()) {
      options.setUsername(broker.user());
    }
    if (!broker.password().isEmpty()) {
      options.setPassword(broker.password());
    }
    if (broker.tls()) {
      options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
    }
    if (!broker.authority().isEmpty()) {
      options.setTrustOptions(
          new PemTrustOptions().addCertValue(Buffer.buffer(broker.authority())));
    }
    return options;
  }

  /** Subscribes even within an existing session, because the filters may have changed. */
  private Future<?> subscribe(MqttClient opened) {
    Map<String, Integer> filters = new LinkedHashMap<>();
    broker.subscriptions().forEach(one -> filters.put(one.topic(), one.qos()));
    Promise<List<Integer>> granted = Promise.promise();
    opened.subscribeCompletionHandler(answer -> granted.tryComplete(answer.grantedQoSLevels()));
    return opened
        .subscribe(filters)
        .compose(sent -> granted.future())
        .compose(this::checkGranted)
        .compose(checked -> unsubscribeOthers(opened, List.copyOf(filters.keySet())));
  }

  /** Fails if no subscription was granted. */
  private Future<Void> checkGranted(List<Integer> levels) {
    if (levels.stream().allMatch(level -> level >= SUBSCRIPTION_REFUSED)) {
      return Future.failedFuture("the broker refused every topic; check the user's rights there");
    }
    for (int i = 0; i < Math.min(levels.size(), broker.subscriptions().size()); i++) {
      String topic = broker.subscriptions().get(i).topic();
      if (levels.get(i) >= SUBSCRIPTION_REFUSED) {
        log.always(
            Level.ERROR,
            "the broker refused the subscription to %s; check the user's rights there"
                .formatted(topic));
      } else if (levels.get(i) < broker.subscriptions().get(i).qos()) {
        log.distinct(
            Level.WARN,
            "the broker grants only QoS 0 for %s, so messages are lost while the node is away"
                .formatted(topic));
      }
    }
    return Future.succeededFuture();
  }

  /** Removes the filters of an earlier configuration from the session, as far as possible. */
  private Future<?> unsubscribeOthers(MqttClient opened, List<String> filters) {
    byte[] current = String.join("\n", filters).getBytes(UTF_8);
    return services
        .store()
        .read(topicsName)
        .compose(stored -> {
          List<String> stale =
              new String(stored, UTF_8).lines().filter(one -> !filters.contains(one)).toList();
          Future<?> sent = stale.isEmpty() ? Future.succeededFuture() : opened.unsubscribe(stale);
          return Arrays.equals(stored, current)
              ? Future.<Void>succeededFuture()
              : sent.compose(done -> services.store().write(topicsName, current));
        })
        .otherwiseEmpty();
  }

  private void connected(MqttClient opened, boolean isResumed) {
    if (client == opened) {
      meters.connected.set(1);
      meters.connectionFailure = "";
      log.always(
          Level.INFO,
          "subscribed as %s, in %s session"
              .formatted(clientId, isResumed ? "the existing" : "a new"));
    }
  }

  private void received(MqttClient from, MqttPublishMessage message) {
    boolean isReliable = message.qosLevel() == MqttQoS.AT_LEAST_ONCE;
    if (client != from) {
      return;
    }
    Runnable acknowledge =
        () -> {
          if (client == from && from.isConnected()) {
            message.ack();
            // After the other acknowledgements of the batch.
            services.vertx().runOnContext(later -> pingIfDue());
          }
        };
    boolean isTaken =
        !isSkipping
            && inbox.offer(
                message.topicName(),
                message.payload().getBytes(),
                message.messageId(),
                message.isRetain(),
                message.isDup(),
                isReliable ? acknowledge : null);
    if (!isTaken && isReliable) {
      isSkipping = true;
    } else if (!isTaken) {
      meters.count(Outcome.DROPPED);
      log.distinct(
          Level.ERROR,
          "messages with QoS 0 cannot be stored in time, and are dropped; publish with QoS 1");
    }
  }

  /** Pings to confirm acknowledgements, or to keep the connection alive; one ping at a time. */
  private void pingIfDue() {
    MqttClient open = client;
    if (open == null || !open.isConnected() || confirming != null) {
      return;
    }
    long now = System.nanoTime();
    if (inbox.hasUnconfirmed() || now - pingNanos >= TimeUnit.SECONDS.toNanos(KEEP_ALIVE_SECONDS)) {
      confirming = inbox.takeUnconfirmed();
      pingNanos = now;
      open.ping();
    }
  }

  private void pinged(MqttClient from) {
    List<ReceivedMessage> confirmed = confirming;
    if (client != from || confirmed == null) {
      return;
    }
    confirming = null;
    if (confirmed.isEmpty() && inbox.isEmpty() && !inbox.hasUnconfirmed() && !isSkipping) {
      // The keep-alive of an idle connection: every redelivery has come and was acknowledged.
      inbox.confirmedAll();
    } else {
      inbox.confirmed(confirmed);
    }
    pingIfDue();
  }

  private void lost(MqttClient which, String cause) {
    if (client != which) {
      return;
    }
    long now = System.nanoTime();
    boolean wasConnected = meters.connected.get() == 1;
    boolean wasStable = wasConnected && now - attemptNanos > STABLE_NANOS;
    meters.connectionFailure = BrokerLog.printable(cause);
    disconnect();
    if (wasStable) {
      backoffNanos.reset();
    }
    attemptNanos = now + backoffNanos.next();
    if (wasConnected) {
      String hint =
          wasStable ? "" : "; if this repeats, check that no other client has the id " + clientId;
      log.always(Level.WARN, cause + "; reconnecting" + hint);
    } else {
      log.distinct(Level.ERROR, "cannot subscribe, and keeps trying: " + cause);
    }
  }

  private String explained(Throwable failure) {
    if (failure instanceof MqttConnectionException refusal) {
      return "the broker refused the connection (%s); check user, password and clientId"
          .formatted(refusal.code());
    }
    if (failure instanceof SSLException) {
      Throwable cause = failure.getCause() == null ? failure : failure.getCause();
      return "TLS failed (%s); check the URL's host and port, and authority"
          .formatted(cause.getMessage());
    }
    return failure instanceof TimeoutException
        ? "no response within " + CONNECT_TIMEOUT_MS / 1_000 + " s"
        : String.valueOf(failure.getMessage());
  }
}
