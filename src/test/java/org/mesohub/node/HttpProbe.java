package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

/** An HTTP client of one port on loopback. */
public record HttpProbe(int port, HttpClient client) {
  /** Long enough for the put of the largest input on a busy machine. */
  private static final Duration HANG_GUARD = Duration.ofMinutes(5);

  public HttpProbe(int port) {
    this(port, HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  /** A whole response. */
  public record Reply(int status, java.net.http.HttpHeaders headers, byte[] bytes) {
    public String header(String name) {
      return headers.firstValue(name).orElse("");
    }

    public String text() {
      return new String(bytes, UTF_8);
    }

    public Reply expect(int expected) {
      assertThat(status).as(this::text).isEqualTo(expected);
      return this;
    }
  }

  /** Gzipped CSV of so many rows on 2018-03-16, a hundred for each station. */
  public static byte[] rows(int count) throws IOException {
    var csv = new StringBuilder("network,station,time,TMPF\n");
    var random = new Random(count);
    for (int row = 0; row < count; row++) {
      csv.append(
          "1,S"
              + row / 100
              + ","
              + Instant.ofEpochSecond(1_521_158_400L + row % 100 * 60L)
              + ","
              + random.nextInt(9_000) / 100.0
              + "\n");
    }
    var packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write(csv.toString().getBytes(UTF_8));
    }
    return packed.toByteArray();
  }

  public String url(String path) {
    return "http://127.0.0.1:" + port + path;
  }

  public HttpRequest.Builder request(String path, String... headers) {
    var request = HttpRequest.newBuilder(URI.create(url(path))).timeout(HANG_GUARD);
    return headers.length == 0 ? request : request.headers(headers);
  }

  public Reply get(String path, String... headers) {
    return send(request(path, headers));
  }

  public Reply head(String path, String... headers) {
    return send(request(path, headers).method("HEAD", HttpRequest.BodyPublishers.noBody()));
  }

  public HttpRequest.Builder json(String method, String body) {
    return request("/mesohub.v1.ObservationService/" + method, "content-type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  public Reply send(HttpRequest.Builder request) {
    HttpResponse<byte[]> response =
        client
            .sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
            .orTimeout(HANG_GUARD.toSeconds(), TimeUnit.SECONDS)
            .join();
    return new Reply(response.statusCode(), response.headers(), response.body());
  }

  public InputStream open(String path) throws Exception {
    HttpResponse<InputStream> response =
        client.send(request(path).build(), HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }
}
