package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.function.LongConsumer;
import org.mesohub.api.ApiException;
import org.mesohub.support.heap.HeapPool;

/** The limits of messages, and parsing without copies. */
public final class Messages {
  /**
   * Largest message accepted, in bytes: the 4 MiB of the 2018 contract plus an allowance for the
   * other fields.
   */
  public static final int MESSAGE_BYTES_MAX = 4 * 1024 * 1024 + 64 * 1024;

  public static final String TOO_LARGE =
      "a message is larger than the limit of "
          + MESSAGE_BYTES_MAX
          + " bytes: send smaller messages";

  public static final String UNREADABLE =
      "a message cannot be parsed as this method's request type";

  private Messages() {}

  public static <T> T parse(Parser<T> parser, byte[] bytes) {
    return parse(parser, MessageBytes.of(bytes));
  }

  /** Parses a message that is dropped at once, so that the heap needs room only now. */
  public static <T> T parse(Parser<T> parser, MessageBytes bytes) {
    return parse(parser, bytes, Messages::makeRoom);
  }

  private static void makeRoom(long bytes) {
    if (bytes > HeapPool.SMALL_BYTES && !HeapPool.PROCESS.makeRoom(bytes)) {
      throw ApiException.overloaded(
          "the memory for parsing a large message is held by other requests; try again later");
    }
  }

  /**
   * Parses without copying bytes fields: they share {@code bytes}, which must not be modified.
   * Refuses a message whose objects would take too much memory, before it makes any.
   *
   * @param reserve is given the heap of the objects beforehand, and throws if there is no room
   */
  public static <T> T parse(Parser<T> parser, MessageBytes bytes, LongConsumer reserve) {
    try {
      reserve.accept(ParsedSize.of(parser, bytes));
      CodedInputStream in =
          UnsafeByteOperations.unsafeWrap(bytes.array(), bytes.from(), bytes.length())
              .newCodedInput();
      in.enableAliasing(true);
      T message = parser.parseFrom(in);
      in.checkLastTagWas(0);
      return message;
    } catch (IOException e) {
      throw invalid(UNREADABLE);
    }
  }
}
