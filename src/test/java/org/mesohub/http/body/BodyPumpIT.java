package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.admission.SendBudget;

/** Clients that read slowly, and such that go away. */
class BodyPumpIT {
  private static final int PIECE_BYTES = 64 * 1024;

  /** 512 MiB: more than any socket takes by itself. */
  private static final int PIECES = 8_192;

  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger made = new AtomicInteger();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CountDownLatch gone = new CountDownLatch(1);
  private volatile long allowedMillis = 60_000;
  private HttpServer server;

  private volatile boolean revoked;

  /** Makes a piece whenever one is asked for. */
  private final class Counted implements BodySource {
    @Override
    public Future<@Nullable Buffer> next() {
      return made.get() == PIECES
          ? Future.succeededFuture(null)
          : vertx.executeBlocking(
              () -> {
                made.incrementAndGet();
                return Buffer.buffer(new byte[PIECE_BYTES]);
              },
              false);
    }

    @Override
    public void close() {
      closed.countDown();
    }
  }

  @BeforeEach
  void listen() throws Exception {
    server =
        vertx
            .createHttpServer()
            .connectionHandler(opened -> opened.closeHandler(ended -> gone.countDown()))
            .requestHandler(request ->
                new BodyPump(
                        vertx,
                        () -> allowedMillis,
                        new SendBudget(64 << 20).open("", "", request.connection()),
                        request,
                        new Counted(),
                        () -> {},
                        failure -> {})
                    .start(vertx, new Caller("", Long.MAX_VALUE, NetworkScope.ALL, () -> revoked)))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get(60, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private Socket ask() throws Exception {
    var socket = new Socket("127.0.0.1", server.actualPort());
    socket
        .getOutputStream()
        .write("GET / HTTP/1.1\r\nhost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  /** How many pieces are made until no more come for a while; for upper bounds only. */
  private int settled() throws Exception {
    int before = -1;
    while (made.get() != before || before == 0) {
      before = made.get();
      Thread.sleep(200);
    }
    return before;
  }

  @Test
  void a_client_that_does_not_read_has_little_made_for_it_and_goes_on_where_it_was()
      throws Exception {
    try (Socket socket = ask()) {
      int waiting = settled();
      assertThat(waiting).isLessThan(PIECES / 4);

      InputStream body = socket.getInputStream();
      body.readNBytes(waiting * PIECE_BYTES + 10 * PIECE_BYTES);

      assertThat(made.get()).isGreaterThan(waiting);
      assertThat(closed.getCount()).isOne();
    }
  }

  @Test
  void for_a_client_that_went_away_nothing_more_is_made() throws Exception {
    Socket socket = ask();
    socket.getInputStream().readNBytes(PIECE_BYTES);
    socket.close();

    assertThat(closed.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(settled()).isLessThan(PIECES);
  }

  /** With HTTP/1 that ends the connection, though what was written is never read. */
  @Test
  void a_client_that_reads_nothing_for_too_long_is_cut() throws Exception {
    allowedMillis = 500;
    try (Socket socket = ask()) {
      assertThat(socket.getInputStream().read()).isEqualTo('H');
      assertThat(gone.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(closed.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void a_revocation_aborts_a_download_that_waits_for_its_client() throws Exception {
    try (Socket socket = ask()) {
      socket.getInputStream().readNBytes(PIECE_BYTES);
      revoked = true;
      assertThat(closed.await(20, TimeUnit.SECONDS)).isTrue();
      assertThat(socket.getInputStream().readAllBytes()).asString().doesNotEndWith("0\r\n\r\n");
    }
  }
}
