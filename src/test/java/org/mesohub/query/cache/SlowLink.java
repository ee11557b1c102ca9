package org.mesohub.query.cache;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;

/** A port of loopback that leads to another one, from which answers come late. */
final class SlowLink implements AutoCloseable {
  /** How much later each answer comes; 0: as it is. */
  volatile long delayMillis;

  private final Vertx vertx = Vertx.vertx();
  private final NetClient onward = vertx.createNetClient();
  private final NetServer server;

  SlowLink(int to) {
    server =
        vertx
            .createNetServer()
            .connectHandler(near -> link(near, to))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  int port() {
    return server.actualPort();
  }

  private void link(NetSocket near, int to) {
    near.pause();
    onward
        .connect(to, "127.0.0.1")
        .onSuccess(far -> {
          near.handler(far::write);
          near.closeHandler(gone -> far.close());
          far.handler(answer -> vertx.setTimer(1 + delayMillis, late -> near.write(answer)));
          far.closeHandler(gone -> near.close());
          near.resume();
        })
        .onFailure(gone -> near.close());
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
