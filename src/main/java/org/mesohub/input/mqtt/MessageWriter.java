package org.mesohub.input.mqtt;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.config.MqttSettings.Subscription;
import org.mesohub.format.MeaningTracker;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.support.concurrent.Futures;

/** Commits decoded messages, with one put for each subscription. */
record MessageWriter(NodeApi api, String url) {
  static final String PRINCIPAL = "mqtt";

  /** The failures that a repetition would not cure. */
  private static final Set<Reason> PERMANENT =
      Set.of(Reason.INVALID, Reason.TOO_LARGE, Reason.FORBIDDEN);

  private static final int SOURCE_BYTES_MAX = 256;

  /**
   * Succeeds when each message is committed or has a fault. Fails if they are to be written again,
   * which stores nothing twice.
   */
  Future<?> write(List<Decoded> messages) {
    Map<Subscription, List<Decoded>> groups = new LinkedHashMap<>();
    for (Decoded one : messages) {
      if (one.subscription != null && !one.rows.isEmpty()) {
        groups.computeIfAbsent(one.subscription, absent -> new ArrayList<>()).add(one);
      }
    }
    return Future.join(
        groups.entrySet().stream().map(group -> write(group.getKey(), group.getValue())).toList());
  }

  /** Halves a put that is refused, until the messages at fault are alone. */
  private Future<?> write(Subscription subscription, List<Decoded> messages) {
    return put(subscription, messages)
        .map(outcome -> outcome.rejected() == 0 ? "" : "a row was rejected; see mesohub rejects")
        .transform(result -> {
          if (result.succeeded() && result.result().isEmpty()) {
            return Future.succeededFuture();
          }
          if (result.failed()
              && !(result.cause() instanceof ApiException e && PERMANENT.contains(e.reason()))) {
            return Future.failedFuture(result.cause());
          }
          if (messages.size() == 1) {
            messages
                .get(0)
                .fail(
                    result.succeeded()
                        ? result.result()
                        : String.valueOf(result.cause().getMessage()));
            return Future.succeededFuture();
          }
          int half = messages.size() / 2;
          return write(subscription, messages.subList(0, half))
              .compose(done -> write(subscription, messages.subList(half, messages.size())))
              .mapEmpty();
        });
  }

  private Future<PutOutcome> put(Subscription subscription, List<Decoded> messages) {
    String network = subscription.network();
    var caller =
        new Caller(PRINCIPAL, Long.MAX_VALUE).within(new NetworkScope(Set.of(network), false));
    var tracker = new MeaningTracker();
    for (Decoded message : messages) {
      message.fields.forEach(tracker::add);
      message.rows.forEach(tracker::add);
    }
    PutOptions options =
        PutOptions.builder(PRINCIPAL)
            .source(source(subscription))
            .keepsDeletions(true)
            .meanings(tracker.finish(messages.get(0).version, Set.of(network)))
            .build();
    return Futures.attempt(() -> {
      PutSession put = api.calledBy(caller).put(options);
      Future<Void> sent = Future.succeededFuture();
      for (Decoded message : messages) {
        for (ObservationBatch rows : message.rows) {
          sent = sent.compose(previous -> put.batch(rows));
        }
      }
      return sent.compose(all -> put.finish()).onFailure(failure -> put.cancel());
    });
  }

  private String source(Subscription subscription) {
    String source = url + "/" + subscription.topic();
    while (source.getBytes(StandardCharsets.UTF_8).length > SOURCE_BYTES_MAX) {
      source = source.substring(0, source.offsetByCodePoints(source.length(), -1));
    }
    return source;
  }
}
