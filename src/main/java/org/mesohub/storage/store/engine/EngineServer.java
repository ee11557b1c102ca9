package org.mesohub.storage.store.engine;

import de.bwaldvogel.mongo.wire.MongoWireMessageEncoder;
import de.bwaldvogel.mongo.wire.MongoWireProtocolHandler;
import de.bwaldvogel.mongo.wire.MongoWireReplyEncoder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.mesohub.storage.store.StoreException;

/** The loopback port of the embedded engine; it serves only clients that know its secret. */
public final class EngineServer implements AutoCloseable {
  /** Threads that decode, execute and encode commands. */
  private static final int THREADS = 2;

  /** How long close waits for those threads. */
  private static final int CLOSE_TIMEOUT_MS = 2_000;

  /**
   * Connections that have not logged in; one more closes the oldest. A driver keeps one or two of
   * them to monitor the server, and reconnects.
   */
  static final int ANONYMOUS_MAX = 256;

  private final EngineSecret secret = new EngineSecret();

  /** Oldest first; guarded by itself. */
  private final Set<Channel> anonymous = new LinkedHashSet<>();

  private final EventLoopGroup loops;
  private final Channel channel;

  public EngineServer(int port, Supplier<ChannelHandler> handlers) {
    loops =
        new MultiThreadIoEventLoopGroup(
            THREADS, new DefaultThreadFactory("mesohub-store", true), NioIoHandler.newFactory());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel child) {
                    admit(child);
                    child
                        .pipeline()
                        .addLast(new MongoWireReplyEncoder())
                        .addLast(new MongoWireMessageEncoder())
                        .addLast(new EngineLogin(secret, () -> forget(child)))
                        .addLast(new MongoWireProtocolHandler())
                        .addLast(handlers.get());
                  }
                })
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
      throw new StoreException(
          StoreException.Reason.UNAVAILABLE,
          "the embedded store cannot listen on loopback port "
              + port
              + ": "
              + bound.cause().getMessage()
              + ". Free that port or configure 0 for any.",
          bound.cause());
    }
    channel = bound.channel();
  }

  private void admit(Channel child) {
    synchronized (anonymous) {
      if (anonymous.size() >= ANONYMOUS_MAX) {
        Channel oldest = anonymous.iterator().next();
        anonymous.remove(oldest);
        oldest.close();
      }
      anonymous.add(child);
    }
    child.closeFuture().addListener(closed -> forget(child));
  }

  private void forget(Channel child) {
    synchronized (anonymous) {
      anonymous.remove(child);
    }
  }

  /** The URI to connect with, secret included. */
  public String connectionString() {
    return secret.connectionString(port());
  }

  /** Runs something on one of the threads. */
  public void execute(Runnable work) {
    loops.next().execute(work);
  }

  public int port() {
    return ((InetSocketAddress) channel.localAddress()).getPort();
  }

  /** Refuses new connections, drops the present ones and ends the threads. */
  @Override
  public void close() {
    loops
        .shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_TIMEOUT_MS);
  }
}
