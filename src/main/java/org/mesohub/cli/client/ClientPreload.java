package org.mesohub.cli.client;

import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.HostPort;
import org.mesohub.support.concurrent.Threads;

/**
 * Initializes the network libraries on another thread while the command line is parsed. Each takes
 * about a third of a short command's time. Opens no connection.
 */
public final class ClientPreload {
  private static volatile @Nullable CompletableFuture<Void> done;

  private ClientPreload() {}

  /** Has an effect once per process. */
  public static void start() {
    if (done == null) {
      done =
          CompletableFuture.runAsync(
              ClientPreload::initialize, task -> Threads.daemon("mesohub-preload", task).start());
    }
  }

  private static void initialize() {
    new NodeClient(new HostPort("127.0.0.1", 1), null, Duration.ZERO).close();
    new NioSocketChannel().unsafe().closeForcibly();
    new DefaultHttp2FrameReader().close();
    new DefaultHttp2FrameWriter().close();
    var unused = new DefaultHttp2Connection(false);
  }

  /**
   * Call it before using those libraries: two threads that initialize the same classes can
   * deadlock. A failure is left to recur where the library is used.
   */
  public static void await() {
    CompletableFuture<Void> started = done;
    if (started != null) {
      started.exceptionally(failure -> null).join();
    }
  }
}
