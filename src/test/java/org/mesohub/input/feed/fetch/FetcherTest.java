package org.mesohub.input.feed.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mesohub.input.feed.fetch.LocalServer.answer;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.FutureTask;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;
import org.mesohub.support.tls.Authority;

@Tag("long")
class FetcherTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String LONG_AGO = "Wed, 01 May 2024 12:00:00 GMT";

  private final LocalServer server = new LocalServer();
  private Fetcher fetcher = new Fetcher(TIMEOUT, Map.of(), null);

  FetcherTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  private String get(String url) throws IOException {
    try (Download body = fetcher.get(WebAddress.parse(url), Validators.NONE).orElseThrow()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private FetchException failure(String url) {
    return catchThrowableOfType(FetchException.class, () -> get(url));
  }

  private static String httpDate(Instant time) {
    return DateTimeFormatter.RFC_1123_DATE_TIME.format(time.atOffset(ZoneOffset.UTC));
  }

  @Test
  void secretsAreNeitherShownNorPartOfTheName() {
    var address = WebAddress.parse("https://me:p@ss@host/a/b%20c.csv?stid=X&token=abc&t>1#top");
    assertThat(address).hasToString("https://host/a/b%20c.csv?stid=X&token=***&t%3E1");
    assertThat(address.name()).isEqualTo("b c.csv");
    assertThat(address.userInfo()).isEqualTo("me:p@ss");
    assertThat(WebAddress.parse("http://me:pw@host:81?key=1").name()).isEqualTo("host");
    for (String wrong : List.of("ftp://me:sesame@host/a", "http://me:sesame/x@host/", "http://")) {
      assertThatThrownBy(() -> WebAddress.parse(wrong))
          .hasMessageContaining("is not of the form")
          .hasMessageNotContaining("sesame");
    }
  }

  @Test
  void credentialsFollowRedirectsWithinTheOriginOnly() throws IOException {
    try (var other = new LocalServer()) {
      other.handler = exchange -> answer(exchange, 200, "rows");
      server.handler =
          exchange -> {
            boolean first = exchange.getRequestURI().getPath().equals("/a");
            answer(exchange, first ? 301 : 307, "", "Location", first ? "b" : other.url("/c"));
          };
      assertThat(get(server.url("/a").replace("//", "//me:p%3Aw+@"))).isEqualTo("rows");
      assertThat(server.requests)
          .extracting(headers -> headers.getFirst("Authorization"))
          .containsExactly("Basic bWU6cDp3Kw==", "Basic bWU6cDp3Kw==");
      assertThat(other.requests.get(0).getFirst("Authorization")).isNull();
    }
  }

  @Test
  void endlessAndForeignRedirectsFail(@TempDir Path folder) {
    server.handler = exchange -> answer(exchange, 302, "", "Location", "?again");
    assertThat(failure(server.url("/a"))).hasMessageContaining("more than 10 redirects");
    server.handler = exchange -> answer(exchange, 302, "", "Location", folder.toUri().toString());
    assertThat(failure(server.url("/a"))).hasMessageContaining("no HTTP or HTTPS URL");
  }

  @Test
  void tlsIsVerifiedAndNeverDowngraded(@TempDir Path folder) throws Exception {
    Instant now = Instant.now();
    var authority = Authority.create("test", now, Duration.ofDays(1), new SecureRandom());
    Path pem = Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    try (var secure =
            LocalServer.secure(authority.node("a", List.of("127.0.0.1"), now, Duration.ofDays(1)));
        var misnamed =
            LocalServer.secure(
                authority.node("b", List.of("b.invalid"), now, Duration.ofDays(1)))) {
      secure.handler = exchange -> answer(exchange, 200, "rows");
      assertThat(failure(secure.url("/"))).hasMessageContaining("--url-ca");

      fetcher = new Fetcher(TIMEOUT, Map.of(), pem);
      assertThat(get(secure.url("/"))).isEqualTo("rows");
      assertThat(failure(misnamed.url("/"))).hasMessageContaining("is not accepted");

      secure.handler = exchange -> answer(exchange, 302, "", "Location", server.url("/"));
      assertThat(failure(secure.url("/"))).hasMessageContaining("not encrypted");
      assertThat(server.requests).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "deflate", "raw"})
  void contentIsDecodedAndMustBeComplete(String coding) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (OutputStream out =
        coding.equals("gzip")
            ? new GZIPOutputStream(bytes)
            : new DeflaterOutputStream(bytes, new Deflater(6, coding.equals("raw")))) {
      out.write("a,b\n".repeat(999).getBytes(StandardCharsets.UTF_8));
    }
    String name = coding.replace("raw", "deflate");
    server.handler =
        exchange -> answer(exchange, 200, bytes.toByteArray(), "Content-Encoding", name);
    assertThat(get(server.url("/"))).isEqualTo("a,b\n".repeat(999));

    byte[] cut = Arrays.copyOf(bytes.toByteArray(), bytes.size() - 3);
    server.handler = exchange -> answer(exchange, 200, cut, "Content-Encoding", name);
    assertThat(failure(server.url("/"))).hasMessageContaining("truncated");
  }

  @Test
  void anUnknownEncodingFails() {
    server.handler = exchange -> answer(exchange, 200, "x", "Content-Encoding", "br");
    assertThat(failure(server.url("/"))).hasMessageContaining("Content-Encoding 'br'");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTruncatedBodyFails(boolean chunked) {
    server.handler = exchange -> LocalServer.truncate(exchange, "a,b\n", chunked);
    assertThat(failure(server.url("/"))).hasMessageContaining("the download ended after");
  }

  @Test
  void silenceTimesOutBeforeAndWithinTheBody() {
    fetcher = new Fetcher(Duration.ofMillis(500), Map.of(), null);
    server.handler = exchange -> {};
    assertThat(failure(server.url("/"))).hasMessageContaining("--timeout");
    server.handler =
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write('a');
          exchange.getResponseBody().flush();
        };
    assertThat(failure(server.url("/"))).hasMessageContaining("--timeout");
  }

  @ParameterizedTest
  @CsvSource({
    "204,false",
    "206,false",
    "304,false",
    "401,false",
    "403,false",
    "404,false",
    "429,true",
    "500,true",
    "503,true"
  })
  void otherStatusesAreErrors(int status, boolean isTemporary) {
    server.handler = exchange -> answer(exchange, status, "", "WWW-Authenticate", "Basic realm=x");
    FetchException failure = failure(server.url("/"));
    assertThat(failure).hasMessageStartingWith("HTTP " + status);
    assertThat(failure.isTemporary()).isEqualTo(isTemporary);
  }

  @Test
  void retryAfterIsSecondsOrADate() {
    server.handler = exchange -> answer(exchange, 429, "", "Retry-After", "120");
    assertThat(failure(server.url("/")).retryAfter()).hasSeconds(120);
    server.handler =
        exchange ->
            answer(exchange, 503, "", "Retry-After", httpDate(Instant.now().plusSeconds(600)));
    assertThat(failure(server.url("/")).retryAfter().toSeconds()).isBetween(570L, 600L);
  }

  @Test
  void validatorsMakeTheNextRequestConditional() {
    var address = WebAddress.parse(server.url("/"));
    server.handler =
        exchange -> answer(exchange, 200, "x", "ETag", "\"1\"", "Last-Modified", LONG_AGO);
    try (Download body = fetcher.get(address, Validators.NONE).orElseThrow()) {
      server.handler = exchange -> answer(exchange, 304, "");
      assertThat(fetcher.get(address, body.validators())).isEmpty();
    }
    assertThat(server.requests.get(1).getFirst("If-None-Match")).isEqualTo("\"1\"");
    assertThat(server.requests.get(1).getFirst("If-Modified-Since")).isEqualTo(LONG_AGO);
  }

  @Test
  void aModificationTimeThatIsNotPastIsNoValidator() {
    server.handler =
        exchange ->
            answer(exchange, 200, "x", "Last-Modified", httpDate(Instant.now().plusSeconds(30)));
    try (Download body =
        fetcher.get(WebAddress.parse(server.url("/")), Validators.NONE).orElseThrow()) {
      assertThat(body.validators().lastModified()).isEmpty();
    }
  }

  @Test
  void theProxyOfTheEnvironmentIsUsed() throws IOException {
    server.handler =
        exchange -> {
          String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
          if ("Basic bWU6cHc=".equals(login)) {
            answer(exchange, 200, exchange.getRequestURI().toString());
          } else {
            answer(exchange, 407, "", "Proxy-Authenticate", "Basic realm=\"x\"");
          }
        };
    fetcher =
        new Fetcher(TIMEOUT, Map.of("http_proxy", server.url("").replace("//", "//me:pw@")), null);
    assertThat(get("http://data.invalid/a.csv")).isEqualTo("http://data.invalid/a.csv");
  }

  @Test
  void aTunnelGetsTheLoginOfItsProxyAndTheServerDoesNot(@TempDir Path folder) throws Exception {
    Instant now = Instant.now();
    var authority = Authority.create("test", now, Duration.ofDays(1), new SecureRandom());
    Path pem = Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    Vertx vertx = Vertx.vertx();
    try (var secure =
        LocalServer.secure(authority.node("a", List.of("data.invalid"), now, Duration.ofDays(1)))) {
      secure.handler = exchange -> answer(exchange, 200, "rows");
      String proxy = "127.0.0.1:" + tunnelTo(vertx, WebAddress.parse(secure.url("/")).port());

      fetcher = new Fetcher(TIMEOUT, Map.of("https_proxy", proxy), pem);
      assertThat(failure("https://data.invalid/a.csv")).hasMessageContaining("user:password");
      fetcher = new Fetcher(TIMEOUT, Map.of("https_proxy", "me:pw@" + proxy), pem);
      assertThat(get("https://data.invalid/a.csv")).isEqualTo("rows");
      assertThat(secure.requests.get(0)).doesNotContainKeys("Proxy-authorization", "Authorization");
    } finally {
      vertx.close().await();
    }
  }

  /** Starts a proxy that demands a login, and returns its port. */
  private static int tunnelTo(Vertx vertx, int port) {
    NetClient client = vertx.createNetClient();
    return vertx
        .createHttpServer()
        .requestHandler(request -> {
          if (!"Basic bWU6cHc=".equals(request.getHeader("Proxy-Authorization"))) {
            request
                .response()
                .setStatusCode(407)
                .putHeader("Proxy-Authenticate", "Basic realm=\"x\"")
                .end();
            return;
          }
          request.pause();
          client
              .connect(port, "127.0.0.1")
              .compose(out ->
                  request.toNetSocket().compose(in -> Future.all(in.pipeTo(out), out.pipeTo(in))));
        })
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  @ParameterizedTest
  @CsvSource({
    "https://data.invalid/,true",
    "http://data.invalid/,false",
    "https://www.farm.invalid/,false",
    "https://otherfarm.invalid/,true",
    "https://192.0.2.7/,false",
    "https://192.0.3.7/,true",
    "https://[2001:db8::7]:8443/,false",
    "https://[2001:db9::7]/,true",
    "https://localhost/,false"
  })
  void proxiesAreChosenBySchemeAndHost(String url, boolean proxied) {
    var proxies =
        new Proxies(
            Map.of(
                "HTTPS_PROXY",
                "proxy.invalid:3128",
                "no_proxy",
                "a, .farm.invalid,192.0.2.0/24,2001:db8::/32,192.0.3.0/99"));
    assertThat(proxies.of(WebAddress.parse(url)).isPresent()).isEqualTo(proxied);
  }

  /** Answers one request with these bytes and closes the connection. */
  private String getRaw(String response) throws Exception {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var answered =
          new FutureTask<>(() -> {
            try (Socket socket = listener.accept()) {
              var request = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8);
              request.findWithinHorizon("\r\n\r\n", 0);
              socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
              return true;
            }
          });
      new Thread(answered).start();
      String body = get("http://127.0.0.1:" + listener.getLocalPort() + "/a");
      answered.get();
      return body;
    }
  }

  @Test
  void interimResponsesAreSkipped() throws Exception {
    String head =
        "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 200 OK\r\n";
    String chunks = head + "Transfer-Encoding: chunked\r\n\r\n1\r\nr\r\n3;x\r\nows\r\n";
    assertThat(getRaw(head + "content-length: 4\r\n\r\nrows")).isEqualTo("rows");
    assertThat(getRaw(head + "\r\nrows")).isEqualTo("rows");
    assertThat(getRaw(chunks + "0\r\n\r\n")).isEqualTo("rows");
    assertThatThrownBy(() -> getRaw(chunks)).hasMessageContaining("ended after 4 bytes");
  }

  @Test
  void anotherProtocolIsNamed() {
    assertThatThrownBy(() -> getRaw("SSH-2.0-OpenSSH_9.2\r\n"))
        .hasMessageContaining("the response is not HTTP");
  }

  @ParameterizedTest
  @ValueSource(strings = {"//a/b.csv", "/a?rate=5%25&b", "/a/../b.csv"})
  void aPathIsSentAsItIsWritten(String path) throws IOException {
    server.handler = exchange -> answer(exchange, 200, exchange.getRequestURI().toString());

    assertThat(get(server.url(path))).isEqualTo(path);
  }

  @Test
  void aLocationInUtf8IsFollowed() throws Exception {
    server.handler = exchange -> answer(exchange, 200, exchange.getRequestURI().getRawPath());
    assertThat(getRaw("HTTP/1.1 302 Found\r\nLocation: " + server.url("/Zürich/à") + "\r\n\r\n"))
        .isEqualTo("/Z%C3%BCrich/%C3%A0");
  }
}
