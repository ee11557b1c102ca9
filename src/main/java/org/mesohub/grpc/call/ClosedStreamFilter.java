package org.mesohub.grpc.call;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;

/**
 * Keeps a connection open when its client cancels a stream whose trailers are still queued. Their
 * failed write is reported to the whole pipeline, where Vert.x would close the connection with all
 * its other calls.
 */
final class ClosedStreamFilter extends ChannelInboundHandlerAdapter {
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof Http2Exception.StreamException e
        && e.error() == Http2Error.STREAM_CLOSED)) {
      context.fireExceptionCaught(cause);
    }
  }
}
