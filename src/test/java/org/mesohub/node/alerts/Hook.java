package org.mesohub.node.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A webhook on loopback that records the messages which it accepts. */
public final class Hook implements AutoCloseable {
  private static final int POLLS_MAX = 600;

  /** The status of its responses. */
  public volatile int status = 204;

  /** The {@code Idempotency-Key} of the last request that it refused. */
  public volatile String refusedKey = "";

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final BlockingQueue<JsonObject> accepted = new LinkedBlockingQueue<>();

  public Hook() throws IOException {
    server.createContext(
        "/SECRET",
        exchange -> {
          var body = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          int reply = status;
          if (reply == 204) {
            accepted.add(body);
          } else {
            refusedKey = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            exchange.getResponseHeaders().add("Location", url());
          }
          exchange.sendResponseHeaders(reply, reply == 400 ? 0 : -1);
          if (reply == 400) {
            exchange.getResponseBody().write("no channel at /SECRET".getBytes(UTF_8));
          }
          exchange.close();
        });
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/SECRET";
  }

  /** Waits for the next message, and runs {@code meanwhile} five times a second. */
  public JsonObject next(Runnable meanwhile) throws InterruptedException {
    for (int i = 0; i < POLLS_MAX; i++) {
      JsonObject message = accepted.poll(200, MILLISECONDS);
      if (message != null) {
        return message;
      }
      meanwhile.run();
    }
    throw new AssertionError("the webhook got no message");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
