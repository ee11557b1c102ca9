package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.Vertx;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mesohub.api.config.AlertSettings.MailServer;
import org.mesohub.api.config.HostPort;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.support.net.Proxies;

@Timeout(60)
class CourierTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> received = new CopyOnWriteArrayList<>();

  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> responseHeaders = new HashMap<>();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private Result send(String keys, MailServer mail, int stations) {
    var to = Destination.of(Rules.exactly("name: r, when: silent, " + keys));
    return new Courier(
            new Transport(vertx, mail, new Proxies(environment)), WebhookRequestTest.TEXT)
        .send(new Outbox.Attempt(WebhookRequestTest.message("Roof", stations), to))
        .await()
        .get(to.get(0));
  }

  /** Posts to a webhook that responds with this error to a body above a size. */
  private Result post(int sizeMax, int status, String retryAfter, String error) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          received.add(body);
          exchange.getResponseHeaders().add("Retry-After", retryAfter);
          responseHeaders.forEach(exchange.getResponseHeaders()::add);
          exchange.sendResponseHeaders(body.length() > sizeMax ? status : 200, 0);
          exchange.getResponseBody().write(error.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      return send(
          "webhook: 'http://me:pass@127.0.0.1:%d/SECRET?sig=abc%%2Fdef'"
              .formatted(server.getAddress().getPort()),
          null,
          30);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void a_refused_message_is_sent_in_a_short_form() throws IOException {
    assertThat(post(4_096, 400, "", "too large")).isEqualTo(Result.of(""));
    assertThat(received).hasSize(2).last().asString().contains("and 27 more", "\"count\":30");
  }

  @Test
  void an_error_is_quoted_briefly_without_secrets_and_control_characters() throws IOException {
    Result result =
        post(0, 400, "", "no\033\r\n/SECRET abc%2Fdef me:pass bWU6cGFzcw== " + "x".repeat(1 << 20));
    assertThat(result.refused()).isTrue();
    assertThat(result.failure())
        .startsWith("HTTP status 400: no /… …%2F… me:… …== xx")
        .hasSize(301);
  }

  @Test
  void retry_after_is_seconds_or_a_date() throws IOException {
    assertThat(post(0, 429, "120", "")).isEqualTo(new Result("HTTP status 429", false, 120));
    String date =
        DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC).plusHours(1));
    assertThat(post(0, 503, date, "").pauseS()).isBetween(3_500L, 3_600L);
    assertThat(post(0, 403, "9".repeat(30), "").pauseS()).isEqualTo(86_400);
    assertThat(received).hasSize(3);
  }

  /** Mails to a server that offers XOAUTH2, and refuses every text. */
  private Result mail(String loginReply) {
    Map<String, String> replies =
        Map.of(
            "EHLO",
            "250-test\r\n250 AUTH XOAUTH2 PLAIN",
            "AUTH",
            loginReply,
            "MAIL",
            "250 ok",
            "RCPT",
            "250 ok",
            "DATA",
            "354 go",
            ".",
            "554 spam",
            "QUIT",
            "221 bye");
    int port =
        vertx
            .createNetServer()
            .connectHandler(socket -> {
              socket.handler(
                  RecordParser.newDelimited(
                      "\r\n",
                      line -> {
                        received.add(line.toString());
                        String reply = replies.get(line.toString().split(" ", 2)[0]);
                        if (reply != null) {
                          socket.write(reply + "\r\n");
                        }
                      }));
              socket.write("220 test ESMTP\r\n");
            })
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    return send(
        "mail: [a@x]",
        new MailServer(new HostPort("127.0.0.1", port), "wx@x", "none", null, "wx", "pw"),
        1);
  }

  @Test
  void a_wrong_password_is_not_tried_as_a_token_and_causes_a_long_pause() {
    assertThat(mail("535 wrong").pauseS()).isEqualTo(1_800);
    assertThat(received)
        .filteredOn(line -> line.startsWith("AUTH"))
        .singleElement()
        .asString()
        .startsWith("AUTH PLAIN");
  }

  @Test
  void a_refused_text_concerns_only_that_mail() {
    Result result = mail("235 ok");
    assertThat(result).isEqualTo(new Result(result.failure(), true, 0));
    assertThat(result.failure()).endsWith("554 spam");
  }

  @Test
  void discords_wait_in_seconds_outranks_its_wait_in_milliseconds() throws IOException {
    responseHeaders.put("X-RateLimit-Reset-After", "1.8");
    assertThat(post(0, 429, "1800", "").pauseS()).isEqualTo(2);
  }

  @Test
  void a_webhook_goes_through_the_proxy_of_the_environment() {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> {
              received.add(
                  "%s %s %s"
                      .formatted(
                          request.method(),
                          request.uri(),
                          request.getHeader("Proxy-Authorization")));
              request.response().setStatusCode(request.uri().contains(":443") ? 403 : 200).end();
            })
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    environment.put("all_proxy", "me:pass@127.0.0.1:" + port);

    assertThat(send("webhook: 'http://chat.invalid/hook'", null, 1)).isEqualTo(Result.of(""));
    assertThat(send("webhook: 'https://chat.invalid/hook'", null, 1).failure())
        .contains("403", "through the proxy 127.0.0.1:" + port);
    assertThat(received)
        .containsExactly(
            "POST http://chat.invalid/hook Basic bWU6cGFzcw==",
            "CONNECT chat.invalid:443 Basic bWU6cGFzcw==");

    environment.put("all_proxy", "socks5://127.0.0.1:" + port);
    assertThat(send("webhook: 'http://chat.invalid/hook'", null, 1).failure())
        .contains("is not supported");
  }
}
