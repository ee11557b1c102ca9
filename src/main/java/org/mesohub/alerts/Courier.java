package org.mesohub.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.StartTLSOptions;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.ext.web.codec.BodyCodec;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.alerts.Outbox.Attempt;
import org.mesohub.concurrent.Futures;
import org.mesohub.config.AlertSettings;
import org.mesohub.config.AlertSettings.MailServer;
import org.mesohub.config.AlertSettings.Webhook;
import org.mesohub.proto.internal.v1.AlertMessage;

/** Sends messages by HTTP and SMTP, each on a connection of its own. Call it on a context. */
record Courier(Vertx vertx, Supplier<String> cluster) {
  private static final int TIMEOUT_S = 20;
  private static final int FAILURE_CHARS_MAX = 200;

  /** Never fails: returns each destination's failure, without secrets, or an empty text. */
  Future<Map<Destination, String>> send(Attempt attempt, @Nullable MailServer server) {
    List<Destination> all = attempt.destinations();
    Webhook webhook = all.get(0).webhook();
    Future<Function<Destination, String>> sent =
        Futures.attempt(
            () ->
                webhook != null
                    ? post(attempt.message(), webhook.url())
                    : server != null
                        ? mail(attempt.message(), all, server)
                        : Future.succeededFuture(to -> AlertSettings.NO_MAIL_SERVER));
    return sent.recover(
            e -> Future.succeededFuture(to -> describe(e, webhook == null ? server : null)))
        .map(failure -> all.stream().collect(Collectors.toMap(to -> to, failure)));
  }

  private Future<Function<Destination, String>> post(AlertMessage message, URI url) {
    var options = new WebClientOptions().setFollowRedirects(false).setUserAgent("mesohub");
    WebClient client = WebClient.create(vertx, options);
    return Futures.attempt(
            () -> {
              var request = client.postAbs(url.toASCIIString());
              if (url.getUserInfo() != null) {
                String credentials =
                    Base64.getEncoder().encodeToString(url.getUserInfo().getBytes(UTF_8));
                request.putHeader("Authorization", "Basic " + credentials);
              }
              return request
                  .putHeader("Idempotency-Key", message.getId())
                  .as(BodyCodec.none())
                  .sendJsonObject(MessageText.json(message, cluster.get()));
            })
        .timeout(TIMEOUT_S, SECONDS)
        .andThen(done -> client.close())
        .map(response -> to -> refusal(response.statusCode()));
  }

  private static String refusal(int status) {
    return status / 100 == 2
        ? ""
        : "HTTP status " + status + (status / 100 == 3 ? "; redirects are not followed" : "");
  }

  private Future<Function<Destination, String>> mail(
      AlertMessage message, List<Destination> recipients, MailServer server) {
    String domain = server.from().substring(server.from().indexOf('@') + 1);
    var config =
        new MailConfig()
            .setHostname(server.address().host())
            .setPort(server.address().port())
            .setOwnHostname(domain)
            .setUserAgent("mesohub")
            .setKeepAlive(false)
            .setPipelining(false)
            .setAllowRcptErrors(true)
            .setIdleTimeout(TIMEOUT_S + 1)
            .setSsl(server.tls().equals("implicit"))
            .setHostnameVerificationAlgorithm("HTTPS")
            .setStarttls(
                server.tls().equals("starttls")
                    ? StartTLSOptions.REQUIRED
                    : StartTLSOptions.DISABLED)
            .setLogin(server.user() == null ? LoginOption.DISABLED : LoginOption.REQUIRED)
            .setUsername(server.user())
            .setPassword(server.password());
    if (server.authority() != null) {
      config.setTrustOptions(new PemTrustOptions().addCertPath(server.authority().toString()));
    }
    var mail =
        new MailMessage()
            .setFrom(server.from())
            .setTo(recipients.stream().map(Destination::key).toList())
            .setSubject("[Mesohub] " + MessageText.subject(message))
            .setText(MessageText.text(message) + "\n")
            .addHeader("Message-ID", "<" + message.getId() + "@" + domain + ">")
            .addHeader("Auto-Submitted", "auto-generated");
    MailClient client = MailClient.create(vertx, config);
    return client
        .sendMail(mail)
        .timeout(TIMEOUT_S, SECONDS)
        .andThen(done -> client.close())
        .map(
            result ->
                to ->
                    result.getRecipients().contains(to.key())
                        ? ""
                        : "mail server " + server + ": the recipient was refused");
  }

  /**
   * Of a webhook's errors only those of the connection are quoted, as others may contain the URL.
   *
   * @param server null for a webhook
   */
  private static String describe(Throwable failure, @Nullable MailServer server) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String text;
    if (failure instanceof TimeoutException) {
      text = "no response within " + TIMEOUT_S + " s";
    } else if (failure instanceof UnknownHostException) {
      text = "the host name is unknown";
    } else if (cause instanceof NotSslRecordException) {
      text = "the server does not speak TLS on this port";
    } else if (server != null || failure instanceof IOException) {
      text = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    } else {
      text = "no valid HTTP response (" + failure.getClass().getSimpleName() + ")";
    }
    if (server != null) {
      String password = server.password();
      text =
          "mail server " + server + ": " + (password == null ? text : text.replace(password, "…"));
    }
    text = text.replaceAll("\\s+", " ").strip();
    return text.substring(0, Math.min(text.length(), FAILURE_CHARS_MAX));
  }
}
