package org.mesohub.grpc.call;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;

/**
 * Holds back what follows {@code 101 Switching Protocols} until the client sends its HTTP/2
 * preface. Java's client can hang on a response that arrives while it is switching.
 *
 * <p>Only flushes are delayed, so the held bytes count towards the channel's back-pressure.
 */
final class PrefaceGate extends ChannelDuplexHandler {
  /** Longest hold, for a client that waits for the server first, and for a refused upgrade. */
  private static final long WAIT_MAX_MS = 2_000;

  private boolean holding;

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the promise has the outcome; open does not fail
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    context.write(message, promise);
    if (!holding) {
      holding = true;
      context.flush();
      context.executor().schedule(() -> open(context), WAIT_MAX_MS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    if (!holding) {
      context.flush();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (holding) {
      open(context);
    }
    context.fireChannelRead(message);
  }

  private void open(ChannelHandlerContext context) {
    if (!context.isRemoved()) {
      context.pipeline().remove(this);
      context.flush();
    }
  }
}
