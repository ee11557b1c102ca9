package org.mesohub.node;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A port of loopback that leads to another one, as long as it isn't shut: then nothing passes. */
final class Valve implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx();
  private final NetClient onward = vertx.createNetClient();
  private final Set<NetSocket> ends = ConcurrentHashMap.newKeySet();
  private final NetServer server;
  private volatile boolean shut;

  Valve(int to) {
    server =
        NodeFixture.await(
            vertx.createNetServer().connectHandler(near -> link(near, to)).listen(0, "127.0.0.1"));
  }

  int port() {
    return server.actualPort();
  }

  void shut() {
    shut = true;
    ends.forEach(NetSocket::pause);
  }

  void open() {
    shut = false;
    ends.forEach(NetSocket::resume);
  }

  private void link(NetSocket near, int to) {
    near.pause();
    onward
        .connect(to, "127.0.0.1")
        .onSuccess(far -> {
          pass(near, far);
          pass(far, near);
        })
        .onFailure(gone -> near.close());
  }

  private void pass(NetSocket from, NetSocket to) {
    from.handler(to::write);
    from.closeHandler(gone -> {
      ends.remove(from);
      to.close();
    });
    ends.add(from);
    if (shut) {
      from.pause();
    } else {
      from.resume();
    }
  }

  @Override
  public void close() {
    NodeFixture.await(vertx.close());
  }
}
