package org.mesohub.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;

/** A load test of a server that takes every request and answers none. */
class BenchDeadlineIT {
  private final Vertx vertx = Vertx.vertx();
  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private final Queue<String> timeouts = new ConcurrentLinkedQueue<>();
  private final Semaphore takenBack = new Semaphore(0);
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private HttpServer server;

  @BeforeEach
  void listen() {
    server =
        vertx
            .createHttpServer(new HttpServerOptions().setHost("127.0.0.1").setPort(0))
            .requestHandler(request -> {
              connections.add(request.connection());
              timeouts.add(String.valueOf(request.getHeader("grpc-timeout")));
              request.response().exceptionHandler(reset -> takenBack.release());
            })
            .listen()
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void itIsToldUntilWhenAnAnswerCountsAndToStopThen() throws Exception {
    String[] bench = {
      "bench",
      "--contract",
      "--mix",
      "ping=1",
      "--rate",
      "400",
      "--duration",
      "500ms",
      "--warmup",
      "0s",
      "--deadline",
      "10s",
      "--max-in-flight",
      "201"
    };
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + server.actualPort()));

    assertThat(Cli.run(bench, console)).as(err.toString()).isEqualTo(ExitCode.PARTIAL);

    assertThat(out.toString()).contains("0 done", "200 failed", "ping DEADLINE_EXCEEDED");
    assertThat(connections).hasSize(3);
    assertThat(timeouts).isNotEmpty().allMatch(timeout -> timeout.matches("[0-9]{1,8}[Smun]"));
    takenBack.acquire(timeouts.size());
  }
}
