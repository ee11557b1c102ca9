package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.FreePorts;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

/** A starting node, or a proxy in front of a stopped one, accepts a connection and closes it. */
@Tag("long")
class ClosedAtOnceIT {
  private static final int CONNECTIONS = 1_000;
  private static final long PATIENCE_SECONDS = 20;

  @Test
  void aNodeDialsAgainAfterEveryConnectionThatIsClosedAtOnce() throws Exception {
    try (var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var accepted = new Semaphore(0);
      Thread.ofPlatform().daemon().start(() -> closeEveryConnection(port, accepted));
      var members = List.of(member("a", FreePorts.one()), member("b", port.getLocalPort()));
      Vertx vertx =
          ClusteredBus.start(
                  new VertxOptions().setEventLoopPoolSize(2),
                  "uni",
                  new Membership(new Members("a", members)),
                  new ClusteredBus.Bind("127.0.0.1"),
                  Optional.empty())
              .await(2, TimeUnit.MINUTES);
      try {
        var endpoint = new BusEndpoint(vertx, "uni", "a", List.of("b"));
        endpoint.start().await(1, TimeUnit.MINUTES);
        for (int count = 0; count < CONNECTIONS; count++) {
          long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
          do {
            assertThat(System.nanoTime())
                .as("no new connection after %d closed ones", count)
                .isLessThan(deadline);
            var unused = endpoint.term("b");
          } while (!accepted.tryAcquire(1, TimeUnit.MILLISECONDS));
        }
      } finally {
        vertx.close().await(1, TimeUnit.MINUTES);
      }
    }
  }

  private static void closeEveryConnection(ServerSocket port, Semaphore accepted) {
    try {
      while (true) {
        port.accept().close();
        accepted.release();
      }
    } catch (IOException e) {
      // The test has closed the port.
    }
  }

  private static Member member(String id, int busPort) throws Exception {
    return new Member(
        id, id.charAt(0), "127.0.0.1", FreePorts.one(), busPort, FreePorts.one(), "", true);
  }
}
