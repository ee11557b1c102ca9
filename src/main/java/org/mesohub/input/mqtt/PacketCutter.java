package org.mesohub.input.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;

/**
 * Drops what an MQTT packet has beyond a length. The client can then acknowledge a message that is
 * too long to read, which the broker would otherwise send again at every connection.
 */
final class PacketCutter extends ByteToMessageDecoder {
  /** A packet begins with its type, and then its length in up to four digits of seven bits. */
  private static final int DIGITS_MAX = 4;

  static final int HEADER_BYTES_MAX = 1 + DIGITS_MAX;
  private static final int DIGIT_BITS = 7;
  private static final int MORE_DIGITS = 1 << DIGIT_BITS;

  private final int lengthMax;

  /** The bytes of the current packet that are still to be passed on, and those after them. */
  private int kept;

  private int dropped;

  /**
   * @param lengthMax bytes after the fixed header
   */
  PacketCutter(int lengthMax) {
    this.lengthMax = lengthMax;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (kept > 0) {
      int bytes = Math.min(kept, in.readableBytes());
      kept -= bytes;
      out.add(in.readRetainedSlice(bytes));
    } else if (dropped > 0) {
      int bytes = Math.min(dropped, in.readableBytes());
      dropped -= bytes;
      in.skipBytes(bytes);
    } else {
      beginPacket(context, in, out);
    }
  }

  /** Reads nothing until the fixed header is complete. */
  private void beginPacket(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    int length = 0;
    for (int place = 0; place + 1 < in.readableBytes(); place++) {
      if (place == DIGITS_MAX) {
        throw new CorruptedFrameException("the response is not MQTT; check the URL's port");
      }
      int digit = in.getUnsignedByte(in.readerIndex() + 1 + place);
      length |= (digit % MORE_DIGITS) << (DIGIT_BITS * place);
      if (digit < MORE_DIGITS) {
        kept = Math.min(length, lengthMax);
        dropped = length - kept;
        out.add(header(context, in.readByte(), kept));
        in.skipBytes(place + 1);
        return;
      }
    }
  }

  private static ByteBuf header(ChannelHandlerContext context, byte type, int length) {
    ByteBuf header = context.alloc().buffer(HEADER_BYTES_MAX).writeByte(type);
    int rest = length;
    for (; rest >= MORE_DIGITS; rest >>= DIGIT_BITS) {
      header.writeByte(rest | MORE_DIGITS);
    }
    return header.writeByte(rest);
  }
}
