package org.mesohub.input.mqtt;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.MqttSettings.Broker;
import org.mesohub.api.config.MqttSettings.Subscription;
import org.mesohub.observation.TimeRange;
import org.slf4j.event.Level;

/**
 * The messages of one broker between receipt and acknowledgement. One batch is written at a time,
 * and those that arrive meanwhile form the next. A batch that fails is repeated, so messages are
 * acknowledged in order. Confined to one context.
 */
final class Inbox {
  static final long BYTES_MAX = 16 << 20;

  private static final int BATCH_MESSAGES_MAX = 1_000;
  private static final long BATCH_BYTES_MAX = 2 << 20;
  private static final int BATCH_ACKNOWLEDGED_MAX = Arrivals.ENTRIES_MAX / 4;
  private static final long RETRY_MS = 500;

  private final MqttSubscriber.Services services;
  private final String arrivalsName;
  private final StoredSpans spans;
  private final Set<Subscription> warnedOfQos = new HashSet<>();
  private final MessageDecoder decoder;
  private final MessageWriter writer;
  private final BrokerMeters meters;
  private final BrokerLog log;
  private final Deque<ReceivedMessage> queue = new ArrayDeque<>();
  private long queueBytes;

  /** Being written, or waiting for its repetition. */
  private List<ReceivedMessage> batch = List.of();

  private Arrivals arrivals = new Arrivals(new byte[0]);
  private long lastArrivalMicros;

  /** The messages among the arrivals whose acknowledgements the broker may lack. */
  private final List<ReceivedMessage> unconfirmed = new ArrayList<>();

  /** Whether the arrivals are being written between two batches. */
  private boolean isForgetting;

  /** Whether the session was closed, so that no put may begin. */
  private boolean isAbandoned;

  /**
   * @param prefix of the session's names in the store
   */
  Inbox(
      MqttSubscriber.Services services,
      Broker broker,
      String prefix,
      BrokerMeters meters,
      BrokerLog log) {
    this.services = services;
    this.arrivalsName = prefix + "/arrivals";
    this.spans = new StoredSpans(services.store(), prefix + StoredSpans.SUFFIX, log);
    this.decoder =
        new MessageDecoder(broker.subscriptions(), services.profiles(), services.answers());
    this.writer = new MessageWriter(services.api(), broker.url());
    this.meters = meters;
    this.log = log;
  }

  boolean isEmpty() {
    return batch.isEmpty() && queue.isEmpty() && !isForgetting;
  }

  /** Takes over from the previous leader; while it is empty, before each connection. */
  Future<?> open(boolean hasSubscribed) {
    isAbandoned = false;
    unconfirmed.clear();
    // Release 0.3.0 kept no spans, and may have stored any earlier time.
    long until = hasSubscribed ? services.clockMicros().getAsLong() : TimeRange.TIME_MIN_MICROS;
    return spans
        .load(new TimeRange(TimeRange.TIME_MIN_MICROS, until))
        .compose(loaded -> services.store().read(arrivalsName))
        .map(stored -> arrivals = new Arrivals(stored));
  }

  /**
   * Returns false if there is no memory for the message.
   *
   * @param acknowledge null at QoS 0
   */
  boolean offer(
      String topic,
      byte[] payload,
      int packetId,
      boolean isRetained,
      boolean isRedelivered,
      @Nullable Runnable acknowledge) {
    if (queueBytes >= BYTES_MAX) {
      return false;
    }
    long key = acknowledge == null ? 0 : Arrivals.key(packetId, topic, payload);
    if (!isRedelivered) {
      arrivals.forget(key);
    }
    long now = services.clockMicros().getAsLong();
    // Messages of one station must not share a time.
    boolean isSimultaneous = Math.abs(now - lastArrivalMicros) < 1_000;
    lastArrivalMicros = isSimultaneous ? lastArrivalMicros + 1 : now - now % 1_000;
    long arrival = isRedelivered ? arrivals.timeOf(key, lastArrivalMicros) : lastArrivalMicros;
    // The time of a first delivery is older than the log without being wrong.
    long logged = services.loggedMicros().getAsLong() - (lastArrivalMicros - arrival);
    var message =
        new ReceivedMessage(
            topic, payload, isRetained, isRedelivered, key, arrival, logged, acknowledge);
    queue.add(message);
    queueBytes += message.weight();
    if (batch.isEmpty() && queue.size() == 1) {
      // The rest of the socket's buffer joins this batch.
      services.vertx().runOnContext(later -> next());
    }
    measure();
    return true;
  }

  boolean hasUnconfirmed() {
    return !unconfirmed.isEmpty();
  }

  /** Returns the acknowledged messages that are to be {@link #confirmed}; each only once. */
  List<ReceivedMessage> takeUnconfirmed() {
    List<ReceivedMessage> taken = List.copyOf(unconfirmed);
    unconfirmed.clear();
    return taken;
  }

  /** The broker has received the acknowledgements of some messages. */
  void confirmed(List<ReceivedMessage> messages) {
    messages.forEach(arrivals::forget);
    next();
  }

  /** The broker has nothing in flight, not even from an earlier connection. */
  void confirmedAll() {
    arrivals.forgetAll();
    next();
  }

  /**
   * Discards the messages that the broker will redeliver. Those of the next batch are still
   * written, in case the broker has lost its session.
   */
  void disconnected() {
    int[] seen = {0};
    discard(message -> message.needsAcknowledgement() && ++seen[0] > BATCH_ACKNOWLEDGED_MAX);
  }

  /** Discards all but a put that has begun, and gives that up if it fails. */
  void abandon() {
    isAbandoned = true;
    discard(message -> true);
  }

  private void discard(Predicate<ReceivedMessage> which) {
    List<ReceivedMessage> all = List.copyOf(queue);
    queue.clear();
    for (ReceivedMessage message : all) {
      if (which.test(message)) {
        queueBytes -= message.weight();
        countIfLost(message);
      } else {
        queue.add(message);
      }
    }
    measure();
  }

  private void countIfLost(ReceivedMessage message) {
    if (!message.needsAcknowledgement()) {
      meters.count(Outcome.DROPPED);
    }
  }

  private void measure() {
    meters.waiting.set(batch.size() + queue.size());
  }

  private void next() {
    if (!batch.isEmpty() || isForgetting) {
      return;
    }
    if (queue.isEmpty()) {
      if (!isAbandoned && arrivals.hasForgotten()) {
        isForgetting = true;
        writeForgotten()
            .onComplete(done -> {
              isForgetting = false;
              next();
            });
      }
      return;
    }
    List<ReceivedMessage> taken = new ArrayList<>();
    long bytes = 0;
    int acknowledged = 0;
    while (!queue.isEmpty()
        && taken.size() < BATCH_MESSAGES_MAX
        && bytes < BATCH_BYTES_MAX
        && acknowledged < BATCH_ACKNOWLEDGED_MAX) {
      ReceivedMessage message = queue.remove();
      taken.add(message);
      bytes += message.weight();
      acknowledged += message.needsAcknowledgement() ? 1 : 0;
    }
    queueBytes -= bytes;
    batch = taken;
    write();
  }

  private void write() {
    List<ReceivedMessage> messages = batch;
    services
        .vertx()
        .executeBlocking(() -> messages.stream().map(decoder::decode).toList(), false)
        .compose(this::unlessAbandoned)
        .map(spans::withoutReplays)
        .compose(decoded -> recordArrivals(decoded).map(decoded))
        .compose(this::unlessAbandoned)
        .compose(decoded -> writer.write(decoded).map(decoded))
        .compose(decoded -> spans.record(decoded).map(decoded))
        .onComplete(this::written, this::failed);
  }

  /** A successor may have read the arrivals already, and would store the rows at other times. */
  private Future<List<Decoded>> unlessAbandoned(List<Decoded> decoded) {
    return isAbandoned ? Future.failedFuture("abandoned") : Future.succeededFuture(decoded);
  }

  /** The messages that the broker may redeliver, and whose rows have the time of their arrival. */
  private static List<ReceivedMessage> untimed(List<Decoded> decoded) {
    return decoded.stream()
        .filter(one -> one.usesArrival && !one.rows.isEmpty())
        .map(one -> one.message)
        .filter(ReceivedMessage::needsAcknowledgement)
        .toList();
  }

  /** A failure must not hold up messages that have a time; the next write makes up for it. */
  private Future<Void> writeForgotten() {
    return services.store().write(arrivalsName, arrivals.encode()).otherwiseEmpty();
  }

  private Future<Void> recordArrivals(List<Decoded> decoded) {
    List<ReceivedMessage> untimed = untimed(decoded);
    if (untimed.isEmpty()) {
      return arrivals.hasForgotten() ? writeForgotten() : Future.succeededFuture();
    }
    if (untimed.stream().noneMatch(ReceivedMessage::isRedelivered)) {
      arrivals.expire(untimed.get(0).arrivalMicros());
    }
    untimed.forEach(message -> arrivals.add(message.key(), message.arrivalMicros()));
    return services.store().write(arrivalsName, arrivals.encode());
  }

  private void written(List<Decoded> decoded) {
    unconfirmed.addAll(untimed(decoded));
    for (Decoded one : decoded) {
      report(one);
      Runnable acknowledge = one.message.acknowledge();
      if (acknowledge != null) {
        acknowledge.run();
      }
    }
    finishBatch();
  }

  private void finishBatch() {
    meters.storeFailure = "";
    batch = List.of();
    measure();
    services.vertx().runOnContext(later -> next());
  }

  private void report(Decoded one) {
    String topic = one.message.topic();
    meters.count(one.outcome());
    if (!one.rows.isEmpty()
        && !one.message.needsAcknowledgement()
        && one.subscription != null
        && one.subscription.qos() > 0
        && warnedOfQos.add(one.subscription)) {
      log.always(
          Level.WARN,
          "a message on %s has QoS 0, so those published while the node is away are lost; publish with QoS 1 (rtl_433: qos=1), or accept that with 'qos: 0' (The Things Stack has no other)"
              .formatted(BrokerLog.printable(topic)));
    }
    if (!one.fault.isEmpty()) {
      String what = one.rows.isEmpty() ? "a message" : "a row";
      String line = "%s on %s was discarded: %s".formatted(what, topic, one.fault);
      meters.lastFault = BrokerLog.printable(line);
      log.similar(Level.WARN, line);
    }
    one.warnings.forEach(text -> log.similar(Level.WARN, topic + ": " + text));
    one.unlisted.forEach(
        id -> log.distinct(Level.INFO, id + " is not stored: the subscription's stations lack it"));
  }

  private void failed(Throwable failure) {
    if (isAbandoned) {
      batch.forEach(this::countIfLost);
      finishBatch();
      return;
    }
    String line = "messages cannot be stored now, and are retried: " + failure.getMessage();
    meters.storeFailure = BrokerLog.printable(line);
    log.similar(Level.ERROR, line);
    services.vertx().setTimer(RETRY_MS, timer -> write());
  }
}
