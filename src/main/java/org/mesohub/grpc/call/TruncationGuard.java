package org.mesohub.grpc.call;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

/**
 * Makes a truncated HTTP/1.0 response visible. Without a length it ends where the connection does,
 * so an orderly close passes for its end; nginx speaks HTTP/1.0 upstream by default. While such a
 * response is unfinished the socket has {@code SO_LINGER} 0, and the kernel resets the connection
 * on any close, even when the process is killed.
 *
 * <p>Spooling the response to learn its length would limit its size, and could not serve an endless
 * stream.
 */
final class TruncationGuard extends ChannelOutboundHandlerAdapter {
  private static final int LINGER_OFF = -1;

  private boolean unfinished;

  /** Guards a connection, given the context of its HTTP handler; idempotent. */
  static void install(ChannelHandlerContext http) {
    if (http.pipeline().get(TruncationGuard.class) == null) {
      http.pipeline().addBefore(http.name(), "truncationGuard", new TruncationGuard());
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    boolean last = message instanceof LastHttpContent;
    if (!last && message instanceof HttpResponse head && !HttpUtil.isContentLengthSet(head)) {
      head.headers().set("connection", "close").remove("trailer");
      setUnfinished(context, true);
    }
    if (!last || !unfinished) {
      context.write(message, promise);
      return;
    }
    context
        .write(message, promise.unvoid())
        .addListener(written -> {
          setUnfinished(context, !written.isSuccess());
          context.channel().close();
        });
  }

  private void setUnfinished(ChannelHandlerContext context, boolean value) {
    unfinished = value;
    if (context.channel().isOpen()) {
      context.channel().config().setOption(ChannelOption.SO_LINGER, value ? 0 : LINGER_OFF);
    }
  }

  /** Bypasses TLS while unfinished: its close_notify would be an orderly end. */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    (unfinished ? context.pipeline().firstContext() : context).close(promise);
  }
}
