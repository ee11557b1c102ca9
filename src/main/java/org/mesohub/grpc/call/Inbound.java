package org.mesohub.grpc.call;

import static org.mesohub.api.ApiException.invalid;

import io.vertx.core.Future;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.Messages;

/** Reads the messages of requests. */
public final class Inbound {

  /** The header that names the compression of messages. */
  public static final String ENCODING_HEADER = "grpc-encoding";

  /** Stands for the encoding of a request that names none; then no message may be compressed. */
  public static final String ENCODING_UNNAMED = "unnamed";

  private Inbound() {}

  /**
   * Feeds messages to a sink in order, one at a time: while a future of the sink is pending the
   * stream is paused, and futures that are complete already cost nothing. At the end of the stream
   * {@code finish} runs.
   */
  public static void feed(Call call, Function<MessageBytes, Future<Void>> sink, Runnable finish) {
    call.request()
        .messageHandler(message -> {
          try {
            Future<Void> consumed = sink.apply(bytes(message));
            if (!consumed.succeeded()) {
              await(call, consumed);
            }
          } catch (RuntimeException e) {
            call.fail(e);
          }
        });
    call.request().endHandler(end -> guarded(call, finish));
  }

  /**
   * Pauses the request until the sink is ready. The message queue alone would read sixteen messages
   * ahead, tens of megabytes for a put, so the transport is paused too until the queue is empty.
   */
  private static void await(Call call, Future<Void> consumed) {
    call.request().pause();
    call.pauseTransport();
    consumed.onComplete(
        done -> {
          call.resumeTransport();
          call.request().resume();
        },
        call::fail);
  }

  /**
   * Reads the single message of a unary request; any other number fails the call. It is delivered
   * at the end of the request, when it is known to be complete and the only one.
   */
  static void one(Call call, Consumer<MessageBytes> consumer) {
    var only = new AtomicReference<@Nullable MessageBytes>();
    call.request()
        .messageHandler(message -> {
          if (only.get() != null) {
            call.refuse("this method takes one message, but received a second");
          } else {
            guarded(call, () -> only.set(kept(call, message)));
          }
        });
    call.request()
        .endHandler(end -> {
          MessageBytes message = only.getAndSet(null);
          if (message == null) {
            call.refuse("this method takes one message, but received none");
          } else {
            guarded(call, () -> consumer.accept(message));
          }
        });
  }

  private static MessageBytes kept(Call call, GrpcMessage message) {
    MessageBytes bytes = bytes(message).compact();
    call.keep(bytes.length());
    return bytes;
  }

  /** Runs an action; an exception fails the call. */
  public static void guarded(Call call, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      call.fail(e);
    }
  }

  private static MessageBytes bytes(GrpcMessage message) {
    return switch (message.encoding()) {
      case "identity" -> MessageBytes.of(message.payload());
      case "gzip" -> MessageBytes.of(gunzip(message.payload().getBytes()));
      case ENCODING_UNNAMED ->
          throw invalid(
              "a message is marked as compressed, but grpc-encoding is missing: send the header"
                  + " grpc-encoding: gzip, or uncompressed messages");
      default ->
          throw new StatusException(
              GrpcStatus.UNIMPLEMENTED,
              "message encoding " + message.encoding() + " is not supported: use identity or gzip");
    };
  }

  /** Decompresses a message. The size limit applies to the output, against decompression bombs. */
  private static byte[] gunzip(byte[] compressed) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      byte[] bytes = in.readNBytes(Messages.MESSAGE_BYTES_MAX + 1);
      if (bytes.length > Messages.MESSAGE_BYTES_MAX) {
        throw new StatusException(GrpcStatus.RESOURCE_EXHAUSTED, Messages.TOO_LARGE);
      }
      return bytes;
    } catch (IOException e) {
      throw invalid("a message is marked as gzip but cannot be decompressed: " + e.getMessage());
    }
  }
}
