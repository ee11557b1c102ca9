package org.mesohub.node.delivery;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** An HTTP server on loopback that keeps the files which it accepts. */
final class Receiver implements AutoCloseable {
  final SortedMap<String, String> files = new ConcurrentSkipListMap<>();
  volatile boolean isDown;
  volatile int bytesMax = Integer.MAX_VALUE;

  /** Runs after a file is kept, and before the response. */
  volatile Runnable onFile = () -> {};

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

  Receiver() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (isDown || body.length > bytesMax) {
        // As some error pages do, it quotes the request.
        byte[] page =
            (exchange.getRequestURI() + " " + exchange.getRequestHeaders().get("X-Key"))
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(isDown ? 503 : 413, page.length);
        exchange.getResponseBody().write(page);
        return;
      }
      String name = exchange.getRequestHeaders().getFirst("Content-Disposition").split("\"", -1)[1];
      files.put(name, new String(body, StandardCharsets.UTF_8));
      onFile.run();
      exchange.sendResponseHeaders(204, -1);
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/SECRETPATH";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
