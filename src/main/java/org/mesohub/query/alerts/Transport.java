package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.handler.codec.DateFormatter;
import io.netty.handler.proxy.ProxyConnectException;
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
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.MailServer;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;

/**
 * Sends the messages of alerts and the files of deliveries by HTTP and SMTP, each on a connection
 * of its own. Its futures never fail. Call it on a context.
 */
public record Transport(Vertx vertx, @Nullable MailServer server, Proxies proxies) {
  private static final int TIMEOUT_S = 20;
  private static final int RESPONSE_BYTES_MAX = 8_192;
  private static final long RETRY_AFTER_MAX_S = 86_400;

  /** Repeated failures to log in can lock an account. */
  private static final long LOGIN_PAUSE_S = 1_800;

  /** The statuses 4xx that concern the destination rather than one message. */
  private static final Set<Integer> UNAVAILABLE = Set.of(401, 404, 405, 407, 408, 410, 429);

  /** A body extends the timeout by the time that it takes on so slow a link. */
  private static final int BYTES_PER_SECOND_MIN = 20_000;

  /**
   * The end of an attempt at one destination.
   *
   * @param failure without secrets; empty if the message was accepted
   * @param refused whether the cause may lie in this message alone
   * @param pauseS how long the server must get no request
   */
  public record Result(String failure, boolean refused, long pauseS) {
    public static Result of(String failure) {
      return new Result(failure, false, 0);
    }
  }

  /**
   * Follows no redirect.
   *
   * @param secrets what a failure must not quote, besides the URL
   */
  public Future<Result> post(
      URI url, Map<String, String> headers, List<String> secrets, Buffer body) {
    long timeout = timeoutSeconds(body.length());
    return Futures.attempt(() -> post(url, headers, secrets, body, timeout))
        .otherwise(failure -> describe(failure, null, timeout));
  }

  private Future<Result> post(
      URI url, Map<String, String> headers, List<String> secrets, Buffer body, long timeout) {
    var options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(url.toASCIIString())
            .putHeader("User-Agent", "mesohub");
    headers.forEach(options::putHeader);
    if (url.getUserInfo() != null) {
      options.putHeader("Authorization", "Basic " + credentials(url));
    }
    Optional<ProxyOptions> proxy =
        WebAddress.tryParse(url.toASCIIString()).flatMap(proxies::optionsFor);
    proxy.ifPresent(options::setProxyOptions);
    HttpClient client = vertx.createHttpClient();
    return Futures.attempt(() -> client.request(options))
        .compose(request -> request.send(body).compose(response -> read(response, url, secrets)))
        .timeout(timeout, SECONDS)
        .andThen(done -> client.close())
        .otherwise(failure -> describe(failure, null, timeout))
        .map(result -> proxy.map(via -> naming(via, result)).orElse(result));
  }

  private static long timeoutSeconds(long bytes) {
    return TIMEOUT_S + bytes / BYTES_PER_SECOND_MIN;
  }

  /** A failure may be the proxy's own. */
  private static Result naming(ProxyOptions proxy, Result result) {
    String through =
        " (sent through the proxy %s:%d; list a local receiver in no_proxy)"
            .formatted(proxy.getHost(), proxy.getPort());
    return result.failure().isEmpty()
        ? result
        : new Result(result.failure() + through, result.refused(), result.pauseS());
  }

  private static String credentials(URI url) {
    return Base64.getEncoder()
        .encodeToString(Objects.toString(url.getUserInfo(), "").getBytes(UTF_8));
  }

  private static Future<Result> read(HttpClientResponse response, URI url, List<String> secrets) {
    int status = response.statusCode();
    Buffer body = Buffer.buffer();
    response
        .exceptionHandler(cutShort -> {})
        .handler(part -> {
          if (body.appendBuffer(part).length() > RESPONSE_BYTES_MAX) {
            response.request().connection().close();
          }
        });
    return response
        .end()
        .otherwiseEmpty()
        .map(ended -> {
          String cause =
              status / 100 == 3
                  ? "; redirects are not followed"
                  : body.length() == 0 ? "" : ": " + withoutSecrets(body.toString(), url, secrets);
          return status / 100 == 2
              ? Result.of("")
              : new Result(
                  MessageText.inert("HTTP status " + status + cause),
                  status / 100 == 4 && !UNAVAILABLE.contains(status),
                  retryAfter(response));
        });
  }

  /** Any word of a URL may be its secret, and an error page may quote it in another encoding. */
  private static String withoutSecrets(String response, URI url, List<String> secrets) {
    return Stream.concat(
            secrets.stream(),
            Stream.of(url.getUserInfo(), url.getPath(), url.getQuery(), credentials(url)))
        .filter(Objects::nonNull)
        .flatMap(part -> Stream.of(part.split("[^\\p{L}\\d]+")))
        .filter(word -> word.length() > 2)
        .sorted(Comparator.comparing(String::length).reversed())
        .reduce(response, (rest, word) -> rest.replaceAll("(?i)" + word, "…"));
  }

  /**
   * In seconds; 0 without a valid header. Discord's own header comes first, because its {@code
   * Retry-After} is in milliseconds at a URL without an API version.
   */
  private static long retryAfter(HttpClientResponse response) {
    String value =
        Objects.toString(
            response.getHeader("X-RateLimit-Reset-After"),
            Objects.toString(response.getHeader("Retry-After"), ""));
    Date date = DateFormatter.parseHttpDate(value);
    double seconds =
        value.matches("\\d+(\\.\\d+)?")
            ? Double.parseDouble(value)
            : date == null
                ? 0
                : (date.toInstant().toEpochMilli() - System.currentTimeMillis()) / 1e3;
    return (long) Math.clamp(Math.ceil(seconds), 0, RETRY_AFTER_MAX_S);
  }

  /**
   * Sends a mail from the server's address, and returns the result for each recipient.
   *
   * @param id the local part of its Message-ID
   */
  public Future<Function<String, Result>> mail(String id, MailMessage mail) {
    if (server == null) {
      return Future.succeededFuture(to -> Result.of(AlertSettings.NO_MAIL_SERVER));
    }
    long timeout =
        timeoutSeconds(
            Stream.ofNullable(mail.getAttachment())
                .flatMap(List::stream)
                .mapToLong(file -> file.getData().length())
                .sum());
    return Futures.attempt(() -> mail(id, mail, server, timeout))
        .recover(failure -> Future.succeededFuture(to -> describe(failure, server, timeout)));
  }

  private Future<Function<String, Result>> mail(
      String id, MailMessage mail, MailServer server, long timeout) {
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
            .setIdleTimeout((int) timeout + 1)
            .setSsl(server.tls().equals("implicit"))
            .setHostnameVerificationAlgorithm("HTTPS")
            .setStarttls(
                server.tls().equals("starttls")
                    ? StartTLSOptions.REQUIRED
                    : StartTLSOptions.DISABLED)
            .setLogin(server.user() == null ? LoginOption.DISABLED : LoginOption.REQUIRED)
            // Not XOAUTH2, which would take the password for a token.
            .setAuthMethods("PLAIN LOGIN CRAM-MD5 CRAM-SHA1 CRAM-SHA256 DIGEST-MD5 NTLM")
            .setUsername(server.user())
            .setPassword(server.password());
    if (server.authority() != null) {
      config.setTrustOptions(new PemTrustOptions().addCertPath(server.authority().toString()));
    }
    mail.setFrom(server.from())
        .addHeader("Message-ID", "<" + id + "@" + domain + ">")
        .addHeader("Auto-Submitted", "auto-generated");
    MailClient client = MailClient.create(vertx, config);
    return client
        .sendMail(mail)
        .timeout(timeout, SECONDS)
        .andThen(done -> client.close())
        .map(result ->
            to ->
                result.getRecipients().contains(to)
                    ? Result.of("")
                    : Result.of("mail server " + server + ": the recipient was refused"));
  }

  /**
   * Of a webhook's errors only those of the connection are quoted, as others may contain the URL.
   *
   * @param server null for a webhook
   */
  private static Result describe(Throwable failure, @Nullable MailServer server, long timeout) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String text;
    if (failure instanceof TimeoutException) {
      text = "no response within " + timeout + " s";
    } else if (failure instanceof UnknownHostException
        || (cause instanceof SocketException && !(cause instanceof ProxyConnectException))) {
      text = noConnection(failure instanceof UnknownHostException ? failure : cause);
    } else if (isAboutCertificate(failure)) {
      text =
          "its certificate has expired, is for another host name, or is not from a trusted authority";
    } else if (cause instanceof NotSslRecordException) {
      text = "the server does not speak TLS on this port";
    } else if (server != null
        || failure instanceof IOException
        || failure instanceof FetchException) {
      text = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    } else {
      text = "no valid HTTP response (" + failure.getClass().getSimpleName() + ")";
    }
    if (server != null) {
      String password = server.password();
      text =
          "mail server " + server + ": " + (password == null ? text : text.replace(password, "…"));
    }
    boolean permanent = cause instanceof SMTPException smtp && smtp.isPermanent();
    return new Result(
        MessageText.inert(text),
        permanent && text.contains(": sending data failed"),
        permanent && text.contains(": AUTH ") ? LOGIN_PAUSE_S : 0);
  }

  /** Says in words why a connection has failed, or has ended. */
  public static String noConnection(Throwable failure) {
    return switch (failure) {
      case UnknownHostException _ -> "the host name is unknown";
      case ConnectException _, NoRouteToHostException _ ->
          "nothing answers at this address; check it, and that the receiver is running";
      case SocketTimeoutException _ -> "no response in time";
      default -> "the connection has failed; check the address, and try again";
    };
  }

  private static boolean isAboutCertificate(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof CertificateException || isAboutCertificate(failure.getCause()));
  }
}
