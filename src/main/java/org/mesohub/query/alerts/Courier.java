package org.mesohub.query.alerts;

import java.util.HashMap;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.handler.codec.DateFormatter;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.MailServer;
import org.mesohub.api.config.AlertSettings.Webhook;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.query.alerts.Outbox.Attempt;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;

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
    return sent.map(result ->
        all.stream().collect(Collectors.toMap(to -> to, to -> result.apply(to.key()))));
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
