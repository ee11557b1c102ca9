package org.mesohub.node.federation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A TCP relay on loopback. While paused it acts like a suspended process: it accepts, and sends
 * nothing.
 */
final class PausableRelay implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile CountDownLatch running = new CountDownLatch(0);

  PausableRelay(int target) throws IOException {
    threads.execute(() -> {
      while (!server.isClosed()) {
        try {
          Socket in = server.accept();
          Socket out = new Socket(InetAddress.getLoopbackAddress(), target);
          threads.execute(() -> copy(in, out));
          threads.execute(() -> copy(out, in));
        } catch (IOException closed) {
          return;
        }
      }
    });
  }

  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      var bytes = new byte[16_384];
      for (int length; (length = from.getInputStream().read(bytes)) >= 0; ) {
        running.await();
        to.getOutputStream().write(bytes, 0, length);
      }
    } catch (IOException | InterruptedException closed) {
      // Closing both sockets ends the other direction.
    }
  }

  int port() {
    return server.getLocalPort();
  }

  void pause() {
    running = new CountDownLatch(1);
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
