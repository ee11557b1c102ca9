package org.mesohub.query.alerts;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.mail.MailMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.api.config.AlertSettings.Webhook;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.query.alerts.Outbox.Attempt;
import org.mesohub.query.alerts.Transport.Result;

/** Sends the messages of alerts. Call it on a context. */
record Courier(Transport transport, MessageText text) {
  private static final int SHORT_FORM_STATIONS = 3;

  /** Never fails. A message that is refused is tried at once in a short form. */
  Future<Map<Destination, Result>> send(Attempt attempt) {
    AlertMessage message = attempt.message();
    Destination first = attempt.destinations().get(0);
    return send(message, attempt.destinations())
        .compose(results -> {
          if (message.getStationsCount() <= SHORT_FORM_STATIONS
              || first.expiresAlerts()
              || !results.values().stream().allMatch(one -> one.refused() && one.pauseS() == 0)) {
            return Future.succeededFuture(results);
          }
          var few = message.getStationsList().subList(0, SHORT_FORM_STATIONS);
          return send(
              message.toBuilder().clearStations().addAllStations(few).build(),
              attempt.destinations());
        });
  }

  private Future<Map<Destination, Result>> send(AlertMessage message, List<Destination> all) {
    Webhook webhook = all.get(0).webhook();
    Future<Function<String, Result>> sent =
        webhook != null
            ? post(message, webhook).map(result -> key -> result)
            : transport.mail(message.getId(), mail(message, all));
    return sent.map(
        result -> all.stream().collect(Collectors.toMap(to -> to, to -> result.apply(to.key()))));
  }

  private Future<Result> post(AlertMessage message, Webhook webhook) {
    WebhookRequest content = WebhookRequest.of(webhook.body(), message, text);
    var headers = new HashMap<>(content.headers());
    headers.put("Idempotency-Key", message.getId());
    return transport.post(webhook.url(), headers, List.of(), Buffer.buffer(content.body()));
  }

  private MailMessage mail(AlertMessage message, List<Destination> recipients) {
    return new MailMessage()
        .setTo(recipients.stream().map(Destination::key).toList())
        .setSubject("[Mesohub] " + MessageText.subject(message))
        .setText(text.text(message) + "\n");
  }
}
