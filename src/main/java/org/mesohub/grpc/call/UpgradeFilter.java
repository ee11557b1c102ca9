package org.mesohub.grpc.call;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import io.vertx.core.internal.CloseableResource;
import io.vertx.core.internal.http.HttpServerInternal;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declines {@code Upgrade: h2c} for uploads, which are then served over HTTP/1.1 (RFC 9110, section
 * 7.8). {@code curl --http2} and Java's client offer it by default. Vert.x would switch before the
 * body has arrived, so that curl never sends the remainder, and would read the body without
 * back-pressure. Other upgrades get a {@link PrefaceGate}.
 *
 * <p>Vert.x has no hook before the upgrade, so this relies on its private fields and on the name of
 * its handler; {@code UploadIT} fails if they change.
 */
public final class UpgradeFilter extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeFilter.class);

  /** Name that Vert.x gives its upgrade handler. */
  private static final String UPGRADE_HANDLER = "h2c";

  /** Enough to distinguish POST and PUT from the PRI of HTTP/2's preface. */
  private static final int METHOD_BYTES = 2;

  private final Predicate<String> declined;
  private int forwarded;

  private UpgradeFilter(Predicate<String> declined) {
    this.declined = declined;
  }

  /**
   * Filters the connections of a plaintext server that is listening; once for a shared port.
   *
   * @param declined whether a request for a URI stays with HTTP/1.1
   * @return completes once every new connection is filtered
   */
  public static CompletableFuture<?> install(HttpServer server, Predicate<String> declined) {
    try {
      Object tcp = field(((HttpServerInternal) server).unwrap(), "tcpServer");
      Object bound = field(((CloseableResource<?>) field(tcp, "resource")).get(), "bindFuture");
      var listener = (Channel) ((Future<?>) bound).result();
      // A handler added from another thread is bypassed until the listener's event loop enables it.
      return CompletableFuture.runAsync(
          () -> {
            if (listener.pipeline().get(Acceptor.class) == null) {
              listener.pipeline().addFirst(new Acceptor(declined));
            }
          },
          listener.eventLoop());
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("uploads that offer an upgrade to HTTP/2 may hang: use HTTP/1.1 for them", e);
      return CompletableFuture.completedFuture(null);
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  /** Passes the first bytes singly, until Vert.x has built the pipeline for HTTP/1. */
  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var bytes = (ByteBuf) message;
    while (forwarded < METHOD_BYTES && bytes.isReadable()) {
      forwarded++;
      context.fireChannelRead(bytes.readRetainedSlice(1));
    }
    if (forwarded == METHOD_BYTES) {
      if (context.pipeline().get(UPGRADE_HANDLER) != null) {
        context.pipeline().addBefore(UPGRADE_HANDLER, null, new FirstRequest());
      }
      context.pipeline().remove(this);
    }
    context.fireChannelRead(bytes);
  }

  /** Adds a filter to each accepted connection, before the handlers of Vert.x. */
  private static final class Acceptor extends ChannelInboundHandlerAdapter {
    private final Predicate<String> declined;

    Acceptor(Predicate<String> declined) {
      this.declined = declined;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object connection) {
      ((Channel) connection).pipeline().addFirst(new UpgradeFilter(declined));
      context.fireChannelRead(connection);
    }
  }

  /** Filters a connection's first request, the only one that Vert.x upgrades. */
  private final class FirstRequest extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest request) {
        if (declined.test(request.uri())) {
          request.headers().remove(HttpHeaderNames.UPGRADE);
        } else if (request.headers().contains(HttpHeaderNames.UPGRADE, "h2c", true)) {
          context.pipeline().addFirst(new PrefaceGate());
        }
      }
      context.pipeline().remove(this);
      context.fireChannelRead(message);
    }
  }
}
