package org.mesohub.node.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.StreamResetException;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.NodeFixture;

/** Many simultaneous requests to a node on loopback, and how each of them ended. */
final class Flood implements AutoCloseable {
  /** The outcome RESOURCE_EXHAUSTED or 429. A success is named by its length and checksum. */
  static final String EXHAUSTED = "exhausted";

  /** The outcome of a response that ended visibly before its end, without a status. */
  static final String BROKEN = "broken off";

  static final String LOOPBACK = "127.0.0.1";

  private static final int STREAMS_MAX = 1_000;
  private static final int ENHANCE_YOUR_CALM = 11;
  private static final int TAIL_BYTES = 400;

  /** How a Mesonet API response that has begun reports an overload in its summary. */
  private static final Pattern OVERLOAD_SUMMARY =
      Pattern.compile("\"RESPONSE_MESSAGE\":\"[^\"]*; try again (later|when one has finished)");

  /**
   * A request.
   *
   * @param type of the body; null for a GET
   */
  record Ask(String uri, @Nullable String type, Buffer body, boolean cached) {
    Ask uncached() {
      return new Ask(uri, type, body, false);
    }
  }

  enum Reading {
    /** As fast as it can, with huge windows. */
    FAST(1 << 30),
    /** One frame for each round trip. */
    SLOW(16 << 10),
    /** With huge windows, but nothing from the socket until {@link #resume}. */
    STALLED(1 << 30),
    /** Never opens its small windows. */
    NEVER(100);

    private final int window;

    Reading(int window) {
      this.window = window;
    }
  }

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setMaxEventLoopExecuteTime(Long.MAX_VALUE));
  private final Context context = vertx.getOrCreateContext();

  /** Held, or Vert.x would close it when it is collected. */
  private final HttpClient client;

  private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private final Reading reading;
  private final CountDownLatch ended;
  private final CountDownLatch sent;
  private volatile @Nullable String lastRejection;

  /** Returns when as many requests are sent as the connections carry at once. */
  Flood(
      int port,
      HttpVersion version,
      int connections,
      int calls,
      Reading reading,
      IntFunction<Ask> asks)
      throws InterruptedException {
    this(LOOPBACK, port, version, connections, calls, reading, asks);
  }

  private Flood(
      String from,
      int port,
      HttpVersion version,
      int connections,
      int calls,
      Reading reading,
      IntFunction<Ask> asks)
      throws InterruptedException {
    this.reading = reading;
    this.ended = new CountDownLatch(calls);
    boolean http2 = version == HttpVersion.HTTP_2;
    this.sent = new CountDownLatch(Math.min(calls, connections * (http2 ? STREAMS_MAX : 1)));
    var options =
        new HttpClientOptions()
            .setLocalAddress(from)
            .setProtocolVersion(version)
            .setHttp2ClearTextUpgrade(false)
            .setHttp2MultiplexingLimit(Math.min(STREAMS_MAX, calls / connections))
            .setInitialSettings(new Http2Settings().setInitialWindowSize(reading.window))
            .setHttp2ConnectionWindowSize(1 << 30)
            .setMaxChunkSize(1 << 16)
            .setReceiveBufferSize(reading == Reading.FAST ? -1 : 1 << 16);
    this.client =
        vertx.createHttpClient(
            options, new PoolOptions().setHttp1MaxSize(connections).setHttp2MaxSize(connections));
    context.runOnContext(start -> {
      for (int i = 0; i < calls; i++) {
        Ask ask = asks.apply(i);
        client
            .request(
                ask.type == null ? HttpMethod.GET : HttpMethod.POST, port, "127.0.0.1", ask.uri)
            .compose(request -> call(request, ask))
            .otherwise(Flood::outcome)
            .onSuccess(this::count);
      }
    });
    if (!sent.await(120, TimeUnit.SECONDS)) {
      close();
      throw new AssertionError(sent.getCount() + " requests were not sent: " + outcomes);
    }
  }

  /** The outcome of one request on a connection of its own. */
  static String one(int port, HttpVersion version, Ask ask) throws InterruptedException {
    return one(LOOPBACK, port, version, ask);
  }

  /** The same from another address of loopback, which is another caller. */
  static String one(String from, int port, HttpVersion version, Ask ask)
      throws InterruptedException {
    try (var single = new Flood(from, port, version, 1, 1, Reading.FAST, i -> ask)) {
      String outcome = single.outcomes().keySet().iterator().next();
      return outcome.equals(EXHAUSTED) ? outcome + ": " + single.lastRejection : outcome;
    }
  }

  private void count(String outcome) {
    outcomes.merge(outcome, 1, Integer::sum);
    ended.countDown();
  }

  private Future<String> call(HttpClientRequest request, Ask ask) {
    if (ask.type != null) {
      request.putHeader("content-type", ask.type);
    }
    if (!ask.cached) {
      request.putHeader("cache-control", "no-cache");
    }
    Future<String> outcome = request.response().compose(response -> read(response, ask));
    request.end(ask.body).onComplete(written -> sent());
    return outcome;
  }

  private void sent() {
    boolean last = sent.getCount() == 1;
    sent.countDown();
    if (last && reading == Reading.STALLED) {
      resumed.join(); // blocks the event loop of all connections
    }
  }

  private Future<String> read(HttpClientResponse response, Ask ask) {
    var body = new Body();
    if (reading == Reading.NEVER) {
      response.pause();
    }
    response.exceptionHandler(failure -> {});
    return response.handler(body::add).end().map(end -> outcome(response, ask, body));
  }

  private static final class Body {
    private final CRC32C checksum = new CRC32C();
    private long length;
    private Buffer tail = Buffer.buffer();

    void add(Buffer bytes) {
      checksum.update(((BufferInternal) bytes).getByteBuf().nioBuffer());
      length += bytes.length();
      tail = last(last(tail).appendBuffer(last(bytes)));
    }

    /** Base64, in which any group of four may be padded. */
    String decodedTail() {
      Buffer bytes = Buffer.buffer();
      for (int at = 0; at + 4 <= tail.length(); at += 4) {
        bytes.appendBytes(Base64.getDecoder().decode(tail.getBytes(at, at + 4)));
      }
      return bytes.toString();
    }

    private static Buffer last(Buffer bytes) {
      return bytes.getBuffer(Math.max(0, bytes.length() - TAIL_BYTES), bytes.length());
    }
  }

  private String outcome(HttpClientResponse response, Ask ask, Body body) {
    String type = String.valueOf(ask.type);
    String tail = type.endsWith("-text") ? body.decodedTail() : body.tail.toString();
    String status = trailer(response, tail, "grpc-status");
    if (response.statusCode() == 429
        || "8".equals(status)
        || OVERLOAD_SUMMARY.matcher(tail).find()) {
      lastRejection = trailer(response, tail, "grpc-message");
      return EXHAUSTED;
    }
    if (response.statusCode() != 200
        || (type.startsWith("application/grpc") && !"0".equals(status))) {
      return "HTTP %d, gRPC %s %s"
          .formatted(response.statusCode(), status, trailer(response, tail, "grpc-message"));
    }
    return "ok: %d bytes, crc %x".formatted(body.length, body.checksum.getValue());
  }

  /** gRPC-Web has its trailers at the end of the body. */
  private static @Nullable String trailer(HttpClientResponse response, String tail, String name) {
    var inBody = Pattern.compile(name + ": (.*)\r\n").matcher(tail);
    if (inBody.find()) {
      return inBody.group(1);
    }
    return response.getHeader(name) == null ? response.getTrailer(name) : response.getHeader(name);
  }

  private static String outcome(Throwable failure) {
    return failure instanceof StreamResetException reset && reset.getCode() == ENHANCE_YOUR_CALM
        ? EXHAUSTED
        : BROKEN;
  }

  void resume() {
    resumed.complete(null);
  }

  /** Waits for all requests to end; how many ended in which way. */
  Map<String, Integer> outcomes() throws InterruptedException {
    if (!ended.await(240, TimeUnit.SECONDS)) {
      throw new AssertionError(ended.getCount() + " requests did not end: " + outcomes);
    }
    return Map.copyOf(outcomes);
  }

  @Override
  public void close() {
    resume();
    NodeFixture.await(vertx.close());
  }
}
